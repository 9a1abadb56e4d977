import Basics
import Engine
import KubeAPI

/// Decisions that are recorded before what must be told first.
///
/// A write is told at its commit. So a decision that writes nothing, such as a wait, would overtake
/// the write that it is about. And the scheduler notes a preemption before the search that has failed.
struct PostponedSteps: Sendable {
  private(set) var steps: [Step] = []

  /// A write that takes longer may never be stored.
  private static let patience: Span = .milliseconds(200)

  var isEmpty: Bool { steps.isEmpty }

  /// Returns false for a step that can be told at once.
  ///
  /// - Parameter pending: the decisions whose writes have not been stored.
  mutating func postpone(_ step: Step, behind pending: some Sequence<Step>) -> Bool {
    guard step.isPreemption || step.awaits(pending) else { return false }
    steps.append(step)
    return true
  }

  /// Those that are told at this record.
  mutating func release(at entry: Trace.Entry, behind pending: some Sequence<Step>) -> [Step] {
    let note = entry.record.note
    func isDue(_ step: Step) -> Bool {
      guard entry.at - step.at <= Self.patience else { return true }
      return step.isPreemption ? note.deletesTarget(of: step) : !step.awaits(pending)
    }
    var due = steps.filter(isDue)
    steps.removeAll(where: isDue)
    for index in due.indices {
      due[index].id = entry.id
      due[index].at = entry.at
      if note.deletesTarget(of: due[index]) { due[index].revision = note.revision }
    }
    return due
  }
}

extension Step {
  fileprivate var isPreemption: Bool { if case .preempts = kind { true } else { false } }

  fileprivate func awaits(_ pending: some Sequence<Step>) -> Bool {
    !isWrite && takesTurns && pending.contains(where: isOfSameTurn)
  }
}

extension Note {
  fileprivate func deletesTarget(of step: Step) -> Bool {
    kind == .write && subresource != .status && step.targets.contains { $0.reference == subject }
  }
}
