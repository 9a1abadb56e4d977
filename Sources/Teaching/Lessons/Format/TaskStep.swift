import Engine
import Manifests

/// One step of a task. It is done once its checkpoint holds and its finding has been typed, and it
/// has at least one of the two.
public struct TaskStep: Sendable {
  /// What the learner has to find out, and type.
  public struct Finding: Sendable {
    /// They may cite the step's own figures. The first is the model answer. Never empty.
    public internal(set) var accepted: [String]
    /// Likely mistakes, each with what to tell the learner.
    var mistakes: [(answer: String, feedback: String)] = []
    /// The parts of the stage that would show the answer.
    public internal(set) var hiddenParts: Set<Scene.Stage.Part> = []
  }

  enum Verdict {
    /// With the figures that the step has measured.
    case done(ScriptState)
    /// Its checkpoint does not hold, for this reason.
    case notYet(String)
    case needsFinding
    case wrong(feedback: String?)
  }

  public internal(set) var goal: String
  /// The lines that do it, as they are typed.
  public internal(set) var commands: [String] = []
  /// Whether the commands are shown only after the last hint.
  public internal(set) var isFolded: Bool = false
  public internal(set) var hints: [String] = []
  public internal(set) var finding: Finding?
  /// A `check` step.
  var checkpoint: LessonStep?
  /// A `let` step, which is taken when the step is done.
  var measures: LessonStep?
  /// The commands as a script, and then a wait for the checkpoint.
  var script: [LessonStep] = []

  /// How often the learner can ask for help.
  public var hintCount: Int { hints.count + (isFolded && !commands.isEmpty ? 1 : 0) }

  /// - Parameter answer: what the learner has typed for the finding.
  func verdict(in world: World, _ state: ScriptState, answer: String? = nil) -> Verdict {
    if let reason = shortfall(in: world, state) { return .notYet(reason) }
    guard let finding else { return .done(measuring(world, state)) }
    guard let answer else { return .needsFinding }
    let measured = measuring(world, state)
    func isMeant(_ written: String) -> Bool {
      Self.essence(of: measured.figures.fill(written)) == Self.essence(of: answer)
    }
    if finding.accepted.contains(where: isMeant) { return .done(measured) }
    // Feedback is filled in from before the step, so that it cannot give the answer away.
    let mistake = finding.mistakes.first { isMeant($0.answer) }
    return .wrong(feedback: mistake.map { state.figures.fill($0.feedback) })
  }

  /// Nil if it has no checkpoint, or that holds.
  func shortfall(in world: World, _ state: ScriptState) -> String? {
    guard let checkpoint else { return nil }
    let result = ScriptRun([checkpoint], state: state, at: state.startedAt).preview(in: world)[0]
    return result?.holds == true ? nil : result?.state ?? ""
  }

  func measuring(_ world: World, _ state: ScriptState) -> ScriptState {
    var run = ScriptRun(measures.map { [$0] } ?? [], state: state, at: state.startedAt)
    var copy = world
    run.finish(on: &copy)
    return run.state
  }

  /// Case, spaces, hyphens, quotes and a full stop make no difference. Neither does the end of a
  /// Lease's holder, which is `host_uuid`.
  private static func essence(of answer: String) -> String {
    let words = answer.lowercased().replacing(/_[0-9a-f-]{36}/, with: "")
    let kept = words.filter { !$0.isWhitespace && !"-'\"`".contains($0) }
    return kept.last == "." ? String(kept.dropLast()) : kept
  }
}

extension Scene {
  /// Whether its task is divided into steps.
  public var hasSteps: Bool { !taskSteps.isEmpty }
}
