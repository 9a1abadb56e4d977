import Basics
import Dashboard
import Engine
import Inspection
import KubeAPI
import Story
import StoryPlayback

// Checks that each frame shows one moment, and that the story keeps to its pods.
extension Sweep {
  private static let mostSteps: Int = 24

  /// Goes through the situation with `N`, on a copy of the dashboard.
  mutating func checkSteps(width: Int, height: Int, until end: Tick) {
    var other = loop
    var known = Set(world.objects(.pod).map(\.key))
    var last: Step?
    var turnChecks = TurnChecks()
    // Their status stays ready until the kubelet has reported the restart, and then they get ready anew.
    var restarted: Set<ObjectKey> = []
    for _ in 0..<Self.mostSteps where other.session.timeline.now < end {
      other.press("N")
      while other.session.seek != nil { other.edit { $0.advance(now: 1) { true } } }
      guard let pace = other.session.storyStatus.guided, let step = pace.step, step != last
      else {
        return
      }
      last = step
      other.edit { $0.lookAhead { true } }
      other.look()
      let frame = other.draw(width: width, height: height)
      let pods = other.state.observation.pods
      for (kind, text) in turnChecks.check(
        pace.entriesShown, in: other.session.timeline.world)
      {
        report(kind, text, frame)
      }
      let decisions = DecisionChecks(world: other.session.timeline.world)
      for (kind, text) in decisions.problems(of: step, in: frame) { report(kind, text, frame) }
      if step.isShown(ofPods: pods).contains(false), pace.alongside.isEmpty {
        report(.lastNotShown, "\"\(step.caption.text)\"", frame)
      }
      let parts = ([step] + pace.alongside).flatMap { [$0] + $0.sequels }.flatMap(\.parts)
      restarted.formUnion(parts.filter(\.endsContainer).flatMap(\.pods))
      // So does that of a pod which a restore has brought back, and which has yet to start.
      let world = other.session.timeline.world
      let idle = pods.userPods.filter {
        $0.isReady && !world.bearsOut(.containerRuns($0.key, on: $0.node))
      }
      restarted.formUnion(idle.map(\.key))
      if let next = frame.next?.step ?? frame.next?.nextStep.entry?.step,
        restarted.isDisjoint(with: next.pods)
      {
        // Without turns, steps overlap. NEXT then has the count of a step that has just begun.
        let shown = next.isShown(ofPods: pods)
        let mayHaveBegun = !world.spec.takesTurns && shown.contains(false)
        if shown.contains(true), !mayHaveBegun {
          report(.nextShown, "\"\(next.caption.text)\"", frame)
        }
      }
      for told in parts {
        guard case .reportsReady = told.kind else {
          if told.createsItsPods { known.formUnion(told.pods) }
          continue
        }
        for pod in told.pods where !known.contains(pod) { report(.untoldPod, pod.name, frame) }
      }
    }
  }
}

extension Step {
  fileprivate var createsItsPods: Bool { kind.isCreation || kind == .writes(.create) }

  fileprivate var endsContainer: Bool {
    switch kind {
    case .restarts, .stopsContainer, .seesExit: true
    default: false
    }
  }

  /// For each of its pods, whether the picture has what the step does to it. It is empty for a step
  /// that leaves no mark on a pod.
  fileprivate func isShown(ofPods table: PodTable) -> [Bool] {
    guard !isAttempt else { return [] }
    let drawn = pods.map { table[$0] }
    return switch kind {
    case .createsPod: drawn.map { $0 != nil }
    case .picksNode where !onlyNominates, .writes(.bind): drawn.map { $0?.node.isEmpty == false }
    case .reportsReady: drawn.map { $0?.isReady == true }
    case .deletesPod, .evicts: drawn.compactMap { $0?.isTerminating }
    default: []
    }
  }
}
