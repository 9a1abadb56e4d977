import Basics
import Controllers
import Etcd
import KubeAPI
import KubeScheduler
import SimulationKernel

/// The one judge of what the cluster can do at a moment, whatever its components believe: whether a
/// write can be made and from where, whether it can repair itself, and whether a pod serves.
package struct ClusterAbility {
  package enum Level: Comparable, Sendable { case down, unreliable, whole }

  /// Why no write can succeed, from the deepest reason to the one nearest to the client.
  package enum Outage: Sendable {
    case noCluster
    case noQuorum
    case alarm(Alarm)
    case balancerDown
    /// None is ready, with a valid certificate.
    case noAPIServer
    /// The load balancer has none of the ready ones in its rotation.
    case noBackend
    /// The way from the user's machine to a ready API server is cut.
    case noWay
  }

  /// Where a write begins.
  package enum Writer: Sendable {
    /// A component on a master, which needs no load balancer.
    case master
    /// Whoever the network lets through the load balancer.
    case balancersClient
    case user
  }

  private let world: World

  private static let balancerHost: HostID = 0
  private static let repairers: [Process.Role] = [.controllerManager, .scheduler]

  package init(of world: World) { self.world = world }

  // MARK: Writes

  /// Nil if nothing stands in a write's way for longer than an election.
  package func outage(for writer: Writer) -> Outage? {
    storageOutage ?? entranceOutage(for: writer)
  }

  package var storageOutage: Outage? {
    guard !world.awaitsInit else { return .noCluster }
    guard hasQuorum else { return .noQuorum }
    return world.newestEtcdState?.alarms.first.map(Outage.alarm)
  }

  package var hasQuorum: Bool { world.etcdHealth.hasQuorum }

  /// What stands between a writer and an API server that serves.
  package func entranceOutage(for writer: Writer) -> Outage? {
    var hasServer: Bool { world.processes.apiServers.contains(where: serves) }
    guard writer != .master else { return hasServer ? nil : .noAPIServer }
    guard isBalancerRunning else { return .balancerDown }
    let backends = inRotation.lazy.filter(serves)
    guard !backends.isEmpty else { return hasServer ? .noBackend : .noAPIServer }
    guard writer == .user else { return nil }
    let hasWay =
      world.isOpen(usersHost, Self.balancerHost) && backends.contains(where: isBehindBalancer)
    return hasWay ? nil : .noWay
  }

  /// How the user's writes fare at this very moment.
  package var writes: Level {
    guard outage(for: .user) == nil else { return .down }
    let members = committingMembers
    let trusted = reachedServers(storingIn: members).filter {
      world.certificateError(of: $0, seenFrom: usersHost) == nil
    }
    guard let worst = trusted.map({ level(of: $0, storingIn: members) }).min() else { return .down }
    return trusted.count + passedOver.count == inRotation.count ? worst : .unreliable
  }

  /// Whether etcd has a quorum, and is about to have a leader again.
  package var isElecting: Bool { storageOutage == nil && committingMembers.isEmpty }

  /// Whether the API server on a master has an etcd member that takes writes.
  package func hasStorage(on master: HostID) -> Bool {
    world.process(.apiServer, on: master).map { canStore($0, in: committingMembers) } ?? false
  }

  // MARK: Repairs

  /// Whether a controller manager and a scheduler can see and act, and the workers can hear of it.
  ///
  /// - Parameter blind: the components whose caches have outlasted a restore.
  package func repairs(despite blind: @autoclosure () -> [Process.Role]) -> Level {
    let members = committingMembers
    guard isBalancerRunning, !reachedServers(storingIn: members).isEmpty else { return .down }
    let blind = blind()
    let levels = Self.repairers.map { role -> Level in
      guard !blind.contains(role) else { return .down }
      let own = activeCopies(of: role).map { copy -> Level in
        guard watchesPods(copy) else { return .down }
        return world.localServer(of: copy.id).map { level(of: $0, storingIn: members) } ?? .whole
      }
      return own.max() ?? (isAtWork(role) ? .whole : .down)
    }
    return (levels + world.activeFaults.map(Self.repairs)).min() ?? .down
  }

  /// No lost pod of a Deployment is replaced without these two loops. Others matter for some repairs.
  private static func repairs(during fault: Fault) -> Level {
    guard fault.effect == .hold else { return .whole }
    return [.scheduler, .loop("replicaset")].contains(fault.target) ? .down : .unreliable
  }

  /// Whether a copy of the component is active, or a program outside stands in for it.
  package func isAtWork(_ role: Process.Role) -> Bool {
    !activeCopies(of: role).isEmpty || world.outsideLeader(of: role) != nil
  }

  /// Normally one. There are more without leader election, and for a moment after a Lease is lost.
  package func activeCopies(of role: Process.Role) -> [Process] {
    world.masterHosts.compactMap { world.process(role, on: $0) }.filter {
      $0.isRunning && world.believesToLead($0)
    }
  }

  // MARK: The parts

  private var usersHost: HostID { world.processes[world.processes.user].host }

  private var isBalancerRunning: Bool { world.processes[world.processes.balancer].isRunning }

  private var inRotation: [ProcessID] { world.loadBalancer.backends.filter(\.isUp).map(\.server) }

  /// The backends that cost a write nothing: they refuse at once, and the one retry finds the next.
  private var passedOver: [ProcessID] {
    let rotation = inRotation
    return zip(rotation, rotation.dropFirst() + rotation.prefix(1))
      .filter { refuses($0) && !refuses($1) }.map(\.0)
  }

  private func refuses(_ server: ProcessID) -> Bool {
    world.hosts[world.processes[server].host].isPowered && isBehindBalancer(server)
      && !world.accepts(server, world.processes.user)
  }

  private func isBehindBalancer(_ server: ProcessID) -> Bool {
    world.isOpen(Self.balancerHost, world.processes[server].host)
  }

  private func serves(_ server: ProcessID) -> Bool {
    world.isAPIServerReady(on: world.hosts[world.processes[server].host].name)
      && world.certificateError(of: server, seenFrom: Self.balancerHost) == nil
  }

  /// A leader that has kept its Lease through an outage may still be backing off.
  private func watchesPods(_ copy: Process) -> Bool {
    assert(Self.repairers.contains(copy.role))
    return copy.role == .scheduler
      ? world.schedulers[copy.index].isWatchingPods
      : world.controllerManagers[copy.index].isWatchingPods
  }

  private func reachedServers(storingIn members: [Process]) -> [ProcessID] {
    inRotation.filter { level(of: $0, storingIn: members) > .down && isBehindBalancer($0) }
  }

  /// The leader and those that reach it. Empty if etcd takes no write.
  private var committingMembers: [Process] {
    guard storageOutage == nil else { return [] }
    let running = world.processes.etcd.map { world.processes[$0] }.filter(\.isRunning)
    let groups = running.filter(world.believesToLead).map { leader in
      running.filter { world.isOpen(leader.host, $0.host) }
    }
    return groups.first { world.etcdMajority.isReached(by: $0.count) } ?? []
  }

  private func level(of id: ProcessID, storingIn members: [Process]) -> Level {
    let server = world.processes[id]
    guard canStore(server, in: members), world.isAPIServerLive(id) else { return .down }
    return world.etcdAnswers(to: server).contains(false) ? .unreliable : .whole
  }

  private func canStore(_ server: Process, in members: [Process]) -> Bool {
    world.etcdMembers(of: server).contains { own in
      members.contains { $0.id == own.id } && world.isOpen(server.host, own.host)
    }
  }
}
