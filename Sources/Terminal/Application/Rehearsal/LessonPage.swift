import Dashboard
import KubeAPI
import Lessons
import Manifests
import Screens
import Session
import TerminalCore

/// A lesson as one web page: the frames that the dashboard draws, and the scenes' texts.
package struct LessonPage {
  /// A picture at one width.
  private struct Still {
    /// The numbers of its rows.
    let rows: JSONValue
    /// The same for each frame in which a mark is still on its way. Null if nothing moves.
    let travel: JSONValue
  }

  private var table: RowTable = RowTable(base: Self.base)
  private var scenes: [JSONValue] = []
  private let lesson: Lesson
  private let mask: SecretMask
  /// The last frame of the last scene, as an SVG.
  package private(set) var lastPicture: String = ""

  private static let size: (width: Int, height: Int) = (80, 24)
  /// A phone gets the picture's narrow form, with the rows that a page can spare.
  private static let phoneSize: (width: Int, height: Int) = (46, 46)
  private static var base: Style { AppState.pageTheme.base }

  package init(_ lesson: Lesson) throws(ManifestProblem) { try self.init(LessonExport(lesson)) }

  /// Plays the whole lesson with its model solution.
  package init(_ export: LessonExport) throws(ManifestProblem) {
    lesson = export.lesson
    mask = export.mask
    var loader = SceneLoader(lesson)
    for index in lesson.scenes.indices {
      loader = try record(LessonPlayer(lesson, scene: index, prepared: loader))
    }
  }

  /// - Parameter course: the lessons whose pages lie beside this one, with an index.
  package func html(in course: [Lesson] = []) -> String {
    func link(by offset: Int) -> JSONValue {
      guard let place = course.firstIndex(where: { $0.id == lesson.id }),
        course.indices.contains(place + offset)
      else { return .null }
      return .fields([
        "file": course[place + offset].pageName, "title": course[place + offset].title,
      ])
    }
    let head: JSONValue = .fields([
      "title": lesson.title, "command": lesson.startingCommand, "width": Int64(Self.size.width),
      "phoneWidth": Int64(Self.phoneSize.width),
      "background": Int64(CellBuffer.pageColours(of: Self.base).background),
      "scenes": hidingSecrets(in: .array(scenes)), "objective": lesson.objective,
      "hasIndex": JSONValue.bool(!course.isEmpty), "previous": link(by: -1), "next": link(by: 1),
    ])
    return PageTemplate.page(
      around: String(decoding: head.encoded().dropLast(), as: UTF8.self)
        + ",\"rows\":\(table.json)}")
  }

  private func hidingSecrets(in value: JSONValue) -> JSONValue {
    switch value {
    case .string(let text): return .string(mask.hiding(in: text))
    case .array(let items): return .array(items.map(hidingSecrets))
    case .object(var object):
      for field in object.fields { object[field.key] = hidingSecrets(in: field.value) }
      return .object(object)
    default: return value
    }
  }

  // MARK: Frames

  /// Returns a loader that knows how the scene has ended.
  private mutating func record(_ player: LessonPlayer) throws(ManifestProblem) -> SceneLoader {
    var play = ScenePlay(player, size: Self.size)
    play.app.state.hideKeys()
    var pictures = [picture(of: &play.app, caption: "")]
    play.play { app, caption in pictures.append(picture(of: &app, caption: caption)) }
    guard let after = play.app.state.lesson, after.run?.passed != false,
      play.app.session.timeline.world.monitor.violations.isEmpty
    else {
      throw ManifestProblem(
        SourceLocation(file: lesson.file), "the lesson fails; --check shows where")
    }
    scenes.append(Self.texts(of: player, after: after, pictures: pictures))
    if player.index == lesson.scenes.count - 1 {
      lastPicture = svg(of: &play.app, title: player.scene.title)
    }
    return after.loader
  }

  private func frame(of app: inout App) -> ScreenFrame {
    var frame = app.renderOffScreen()
    frame.buffer.hideSecrets(mask)
    return frame
  }

  private func svg(of app: inout App, title: String) -> String {
    let buffer = frame(of: &app).buffer
    let rows = Self.pictureRows(of: buffer, in: app)
    var picture = CellBuffer(width: buffer.width, height: rows.count, style: Self.base)
    picture.copy(rows: rows, of: buffer, x: 0, y: 0)
    let colours = CellBuffer.pageColours(of: Self.base)
    return picture.svg(title: title, foreground: colours.foreground, background: colours.background)
  }

  /// The rows of the screen between the lesson's text and its keys.
  private static func pictureRows(of buffer: CellBuffer, in app: App) -> Range<Int> {
    min(app.state.bannerRows ?? 0, buffer.height - 1)..<buffer.height - 1
  }

  private mutating func picture(of app: inout App, caption: String) -> JSONValue {
    // A reader cannot move the selection, so it shows only where the scene has put it.
    if let scene = app.state.lesson?.scene {
      app.state.isForSlide = scene.stage == nil && scene.focus.isEmpty && scene.keys.isEmpty
    }
    let isHop = app.state.screen == .slowMotion
    if isHop { app.state[SlowMotionScreen.self].travel = .arrived }
    let beat = app.session.beat?.panel
    let moves = isHop || beat?.entry != nil
    let frame = self.frame(of: &app)
    let wide = still(frame, of: app, isOnPhone: false, moves: moves)
    var phone = app
    phone.state.screenSize = Self.phoneSize
    var narrow: Still?
    if phone.state.showsPicture {
      let frame = self.frame(of: &phone)
      narrow = still(frame, of: phone, isOnPhone: true, moves: moves)
    }
    let text = SpokenPicture(frame, rows: Self.pictureRows(of: frame.buffer, in: app)).lines
    return .fields([
      "caption": JSONValue.string(caption), "rows": wide.rows, "phoneRows": narrow?.rows ?? .null,
      "command": JSONValue.string(
        [beat?.command?.text, beat?.answer].compactMap(\.self).joined(separator: "\n")),
      "travel": wide.travel, "phoneTravel": narrow?.travel ?? .null,
      "text": JSONValue.array(text.map(JSONValue.string)),
    ])
  }

  /// - Parameter moves: whether a hop's messages, or a beat's mark, may travel to where they are.
  private mutating func still(
    _ frame: ScreenFrame, of shown: App, isOnPhone: Bool, moves: Bool
  ) -> Still {
    let place = Self.pictureRows(of: frame.buffer, in: shown)
    let arrived = place.map { table.number(ofRow: $0, in: frame.buffer) }
    var state = shown.state
    func rows(at position: Int) -> [Int] {
      state[SlowMotionScreen.self].travel = .resting(at: position)
      state.restMark(at: position)
      var buffer = state.offScreenFrame().buffer
      buffer.hideSecrets(mask)
      return zip(place, arrived).map { row, known in
        buffer.row(row) == frame.buffer.row(row) ? known : table.number(ofRow: row, in: buffer)
      }
    }
    let blank = table.number(
      ofRow: 0, in: CellBuffer(width: frame.buffer.width, height: 1, style: Self.base))
    func json(_ rows: [Int]) -> JSONValue {
      let trailing = isOnPhone ? rows.reversed().prefix { $0 == blank }.count : 0
      return .array(rows.dropLast(trailing).map { .integer(Int64($0)) })
    }
    // A step whose way is not on the stage has no mark, which one frame is enough to show.
    guard moves, case let first = rows(at: 0), first != arrived else {
      return Still(rows: json(arrived), travel: .null)
    }
    // A phone's wires are half as long, so half as many frames move a mark by as many cells.
    let positions = HopTravel.exportedPositions
    let gap = isOnPhone ? 2 : 1
    let later = stride(from: gap, to: positions.count - 1, by: gap).map {
      rows(at: positions[$0])
    }
    return Still(rows: json(arrived), travel: .array(([first] + later).map(json)))
  }

  // MARK: Texts

  private static func texts(of player: LessonPlayer, after: LessonPlayer, pictures: [JSONValue])
    -> JSONValue
  {
    let (scene, fill) = (player.scene, player.figures.fill as (String) -> String)
    let options: [JSONValue] = (scene.prediction?.order ?? []).map { option in
      .fields([
        "label": JSONValue.string(fill(scene.prediction?.label(option) ?? "")),
        "isRight": JSONValue.bool(scene.prediction?.isRight(option) == true),
        "feedback": JSONValue.string(
          after.figures.fill(scene.prediction?.feedback[option] ?? "")),
      ])
    }
    let shown = (after.run?.actions ?? []).filter(\.showsOutput).map {
      code(($0.text + "\n" + $0.output).split(separator: "\n"))
    }
    let explanation = after.figures.fill(scene.explanation)
    return .fields([
      "title": JSONValue.string(scene.title),
      "narration": paragraphs(fill(scene.narration).replacing("PgDn", with: "Next")),
      "notice": JSONValue.string(player.continuityNotice.map { $0 + "." } ?? ""),
      "question": JSONValue.string(fill(scene.prediction?.question ?? "")),
      "options": JSONValue.array(options),
      "task": paragraphs(scene.goal.map { "Think first: " + fill($0) } ?? ""),
      "solution": JSONValue.string(
        (after.run?.solutionActions ?? []).map(\.text).joined(separator: "\n")),
      "summary": JSONValue.array(
        scene.summary.map { .array([$0.part, $0.job, $0.without].map(JSONValue.string)) }),
      "result": paragraphs(explanation, after: shown), "pictures": JSONValue.array(pictures),
    ])
  }

  private static func paragraphs(_ text: String, after first: [JSONValue] = []) -> JSONValue {
    var found = first
    var explained: [String] = []
    let blocks = text.split(separator: "\n").split(omittingEmptySubsequences: false) {
      $0.drop { $0 == " " }.hasPrefix("```")
    }
    for (index, lines) in blocks.enumerated() {
      guard index % 2 == 0 else {
        found.append(code(Array(lines)))
        continue
      }
      for line in lines {
        let parts = phrases(of: String(line), explained: &explained)
        found.append(.fields(["phrases": JSONValue.array(parts), "isCode": JSONValue.bool(false)]))
      }
    }
    return .array(found)
  }

  private static func code(_ lines: [Substring]) -> JSONValue {
    let parts = [phrase(lines.joined(separator: "\n"))]
    return .fields(["phrases": JSONValue.array(parts), "isCode": JSONValue.bool(true)])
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
      for use in Glossary.uses(in: piece) where !explained.contains(use.term.name) {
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
