import Basics
import Engine
import Inspection
import KubeAPI

extension Triage {
  /// A kubelet renews its Lease every 10 seconds.
  static let heartbeatPatience: Span = .seconds(15)

  /// Nil if the master or worker is well.
  package func state(of host: Host) -> Trouble.NodeState? {
    let node = storedNode(host.name)
    let isReady = node?.isReady == true
    return state(of: host, isRegistered: node != nil, isReady: isReady, asksAgents: true)
  }

  private func storedNode(_ name: String) -> Node? {
    world.object(.node, ObjectKey(name: name))?.node
  }

  /// - Parameter asksAgents: false if they are known to work. Proving that reads every pending timer.
  private func state(of host: Host, isRegistered: Bool, isReady: Bool, asksAgents: Bool)
    -> Trouble.NodeState?
  {
    guard host.isPowered else { return isReady ? .offButReady : .off }
    guard isRegistered else { return .unregistered }
    guard isReady else { return .notReady }
    if asksAgents, let agent = failingAgent(on: host) {
      return agent.isRunning || world.isSilenced(host.id) ? .unheard : .lacks(agent.role)
    }
    if ControlPlaneDiagnosis(world).blockedJoin(of: host.id) != nil { return .joining }
    guard let node = storedNode(host.name) else { return nil }
    if let condition = node.badCondition { return .condition(condition.type) }
    return node.spec.taints.contains { $0.key == Taint.cloudUninitialized } ? .uninitialized : nil
  }

  /// The kubelet or the runtime, if it does not do its work.
  package func failingAgent(on host: Host) -> Process? {
    guard let kubelet = world.process(.kubelet, on: host.id) else { return nil }
    if world.isSilenced(host.id) || state(of: kubelet) != nil { return kubelet }
    return EvictionDiagnosis(world).silentProcess(ofNode: host.name)
  }

  func nodeTroubles(_ observation: Observation, waits: [Wait]) -> TroubleList {
    let awaited = Set(waits.filter { $0.kind == .heartbeat }.map(\.host))
    let isLarge = observation.isLarge
    var found: [(name: String, state: Trouble.NodeState)] = []
    for node in observation.nodes {
      let isSuspect =
        node.isOverdue || awaited.contains(node.name) || !isLarge && hasEarlySign(node)
      guard isSuspect || node.looksUnwell,
        let state = state(
          of: world.hosts[node.host], isRegistered: node.age != nil, isReady: node.isReady,
          asksAgents: isSuspect)
      else { continue }
      switch state {
      case .unregistered where !world.hasJoined(node.host):
        guard let failure = world.machineChanges.kubeadmFailures[node.host] else { break }
        found.append((node.name, .kubeadmFailed(failure.command)))
      case .joining: break
      case .unheard where isOnlyLate(node): break
      // A node that is off is outstanding only until the controllers have reacted with a taint.
      case .off where node.age == nil || node.hasAutomaticTaint: break
      case .off: found.append((node.name, .notReady))
      default: found.append((node.name, state))
      }
    }
    var list = TroubleList(lasting: downMachines(besides: Set(found.map(\.name))))
    let registered = observation.nodes.count { $0.age != nil }
    let orphans = world.objects(.node).count > registered ? nodesWithoutMachine : []
    if !orphans.isEmpty { list.lasting.append(.nodes(orphans, .notReady)) }
    for (state, members) in (found + machinesInTransit).grouped(by: { $0.state }) {
      list.add(.nodes(members.map(\.name), state), isOutstanding: state.isOutstanding)
    }
    return list
  }

  /// The Nodes that are not Ready, and whose name no machine has.
  package var nodesWithoutMachine: [String] {
    world.objects(.node).compactMap(\.node).filter {
      !$0.isReady && world.host(named: $0.key.name) == nil
    }.map(\.key.name)
  }

  /// A sound node misses a heartbeat when its API server fails, and then turns to another. A kubelet
  /// that has just started or reported is about to renew its Lease.
  private func isOnlyLate(_ node: Observation.Node) -> Bool {
    guard node.faults.isEmpty, !world.isSilenced(node.host),
      let kubelet = world.process(.kubelet, on: node.host), kubelet.isRunning
    else { return false }
    let becameReady = storedNode(node.name)?.status.conditions["Ready"]?.lastTransitionTime
    let hasJustReported = becameReady.map { world.wallClock - $0 < Self.heartbeatPatience } == true
    let hasMissedOne = !node.isOverdue
    return hasMissedOne || hasJustReported || world.now - kubelet.startedAt < .seconds(1)
  }

  /// The machines that are off, and those that are cut off.
  func downMachines(besides listed: Set<String>) -> [Trouble] {
    let hasFaults = !world.activeFaults.isEmpty
    let down = world.hosts.filter {
      (!$0.isPowered || hasFaults && world.isCutOff($0.id)) && $0.isInCluster
        && !listed.contains($0.name)
    }
    return down.grouped(by: \.isPowered).map { isPowered, hosts in
      .nodes(hosts.map(\.name), isPowered ? .cutOff : .off)
    }
  }

  private var machinesInTransit: [(name: String, state: Trouble.NodeState)] {
    world.machineChanges.phases.sortedKeys.compactMap { id in
      let host = world.hosts[id]
      switch world.machineChanges.phases[id] {
      case .addingLearner, .promotingLearner: return host.isPowered ? (host.name, .joining) : nil
      case .removingMember, .deletingNode: return (host.name, .leaving)
      case nil: return nil
      }
    }
  }

  /// What an observation shows only a little later.
  private func hasEarlySign(_ node: Observation.Node) -> Bool {
    let agents: [Process.Role] = [.kubelet, .containerRuntime]
    if agents.contains(where: { world.process($0, on: node.host)?.isRunning == false }) {
      return true
    }
    return !node.faults.isEmpty && storedNode(node.name)?.badCondition != nil
  }
}

extension Trouble.NodeState {
  fileprivate var isOutstanding: Bool {
    switch self {
    case .off, .cutOff, .condition, .lacks, .starting, .shuttingDown, .kubeadmFailed: false
    case .offButReady, .unheard, .unregistered, .notReady, .uninitialized, .joining, .leaving: true
    }
  }
}

extension Node {
  fileprivate var badCondition: Condition? {
    status.conditions.first { $0.type != "Ready" && $0.status == "True" }
  }
}

extension Observation.Node {
  /// Whether it is worth the cost of a closer look.
  fileprivate var looksUnwell: Bool { !isPowered || !isReady || hasAutomaticTaint }

  fileprivate var hasAutomaticTaint: Bool {
    taints.contains { $0.isAutomatic && $0.key != "node.kubernetes.io/unschedulable" }
  }

  /// The first taint that somebody has set by hand, and that keeps pods away.
  package var ownTaint: Taint? {
    taints.first {
      $0.effect != "PreferNoSchedule" && !$0.isAutomatic
        && !$0.key.hasPrefix("node-role.kubernetes.io/")
    }
  }
}

extension Taint {
  fileprivate var isAutomatic: Bool {
    key.hasPrefix("node.kubernetes.io/") || key.hasPrefix("node.cloudprovider.")
  }
}
