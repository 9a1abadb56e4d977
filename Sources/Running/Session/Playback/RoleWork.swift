import Branching

/// Notices the changes after which the role that the user plays may have new work.
struct RoleWork: Sendable {
  /// How many inputs there were when work was last waited for.
  private var inputsBefore: Int = 0

  mutating func acceptInputs(of timeline: Timeline) { inputsBefore = timeline.seen }

  /// Whether a change has come since the inputs were last accepted, which this does too.
  mutating func takeChange(of timeline: Timeline) -> Bool {
    defer { acceptInputs(of: timeline) }
    let newInputs = timeline.inputs[..<timeline.seen].dropFirst(inputsBefore)
    return newInputs.contains(where: \.input.completesChange)
  }
}
