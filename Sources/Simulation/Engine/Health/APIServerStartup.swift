import APIServer
import Basics
import KubeAPI
import SimulationKernel

// An API server cannot start without etcd. It gives up if it cannot connect to a member, and also
// if it connects but cannot read.
extension World {
  /// storagebackend's `dialTimeout`.
  static let etcdDialTimeout: Span = .seconds(20)
  static let etcdDialFailure: String =
    "Error creating leases: error creating storage factory: context deadline exceeded"
  private static let etcdDialRetry: Span = .seconds(1)
  /// The hook waits for a minute. As measured, a real server takes the rest to get that far.
  private static let startupHookTimeout: Span = .seconds(67)

  /// Runs a new API server if it can connect to etcd. Otherwise it tries again, or exits.
  mutating func startAPIServer(_ id: ProcessID, cause: TraceID) {
    let process = processes[id]
    etcd.pools[process.index] = makeEtcdPool(for: id)
    guard etcdAccess(of: id) != .unreachable else { return awaitEtcd(process, cause: cause) }
    if !process.isRunning {
      setState(of: id, to: .running)
      processes[id].container?.isStalled = false
      containerChanged(id, cause: cause)
    }
    apiServers[process.index] = makeAPIServer(host: process.host, incarnation: process.incarnation)
    stepAPIServer(id, .started, cause: cause)
    schedule(.control(.startupHooksDue), to: id, at: now + Self.startupHookTimeout, cause: cause)
  }

  private mutating func awaitEtcd(_ server: Process, cause: TraceID) {
    guard now - server.startedAt < Self.etcdDialTimeout else {
      return abandonStart(of: server, Self.etcdDialFailure)
    }
    if server.isRunning {
      setState(of: server.id, to: .starting)
      processes[server.id].container?.isStalled = true
      logFailedEtcdDial(of: server)
    }
    schedule(.control(.dialEtcd), to: server.id, at: now + Self.etcdDialRetry, cause: cause)
  }

  private mutating func logFailedEtcdDial(of server: Process) {
    guard let member = etcdMembers(of: server).first else { return }
    let address = (member.host == server.host ? "127.0.0.1" : hosts[member.host].ip) + ":2379"
    let isRefused =
      !member.isAlive && hosts[member.host].isPowered && isOpen(server.host, member.host)
    let error = isRefused ? "connect: connection refused" : "i/o timeout"
    let problem = "Error while dialing: dial tcp \(address): \(error)"
    logRoutine(Self.etcdDialWarning(address, problem), by: server.id)
  }

  static func etcdDialWarning(_ address: String, _ problem: String) -> String {
    "grpc: addrConn.createTransport failed to connect to {Addr: \"\(address)\"}. "
      + "Err: connection error: desc = \"transport: \(problem)\""
  }

  mutating func checkStartupHooks(of id: ProcessID) {
    let server = processes[id]
    guard server.isRunning, !apiServers[server.index].hasRunStartupHooks else { return }
    abandonStart(
      of: server,
      "PostStartHook \"start-service-ip-repair-controllers\" failed: "
        + "unable to perform initial IP and Port allocation check")
  }

  private mutating func abandonStart(of server: Process, _ error: String) {
    let absence = missingEtcdAnswer(to: server, for: now - server.startedAt)
    let note = Note(
      .lifecycle, nil,
      .process(server.role.name, host: hosts[server.host].name, .exited(code: 255, error: error)),
      basis: Basis("start-up", inputs: [], parameters: [], absence: absence))
    let cause = record(note, by: server.id, cause: causeOfIllness(of: server))
    kill(server.id, code: 255, cause: cause)
  }

  // MARK: Causes

  /// The record that best explains a failed check: the end of an API server's etcd member, or else
  /// the component's own start.
  func causeOfIllness(of process: Process) -> TraceID {
    guard process.role == .apiServer, etcdAccess(of: process.id) == .unreachable,
      let member = etcdMembers(of: process).first, !member.isAlive
    else { return process.startedBy }
    return member.endedBy
  }

  func missingEtcdAnswer(to server: Process, for silence: Span) -> Basis.Absence {
    let lost = etcdAccess(of: server.id) == .unreachable ? onlyEtcdMember(of: server) : nil
    let sender = lost.map { "etcd@" + hosts[$0.host].name } ?? "etcd"
    return Basis.Absence("an answer to a read", from: sender, silence: silence)
  }
}
