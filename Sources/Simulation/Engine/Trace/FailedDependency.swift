import Basics
import KubeAPI

/// Finds what a component needed and did not have, at the moment that its failure is recorded.
enum FailedDependency {
  static func behind(_ note: Note, by recorder: ProcessID?, in world: World)
    -> Circumstances.Dependency?
  {
    func process(_ role: Process.Role, on name: String?) -> Process? {
      name.flatMap(world.host(named:)).flatMap { world.process(role, on: $0.id) }
    }
    let failed: Process?
    switch note.reason {
    case .leadershipLost: failed = recorder.map { world.processes[$0] }
    case .controller(_, .marksUnknown): failed = process(.kubelet, on: note.subject?.key.name)
    case .backendDown(let host, _):
      failed = process(.apiServer, on: host).flatMap { reachesBalancer($0, in: world) ? $0 : nil }
    case .process(Process.Role.apiServer.name, let host, .failedProbe):
      failed = process(.apiServer, on: host)
    default: return nil
    }
    return failed.flatMap { of($0, in: world) }
  }

  /// Nil for a process that does not run, because then that is its trouble.
  private static func of(_ process: Process, in world: World) -> Circumstances.Dependency? {
    guard process.exists, process.state != .paused else { return nil }
    if process.role == .apiServer { return ofServer(process, in: world) }
    guard let own = world.localServer(of: process.id) else {
      return reachesBalancer(process, in: world) ? nil : .loadBalancer
    }
    let server = world.processes[own]
    return server.isRunning ? ofServer(server, in: world) : .apiServer
  }

  private static func reachesBalancer(_ process: Process, in world: World) -> Bool {
    let balancer = world.processes[world.processes.balancer]
    return balancer.isRunning && world.isOpen(process.host, balancer.host)
  }

  private static func ofServer(_ server: Process, in world: World) -> Circumstances.Dependency? {
    switch world.etcdAccess(of: server.id) {
    case .unreachable: return .etcdMember
    case .leaderless: return .etcdLeader
    case .working:
      let pool = world.etcd.pools[server.index]
      // A deadline can pass shortly after the server has given up on the member.
      let hasJustStalled =
        pool.stalledUntil.map { world.now - $0 < World.etcdAcknowledgementTimeout } ?? false
      guard hasJustStalled || world.etcdAnswers(to: server).contains(false) else { return nil }
      return pool.hasChoice ? .oneOfEtcdMembers : .etcdMember
    }
  }
}
