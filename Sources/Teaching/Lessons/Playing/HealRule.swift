import Engine

/// `heal` undoes a fault by magic, so it is no answer to a task that is about a real repair.
enum HealRule {
  /// Attempts from earlier engine revisions keep the marks that they had.
  static let firstRevision: Int = 13
  static let explanation: String =
    "heal does not solve this task. Undo it, and repair the cluster as you would a real one"

  /// Whether the learner has healed one of the scene's own faults, which its solution does not.
  static func isBroken(in scene: Scene, from start: World, to work: World) -> Bool {
    guard scene.task != nil, !scene.allowsHeal,
      !scene.solution.contains(where: { $0.verb == "heal" })
    else {
      return false
    }
    let first = min(start.recordedInputs.endIndex, work.recordedInputs.endIndex)
    return work.recordedInputs[first...].contains { heals(start, $0.input) }
  }

  /// Healing a fault that the learner has made is no part of the answer.
  private static func heals(_ start: World, _ input: Input) -> Bool {
    switch input {
    case .healAll: return !start.activeFaults.isEmpty
    case .heal:
      var copy = start
      _ = try? copy.apply(input)
      return copy.activeFaults.count < start.activeFaults.count
    default: return false
    }
  }
}
