import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Session

/// What the footer suggests trying next. Keys are named as `press f`, so that `KeyTable.naming` can
/// put in the user's own.
extension AppState {
  var hint: Statement? {
    if isBooting || setup != nil { return nil }
    if let step = guide?.text { return Statement(step) }
    if let advice = snapshot.health.staleCacheAdvice { return Statement(advice) }
    if let name = unseenDeployment { return Statement("press N to follow deployment \(name)") }
    let health = snapshot.health
    if health.troubles.outstanding.first == .controlPlane(.noCluster),
      let master = observation.nodes.first
    {
      return Statement(":ssh \(master.name) to install the packages, or :lesson L23 to see how")
    }
    if health.troubles.outstanding.contains(.controlPlane(.noPodNetwork)),
      !timeline.world.objects(.daemonSet).contains(where: { $0.key.name != "kube-proxy" })
    {
      return Statement("apply the network add-on that kubeadm init named")
    }
    if observation.hasQuorum, let dark = observation.nodes.firstPoweredOff,
      let hint = hint(about: dark)
    {
      return hint
    }
    let isComparing =
      hasBranches && timeline.branch.parent != nil && health.troubles.lasting.isEmpty
    let isFailing = observation.pods.userTally.byStatus.contains {
      PodHealth(status: $0.status, isReady: $0.state.isReady) == .failing
    }
    let isMoving = session.outlook.entry.map { !$0.isRepeat && !$0.step.isTrouble } ?? false
    let losesRequests = health.reach?.percent ?? 100 < 100
    if !health.isWell, observation.faults.isEmpty, observation.alarms.isEmpty, !isComparing,
      !isFailing, !losesRequests, isMoving
    {
      return Statement("press N to see what happens next")
    }
    if !health.troubles.outstanding.isEmpty && !isComparing || losesRequests {
      guard case .workload(let workload, _)? = health.main else {
        return Statement("press C to see what is wrong, and what repairs it")
      }
      return Statement(
        "press C to see what holds up the \(workload.kind.kind) \(workload.key.name)")
    }
    if !observation.faults.isEmpty {
      let targets = observation.faults.map { Claim.fault($0.target) }
      return Statement(
        "press H to heal everything, or press w to ask why",
        promise: .follows(.not(.any(targets)), key: "H"))
    }
    return Statement(idea)
  }

  /// Something to do with a healthy cluster.
  private var idea: String {
    if timeline.isInPast, let lost = workerPoweredOffLater {
      return ":drain \(lost) before it fails, to start a new branch"
    }
    if hasBranches, timeline.branch.parent != nil {
      return "press B to compare this branch with the original"
    }
    if screen == .etcd, observation.voters > 2,
      let leader = observation.members.first(where: { $0.role == .leader })
    {
      return "select \(leader.name) and press f: which member takes over, and when?"
    }
    if whatIf == nil, !timeline.world.spec.preload.isEmpty {
      return "press W to see which single failure takes a workload down"
    }
    let known = observation.nodes.named("worker-2").flatMap { $0.pods > 0 ? $0 : nil }
    let worker = known ?? observation.nodes.last { $0.isWorker && $0.pods > 0 }
    return "select \(worker?.name ?? "a node")\(nodesPlace) and press f: who notices, and when?"
  }

  /// A Deployment that was changed while paused, and that its controller has not observed yet.
  private var unseenDeployment: String? {
    guard !isRunning, observation.faults.isEmpty, observation.pods.count <= 600,
      observation.control.contains(where: { $0.role == .controllerManager && $0.isLeader })
    else { return nil }
    return timeline.world.userObjects(.deployment).compactMap(\.deployment).first {
      $0.status.observedGeneration < $0.metadata.generation
    }?.metadata.name
  }

  /// A hint with the Nodes view's key. Empty if the current view can select nodes.
  private var nodesPlace: String {
    if screen == .overview, self[OverviewScreen.self].layout == .application {
      return " (press p for the machines)"
    }
    return [.overview, .topology, .nodes].contains(screen) ? "" : " (\(ScreenID.nodes.key))"
  }

  private func hint(about dark: Observation.Node) -> Statement? {
    let off = Claim.not(.powered(dark.name))
    if let wait = snapshot.health.waits.first(where: { $0.host == dark.name }) {
      let question =
        wait.kind == .eviction
        ? "what becomes of the pods of \(dark.name)?"
        : "who notices that \(dark.name) is gone, and when?"
      return Statement("press N: " + question, [off])
    }
    // A machine that is rebooting, or is off with its zone, has no fault of its own to heal.
    guard observation.activeFault(of: .host(dark.name)) != nil,
      snapshot.health.troubles.outstanding.isEmpty
    else {
      return nil
    }
    guard failTarget == .host(dark.name) else {
      return Statement("select \(dark.name)\(nodesPlace) and press f to power it on", [off])
    }
    return Statement(
      "press f to power \(dark.name) on, or press [ to rewind", [off],
      promise: .follows(.powered(dark.name), key: "f"))
  }

  /// A worker that is powered off later in the recorded timeline, so the user could drain it first.
  /// Masters are skipped because they have no pods to drain.
  private var workerPoweredOffLater: String? {
    for input in timeline.inputs where input.at >= timeline.now {
      if case .fail(let fault) = input.input, case .host(let name) = fault.target,
        fault.effect == .powerOff, observation.nodes.named(name)?.isWorker ?? false
      {
        return name
      }
    }
    return nil
  }
}
