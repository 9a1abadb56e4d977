import Basics
import Lessons
import Manifests
import TerminalCore

/// The lesson's current text, wrapped to a width.
struct Narration {
  struct Phrase {
    let text: String
    let role: Role
  }
  typealias Line = [Phrase]

  /// Groups of lines that should stay on one page.
  private(set) var blocks: [[Line]] = []
  private let columns: Int

  init(_ player: LessonPlayer, columns: Int, rows: Int) {
    self.columns = columns
    switch (player.phase, player.run) {
    case (.summary, _):
      let score: String = player.lesson.score(
        predictions: player.answers.rightPredictions(in: player.lesson), tasks: player.solved.count)
      blocks = [
        wrap("End of the lesson. \(score)", .title),
        wrap(player.lesson.objective.isEmpty ? "" : "Test yourself: " + player.lesson.objective),
      ]
    case (.running, let run?): blocks = [progress(player, run, rows: rows)]
    case (.result, let run?): blocks = run.passed ? result(player, run) : failure(player, run)
    default: blocks = intro(player)
    }
    blocks.removeAll(where: \.isEmpty)
  }

  private func wrap(_ text: String, _ role: Role = .text) -> [Line] {
    text.escapingControls.split(separator: "\n").flatMap {
      TextWidth.of(String($0)) <= columns
        ? [String($0)] : TextWidth.wrapped(String($0), columns: columns)
    }.map { [Phrase(text: $0, role: role)] }
  }

  /// Puts phrases side by side for as long as they fit.
  private func flow(_ phrases: [Phrase]) -> [Line] {
    var lines: [Line] = []
    var used: Int = columns
    for phrase in phrases {
      let width: Int = TextWidth.of(phrase.text.escapingControls)
      let wrapped: [Line] = wrap(phrase.text, phrase.role)
      if used + 3 + width <= columns {
        lines[lines.count - 1] += [Phrase(text: "   ", role: .text)] + wrapped.flatMap { $0 }
        used += 3 + width
      } else {
        lines += wrapped
        used = width
      }
    }
    return lines
  }

  private func intro(_ player: LessonPlayer) -> [[Line]] {
    let figures: Figures = player.start.state.figures
    var blocks: [[Line]] = [wrap(figures.fill(player.scene.narration))]
    if let prediction: Prediction = player.scene.prediction {
      let options: [Phrase] = prediction.options.indices.map {
        Phrase(
          text: figures.fill(prediction.label($0)), role: $0 == player.choice ? .selection : .info)
      }
      blocks.append(wrap(figures.fill(prediction.question), .title) + flow(options))
    }
    if let task: String = player.scene.task {
      blocks.append(wrap("Task: " + figures.fill(task), .title))
    }
    return blocks
  }

  /// The question, and as many of the latest actions as fit.
  private func progress(_ player: LessonPlayer, _ run: ScriptRun, rows: Int) -> [Line] {
    let topic: String = player.scene.prediction?.question ?? player.scene.task ?? player.scene.title
    let heading: [Line] = Array(wrap(player.start.state.figures.fill(topic), .title).prefix(rows))
    var lines: [Line] = []
    for action in run.actions.reversed() {
      let wrapped: [Line] = wrap(action.text, .info)
      guard heading.count + lines.count + wrapped.count <= rows else { break }
      lines = wrapped + lines
    }
    return heading + lines
  }

  private func result(_ player: LessonPlayer, _ run: ScriptRun) -> [[Line]] {
    var verdict: [Phrase] = []
    if let prediction: Prediction = player.scene.prediction {
      func label(_ option: Int) -> String {
        player.start.state.figures.fill(prediction.label(option))
      }
      verdict.append(Phrase(text: "Answer: " + label(prediction.answer), role: .ok))
      if player.choice == prediction.answer {
        verdict.append(Phrase(text: "You were right.", role: .ok))
      } else if let choice: Int = player.choice {
        verdict.append(Phrase(text: "You chose: " + label(choice), role: .warn))
      }
    }
    if player.showsSolution {
      verdict.append(Phrase(text: "Solution:", role: .ok))
      verdict += run.solutionActions.map { Phrase(text: $0.text, role: .info) }
    } else if player.scene.task != nil {
      verdict.append(Phrase(text: "Solved.", role: .ok))
    }
    let output: [Line] = run.actions.filter(\.showsOutput).flatMap {
      wrap($0.text, .info) + wrap($0.output, .info)
    }
    return [flow(verdict), output, wrap(run.state.figures.fill(player.scene.explanation))]
  }

  private func failure(_ player: LessonPlayer, _ run: ScriptRun) -> [[Line]] {
    let failed: [ScriptRun.Checkpoint] = run.checkpoints.filter { !$0.holds }
    guard !player.canRetry || failed.isEmpty else {
      // The details would give the answer away.
      return [
        wrap("Not solved yet. These checkpoints do not hold:", .warn)
          + failed.flatMap { wrap("- " + $0.name) }
      ]
    }
    let reasons: [String] =
      run.problem.map { [$0.message] } ?? failed.map { "\($0.name): \($0.detail)" }
    return [
      wrap("The scene did not go as scripted. Ctrl-R resets it.", .warn)
        + reasons.flatMap { wrap("- " + $0) }
    ]
  }
}
