import Basics
import Engine
import Inspection
import KubeAPI
import KubeScheduler

/// Why a pod has no node.
struct PlacementDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNotScheduled(_ pod: Pod, _ chain: RequirementChain) -> WhyNot {
    var chain: RequirementChain = chain
    if let outsider = world.outsideLeader(of: .scheduler) {
      return chain.waiting(
        .scheduling(.outsideScheduler(outsider)), for: WhyNot.Waiter(outsider, "binds the pod"))
    }
    guard let leader: String = world.leaders(of: "kube-scheduler").first,
      let host: Host = world.host(named: leader),
      let process: Process = world.process(.scheduler, on: host.id)
    else {
      return chain.blocked(
        "the pod cannot be scheduled", because: CommitDiagnosis(world).whyNoLeader("kube-scheduler")
      )
    }
    chain.pass("the scheduler on \(leader) is active")
    if let unbound: WhyNot = StorageDiagnosis(world).claimObstacle(of: pod, chain) {
      return unbound
    }
    if let forbidden: WhyNot = RBACDiagnosis(world).bindingForbidden(pod, for: process, chain) {
      return forbidden
    }
    guard ["", SchedulerProcess.schedulerName].contains(pod.spec.schedulerName) else {
      return chain.blocked(.scheduling(.otherScheduler(pod.spec.schedulerName)))
    }
    guard let waiting = world.schedulers[process.index].waiting(pod.metadata.uid) else {
      if let last = world.schedulers[process.index].lastDecision, last.pod == pod.key,
        let node = last.node
      {
        return chain.waiting(
          .scheduling(.binding(node: node)),
          for: WhyNot.Waiter(world.name(of: process.id), "binds the pod"))
      }
      let message = world.next {
        $0.process == process.id && ($0.subject == pod.reference || $0.topic == .watch)
      }
      return chain.waiting(
        .scheduling(world.schedulers[process.index].isWatchingPods ? .notQueued : .unwatched),
        for: .next(
          message, else: world.name(of: process.id), "receives the pod, or finishes binding it"))
    }
    if let gate = waiting.gate { return chain.blocked(.scheduling(.gated(gate.name))) }
    return whyNotPlaced(pod, by: process, chain)
  }

  /// The scheduler has the pod in its queue, so its own verdicts tell the rest.
  private func whyNotPlaced(_ pod: Pod, by process: Process, _ chain: RequirementChain) -> WhyNot {
    var chain = chain
    let nodes = world.schedulers[process.index].verdicts(for: pod.key)?.nodes ?? []
    let retry = world.next { $0.process == process.id && $0.subject == pod.reference }
    let feasible = nodes.count(where: \.isFeasible)
    if feasible > 0 {
      chain.pass("\(feasible) of \(nodes.count) nodes pass every filter")
      if world.isFailed(.scheduler) { return chain.blocked(.controller(.held(.scheduler))) }
      if world.playedRoles.contains(.scheduler) { return chain.blocked(.scheduling(.playedByUser)) }
      let cycle = world.next {
        $0.process == process.id && $0.topic == .scheduling && $0.kind == .timer
      }
      return chain.waiting(.scheduling(.queued), for: (retry ?? cycle).map { WhyNot.Waiter($0) })
    }
    let diagnosis = SchedulingDiagnosis(pod: pod, verdicts: nodes, scheduler: process, world: world)
    let obstacle: Obstacle.Scheduling =
      if !pod.status.nominatedNodeName.isEmpty {
        .awaitsVictims(node: pod.status.nominatedNodeName)
      } else if let preemption = PreemptionHistory(world).preemption(ofPodLike: pod) {
        .preempted(clause: preemption, diagnosis.rejection)
      } else {
        .unschedulable(diagnosis.rejection)
      }
    let evidence =
      "retries when a node is added or changed, or a pod is deleted"
      + (retry.map { "; otherwise " + $0.words } ?? "")
    return chain.waiting(
      .scheduling(obstacle), refusals(diagnosis),
      for: WhyNot.Waiter(world.name(of: process.id), evidence, earliest: retry?.due, item: retry))
  }

  /// The entries of the pod's node selector that a node lacks.
  private func missingLabels(of pod: Pod, on node: String) -> String {
    let labels: StringMap? = world.object(.node, ObjectKey(name: node))?.metadata.labels
    let missing: [String] = pod.spec.nodeSelector.entries.filter { labels?[$0.key] != $0.value }.map
    { "\($0.key)=\($0.value)" }
    return missing.isEmpty ? "" : " (needs \(missing.joined(separator: ",")))"
  }

  /// Each rejection reason with its nodes, most common first.
  private func refusals(_ diagnosis: SchedulingDiagnosis) -> [String] {
    let groups = diagnosis.verdicts.filter { !$0.isFeasible }.grouped { node in
      let taint = node.plugin == .taintToleration ? diagnosis.untoleratedTaint(on: node.name) : nil
      return "\(node.plugin?.name ?? "PreFilter"): " + node.reasons.joined(separator: ", ")
        + (taint.map { " (\($0.text))" } ?? "")
        + (node.plugin == .nodeAffinity ? missingLabels(of: diagnosis.pod, on: node.name) : "")
    }
    return groups.sorted { $0.members.count > $1.members.count }.map { words, nodes in
      let few = nodes.prefix(3).map(\.name).joined(separator: ", ") + (nodes.count > 3 ? ", …" : "")
      return "\(nodes.count > 3 ? "\(nodes.count) nodes (\(few))" : few): \(words)"
    }
  }

  func whyNotRescheduled(_ key: ObjectKey) -> WhyNot {
    let chain: RequirementChain = RequirementChain("why is pod \(key.text) not moved back?")
    guard let pod: Pod = world.object(.pod, key)?.pod else {
      return chain.observed(
        "the pod does not exist, and a deleted pod never comes back",
        advice: "If it had a controller, look for its replacement")
    }
    if pod.spec.nodeName.isEmpty { return whyNotScheduled(pod, chain) }
    return chain.observed(
      "the pod is bound to \(pod.spec.nodeName), and no component moves a running pod",
      advice:
        "Delete it or drain its node, and its controller, if it has one, will create a new one")
  }
}
