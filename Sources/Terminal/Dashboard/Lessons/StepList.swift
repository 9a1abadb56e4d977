import Engine
import Lessons
import Screens
import TerminalCore

/// A scene's steps: those that are ticked off, the current one with its commands, and those to come.
struct StepList {
  private typealias Line = Narration.Line

  private let introduction: [Line]
  private let done: [[Line]]
  /// It is never cut.
  private let current: [Line]
  private let coming: [[Line]]

  init(_ player: LessonPlayer, in world: World, wrappedBy text: Narration) {
    let (steps, marks) = (player.scene.taskSteps, player.progress?.marks ?? [])
    let figures = player.figures
    introduction = text.passage(
      figures.fill(player.scene.narration), introducing: player.scene.openingTerms)
    done = zip(steps, marks).map { step, mark in
      let finding = mark.finding.map { "  " + $0 } ?? ""
      return text.hanging(figures.fill(step.goal) + finding, .ok, from: text.glyphs.check + " ")
    }
    current = player.progress?.current.map { Self.lines(of: $0, player, world, text) } ?? []
    coming = steps.dropFirst(marks.count + 1).map {
      text.hanging(figures.fill($0.goal), .dim, from: "  ")
    }
  }

  /// Where rows are short, the steps to come go first, then the introduction, and then the oldest steps.
  /// Before the first step is done, the introduction stays.
  func lines(rows: Int) -> [Narration.Line] {
    var (introduction, done, coming) = (introduction, done[...], coming[...])
    var all: [Line] { introduction + done.joined() + current + coming.joined() }
    while all.count > rows, coming.popLast() != nil {}
    if all.count > rows, !done.isEmpty { introduction = [] }
    while all.count > rows, done.popFirst() != nil {}
    return all
  }

  private static func lines(
    of step: TaskStep, _ player: LessonPlayer, _ world: World, _ text: Narration
  )
    -> [Line]
  {
    let figures = player.figures
    let showsCommands = !step.isFolded || player.hintsShown == step.hintCount
    var lines = text.hanging(figures.fill(step.goal), .title, from: text.glyphs.running + " ")
    // Only the newest hint is shown, and the commands are the last.
    if let hint = step.hints.prefix(player.hintsShown).last, player.hintsShown <= step.hints.count {
      lines += text.hanging(figures.fill(hint), .changed, from: "  Hint: ")
    }
    if showsCommands { lines += step.commands.flatMap { command(figures.fill($0), text) } }
    guard step.finding != nil else { return lines }
    return lines
      + text.hanging("Then type: \(TerminalLine.answerWord) YOUR-FINDING", .dim, from: "  ")
  }

  /// A click types it.
  private static func command(_ command: String, _ text: Narration) -> [Line] {
    let indent = "    "
    let rows = WrappedCommand(command, columns: text.columns - indent.count).rows
    let lines = rows.enumerated().flatMap { number, row in
      text.hanging(row, .info, from: number == 0 ? "  $ " : indent, isOutput: true)
    }
    return lines.map { line in
      var clickable = line
      let last = line.count - 1
      clickable[last].commands = [(0..<TextWidth.of(line[last].text), command)]
      return clickable
    }
  }

  /// Each step's commands, and its finding.
  static func solution(of player: LessonPlayer, wrappedBy text: Narration) -> [Narration.Line] {
    player.scene.taskSteps.flatMap { step -> [Line] in
      let answer = step.finding.map { ["\(TerminalLine.answerWord) \($0.accepted[0])"] } ?? []
      return (step.commands + answer).flatMap { command(player.figures.fill($0), text) }
    }
  }
}
