import Inspection
import KubeAPI
import Lessons
import Manifests
import Session
import TerminalCore

/// A lesson as one web page: the frames that the dashboard draws, and the scenes' texts.
package struct LessonPage {
  /// Each distinct row of any frame, as JSON.
  private var rows: [String] = []
  private var numbersOfRows: [String: Int] = [:]
  private var scenes: [JSONValue] = []
  private let lesson: Lesson

  private static let size: (width: Int, height: Int) = (80, 24)
  /// A phone gets the picture's narrow form, with the rows that a page can spare.
  private static let phoneSize: (width: Int, height: Int) = (46, 46)
  /// After so many steps, a scene skips to its result.
  private static let mostSteps: Int = 12
  private static var base: Style { AppState.pageTheme.base }

  /// Plays the whole lesson with its model solution.
  package init(_ lesson: Lesson) throws(ManifestProblem) {
    self.lesson = lesson
    var players: [LessonPlayer] = []
    let check = try LessonCheck(lesson) { player in
      players.append(player)
      return ([], [])
    }
    guard check.passed else {
      throw ManifestProblem(
        SourceLocation(file: lesson.file), "the lesson fails; --check shows where")
    }
    for player in players { record(player) }
  }

  package var html: String {
    let head: JSONValue = .fields([
      "title": lesson.title, "command": lesson.startingCommand, "width": Int64(Self.size.width),
      "phoneWidth": Int64(Self.phoneSize.width),
      "background": Int64(CellBuffer.pageColours(of: Self.base).background),
      "scenes": JSONValue.array(scenes),
    ])
    let table = rows.map { "[\($0)]" }.joined(separator: ",")
    return PageTemplate.page(
      around: String(decoding: head.encoded().dropLast(), as: UTF8.self) + ",\"rows\":[\(table)]}")
  }

  // MARK: Frames

  private mutating func record(_ player: LessonPlayer) {
    var state = AppState(opening: player, size: Self.size)
    var pictures = [picture(of: &state, caption: "")]
    if !player.scene.steps.isEmpty {
      state.run([.lesson(player.isSolving ? .showSolution : .forward)])
      while state.session.isPlayingScene, pictures.count <= Self.mostSteps {
        state.run([.nextStep])
        while state.isRunning { state.advance(now: state.realNow + 1) { true } }
        guard state.session.isPlayingScene, let step = state.guidedPace?.step else { break }
        pictures.append(picture(of: &state, caption: player.scene.caption(of: step)?.text ?? ""))
      }
      if state.session.isPlayingScene { state.run([.lesson(.forward)]) }
      while state.isRunning { state.advance(now: state.realNow + 1) { true } }
      pictures.append(picture(of: &state, caption: ""))
    }
    scenes.append(Self.texts(of: player, after: state.lesson, pictures: pictures))
  }

  private mutating func picture(of state: inout AppState, caption: String) -> JSONValue {
    // A reader cannot move the selection, so it shows only where the scene has put it.
    if let scene = state.lesson?.scene {
      state.narration.isForSlide = scene.stage == nil && scene.focus.isEmpty && scene.keys.isEmpty
    }
    let wide = rowNumbers(of: &state, dropsBlankRows: false)
    var phone = state
    phone.screenSize = Self.phoneSize
    let narrow = phone.showsPicture ? rowNumbers(of: &phone, dropsBlankRows: true) : .null
    return .fields(["caption": JSONValue.string(caption), "rows": wide, "phoneRows": narrow])
  }

  /// The rows of the screen between the lesson's text and its keys.
  private mutating func rowNumbers(of state: inout AppState, dropsBlankRows: Bool) -> JSONValue {
    let buffer = state.renderOffScreen().buffer
    let blank = CellBuffer(width: buffer.width, height: 1, style: Self.base)
      .pageRuns(row: 0, base: Self.base)
    let first = min(state.banner?.rows ?? 0, buffer.height - 1)
    var runs = (first..<buffer.height - 1).map { buffer.pageRuns(row: $0, base: Self.base) }
    while dropsBlankRows, runs.last == blank { runs.removeLast() }
    return .array(runs.map { .integer(Int64(number(of: $0))) })
  }

  private mutating func number(of row: String) -> Int {
    if let known = numbersOfRows[row] { return known }
    numbersOfRows[row] = rows.count
    rows.append(row)
    return rows.count - 1
  }

  // MARK: Texts

  private static func texts(of player: LessonPlayer, after: LessonPlayer?, pictures: [JSONValue])
    -> JSONValue
  {
    let (scene, fill) = (player.scene, player.figures.fill as (String) -> String)
    let options: [JSONValue] = (scene.prediction?.order ?? []).map { option in
      .fields([
        "label": JSONValue.string(fill(scene.prediction?.label(option) ?? "")),
        "isRight": JSONValue.bool(scene.prediction?.isRight(option) == true),
        "feedback": JSONValue.string(
          after?.figures.fill(scene.prediction?.feedback[option] ?? "") ?? ""),
      ])
    }
    let shown = (after?.run?.actions ?? []).filter(\.showsOutput).map {
      "```\n\($0.text)\n\($0.output)\n```\n"
    }
    let explanation = after?.figures.fill(scene.explanation) ?? ""
    return .fields([
      "title": JSONValue.string(scene.title), "narration": paragraphs(fill(scene.narration)),
      "question": JSONValue.string(fill(scene.prediction?.question ?? "")),
      "options": JSONValue.array(options),
      "task": paragraphs(scene.task.map { "Task: " + fill($0) } ?? ""),
      "solution": JSONValue.string(
        (after?.run?.solutionActions ?? []).map(\.text).joined(separator: "\n")),
      "result": paragraphs(shown.joined() + explanation), "pictures": JSONValue.array(pictures),
    ])
  }

  private static func paragraphs(_ text: String) -> JSONValue {
    var found: [JSONValue] = []
    var explained: [String] = []
    for (index, block) in text.split(separator: "```", omittingEmptySubsequences: false)
      .enumerated()
    {
      let lines = block.split(separator: "\n").map(String.init)
      let isCode = index % 2 == 1
      for part in isCode ? [lines.joined(separator: "\n")] : lines {
        let parts = isCode ? [phrase(part)] : phrases(of: part, explained: &explained)
        found.append(
          .fields(["phrases": JSONValue.array(parts), "isCode": JSONValue.bool(isCode)]))
      }
    }
    return .array(found)
  }

  /// Splits a line at its commands, and at the first use of each term.
  private static func phrases(of line: String, explained: inout [String]) -> [JSONValue] {
    var found: [JSONValue] = []
    for (index, piece) in line.split(separator: "`", omittingEmptySubsequences: false).map(
      String.init
    ).enumerated() {
      guard index % 2 == 0 else {
        found.append(.fields(["text": JSONValue.string(piece), "isCode": JSONValue.bool(true)]))
        continue
      }
      var start = piece.startIndex
      for use in Glossary.occurrences(in: piece) where !explained.contains(use.term.name) {
        let isPartOfName = piece[use.range.upperBound...].starts(with: /-\d/)
        guard !isPartOfName else { continue }
        explained.append(use.term.name)
        found.append(phrase(String(piece[start..<use.range.lowerBound])))
        found.append(
          phrase(String(piece[use.range]), meaning: "\(use.term.name): \(use.term.meaning)"))
        start = use.range.upperBound
      }
      found.append(phrase(String(piece[start...])))
    }
    return found
  }

  private static func phrase(_ text: String, meaning: String? = nil) -> JSONValue {
    .fields([
      "text": JSONValue.string(text), "meaning": meaning.map(JSONValue.string) ?? JSONValue.null,
    ])
  }
}
