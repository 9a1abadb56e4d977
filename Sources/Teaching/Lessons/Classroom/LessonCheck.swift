import Engine
import KubeAPI
import Manifests

/// A whole lesson played headless with its model solution.
public struct LessonCheck: Sendable {
  /// A transcript, which also serves as the teacher's answer key.
  public private(set) var lines: [String] = []
  public private(set) var passed: Bool = true
  public private(set) var brokeInvariant: Bool = false

  /// Throws if a scene cannot be set up, or a step names something that the cluster does not have.
  ///
  /// - Parameter inspect: looks at the screens of a scene that passed, given a player that has just
  ///   opened it. Returns what is wrong with them, and more lines for the transcript.
  public init(
    _ lesson: Lesson, inspect: ((LessonPlayer) -> (problems: [String], lines: [String]))? = nil
  ) throws(ManifestProblem) {
    var loader: SceneLoader = SceneLoader(lesson)
    var held: Int = 0
    var isBlocked: Bool = false
    var misplaced: [String] = []
    for (index, scene) in lesson.scenes.enumerated() {
      lines.append("\(index + 1). \(scene.title)")
      if isBlocked, scene.cluster == nil {
        lines.append("   skipped: it continues a scene that failed")
        continue
      }
      let figures: Figures = try loader.open(index).state.figures
      let (run, world): (ScriptRun, World) = try loader.playModel(index)
      if run.isInvalid, let problem: ManifestProblem = run.problem { throw problem }
      var steps: StepCheck?
      if run.passed, scene.hasSteps { steps = StepCheck(of: scene, from: try loader.open(index)) }
      lines += Self.transcript(scene, figures, run, steps: steps?.lines ?? []).map { "   " + $0 }
      lines += (steps?.problems ?? []).map { "   FAIL  " + $0 }
      if let steps { held += max(scene.taskSteps.count - steps.problems.count, 0) }
      if steps?.problems.isEmpty == false { passed = false }
      if let violation: InvariantMonitor.Violation = world.monitor.violations.first {
        lines.append("   FAIL  an invariant broke: \(violation)")
        brokeInvariant = true
      }
      if run.passed, let inspect {
        let (problems, more) = inspect(try LessonPlayer(loader, scene: index))
        lines += problems.map { "   FAIL  " + $0 } + more
        if !problems.isEmpty { misplaced.append(String(index + 1)) }
      }
      held += run.checkpoints.count(where: \.holds)
      isBlocked = !run.passed
      passed = passed && run.passed && !brokeInvariant && misplaced.isEmpty
    }
    let total: Int = lesson.scenes.reduce(0) { $0 + $1.checkpoints.count + $1.taskSteps.count }
    lines.append("\(passed ? "PASS" : "FAIL") \(lesson.name): \(held) of \(total) checkpoints hold")
    guard !misplaced.isEmpty else { return }
    lines[lines.count - 1] +=
      "; see the screen of scene \(misplaced.joined(separator: ", ")) with --check --screens"
  }

  private static func transcript(
    _ scene: Scene, _ figures: Figures, _ run: ScriptRun, steps: [String]
  ) -> [String] {
    var lines: [String] = []
    if let task: String = scene.task, !scene.hasSteps {
      lines.append("Task: " + figures.fill(task))
    }
    for action in run.actions {
      lines.append(action.text)
      if action.showsOutput { lines += action.output.split(separator: "\n").map { "  " + $0 } }
    }
    lines += steps + run.verdicts
    guard run.passed else { return lines }
    if let prediction = scene.prediction, let answer = prediction.answer {
      lines.append(figures.fill("\(prediction.question) \(prediction.label(answer))"))
    }
    if !scene.explanation.isEmpty { lines.append(run.state.figures.fill(scene.explanation)) }
    if !scene.notes.isEmpty { lines.append("Notes: " + run.state.figures.fill(scene.notes)) }
    return lines.flatMap {
      $0.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }
  }
}

extension ScriptRun {
  /// One line for each checkpoint, and one for a step that stopped the run.
  var verdicts: [String] {
    checkpoints.map { "\($0.holds ? "PASS" : "FAIL")  \($0.name) (\($0.detail))" }
      + (problem.map { ["FAIL  \($0)"] } ?? [])
  }
}
