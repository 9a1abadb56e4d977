import Basics
import Branching

/// Measures the charts of two branches, as they turn out if the user does nothing more.
package struct ChartPair: Sendable {
  private var sides: [(meter: ChartMeter, actions: Chart.Actions, end: Tick)] = []

  /// Long enough for a lost node's pods to be replaced.
  private static let horizon: TimeSpan = .minutes(8)

  package init(of branches: [BranchID], in timeline: Timeline, at moment: Tick) {
    for branch in branches {
      var own = timeline
      guard own.switch(to: branch, at: moment), let first = StoryStart.input(in: own),
        let last = own.lastEffectiveChange
      else {
        sides = []
        return
      }
      let end = max(own.now, own.inputs[last].at + Self.horizon)
      sides.append(
        (ChartMeter(own, fromInput: first), Chart.Actions(in: own, fromInput: first), end))
    }
  }

  /// Empty unless each branch has a story.
  package var charts: [Chart] { sides.map { $0.meter.chart(of: $0.actions, isOver: true) } }

  /// Returns whether both are measured.
  package mutating func run(while hasTime: () -> Bool) -> Bool {
    for index in sides.indices {
      let end = sides[index].end
      guard sides[index].meter.run(to: end, while: hasTime) else { return false }
    }
    return true
  }
}
