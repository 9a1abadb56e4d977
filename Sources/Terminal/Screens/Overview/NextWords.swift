import Basics
import Inspection
import Story

/// What NEXT says.
package struct NextWords: Sendable {
  package let nextStep: NextStep
  /// Nil if the picture shows the whole of the next step already.
  package let step: Step?
  package var hasClients: Bool = false
  package var isRunning: Bool = false
  /// Whether the clock races through a quiet time, so that the copy can see beyond it.
  package var looksFurther: Bool = false
  package var idleChange: IdleChange?
  /// Why the user's fault leads to no step.
  package var silence: String?
  /// The sentence that offers to show its harm.
  package var offer: String?

  /// At the end of a story: the keys that repair what is broken, from the longest form to the shortest.
  package var waysOn: [String] = []

  package init(_ nextStep: NextStep, step: Step?) {
    self.nextStep = nextStep
    self.step = step
  }

  /// Whether the next step is only a side effect of a story that is over, and gives way to those keys.
  package var passesOverStep: Bool { !waysOn.isEmpty && nextStep.entry?.isSideEffect == true }

  /// Nil unless the step is far enough away for its time to matter.
  package func countdown(at now: Tick) -> Countdown? {
    guard case .step(_, let countdown) = nextStep, !passesOverStep,
      countdown.remaining(at: now) >= .seconds(1)
    else { return nil }
    return countdown
  }

  /// From the longest form to the shortest. A step's forms lack their time and their full stop.
  package var sentences: [String] {
    switch nextStep {
    case .step where passesOverStep:
      leadingOn(["Only side effects follow, and N shows them.", "Only side effects follow."])
    case .step(let entry, _):
      afterWaysOn((step ?? entry.step).announcements(isRepeat: entry.isRepeat))
    case .quiet where silence != nil: formsOfIdleFault
    case .quiet(let span) where !waysOn.isEmpty:
      leadingOn(forms(ofQuiet: span).suffix(1) + ["No step comes."])
    case .quiet(let span): withAnswer(forms(ofQuiet: span))
    case .repeats(let retry) where !waysOn.isEmpty:
      leadingOn(forms(ofRepeating: retry))
    case .repeats(let retry): forms(ofRepeating: retry)
    case .looking where !waysOn.isEmpty: waysOn
    case .sceneEnds: ["The scene is about to end."]
    case .upTo(let program):
      ["Orrery cannot foresee what \(program.name) will do.", "That is up to \(program.name)."]
    case .looking: ["Looking ahead…"]
    case .unknown: [isRunning ? "Pause to see the next step." : "Looking ahead…"]
    }
  }

  private func leadingOn(_ verdicts: [String]) -> [String] {
    waysOn.flatMap { ways in verdicts.map { "\($0) \(ways)" } } + verdicts.suffix(1)
  }

  /// A step's time comes last in the line.
  private func afterWaysOn(_ announcements: [String]) -> [String] {
    waysOn.flatMap { ways in announcements.map { "\(ways) \($0)" } } + announcements
  }

  private var formsOfIdleFault: [String] {
    [["No step comes: \(silence ?? "").", offer].compactMap(\.self).joined(separator: " ")]
  }

  private func withAnswer(_ forms: [String]) -> [String] {
    guard let idleChange else { return forms }
    let answer =
      idleChange == .wokeNobody
      ? "Your change woke no controller." : "N shows whom your change wakes."
    return forms.map { "\($0) \(answer)" } + forms
  }

  private func forms(ofRepeating retry: Step) -> [String] {
    var announcements = retry.announcements(isRepeat: false)
    // It is the user's command that tries again.
    if retry.actor == .user { announcements = ["kubectl " + retry.futureAction(isRepeat: false)] }
    var forms = announcements.map { $0 + " again and again." }
    if retry.kind == .asksForPreVotes {
      forms = ["etcd on \(retry.host) will ask for votes again and again, in vain."]
    }
    return forms + ["The same steps repeat."]
  }

  private func forms(ofQuiet span: TimeSpan) -> [String] {
    let time = Self.words(for: span)
    let condition = hasClients ? ", unless a client acts" : ""
    let verdict =
      "No step comes in the next \(time)\(condition)."
    guard span < NextStep.horizon else { return [verdict] }
    if looksFurther { return [verdict + " Orrery speeds up to look further.", verdict] }
    return isRunning ? [verdict] : [verdict + " Orrery has looked no further.", verdict]
  }

  /// Rounded down, so that it stays true.
  private static func words(for span: TimeSpan) -> String {
    let seconds = span.wholeSeconds
    return seconds >= 120 ? "\(seconds / 60) minutes" : counted(seconds, "second")
  }
}
