import Basics
import Lessons
import Manifests
import Screens
import TerminalCore

/// The lesson's current text, wrapped to a width.
struct Narration {
  struct Phrase {
    let text: String
    let role: Role
    /// The option that a click on it chooses.
    var option: Int?
    /// Whether it is a command's output.
    var isOutput: Bool = false
    /// The parts of it that a click puts on the command line.
    var commands: [(columns: Range<Int>, line: String)] = []
    /// The columns of the terms that it introduces.
    var terms: [Range<Int>] = []
  }
  typealias Line = [Phrase]

  /// Groups of lines that should stay on one page.
  private(set) var blocks: [[Line]] = []
  /// The rows that it needs. Feedback may push the explanation to a second page, to leave the rows
  /// to the view.
  private(set) var leastRows: Int = 0
  private(set) var columns: Int
  let glyphs: Glyphs

  /// - Parameter caption: the step that is playing, if it is told here and not under the picture.
  init(
    _ player: LessonPlayer, choice: Int?, on timeline: WorldTimeline, columns: Int, rows: Int,
    caption: String? = nil, beat: Storyboard.Panel? = nil, handInAdvice: String? = nil,
    glyphs: Glyphs = .unicode
  ) {
    self.glyphs = glyphs
    self.columns = columns
    switch (player.phase, player.run) {
    case (.summary, _):
      let heading =
        wrap("End of the lesson. \(player.lesson.score(of: player))", .title)
        + wrap(handInAdvice ?? "", .info)
      guard player.scene.summary.isEmpty else {
        blocks = [heading + table(player.scene.summary) { _ in true }]
        break
      }
      guard !player.lesson.isStepped else {
        let conclusion = player.scene.isSlide ? player.scene.narration : player.scene.explanation
        blocks = [heading, passage(player.figures.fill(conclusion), introducing: [])]
        break
      }
      blocks = [
        heading,
        wrap(player.lesson.objective.isEmpty ? "" : "Test yourself: " + player.lesson.objective),
        wrap(
          player.lesson.next.map {
            "PgDn opens the next lesson, \($0.name): \($0.title)."
          } ?? "",
          .info),
      ]
    case (.running, _) where beat != nil && player.scene.playsSummary:
      let shown = table(player.scene.summary) {
        beat?.checkpoints.contains($0.checkpoint ?? "") == true
      }
      blocks = [wrap(beat?.caption ?? "", .changed) + shown]
    case (.running, _) where beat != nil: blocks = beat.map { told($0, player, rows: rows) } ?? []
    case (.running, let run?):
      let told = Array(wrap(caption ?? "", .changed).prefix(max(rows - 1, 0)))
      blocks = [progress(player, run, rows: rows - told.count) + told]
    case (.result, let run?): blocks = run.passed ? result(player, run, choice) : failure(run)
    case _ where player.isSolving && player.scene.hasSteps:
      blocks = [StepList(player, in: timeline.world, wrappedBy: self).lines(rows: rows)]
    case _ where player.isSolving:
      let told = Array(wrap(caption ?? "", .changed).prefix(2))
      blocks = task(player, timeline, rows: rows - told.count) + [told]
    default: blocks = intro(player)
    }
    if player.phase != .summary, !player.scene.summary.isEmpty, beat == nil {
      blocks = [blocks.joined() + table(player.scene.summary) { _ in player.phase == .result }]
    }
    blocks.removeAll(where: \.isEmpty)
    leastRows = blocks.joined().count
    if player.phase == .result, let choice, player.scene.prediction?.feedback[choice] != nil {
      leastRows = max(blocks.map(\.count).max() ?? 0, min(leastRows, 5))
    }
  }

  func wrap(
    _ text: String, _ role: Role = .text, option: Int? = nil, isOutput: Bool = false
  ) -> [Line] {
    text.escapingControls.split(separator: "\n").flatMap { (part: Substring) -> [Line] in
      let paragraph = CommandOutput.untabbed(part)
      let rows =
        TextWidth.of(paragraph) <= columns
        ? [paragraph] : TextWidth.wrapped(paragraph, columns: columns)
      let commands = option == nil && !isOutput ? QuotedCommand.all(in: paragraph) : []
      var end = paragraph.startIndex
      return rows.map { row in
        var phrase = Phrase(text: row, role: role, option: option, isOutput: isOutput)
        if !commands.isEmpty, let place = paragraph[end...].firstRange(of: row) {
          end = place.upperBound
          phrase.commands = commands.compactMap { $0.part(in: place, of: paragraph) }
        }
        return [phrase]
      }
    }
  }

  /// A text that may have lists and code. Each term is marked where it first stands.
  func passage(_ text: String, _ role: Role = .text, introducing terms: [Glossary.Term]) -> [Line] {
    var (lines, unmarked, isCode): ([Line], [Glossary.Term], Bool) = ([], terms, false)
    for paragraph in text.split(separator: "\n").map(String.init) {
      guard !paragraph.hasPrefix("```") else {
        isCode.toggle()
        continue
      }
      guard !isCode else {
        lines += code(paragraph)
        continue
      }
      let first = lines.count
      lines += item(paragraph, role)
      mark(&unmarked, in: &lines[first...])
    }
    return lines
  }

