import Basics
import ControllerRuntime
import Controllers
import Engine
import Etcd
import KubeAPI
import SimulationKernel

// The waits that follow the loss of a machine or a leader.
extension World {
  /// Whether a node's heartbeats cannot arrive until somebody acts.
  package func isSilenced(_ host: HostID) -> Bool {
    guard let kubelet = process(.kubelet, on: host) else { return false }
    guard hosts[host].isPowered else {
      // A reboot ends by itself.
      return activeFaults.contains {
        $0.concerns(hosts[host].name) || $0.target == .zone(hosts[host].zone)
      }
    }
    if kubelet.isHeldDown || kubelet.state == .paused { return true }
    if let launch = nodes[host]?.launches[kubelet.id],
      launch.dialError != nil || launch.failure != nil
    {
      return true
    }
    guard !network.isHealthy,
      !activeFaults.contains(where: { if case .flap = $0.effect { true } else { false } })
    else { return false }
    return localServer(of: kubelet.id) == nil ? !isOpen(host, 0) : network.isIsolated(host)
  }

  /// The waits that the cards show, soonest first.
  package func waits(_ observation: Observation) -> [Wait] {
    var waits = electionWaits(observation) + podWaits(observation)
    // A controller that cannot write cannot act on what it waits for.
    let canWrite = ClusterAbility(of: self).outage(for: .master) == nil
    if canWrite { waits += leaseWaits(observation) + nodeWaits(observation) }
    if playedRoles.contains(.nodeController) || isFailed(.loop("node-lifecycle")) {
      waits.removeAll { $0.kind == .heartbeat }
    }
    if isFailed(.loop("taint-eviction")) { waits.removeAll { $0.kind == .eviction } }
    return waits.sorted { $0.countdown.due < $1.countdown.due }
  }

  private func nodeWaits(_ observation: Observation) -> [Wait] {
    var waits: [Wait] = []
    var deadlines: [PendingItem]?
    let isDisturbed = !activeFaults.isEmpty || !nodes.isEmpty
    for index in observation.nodes.indices where waits.count < 100 {
      let isLate = observation.nodes[index].isOverdue
      let isSilent = isDisturbed && isSilenced(observation.nodes[index].host)
      guard isLate || isSilent || !observation.nodes[index].taints.isEmpty else { continue }
      let node = observation.nodes[index]
      let taints = node.taints.filter { $0.effect == "NoExecute" }
      if !taints.isEmpty {
        let elapsed = taints.compactMap(\.timeAdded).min().map { wallClock - $0 } ?? .zero
        for pod in observation.pods.pods(on: node.name, limit: 30)
        where !pod.isTerminating && !pod.key.isSystemComponent {
          guard let due = evictionDue(of: pod.key), due > now else { continue }
          waits.append(
            Wait(.eviction, on: node.name, pod: pod.key, due: due, length: due - now + elapsed))
        }
      }
      guard node.isReady, isLate || isSilent else { continue }
      deadlines =
        deadlines ?? self.deadlines(folding: true).filter { $0.topic == .grace && !$0.isRoutine }
      guard let item = deadlines?.first(where: { $0.subject == Claim.node(node.name) }) else {
        continue
      }
      // The controller may have yet to see the last heartbeat.
      let age = node.heartbeatAge ?? .zero
      let due = max(
        item.due, now + ((leadingControllerManager?.config.nodeLifecycle.gracePeriod ?? age) - age))
      waits.append(Wait(.heartbeat, on: node.name, due: due, length: due - now + age))
    }
    return waits
  }

  private func leaseWaits(_ observation: Observation) -> [Wait] {
    [Process.Role.controllerManager, .scheduler].compactMap { role in
      let processes = observation.control.filter { $0.role == role && $0.state == .running }
      guard !processes.isEmpty, !processes.contains(where: \.isLeader),
        let holder = observation.leases.first(where: { $0.lease == role.name }),
        !holder.holder.isEmpty, outsideLeader(of: role) == nil,
        let seconds = object(.lease, ObjectKey(namespace: "kube-system", name: role.name))?
          .json()["spec"]?["leaseDurationSeconds"]?.integerValue
      else { return nil }
      let length = Span.seconds(Int(min(max(seconds, 1), 86_400)))
      // A standby counts from when it has read the last renewal, which an outage delays.
      let counts = deadlines(folding: true).filter { item in
        item.topic == .lease && processes.contains { $0.process == item.process }
      }
      let due = max(now + max(length - holder.renewAge, .zero), counts.map(\.due).min() ?? now)
      return Wait(.lease(role), on: holder.holderHost, due: due, length: length)
    }
  }

  private func electionWaits(_ observation: Observation) -> [Wait] {
    let running = observation.members.filter { $0.state == .running && $0.isReachable }
    guard observation.majority.isReached(by: running.count),
      !running.contains(where: { $0.role == .leader })
    else { return [] }
    let tick = RaftTiming(spec).heartbeat
    return observation.members.enumerated().compactMap { index, member in
      guard member.isReachable, let view = etcdView(at: index), !view.isLearner else { return nil }
      let left = max(view.randomizedElectionTimeout - view.electionElapsed - 1, 0)
      return Wait(
        .election, on: member.name, due: (nextRaftTick(of: member.process) ?? now) + tick * left,
        length: tick * max(view.randomizedElectionTimeout, 1))
    }
  }
}
