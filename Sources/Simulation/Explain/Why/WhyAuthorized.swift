import Basics
import Engine
import KubeAPI
import SimulationKernel

extension Inquiry {
  /// Rewrites a chain that begins with an authorization, or with the 403 that followed it, so that it
  /// names the rule. Nil for any other chain.
  func authorization(in chain: Explanation) -> Explanation? {
    for (index, step) in chain.steps.prefix(2).enumerated() {
      guard let note: Note = evidence[step.record]?.record.note,
        case .authorization(_, _, let isAllowed, _) = note.reason
      else { continue }
      var steps: [Explanation.Step] = Array(chain.steps[...index])
      if let revision: Int64 = note.basis?.inputs.last?.revision, revision > 0 {
        // The role binding allowed the request, so explain its write.
        steps += explain(evidence.write(revision), "").steps
      } else {
        steps += chain.steps[(index + 1)...].prefix(1).filter(\.isRoot)
      }
      var answer: Explanation = Explanation(
        question: "why was the request \(isAllowed ? "allowed" : "forbidden")?", steps: steps,
        gap: nil)
      answer.summary = "User \(note.summary)".asSentence
      return answer
    }
    return nil
  }
}
