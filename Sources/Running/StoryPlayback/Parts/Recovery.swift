import Basics
import Branching
import Engine
import Explain
import Inspection
import KubeAPI
import Story

/// The end of the troubles that no component takes a step for, as when DNS answers again.
struct Recovery {
  private let passing: [Trouble]
  /// Those that stay.
  private let lasting: [Trouble]
  private let start: Timeline

  /// Nil unless a trouble of one timeline is gone in a later state of it.
  init?(from start: Timeline, to end: Timeline) {
    // A link that flaps fails again.
    guard !start.world.activeFaults.contains(where: \.isIntermittent) else { return nil }
    lasting = Triage(end.world).list.all
    passing = Self.troubles(of: start, besides: lasting)
    guard !passing.isEmpty else { return nil }
    self.start = start
  }

  /// Finds the first whole second without them.
  func moment(before end: Tick) -> Timeline {
    var before = start
    var stride = TimeSpan.seconds(1)
    var isNarrowing = false
    while true {
      var probe = before
      probe.advance(to: .zero + .seconds((before.now + stride - .zero).wholeSeconds))
      if !Self.troubles(of: probe, besides: lasting).isEmpty, probe.now < end {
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
    guard let trouble = passing.first(where: { $0 == .lookupsFail || $0 == .noDNS }) else {
      return nil
    }
    let pods = timeline.world.objects(.pod, in: "kube-system", prefix: "coredns")
    let isReplaced = pods.contains {
      $0.pod?.isUp == true && start.world.object(.pod, $0.key) == nil
    }
    guard isReplaced || passing.contains(.noDNS) else { return nil }
    let phrase = Phrase(
      "answer", "lookups again", because: isReplaced ? "a new pod has replaced a lost one" : nil)
    return Step(
      .other(phrase, topic: trouble.brief, isTrouble: false), by: .dns,
      record: TraceID(timeline.world.trace.total), at: timeline.now)
  }

  private static func troubles(of timeline: Timeline, besides lasting: [Trouble]) -> [Trouble] {
    Triage(timeline.world).list.all.filter { trouble in
      switch trouble {
      // A lost pod only seems to return, when the trace drops its record.
      case .lostPod, .awaitsReaction: false
      default: !lasting.contains(where: trouble.isLike)
      }
    }
  }
}
