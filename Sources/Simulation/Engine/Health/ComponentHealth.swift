import Basics
import Controllers
import Etcd
import KubeAPI
import KubeScheduler
import MVCC
import SimulationKernel

/// What a client gets when it asks a component about its health.
enum HealthOutcome {
  case refused
  /// The kernel accepts the connection, but the process does not answer.
  case silent
  case reply(HealthReply)
}

// The health of the control plane's components. Whoever asks gets the answer from here.
extension World {
  /// How long a new scheduler waits for its authentication ConfigMap before it serves HTTP.
  private static let authenticationLookupTimeout: Span = .seconds(60)

  /// - Parameter askedAt: when a user's request arrived, which decides the etcd members that it meets.
  ///   Nil for a periodic check, which acts only on failures in a row and so outlasts one member.
  func health(of id: ProcessID, at url: RequestURL, askedAt: Tick? = nil) -> HealthOutcome {
    let process = processes[id]
    if process.container?.isStalled == true { return .silent }
    guard process.isListening else { return .refused }
    guard process.isRunning, !awaitsAuthenticationLookup(process) else { return .silent }
    return .reply(healthReply(of: process, at: url, askedAt: askedAt))
  }

  /// The answer of a process that has received the request.
  func healthReply(of process: Process, at url: RequestURL, askedAt: Tick?) -> HealthReply {
    guard let name = url.segments.first, process.role.healthEndpoints.contains(name) else {
      return .notFound
    }
    if url.segments == ["health"] { return etcdHealthReply(of: process, at: url) }
    var all =
      checks(of: process, at: name, askedAt: askedAt) + controllerChecks(of: process, at: url)
    // A Kubernetes component without any check of its own gets this one.
    if all.isEmpty, process.role != .etcd { all = [HealthCheck("ping")] }
    guard let endpoint = HealthEndpoint(url, checks: all) else { return .notFound }
    return process.role == .etcd ? endpoint.etcdReply : endpoint.kubernetesReply
  }

  private func checks(of process: Process, at endpoint: String, askedAt: Tick?) -> [HealthCheck] {
    switch (process.role, endpoint) {
    case (.apiServer, _):
      return apiServerChecks(of: process, isReadiness: endpoint == "readyz", askedAt: askedAt)
    case (.etcd, "livez"): return [HealthCheck("serializable_read")]
    case (.etcd, "readyz"): return etcdReadinessChecks(of: process)
    case (.etcd, _): return []
    case (.scheduler, "livez"): return [HealthCheck("ping")]
    case (.scheduler, "readyz"):
      let error = schedulers[process.index].hasSynced ? nil : "handlers are not fully synchronized"
      let own = [HealthCheck("shutdown"), HealthCheck("sched-handler-sync", error: error)]
      return electionChecks(of: process) + own
    case (.kubelet, _): return [HealthCheck("ping")]
    default: return electionChecks(of: process)
    }
  }

  private func electionChecks(of process: Process) -> [HealthCheck] {
    holdsElection(process.role, on: process.host) ? [HealthCheck("leaderElection")] : []
  }

  /// These always pass, so a probe that only wants the verdict is spared the list.
  private func controllerChecks(of process: Process, at url: RequestURL) -> [HealthCheck] {
    guard process.role == .controllerManager else { return [] }
    guard url.segments.count > 1 || !url.all("verbose").isEmpty else { return [] }
    return controllerManagers[process.index].checkedControllers.map { HealthCheck($0) }
  }

  private func awaitsAuthenticationLookup(_ process: Process) -> Bool {
    process.role == .scheduler && probers[process.id]?.startedWithoutEtcd == true
      && now - process.startedAt < Self.authenticationLookupTimeout
      && hasHangingAPIServer(process.id)
  }

  /// Whether the API server of a master's component takes reads that it cannot answer.
  func hasHangingAPIServer(_ client: ProcessID) -> Bool {
    guard let server = localServer(of: client) else { return false }
    return processes[server].isListening && etcdAccess(of: server) != .working
  }

  // MARK: etcd

  private func etcdReadinessChecks(of process: Process) -> [HealthCheck] {
    let member = etcd.members[process.index]
    let isCorrupt = member.state?.alarms.contains { $0.kind == .corrupt } == true
    let isLearner = member.state?.member(member.id)?.isLearner == true
    let readError = servesLinearizableReads(process.id) ? nil : EtcdError.timeout.message
    return [
      HealthCheck("data_corruption", error: isCorrupt ? "alarm activated: CORRUPT" : nil),
      HealthCheck("serializable_read"),
      HealthCheck("linearizable_read", error: readError, after: member.config.requestTimeout),
      HealthCheck("non_learner", error: isLearner ? "not supported for learner" : nil),
    ]
  }

  /// `/health`, which is older than `/readyz` and fails on any alarm.
  private func etcdHealthReply(of process: Process, at url: RequestURL) -> HealthReply {
    func failure(_ reason: String, after delay: Span = .zero) -> HealthReply {
      let body = "{\"health\":\"false\",\"reason\":\"\(reason)\"}\n"
      return HealthReply(status: 503, body: body, delay: delay)
    }
    let member = etcd.members[process.index]
    let excluded = url.all("exclude")
    if let alarm = member.state?.alarms.first(where: { !excluded.contains($0.kind.name) }) {
      return failure("ALARM " + alarm.kind.name)
    }
    let isLinearizable = url["serializable"] != "true"
    if isLinearizable, member.leader == 0 { return failure("RAFT NO LEADER") }
    if isLinearizable, !servesLinearizableReads(process.id) {
      return failure("RANGE ERROR:context deadline exceeded", after: member.config.requestTimeout)
    }
    return HealthReply(body: "{\"health\":\"true\",\"reason\":\"\"}")
  }
}

extension Process.Role {
  /// The first segments of the paths at which it reports its health.
  var healthEndpoints: [String] {
    switch self {
    case .apiServer, .scheduler: ["healthz", "livez", "readyz"]
    case .etcd: ["health", "livez", "readyz"]
    case .controllerManager, .cloudControllerManager, .kubelet: ["healthz"]
    case .containerRuntime, .kubeProxy, .loadBalancer, .cloud, .user: []
    }
  }
}

extension RequestURL {
  static let healthz: RequestURL = RequestURL(segments: ["healthz"])
}