  /// The later rows of a list's item hang under its first word.
  private func item(_ paragraph: String, _ role: Role) -> [Line] {
    // A pattern is compiled each time that it is used, and most paragraphs begin with a word.
    guard paragraph.first?.isLetter != true,
      let bullet = paragraph.prefixMatch(of: /\s*(?:[-*]|\d+\.)\s/)?.0,
      bullet.count < columns / 2
    else { return wrap(paragraph, role) }
    return hanging(String(paragraph.dropFirst(bullet.count)), role, from: String(bullet))
  }

  /// A text whose later rows begin under its first word.
  func hanging(_ text: String, _ role: Role, from lead: String, isOutput: Bool = false) -> [Line] {
    var narrower = self
    narrower.columns -= lead.count
    return narrower.wrap(text, role, isOutput: isOutput).enumerated().map { row, line in
      [Phrase(text: row == 0 ? lead : padded("", lead.count), role: role)] + line
    }
  }

  private func code(_ line: String) -> [Line] { wrap("  " + line, .info, isOutput: true) }

  private func mark(_ terms: inout [Glossary.Term], in lines: inout ArraySlice<Line>) {
    guard !terms.isEmpty else { return }
    // The rows are joined, because a term may stand on two of them.
    let joined = lines.map { $0.last?.text ?? "" }.joined(separator: " ")
    for found in Glossary.occurrences(in: joined) where terms.contains(found.term) {
      terms.removeAll { $0 == found.term }
      var start = TextWidth.of(String(joined[..<found.range.lowerBound]))
      let length = joined[found.range].count
      for row in lines.indices {
        let last = lines[row].count - 1
        let width = TextWidth.of(lines[row][last].text)
        lines[row][last].terms.append((start..<start + length).clamped(to: 0..<width))
        start -= width + 1
      }
    }
  }

