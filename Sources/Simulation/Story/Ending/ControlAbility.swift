import Engine
import Inspection

/// What the control plane can do at one moment, whatever its components believe.
struct ControlAbility {
  enum Level: Comparable { case down, unreliable, whole }

  /// Those that pass the load balancer, as kubectl's and the workers' do.
  private(set) var writes: Level = .down
  /// Whether a controller manager and a scheduler can act, and the workers can hear of it.
  private(set) var repairs: Level = .down

  var isWhole: Bool { writes == .whole && repairs == .whole }

  private static let repairers: [Process.Role] = [.controllerManager, .scheduler]

  init(of world: World) {
    let members = Self.committingMembers(in: world)
    let balancerHost = 0
    guard !members.isEmpty, let balancer = world.process(.loadBalancer, on: balancerHost),
      balancer.isRunning
    else { return }
    func level(of server: ProcessID) -> Level {
      Self.level(of: world.processes[server], with: members, in: world)
    }
    let inRotation = world.loadBalancer.backends.filter(\.isUp).map(\.server)
    let reached = inRotation.filter {
      level(of: $0) > .down && world.isOpen(balancer.host, world.processes[$0].host)
    }
    guard !reached.isEmpty else { return }

    let blind = StaleCaches(in: world).holders
    let levels = Self.repairers.map { role -> Level in
      guard !blind.contains(role) else { return .down }
      let own = Self.leaders(role, in: world).map {
        world.localServer(of: $0.id).map(level) ?? .whole
      }
      return own.max() ?? (world.outsideLeader(of: role) == nil ? .down : .whole)
    }
    repairs = levels.min() ?? .down

    let laptop = world.processes[world.processes.user].host
    let trusted = reached.filter { world.certificateError(of: $0, seenFrom: laptop) == nil }
    guard world.isOpen(laptop, balancer.host), let worst = trusted.map(level).min() else { return }
    writes = trusted.count == inRotation.count ? worst : .unreliable
  }

  /// The leader and those that reach it. Empty if etcd takes no write.
  private static func committingMembers(in world: World) -> [Process] {
    guard world.newestEtcdState?.alarms.isEmpty == true, world.etcdHealth.hasQuorum else {
      return []
    }
    let running = world.processes.etcd.map { world.processes[$0] }.filter(\.isRunning)
    let groups = running.filter(world.believesToLead).map { leader in
      running.filter { world.isOpen(leader.host, $0.host) }
    }
    return groups.first { $0.count > world.etcdVoters / 2 } ?? []
  }

  private static func level(of server: Process, with members: [Process], in world: World) -> Level {
    let canStore = world.etcdMembers(of: server).contains { own in
      members.contains { $0.id == own.id } && world.isOpen(server.host, own.host)
    }
    guard canStore, world.isAPIServerLive(server.id) else { return .down }
    return world.etcdAnswers(to: server).contains(false) ? .unreliable : .whole
  }

  private static func leaders(_ role: Process.Role, in world: World) -> [Process] {
    world.masterHosts.compactMap { world.process(role, on: $0) }.filter {
      $0.isRunning && world.believesToLead($0)
    }
  }
}
