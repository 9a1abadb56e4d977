import Basics
import Branching
import Engine
import Inspection

/// A point that divides a session's inputs and steps into those before it and those after it.
///
/// A time alone cannot do that, because several things can be typed while the clock is paused.
struct SessionCut {
  let at: Tick
  /// The index of the first input after it.
  let input: Int
  /// The first record that a later input left at the same time.
  private let firstRecord: TraceID?

  /// - Parameter afterChanges: how many of the changes made at that very time come before it.
  init(at time: Tick, afterChanges count: Int, in timeline: Timeline) {
    let inputs = timeline.inputs[..<timeline.seen]
    let first = inputs.firstIndex { $0.at >= time } ?? inputs.endIndex
    let simultaneous = inputs[first...].prefix { $0.at == time }
    let changes = simultaneous.indices.filter { inputs[$0].input.isChange }
    at = time
    input = changes.prefix(max(count, 0)).last.map { $0 + 1 } ?? first
    firstRecord = simultaneous[input...].first { $0.record != TraceID.none }?.record
  }

  /// Just before the command that has left this record, with the reads that it began with.
  init?(before record: TraceID, in timeline: Timeline) {
    let inputs = timeline.inputs[..<timeline.seen]
    guard let own = inputs.firstIndex(where: { $0.record == record }) else { return nil }
    let command = inputs[own].command
    input = inputs.firstIndex { command != nil && $0.command === command } ?? own
    at = inputs[input].at
    firstRecord = record
  }

  init(endOf timeline: Timeline) {
    at = timeline.now
    input = timeline.seen
    firstRecord = nil
  }

  func precedes(_ step: Step) -> Bool {
    guard step.at == at else { return step.at > at }
    return firstRecord.map { step.id >= $0 } ?? false
  }
}
