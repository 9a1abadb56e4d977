import Engine
import Explain

/// The top of a why sheet: the answer in one sentence, and what to do about it.
extension AppState {
  /// Summarizes the first unmet goal, or else an active fault that no chain mentions, or else the
  /// first chain of causes.
  func openingLines(_ questions: [WhyQuestion], faults: [FaultImpact] = []) -> [SheetLine] {
    var fallback: [SheetLine]?
    for case .whyNot(let goal) in questions {
      let answer: WhyNot = timeline.world.whyNot(goal)
      let lines: [SheetLine] = Self.opening(answer.summary, answer.advice)
      if answer.unmet != nil { return lines }
      fallback = fallback ?? lines
    }
    if let fault: FaultImpact = faults.first { return Self.opening(fault.summary, fault.advice) }
    for case .why(let subject) in questions {
      let answer: Explanation = timeline.why(subject)
      let lines: [SheetLine] = Self.opening(answer.summary, answer.advice)
      if !answer.steps.isEmpty { return lines }
      fallback = fallback ?? lines
    }
    return fallback ?? []
  }

  static func opening(_ summary: String, _ advice: String) -> [SheetLine] {
    [SheetLine(summary, .title), SheetLine(advice, .info), SheetLine("")]
  }
}