  /// Puts phrases side by side for as long as they fit.
  private func flow(_ phrases: [Phrase]) -> [Line] {
    var lines: [Line] = []
    var used: Int = columns
    for phrase in phrases {
      let width: Int = TextWidth.of(phrase.text.escapingControls)
      let wrapped: [Line] = wrap(phrase.text, phrase.role, option: phrase.option)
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
    var blocks: [[Line]] = [
      passage(figures.fill(player.scene.narration), introducing: player.scene.openingTerms)
    ]
    if let prediction: Prediction = player.scene.prediction {
      let options: [Phrase] = prediction.order.map {
        Phrase(
          text: figures.fill(prediction.label($0)), role: $0 == player.choice ? .selection : .info,
          option: $0)
      }
      blocks.append(wrap(figures.fill(prediction.question), .title) + flow(options))
    }
    if let task: String = player.scene.task, !player.scene.hasSteps {
      let lead = task.hasPrefix("```") ? "Task:\n" : "Task: "
      blocks.append(passage(lead + figures.fill(task), .title, introducing: []))
    }
    return blocks
  }

  /// The task with its hints and live checkpoints. The task itself is never left out.
  private func task(_ player: LessonPlayer, _ timeline: WorldTimeline, rows: Int) -> [[Line]] {
    var text: [[Line]] = intro(player)
    var notes: [[Line]] = player.scene.hints.prefix(player.hintsShown).enumerated().map {
      wrap("Hint \($0 + 1): " + player.figures.fill($1), .changed)
    }
    var checkpoints: [Line] = checkpointLines(player, timeline)
    if let obstacle = player.obstacle(on: timeline), !player.scene.isBlind {
      checkpoints = wrap("Last attempt: " + obstacle, .warn) + checkpoints
    }
    var room: Int { rows - text.joined().count - notes.joined().count }
    if !notes.isEmpty || player.hasActed(on: timeline) {
      // Once the learner is at work, the introduction and earlier hints give way.
      let hasCommands = player.scene.narration.contains("```")
      if room < min(checkpoints.count, 2), !hasCommands { text.removeFirst() }
      while notes.count > 1, room < min(checkpoints.count, 1) { notes.removeFirst() }
    }
    return text + notes + [Array(checkpoints.prefix(max(room, 0)))]
  }

  /// Those that fail come first. A blind scene keeps the details back, as they give the fault away.
  private func checkpointLines(_ player: LessonPlayer, _ timeline: WorldTimeline) -> [Line] {
    let isBlind: Bool = player.scene.isBlind
    guard !isBlind || player.failedRun != nil else { return [] }
    // The learner reads the state off the stage, and is told what it should be only after a try.
    let readsStage = player.scene.stage != nil
    let hasFallenShort = player.hasActed(on: timeline) && !player.isJudging
    let hidesDetails = isBlind || (readsStage || player.isPuzzling) && !hasFallenShort
    var rows: [(line: Line, isFailing: Bool)] = []
    for (name, checkpoint) in zip(player.scene.checkpoints, player.checkpoints(on: timeline)) {
      guard let checkpoint else {
        rows += wrap("[?] \(player.figures.fill(name)): PgDn checks this", .dim).map { ($0, false) }
        continue
      }
      if checkpoint.holds {
        rows += wrap("[x] " + checkpoint.name, .ok).map { ($0, false) }
      } else {
        let detail = checkpoint.state.split(separator: "\n").joined(separator: " ")
        let text = "[ ] " + checkpoint.name + (hidesDetails ? "" : ": " + detail)
        rows += wrap(text, .warn).prefix(2).map { ($0, true) }
      }
    }
    // A long list may run on to a second page, so what is missing comes first.
    let mostInOrder = 3
    guard rows.count > mostInOrder else { return rows.map(\.line) }
    return (rows.filter(\.isFailing) + rows.filter { !$0.isFailing }).map(\.line)
  }

  /// The question, and as many of the latest actions as fit.
  private func progress(_ player: LessonPlayer, _ run: ScriptRun, rows: Int) -> [Line] {
    let scene = player.scene
    let isOneLine = wrap(scene.narration).count == 1
    let topic =
      scene.prediction?.question ?? scene.task ?? (isOneLine ? scene.narration : scene.title)
    let heading: [Line] = Array(wrap(player.start.state.figures.fill(topic), .title).prefix(rows))
    var lines: [Line] = []
    // On a stage, the caption tells a fault in plain words.
    for action in run.actions.reversed() where player.scene.stage == nil || action.isCommand {
      let wrapped: [Line] = wrap(action.text, .info)
      guard heading.count + lines.count + wrapped.count <= rows else { break }
      lines = wrapped + lines
    }
    return heading + lines
  }

  /// The question, if there is room for it, the beat's command with its answer, and its caption.
  private func told(_ beat: Storyboard.Panel, _ player: LessonPlayer, rows: Int) -> [[Line]] {
    let caption = wrap(beat.caption, .changed)
    var command = beat.command.map { wrap($0.text, .info) } ?? []
    if let action = beat.command, let answer = beat.answer, beat.showsAnswer {
      let shown = NarrowTable(answer, of: action.text, width: columns)?.text ?? answer
      command += wrap(shown, .text, isOutput: true)
    }
    let room = max(rows - caption.count, 2)
    if command.count > room {
      let omitted = "(and \(command.count - room + 1) more lines)"
      command = command.prefix(room - 1) + wrap(omitted, .dim)
    }
    let question = player.scene.prediction.map { player.start.state.figures.fill($0.question) }
    let heading = wrap(question ?? "", .dim)
    let hasRoom = heading.count + command.count + caption.count <= rows
    return [(hasRoom ? heading : []) + command, caption]
  }

  private func table(_ rows: [Scene.SummaryRow], isFilled: @escaping (Scene.SummaryRow) -> Bool)
    -> [Line]
  {
    let table = SummaryTable(rows: rows, isFilled: isFilled)
    return table.lines(columns: columns)
      ?? table.sentences.flatMap { wrap($0) }
  }

  private func result(_ player: LessonPlayer, _ run: ScriptRun, _ choice: Int?) -> [[Line]] {
    var verdict: [Phrase] = []
    var feedback: [Line] = []
    if let prediction: Prediction = player.scene.prediction {
      func label(_ option: Int) -> String {
        player.start.state.figures.fill(prediction.label(option))
      }
      verdict.append(
        Phrase(text: player.start.state.figures.fill(prediction.question), role: .title))
      if let answer = prediction.answer {
        verdict.append(Phrase(text: "Answer: " + label(answer), role: .ok))
      }
      if prediction.isRight(choice) {
        verdict.append(Phrase(text: "You were right.", role: .ok))
      } else if let choice {
        verdict.append(
          Phrase(
            text: "You chose: " + label(choice), role: prediction.answer == nil ? .info : .warn))
        feedback = wrap(player.start.state.figures.fill(prediction.feedback[choice] ?? ""), .warn)
      }
    }
    if player.showsSolution, player.scene.hasSteps {
      verdict.append(Phrase(text: "Solution:", role: .ok))
      feedback = StepList.solution(of: player, wrappedBy: self)
    } else if player.showsSolution {
      verdict.append(Phrase(text: "Solution:", role: .ok))
      verdict += run.solutionActions.map { Phrase(text: $0.text, role: .info) }
    } else if player.scene.task != nil {
      verdict.append(Phrase(text: "Solved.", role: .ok))
    }
    let output: [Line] = run.actions.filter(\.showsOutput).flatMap {
      let shown = NarrowTable($0.output, of: $0.text, width: columns)?.text ?? $0.output
      return wrap($0.text, .info) + wrap(shown, .info, isOutput: true)
    }
    return [
      flow(verdict) + feedback, output,
      passage(
        run.state.figures.fill(player.scene.explanation), introducing: player.scene.resultTerms),
    ]
  }

  private func failure(_ run: ScriptRun) -> [[Line]] {
    let failed: [ScriptRun.Checkpoint] = run.checkpoints.filter { !$0.holds }
    let reasons: [String] =
      run.obstacle.map { [$0] } ?? failed.map { "\($0.name): \($0.state)" }
    return [
      wrap("The scene did not go as scripted. PgUp resets it.", .warn)
        + reasons.flatMap { wrap("- " + $0) }
    ]
  }
}
