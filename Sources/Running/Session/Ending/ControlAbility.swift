import Engine
import Inspection

/// What the control plane can do at one moment, whatever its components believe.
struct ControlAbility {
  enum Writes { case succeed, someFail, fail }

  /// Those that pass the load balancer, as kubectl's and the workers' do.
  private(set) var writes: Writes = .fail
  /// Whether a controller manager and a scheduler can act, and the workers can hear of it.
  private(set) var canRepair: Bool = false

  var isWhole: Bool { writes == .succeed && canRepair }

  private static let repairers: [Process.Role] = [.controllerManager, .scheduler]

  init(of world: World) {
    let members = Self.committingMembers(in: world)
    let balancerHost = 0
    guard !members.isEmpty, let balancer = world.process(.loadBalancer, on: balancerHost),
      balancer.isRunning
    else { return }
    let serving = world.processes.apiServers.filter {
      Self.stores(world.processes[$0], with: members, in: world)
    }
    let inRotation = world.loadBalancer.backends.filter(\.isUp).map(\.server)
    let reached = inRotation.filter {
      serving.contains($0) && world.isOpen(balancer.host, world.processes[$0].host)
    }
    guard !reached.isEmpty else { return }

    let blind = StaleCaches(in: world).holders
    canRepair = Self.repairers.allSatisfy {
      !blind.contains($0) && Self.acts($0, through: serving, in: world)
    }

    let laptop = world.processes[world.processes.user].host
    let trusted = reached.filter { world.certificateError(of: $0, seenFrom: laptop) == nil }
    guard !trusted.isEmpty, world.isOpen(laptop, balancer.host) else { return }
    writes = trusted.count == inRotation.count ? .succeed : .someFail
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

  private static func stores(_ server: Process, with members: [Process], in world: World) -> Bool {
    guard world.isAPIServerLive(server.id) else { return false }
    let hasOwnMember = world.process(.etcd, on: server.host)?.isRunning == true
    return members.contains {
      hasOwnMember ? $0.host == server.host : world.isOpen(server.host, $0.host)
    }
  }

  private static func acts(_ role: Process.Role, through servers: [ProcessID], in world: World)
    -> Bool
  {
    let replicas = world.processes.apiServers.compactMap {
      world.process(role, on: world.processes[$0].host)
    }
    let hasLeader = replicas.contains { replica in
      replica.isRunning && world.believesToLead(replica)
        && world.localServer(of: replica.id).map(servers.contains) ?? true
    }
    return hasLeader || world.outsideLeader(of: role) != nil
  }
}
