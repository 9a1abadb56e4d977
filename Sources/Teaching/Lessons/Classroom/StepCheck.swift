import Engine

/// Plays a scene's steps one by one, and looks for one that a learner would get for nothing.
struct StepCheck {
  private(set) var lines: [String] = []
  private(set) var problems: [String] = []

  /// The scene's solution must have passed.
  init(of scene: Scene, from start: SceneLoader.Position) {
    var (world, state) = (start.world, start.state)
    for (index, step) in scene.taskSteps.enumerated() {
      let name = "step \(index + 1)"
      if step.finding == nil, !step.commands.isEmpty, step.shortfall(in: world, state) == nil {
        problems.append("\(name) is done before its commands have run")
      }
      var run = ScriptRun(step.script, state: state, at: world.now)
      run.finish(on: &world)
      let measured = step.measuring(world, state)
      let answer = step.finding.map { measured.figures.fill($0.accepted[0]) }
      lines.append("PASS  " + state.figures.fill(step.goal) + (answer.map { " (\($0))" } ?? ""))
      for wrong in Self.wrongAnswers(to: step, whoseAnswerIs: answer) {
        guard case .done = step.verdict(in: world, state, answer: state.figures.fill(wrong)) else {
          continue
        }
        problems.append("\(name) takes the wrong finding \"\(state.figures.fill(wrong))\"")
      }
      state = measured
    }
  }

  /// The author's own, what a measure gives that finds nothing, and the neighbours of a number.
  private static func wrongAnswers(to step: TaskStep, whoseAnswerIs answer: String?)
    -> [String]
  {
    guard let answer, let finding = step.finding else { return [] }
    let isMeasured = finding.accepted[0] != answer
    let neighbours = Int32(answer).map { [Int($0) - 1, Int($0) + 1].map(String.init) } ?? []
    return finding.mistakes.map(\.answer) + neighbours + (isMeasured ? ["none"] : [])
  }
}
