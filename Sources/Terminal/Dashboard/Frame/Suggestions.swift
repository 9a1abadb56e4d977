import Basics
import Engine
import Inspection
import KubeAPI
import Session
import TerminalCore

/// What the footer suggests trying next.
extension AppState {
  /// A suggestion for what to try next, based on the cluster's state.
  var suggestion: String? {
    if isBooting || setup != nil { return nil }
    if let step = guide?.text { return step }
    if !observation.hasQuorum {
      return "press f on a stopped master or member to start it and unblock writes"
    }
    if let alarm = observation.alarms.first {
      return alarm.kind == .noSpace
        ? "etcd is full; :etcdctl compaction REV, then defrag, then alarm disarm"
        : "a member's data differs (alarm CORRUPT): replace it, then :etcdctl alarm disarm"
    }
    if let advice: String = staleCacheAdvice { return advice }
    if let name = unseenDeployment { return "press N to follow deployment \(name)" }
    if let stuck = stuckPod { return stuck }
    if let dark = observation.nodes.firstPoweredOff { return suggestion(dark) }
    if let service = deadService {
      let place = screen == .network ? "" : " (\(ScreenID.network.key))"
      return "\(service) has no endpoint: select it\(place) and press w"
    }
    if !observation.faults.isEmpty { return "H heals everything; w asks why something happened" }
    if timeline.isInPast, let lost = workerPoweredOffLater {
      return ":drain \(lost) before it fails, to start a new branch"
    }
    if hasBranches, timeline.branch.parent != nil {
      return "press B to compare this branch with the original"
    }
    if screen == .etcd, let leader = observation.members.first(where: { $0.role == .leader }) {
      return "select \(leader.name) and press f: which member takes over, and when?"
    }
    if whatIf == nil, !timeline.world.spec.preload.isEmpty {
      return "press W to see which single failure takes a workload down"
    }
    guard let worker = observation.nodes.last(where: { $0.isWorker && $0.pods > 0 }) else {
      return "select a node\(nodesPlace) and press f: who notices, and when?"
    }
    let known = observation.nodes.named("worker-2").flatMap { $0.pods > 0 ? $0 : nil }
    return "select \((known ?? worker).name)\(nodesPlace) and press f: who notices, and when?"
  }

  /// A suggestion to investigate a pod that cannot run.
  private var stuckPod: String? {
    let states = observation.pods.userTally.entries.map(\.state)
    guard states.contains(where: { $0.role == .error || $0.role == .pending }) else { return nil }
    // Check only the first 100 pods, because this runs in every frame.
    let pod = observation.pods.userPods.prefix(100).first { $0.isStuck }
    let state = states.first { $0.role == .error || $0.status == "Pending" }
    guard let status = pod?.summary.status ?? state?.status else { return nil }
    let place = screen == .pods ? "" : " (\(ScreenID.pods.key))"
    let advice = " is \(status): select it\(place) and press w"
    let text = (pod?.key.name ?? "a pod") + advice
    // Drop the pod's name if the text would not fit after "Try: " and the margins.
    return TextWidth.of(text) > screenSize.width - 7 ? "a pod" + advice : text
  }

  /// A Deployment that was changed while paused, and that its controller has not observed yet.
  private var unseenDeployment: String? {
    guard !isRunning, observation.faults.isEmpty, !hasManyPods else { return nil }
    let found = timeline.world.userObjects(.deployment).compactMap(\.deployment).first {
      $0.status.observedGeneration < $0.metadata.generation
    }
    return found?.metadata.name
  }

  /// A Service that has no ready endpoints, although it and its pods have had time to start.
  private var deadService: String? {
    guard !hasManyPods else { return nil }
    let services = NetworkStatus(timeline.world, RowFilter("")).services
    let dead = services.first {
      $0.ready == 0 && $0.type != "ExternalName" && !isStarting(service: $0.key)
    }
    return dead?.key.name
  }

  /// Whether the Service may still get endpoints: it is new, or it selects a new pod that has not
  /// failed.
  private func isStarting(service key: ObjectKey) -> Bool {
    let world = timeline.world
    guard let object = world.object(.service, key), let service = object.service else {
      return false
    }
    if let created = object.metadata.creationTimestamp, world.wallClock - created < .seconds(10) {
      return true
    }
    let selector = service.spec.selector
    guard !selector.isEmpty else { return false }
    return world.objects(.pod).contains { pod in
      guard pod.metadata.namespace == key.namespace, selector.isSubset(of: pod.metadata.labels),
        let seen = observation.pods[pod.metadata.uid]
      else { return false }
      return seen.age < .seconds(30) && seen.role != .error
    }
  }

  /// Whether there are too many pods to scan for a suggestion in every frame.
  private var hasManyPods: Bool { observation.pods.count > 600 }

  /// A hint with the Nodes view's key. Empty if the current view can select nodes.
  private var nodesPlace: String {
    switch screen {
    case .overview, .topology, .nodes: ""
    default: " (\(ScreenID.nodes.key))"
    }
  }

  /// The suggestion for a powered-off node.
  private func suggestion(_ dark: Observation.Node) -> String {
    if dark.ready == "True" {
      return "N: who notices that \(dark.name) is gone, and when? (+ runs faster)"
    }
    let pods = observation.pods.pods(on: dark.name, limit: 100).filter {
      !$0.isTerminating && !$0.key.isSystemComponent
    }
    if !pods.isEmpty {
      let world = timeline.world
      let due = pods.compactMap { world.evictionDue(of: $0.key) }.min()
      let isHeldBack = world.zoneStates.contains {
        $0.isHeldBack && $0.waiting.contains(dark.name)
      }
      if due == nil, isHeldBack {
        let place = screen == .pods ? "" : " (\(ScreenID.pods.key))"
        return "why are the pods of \(dark.name) not evicted? Press w on one\(place)"
      }
      let fate =
        due.map { "have \(NextView.countdown($0 - world.now)) left" } ?? "are evicted later"
      return "w on \(dark.name)\(nodesPlace) asks why; its pods \(fate): N or + to see"
    }
    guard dark.isWorker else {
      return "select \(dark.name)\(nodesPlace) and press f to power it on"
    }
    return "Press f to power \(dark.name) on, or [ to rewind"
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
