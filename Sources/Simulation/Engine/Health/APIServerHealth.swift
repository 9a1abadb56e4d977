import APIServer
import Basics
import Etcd
import KubeAPI
import SimulationKernel

/// What an API server finds when it reads from etcd.
package enum EtcdAvailability: Sendable {
  /// It cannot connect to any member that it knows.
  case unreachable
  /// It connects, but a linearizable read gets no answer.
  case leaderless
  case working
}

extension World {
  /// How long each of an API server's etcd checks waits (storagebackend's defaults).
  static let etcdCheckTimeout: Span = .seconds(2)
  static let etcdCheckError: String = "error getting data from etcd: context deadline exceeded"

  /// Any member in its `--etcd-servers` will do.
  package func etcdAccess(of server: ProcessID) -> EtcdAvailability {
    let host = processes[server].host
    var access = EtcdAvailability.unreachable
    for link in etcd.pools[processes[server].index].links {
      let member = link.member
      guard processes[member].isRunning, isOpen(host, processes[member].host) else { continue }
      if servesLinearizableReads(member) { return .working }
      access = .leaderless
    }
    return access
  }

  /// Whether this is an API server that only etcd can cure. Restarting it does not help.
  package func lacksEtcd(_ process: Process) -> Bool {
    process.role == .apiServer && process.state != .stopped && process.state != .paused
      && process.startedAt > hosts[process.host].poweredAt && etcdAccess(of: process.id) != .working
  }

  /// A read outlasts an election of the usual length.
  func servesLinearizableReads(_ member: ProcessID) -> Bool {
    let index = processes[member].index
    let hasLeader = etcd.members[index].hasLeader(
      at: time(of: member).monotonic, timeout: Self.etcdCheckTimeout)
    guard hasLeader else { return false }
    // A leader without a majority confirms no read, even before it steps down.
    var running = 0
    for id in processes.etcd where processes.incarnations[id].isRunning { running += 1 }
    if running == processes.etcd.count { return true }
    return Majority(of: etcd.members[index].state?.voterCount ?? 0).isReached(by: running)
  }

  /// Whether `/livez` and `/healthz` pass, found without building their reports.
  package func isAPIServerLive(_ server: ProcessID) -> Bool {
    processes[server].isRunning && processes[server].isListening
      && apiServers[processes[server].index].hasRunStartupHooks
      && etcdAccess(of: server) == .working
  }

  /// Whether `/readyz` passes for the API server on a host.
  public func isAPIServerReady(on name: String) -> Bool {
    guard let server = apiServerProcess(on: name) else { return false }
    return isAPIServerLive(server.id) && apiServers[server.index].isReady
  }

  func apiServerChecks(of server: Process, isReadiness: Bool, askedAt: Tick?) -> [HealthCheck] {
    let hasEtcd = etcdAccess(of: server.id) == .working
    let takesTurns = askedAt != nil && etcd.pools[server.index].hasChoice
    let answers = takesTurns ? etcdAnswers(to: server) : []
    // Each check has a client of its own, which the probes keep turning.
    var turns = Draws(hardwareSeed, UInt64(server.id), (askedAt ?? now).microseconds)
    func etcdCheck(_ name: String) -> HealthCheck {
      let isAnswered = answers.isEmpty || answers[Int(turns.next() % UInt64(answers.count))]
      let error = hasEtcd && isAnswered ? nil : Self.etcdCheckError
      return HealthCheck(name, error: error, after: Self.etcdCheckTimeout)
    }
    let isStarting = !apiServers[server.index].hasRunStartupHooks
    let hasNewHooks = version(of: server.id).minor >= Self.newHooksMinor
    let known = Self.startupChecks.filter { hasNewHooks || !Self.newHooks.contains($0.name) }
    let hooks = known.map {
      HealthCheck($0.name, error: $0.needsEtcd && isStarting ? "not finished" : nil)
    }
    let common = [HealthCheck("ping"), HealthCheck("log"), etcdCheck("etcd")]
    guard isReadiness else { return common + hooks }
    let isSynced = apiServers[server.index].isReady
    let informers = HealthCheck(
      "informer-sync", error: isSynced ? nil : "informers not started yet")
    let shutdown = HealthCheck(
      "shutdown", error: server.isListening ? nil : "process is shutting down")
    return common + [etcdCheck("etcd-readiness"), informers] + hooks + [shutdown]
  }

  /// The hooks whose feature gates are on by default from the minor version `newHooksMinor`.
  private static let newHooks: [String] = [
    "poststarthook/peer-endpoint-reconciler-controller", "poststarthook/storage-readiness",
  ]
  private static let newHooksMinor: Int = 36

  /// The checks that pass for good once the server has started, in the order of its report.
  private static let startupChecks: [(name: String, needsEtcd: Bool)] = [
    ("poststarthook/start-apiserver-admission-initializer", false),
    ("poststarthook/generic-apiserver-start-informers", false),
    ("poststarthook/priority-and-fairness-config-consumer", false),
    ("poststarthook/priority-and-fairness-filter", false),
    ("poststarthook/storage-object-count-tracker-hook", false),
    ("poststarthook/start-apiextensions-informers", false),
    ("poststarthook/start-apiextensions-controllers", true),
    ("poststarthook/crd-informer-synced", true),
    ("poststarthook/start-system-namespaces-controller", false),
    ("poststarthook/peer-endpoint-reconciler-controller", false),
    ("poststarthook/start-cluster-authentication-info-controller", false),
    ("poststarthook/start-kube-apiserver-identity-lease-controller", false),
    ("poststarthook/start-kube-apiserver-identity-lease-garbage-collector", false),
    ("poststarthook/storage-readiness", true),
    ("poststarthook/start-legacy-token-tracking-controller", false),
    ("poststarthook/start-service-ip-repair-controllers", true),
    ("poststarthook/rbac/bootstrap-roles", true),
    ("poststarthook/scheduling/bootstrap-system-priority-classes", true),
    ("poststarthook/priority-and-fairness-config-producer", true),
    ("poststarthook/bootstrap-controller", true),
    ("poststarthook/start-kubernetes-service-cidr-controller", true),
    ("poststarthook/start-kube-aggregator-informers", false),
    ("poststarthook/apiservice-status-local-available-controller", false),
    ("poststarthook/apiservice-status-remote-available-controller", false),
    ("poststarthook/apiservice-registration-controller", true),
    ("poststarthook/apiservice-discovery-controller", true),
    ("poststarthook/kube-apiserver-autoregistration", false),
    ("autoregister-completion", true),
    ("poststarthook/apiservice-openapi-controller", false),
    ("poststarthook/apiservice-openapiv3-controller", false),
  ]
}
