import Basics
import Branching
import Engine
import Explain
import Inspection

/// The end of a trouble that no component takes a step for, as when DNS answers again.
struct Recovery {
  private let trouble: Trouble
  private let start: Timeline

  /// Nil unless the main trouble of one timeline is gone in a later state of it.
  init?(from start: Timeline, to end: Timeline) {
    guard let trouble = Self.health(of: start).main, !Self.has(trouble, end) else { return nil }
    // A lost pod only seems to return, when the trace drops its record.
    if case .lostPod = trouble { return nil }
    // A controller that has yet to look at a change has nothing to recover from.
    if case .workload(_, .generationNotObserved) = trouble { return nil }
    if case .awaitsReaction = trouble { return nil }
    // A link that flaps fails again.
    guard !start.world.observe().faults.contains(where: \.isIntermittent) else { return nil }
    self.trouble = trouble
    self.start = start
  }

  /// Finds the first whole second without the trouble.
  func moment(before end: Tick) -> Timeline {
    var before = start
    var stride = TimeSpan.seconds(1)
    var isNarrowing = false
    while true {
      var probe = before
      probe.advance(to: .zero + .seconds((before.now + stride - .zero).wholeSeconds))
      if Self.has(trouble, probe), probe.now < end {
        before = probe
        if !isNarrowing { stride = stride + stride }
      } else if stride > .seconds(1) {
        stride = stride / 2
        isNarrowing = true
      } else {
        return probe
      }
    }
  }

  /// Nil unless it is the work of CoreDNS, whose own pods have no steps.
  func step(in timeline: Timeline) -> Step? {
    guard trouble == .lookupsFail || trouble == .noDNS else { return nil }
    let phrase = Phrase("answer", "lookups again")
    return Step(
      .other(phrase, topic: trouble.brief, isTrouble: false), by: .dns,
      record: TraceID(timeline.world.trace.total), at: timeline.now)
  }

  private static func has(_ trouble: Trouble, _ timeline: Timeline) -> Bool {
    Triage(timeline.world).list.all.contains { $0.isLike(trouble) }
  }

  private static func health(of timeline: Timeline) -> ClusterHealth {
    var health = ClusterHealth()
    health.update(timeline.world, timeline.world.observe())
    return health
  }
}

extension ClusterSession {
  /// When the main trouble ends, if it does so without any step.
  package var recoveryTime: Tick? {
    foresight.lookAhead?.recoveryTime.flatMap { $0 > timeline.now ? $0 : nil }
  }
}

extension Fault {
  fileprivate var isIntermittent: Bool { if case .flap = effect { true } else { false } }
}
