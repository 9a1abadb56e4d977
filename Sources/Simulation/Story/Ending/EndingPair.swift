import Basics
import Branching

/// Measures the endings of two branches, as they turn out if the user does nothing more.
package struct EndingPair: Sendable {
  private var meters: [(meter: EndingMeter, end: Tick)] = []

  /// Long enough for a lost node's pods to be replaced.
  private static let horizon: TimeSpan = .minutes(8)

  package init(of branches: [BranchID], in timeline: Timeline, at moment: Tick) {
    for branch in branches {
      var own = timeline
      guard own.switch(to: branch, at: moment), let first = StoryStart.input(in: own),
        let last = own.lastEffectiveChange
      else {
        meters = []
        return
      }
      meters.append(
        (EndingMeter(own, fromInput: first), max(own.now, own.inputs[last].at + Self.horizon)))
    }
  }

  /// Empty unless each branch has a story.
  package var endings: [Ending] { meters.map(\.meter.ending) }

  /// Returns whether both are measured.
  package mutating func run(while hasTime: () -> Bool) -> Bool {
    for index in meters.indices {
      let end = meters[index].end
      guard meters[index].meter.run(to: end, while: hasTime) else { return false }
    }
    return true
  }
}
