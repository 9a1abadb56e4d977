import Basics
import Branching
import Engine

/// A point that divides a session's inputs into those before it and those after it.
///
/// A time alone cannot do that, because several things can be typed while the clock is paused.
struct SessionCut: Comparable {
  let at: Tick
  /// The index of the first input after it.
  let input: Int
  /// Of the local commands at that time and input, those with a lower index come before it.
  let localCommand: Int

  init(at time: Tick, input: Int, localCommand: Int = .max) {
    at = time
    self.input = input
    self.localCommand = localCommand
  }

  /// - Parameter afterChanges: how many of the changes made at that very time come before it.
  init(at time: Tick, afterChanges count: Int, in timeline: Timeline) {
    let inputs = timeline.inputs[..<timeline.seen]
    let first = inputs.firstIndex { $0.at >= time } ?? inputs.endIndex
    let simultaneous = inputs[first...].prefix { $0.at == time }
    let changes = simultaneous.indices.filter { inputs[$0].input.isChange }
    at = time
    input = changes.prefix(max(count, 0)).last.map { $0 + 1 } ?? first
    localCommand = 0
  }

  init(endOf timeline: Timeline) { self.init(at: timeline.now, input: timeline.seen) }

  static func < (left: SessionCut, right: SessionCut) -> Bool {
    (left.input, left.at, left.localCommand) < (right.input, right.at, right.localCommand)
  }
}
