import Basics
import Explain

/// A finding in three sentences, without the experiments that it rests on.
package struct Brief: Sendable {
  package let problem: String
  /// Nil while the tests are looking for it.
  package let cause: String?
  package let remedy: String?
}

extension Diagnosis {
  /// The first finding. Nil if no test has failed.
  ///
  /// - Parameter opening: a sentence that names the problem and its reason, in place of the finding's own.
  package func brief(opening: String? = nil) -> Brief? {
    guard let finding = findings.first else { return nil }
    var problem = opening ?? finding.headline
    var cause = finding.origin ?? finding.clue(besides: problem)
    if cause == nil, opening == nil, let reason = finding.reason, !finding.problem.contains(reason)
    {
      problem = finding.problem.asSentence
      cause = "That is because \(reason)".asSentence
    }
    if let delay {
      problem = "Nothing fails yet, but in \(delay.inRoundSeconds) this will: " + problem
    }
    guard isComplete else { return Brief(problem: problem, cause: cause, remedy: finding.remedy) }
    return Brief(
      problem: problem, cause: cause ?? "Orrery has found no change that caused it.",
      remedy: finding.remedy ?? finding.lastResort)
  }

  /// Whether replays have traced the first finding to something that was done.
  package var namesAnAction: Bool { findings.first?.origin != nil }

  /// What to say once every test has ended, and none has failed.
  package var allClear: String? { isComplete && findings.isEmpty ? verdict : nil }

  /// What an all-clear rests on.
  package var examined: [String] { allClear == nil ? [] : grounds.compactMap(\.self) }
}

extension Finding {
  /// The most telling fact that the opening sentence lacks.
  fileprivate func clue(besides opening: String) -> String? {
    let known = facts + [evidence].compactMap(\.self)
    return known.first { !opening.contains($0) }?.asSentence
  }

  fileprivate var remedy: String? {
    if let cure = repair {
      guard cure.repair.commands != nil else { return "Repair it by \(cure.repair.text)." }
      if cure.ground.isFailure {
        return "To repair it, run \(cure.repair.text). Another problem will remain."
      }
      // A repair that rests on an assumption is only worth a try.
      return "To repair it, \(cure.ground == .works ? "run" : "try") \(cure.repair.text)."
    }
    switch prognosis {
    case .ends(let span):
      return
        "Let time pass: it ends by itself within about \(max(span, .seconds(1)).inRoundSeconds)."
    case .vanishes: return "Let time pass: left alone, it is removed."
    case .stays, nil: return nil
    }
  }

  fileprivate var lastResort: String {
    guard let rewindTo else { return "Orrery has found no repair." }
    let before = (rewindTo - .milliseconds(1)).goToArgument
    return "Orrery has found no repair, but `:goto \(before)` rewinds to before it."
  }
}
