import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

extension Triage {
  /// The components whose caches disagree with etcd after a restore.
  package var staleCaches: [Process.Role] { StaleCaches(in: world).holders }

  package var etcdSplit: Obstacle.ControlPlane? { ControlPlaneDiagnosis(world).split }

  /// It stands until a snapshot is restored, or kubeadm has set a cluster up again.
  package var emptiedEtcd: Obstacle.ControlPlane? {
    let settings = ObjectKey(namespace: "kube-system", name: "kubeadm-config")
    return world.hasEtcdStartedEmpty && world.object(.configMap, settings) == nil ? .emptied : nil
  }

  /// Nil if it is well.
  package func state(of process: Process) -> Trouble.ComponentState? {
    let fault = ProcessDiagnosis(world).misconfiguration(of: process)
    if let fault, fault.problem != .heldDown { return .misconfigured }
    guard process.isRunning else { return .down }
    switch process.role {
    case .apiServer where !world.isAPIServerReady(on: world.hosts[process.host].name):
      return .notReady
    case .etcd where world.etcd.members[process.index].leader == 0: return .leaderless
    default: return nil
    }
  }

  /// Why the user's writes cannot succeed.
  func outage(_ observation: Observation) -> Obstacle.ControlPlane? {
    if world.awaitsInit { return .noCluster }
    if world.spec.isBare, !observation.nodes.contains(where: { $0.age != nil }) { return .starting }
    let diagnosis = ControlPlaneDiagnosis(world)
    return diagnosis.lostQuorum ?? (observation.isEtcdOnly ? nil : diagnosis.lostEntrance)
  }

  func controlPlaneTroubles(_ observation: Observation, staleCaches: [Process.Role]) -> [Trouble] {
    var found: [Obstacle.ControlPlane?] = [
      observation.hasLostData ? .dataLost : nil, observation.etcdVacancy, etcdSplit,
      staleCaches.isEmpty ? nil : .staleCaches(staleCaches),
    ]
    for role in [Process.Role.controllerManager, .scheduler] where !observation.isEtcdOnly {
      if !ClusterAbility(of: world).isAtWork(role) { found.append(.noLeader(role)) }
    }
    found += world.machineChanges.phases.sortedKeys.map(ControlPlaneDiagnosis(world).blockedJoin)
    let lacksNetwork =
      world.spec.isBare
      && observation.nodes.contains { $0.age != nil && !world.isNetworkConfigured(on: $0.host) }
    if lacksNetwork { found.append(.noPodNetwork) }
    return found.compactMap { $0.map(Trouble.controlPlane) }
  }

  /// A machine that is off or cut off is one trouble, whatever it runs.
  func componentTroubles(_ observation: Observation) -> [Trouble] {
    var ids = observation.members.filter { !$0.isRemoved }.map(\.process)
    ids += observation.control.map(\.process)
    if !observation.isLarge { ids += world.processes.proxies }
    return ids.compactMap { id in
      let process = world.processes[id]
      guard let state = state(of: process), !world.isAbsent(process) else { return nil }
      let host = world.hosts[process.host]
      guard host.isPowered, !host.isRemoved, !world.isCutOff(host.id) else { return nil }
      if process.role == .kubeProxy, !world.hasJoined(host.id) { return nil }
      if state == .leaderless, observation.etcdVacancy != nil || isAboutToHearLeader(process) {
        return nil
      }
      // A component that a program outside stands in for is meant to be stopped.
      let isElected = [.scheduler, .controllerManager].contains(process.role)
      if isElected, world.outsideLeader(of: process.role) != nil { return nil }
      return .component(process.role, host: host.name, state)
    }
  }

  /// A member that takes part in an election learns the result a moment later.
  private func isAboutToHearLeader(_ process: Process) -> Bool {
    let own = world.etcd.members[process.index]
    guard own.role != .candidate else { return true }
    return own.role == .follower
      && world.processes.etcd.map { world.processes[$0] }.contains { other in
        let member = world.etcd.members[other.index]
        return other.isRunning && member.role == .leader && member.term == own.term
          && world.isOpen(other.host, process.host)
      }
  }

  /// Only the user can store such a value.
  var undecodableKeys: [Trouble] {
    let isTouched = !world.monitor.interventions.isEmpty || world.etcd.restoreCount > 0
    guard isTouched, let store = world.store else { return [] }
    return StoredObject.unreadable(in: store).map { .undecodable(key: $0.key.text) }
  }

  /// Of those that create and delete pods, or lead requests to them, the first that has a change to
  /// act on.
  var dueReactions: [Trouble] {
    guard !world.isPlanted(.calmIgnoresDueWork) else { return [] }
    let actors = world.controllersYetToReact.map(Actor.init(controller:))
    if let first = actors.first(where: { Self.moversOfPods.contains($0.name) }) {
      return [.awaitsReaction(first)]
    }
    let isProxyBehind = world.processes.proxies.map { world.processes[$0] }.contains {
      $0.isRunning && world.proxies[$0.index].awaitsTurn
    }
    return isProxyBehind ? [.awaitsReaction(Actor(.kubeProxy))] : []
  }

  private static let moversOfPods: [String] = [
    "deployment", "replicaset", "replication controller", "statefulset", "daemonset", "job",
    "cronjob", "garbage collector", "namespace", "taint-eviction", "endpointslice",
  ]
}

extension Observation {
  /// Whether the newest leader has applied its whole log, and is still behind what etcd once held.
  fileprivate var hasLostData: Bool {
    members.contains { leader in
      leader.role == .leader && leader.isReachable && leader.applied == leader.lastIndex
        && members.allSatisfy { $0.term <= leader.term && $0.revision < revision }
    }
  }

  fileprivate var etcdVacancy: Obstacle.ControlPlane? {
    let leaders = members.filter { $0.state == .running && $0.role == .leader }
    guard !leaders.contains(where: \.isReachable) else { return nil }
    return leaders.first.map { .leaderCutOff($0.name, term: $0.term) } ?? .noEtcdLeader
  }
}
