import Basics
import Branching
import Engine

/// What a script's command has done on a copy, to be played again one event at a time. A command that
/// waits, as a drain does, would otherwise pass its steps unseen.
struct SlowAction: Sendable {
  private var inputs: ArraySlice<Timeline.Recorded>
  private let end: (at: Tick, events: UInt64)

  /// Nil if no event lies between them.
  init?(from start: Timeline, to end: Timeline) {
    guard end.world.events > start.world.events, end.branchID == start.branchID else { return nil }
    inputs = end.inputs[start.seen..<end.seen]
    self.end = (end.now, end.world.events)
  }

  enum Progress { case goesOn, isAtLimit, isDone }

  /// Makes the next delivery, or gives the next input.
  mutating func step(on timeline: inout Timeline, through limit: Tick) -> Progress {
    let goal = inputs.first.map { (at: $0.at, events: $0.events) } ?? end
    if timeline.world.events < goal.events, timeline.step(through: min(limit, goal.at)) {
      return .goesOn
    }
    guard limit >= goal.at else {
      timeline.advance(to: max(limit, timeline.now))
      return .isAtLimit
    }
    timeline.reach(goal.at, events: goal.events)
    guard let given = inputs.popFirst() else { return .isDone }
    timeline.command = given.command
    // The copy has accepted it in the same state.
    _ = try? timeline.apply(given.input)
    timeline.command = nil
    return .goesOn
  }
}
