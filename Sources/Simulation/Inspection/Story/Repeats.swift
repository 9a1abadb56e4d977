import Basics
import Engine
import KubeAPI

/// Knows which steps only say again what has been told.
///
/// Bad news is a repeat for as long as its cause lasts: until its object recovers, or the user acts.
/// Good news is one only if nothing else has happened to its object in between.
struct Repeats: Sendable {
  private struct Trouble: Hashable, Sendable {
    let form: String
    /// Nil for a component's own trouble.
    let object: ObjectReference?
  }

  /// When each lasting trouble was last seen.
  private var troubles: [Trouble: Tick] = [:]
  /// The last step about each object.
  private var latest: [ObjectReference: Step] = [:]
  /// How often each form has been told since the user last acted.
  private var told: [String: Int] = [:]
  private var lastCommand: TraceID?

  /// No retry waits longer, so a trouble that has not been seen for this time is over.
  static let longestBackoff: Span = .minutes(6)
  private static let mostRemembered: Int = 4_000

  /// Returns whether the step is a repeat.
  mutating func note(_ step: Step) -> Bool {
    let isNewAction = step.command != nil && step.command != lastCommand
    if isNewAction || troubles.count + latest.count > Self.mostRemembered { self = Repeats() }
    lastCommand = step.command ?? lastCommand
    forgetTroubles(endedBy: step)
    let isRepeat = step.isTrouble || step.actor == .callers ? lasts(step) : isUnchanged(step)
    for target in step.targets { latest[target.reference] = step }
    return isRepeat
  }

  /// Counts a step that is told, and returns how many like it came before.
  mutating func count(_ step: Step) -> Int {
    defer { told[step.form, default: 0] += 1 }
    return told[step.form, default: 0]
  }

  private mutating func lasts(_ step: Step) -> Bool {
    let objects: [ObjectReference?] = step.targets.isEmpty ? [nil] : step.targets.map(\.reference)
    let seen = objects.map {
      troubles.updateValue(step.at, forKey: Trouble(form: step.form, object: $0))
    }
    return seen.allSatisfy { last in last.map { step.at - $0 < Self.longestBackoff } ?? false }
  }

  private func isUnchanged(_ step: Step) -> Bool {
    guard step.command == nil, !step.targets.isEmpty else { return false }
    return step.targets.allSatisfy { target in
      latest[target.reference].map { $0.kind == step.kind && $0.cause == step.cause } ?? false
    }
  }

  private mutating func forgetTroubles(endedBy step: Step) {
    guard !troubles.isEmpty else { return }
    switch step.kind {
    case .reportsReady, .createsPod, .reportsNodeReady:
      let objects = step.targets.map(\.reference)
      troubles = troubles.filter { !($0.key.object.map(objects.contains) ?? false) }
    case .leads, .takesLease:
      // A member that is cut off goes on asking for votes, whoever leads.
      troubles = troubles.filter { $0.key.object != nil || !$0.key.form.hasSuffix(step.host) }
    default: break
    }
  }
}
