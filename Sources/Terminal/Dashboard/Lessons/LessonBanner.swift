import Basics
import Lessons
import Session
import TerminalCore
import Widgets

/// The lesson's title and narration above the dashboard, and its keys in the bottom row.
///
/// On a short terminal it takes only the rows that its text needs, and the tabs and an empty notice
/// line give way. On a tall one its height is fixed, so the view does not jump from scene to scene.
struct LessonBanner {
  let rows: Int
  /// Never empty.
  let pages: [[Narration.Line]]
  private let state: AppState
  private let player: LessonPlayer
  private let isTall: Bool
  private var page: Int { min(state.narration.page, pages.count - 1) }

  /// The rows of text above a stage, which are kept so that it does not move.
  private static let stageRows: Int = 6
  /// From this height on, the view can spare the rows that feedback and explanation need together.
  private static let roomyHeight: Int = 28

  /// Nil without a lesson, or while its narration is hidden.
  init?(_ state: AppState, width: Int, height: Int) {
    let spare: Int = height - ScreenLayout.minimum.height
    guard !state.narration.isHidden, let player: LessonPlayer = state.lesson,
      width >= state.leastWidth, spare >= 0
    else { return nil }
    self.state = state
    self.player = player
    isTall = height >= 36
    // If there is no space for both, the narration fills the screen until the user hides it.
    let fills: Bool = spare < 3
    let isStaged = state.sceneStage != nil
    // A phone has rows to spare, and needs them.
    let isPhone = isStaged && width < 70 || width < ScreenLayout.minimum.width
    let isBrief = !isTall && !isStaged && player.phase == .running
    var most = min(spare, isPhone ? 12 : 8)
    if isBrief { most = 2 }
    if fills { most = height - 2 }
    let caption = isStaged ? state.stageCaption : nil
    func narration(_ choice: Int?) -> Narration {
      Narration(
        player, choice: choice, on: state.timeline, columns: min(width, StageView.widest) - 2,
        rows: isStaged && player.phase == .running ? min(most, Self.stageRows) : most,
        caption: caption)
    }
    let own: Narration = narration(player.choice)
    var needed: Int = own.leastRows
    if player.phase == .result, let prediction: Prediction = player.scene.prediction {
      // Every learner gets the same view, whatever they chose.
      let texts = prediction.options.indices.map(narration)
      let hasRoom = height >= Self.roomyHeight
      needed = texts.map { hasRoom ? $0.blocks.joined().count : $0.leastRows }.max() ?? needed
    }
    let least = isStaged ? Self.stageRows : 1
    let text: Int = fills || isTall || isBrief || isPhone ? most : min(max(needed, least), most)
    rows = fills ? height : text + (isTall ? 2 : 1)
    pages = Self.paginate(own.blocks, rows: text)
  }

  private static func paginate(_ blocks: [[Narration.Line]], rows: Int) -> [[Narration.Line]] {
    let blank: Narration.Line = []
    let spaced: [Narration.Line] = Array(blocks.joined(separator: [blank]))
    if spaced.count <= rows { return [spaced] }
    var pages: [[Narration.Line]] = []
    for block in blocks {
      if let last: [Narration.Line] = pages.last, last.count + block.count <= rows {
        pages[pages.count - 1] += block
      } else {
        pages += stride(from: 0, to: block.count, by: rows).map { Array(block[$0...].prefix(rows)) }
      }
    }
    return pages
  }

  /// The whole screen: the banner, and the dashboard in the rows below it.
  func render(width: Int, height: Int, theme: Theme) -> MainScreen.Frame {
    var frame: MainScreen.Frame = MainScreen.Frame(
      buffer: CellBuffer(width: width, height: height, style: theme.base))
    var below: AppState = state
    below.narration.isHidden = true
    let hasKeys: Bool = state.prompt == nil && state.overlays.isEmpty && !state.isInShell
    if rows < height {
      below.narration.isAbove = true
      below.narration.hidesTabs = !isTall && !state.isBig || state.sceneStage != nil
      if state.sceneStage != nil { below.isBig = false }
      below.narration.hidesMessages =
        (state.sceneStage != nil || !isTall && state.prompt == nil && state.guidedPace == nil)
        && RoleBar(state: state).height == 0
        && state.notice == nil && !state.commandLog.isVisible
        && state.observation.violations.isEmpty
      let body: MainScreen.Frame = MainScreen.render(
        below, width: width, height: height - rows, theme: theme)
      frame.buffer.copy(rows: 0..<height - rows, of: body.buffer, x: 0, y: rows)
      frame.geometry = body.geometry
      if state.isBig, state.sceneStage != nil {
        BigScreen.embolden(&frame.buffer, below: rows, theme)
      }
      frame.cursor = body.cursor.map { Point(x: $0.x, y: $0.y + rows) }
      // The projector's board moves the dashboard further down.
      let inner: Int = BigScreen.inner(Point(x: 0, y: height), height: height - rows).y
      let top: Int = rows + (below.isBig ? height - inner : 0)
      if !state.isBlind {
        frame.geometry.evidence = [
          Rect(x: 0, y: top, width: width, height: 1), body.geometry.story.lowered(by: top),
          body.geometry.view.lowered(by: top),
        ]
        if state.overlays.isEmpty { state.lightFocus(in: &frame, top: top, theme: theme) }
      }
    } else if !hasKeys {
      return MainScreen.render(below, width: width, height: height, theme: theme)
    }
    renderTitle(into: &frame, theme: theme)
    renderText(into: &frame, theme: theme)
    if state.narration.focusSearch != nil, state.overlays.isEmpty {
      let missing = state.sceneFocus.filter { !state.isShown($0, in: frame) }
      frame.geometry.missingFocus = missing.map(\.text)
    }
    if isTall {
      let rule: String = String(repeating: String(theme.glyphs.box.horizontal), count: width)
      frame.buffer.text(rule, x: 0, y: rows - 1, style: theme[.border])
    }
    if hasKeys { renderKeys(into: &frame, theme: theme) } else { frame.geometry.lessonKeys = [:] }
    return frame
  }

  private func renderTitle(into frame: inout MainScreen.Frame, theme: Theme) {
    let lesson: Lesson = player.lesson
    let place: String = "\(player.index + 1)/\(lesson.scenes.count)  \(player.scene.title)"
    let title: String = "\(lesson.name) \(player.phase == .summary ? lesson.title : place)"
    let bar: Rect = frame.buffer.bounds.row(0)
    frame.buffer.fill(bar, theme[.tabActive])
    let readings: [String] = readings
    let note: String = readings.isEmpty ? status : "measured: " + readings.joined(separator: ", ")
    let columns: Int = min(TextWidth.of(note), bar.width - 24)
    let area: Rect = Rect(x: bar.width - 1 - columns, y: 0, width: columns, height: 1)
    let ellipsis: String = theme.glyphs.ellipsis
    frame.buffer.line(
      title.escapingControls, in: Rect(x: 1, y: 0, width: area.x - 3, height: 1),
      style: theme[.tabActive], ellipsis: ellipsis)
    frame.buffer.line(note, in: area, style: theme[.tabActive], ellipsis: ellipsis)
    if !readings.isEmpty { frame.geometry.evidence.append(area) }
  }

  /// The cited figures that no view shows, because they describe the whole run.
  private var readings: [String] {
    guard !player.scene.focus.isEmpty, player.phase == .intro || player.phase == .result,
      !player.hidesCluster
    else { return [] }
    let text: String = player.phase == .intro ? player.scene.openingText : player.scene.explanation
    return player.figures.cited(in: text).compactMap { player.figures.reading(of: $0.name) }
  }

  private var status: String {
    if player.isSolving, player.solved.contains(player.index) {
      return player.hasActed(on: state.timeline) ? "Solved" : "Solved earlier"
    }
    if player.isSolving, player.failedRun != nil { return "Not solved yet" }
    if state.sceneStage != nil || !player.scene.part.isEmpty {
      return state.screenSize.width < 70 ? "" : player.scene.part
    }
    let tab = state.screen == .trace ? state[TraceScreen.self].tab : state.screen
    return isTall || state.isBlind ? "" : "\(tab.key) \(tab.title)"
  }

  private func renderText(into frame: inout MainScreen.Frame, theme: Theme) {
    for (row, line) in pages[page].enumerated() {
      var x: Int =
        1 + (state.sceneStage == nil ? 0 : max(frame.buffer.width - StageView.widest, 0) / 2)
      for phrase in line {
        let style: Style = state.isBig ? theme[phrase.role].adding(.bold) : theme[phrase.role]
        let width: Int = frame.buffer.text(
          phrase.text, x: x, y: row + 1, style: style.over(theme.base))
        let area: Rect = Rect(x: x, y: row + 1, width: width, height: 1)
        if phrase.isOutput { frame.geometry.evidence.append(area) }
        if let option = phrase.option, let prediction = player.scene.prediction {
          frame.geometry.lessonKeys[area] = Key(name: prediction.letter(of: option))
        }
        for columns in phrase.terms {
          let place = Rect(x: x + columns.lowerBound, y: area.y, width: columns.count, height: 1)
          frame.buffer.restyle(
            place, Style(foreground: theme[.changed].foreground, attributes: .bold))
        }
        for (columns, line) in phrase.commands {
          let place = Rect(x: x + columns.lowerBound, y: area.y, width: columns.count, height: 1)
          frame.buffer.restyle(place, style.adding(.underline))
          frame.geometry.lessonCommands[place] = line
        }
        x += width
      }
    }
  }

  /// Replaces the dashboard's hints with the lesson's, followed by as many of its own as fit.
  private func renderKeys(into frame: inout MainScreen.Frame, theme: Theme) {
    let isStaged = state.sceneStage != nil
    let offersWords = isStaged && !state.keys.ownKeys.contains(.char("?"))
    var own = keys + (offersWords ? [Hint("?", "Words", .char("?"), priority: 13)] : [])
    own.append(
      Hint(state.label(ofReserved: "T"), isStaged ? "Dashboard" : "Hide", .ctrl("t"), priority: 6))
    if !player.scene.notes.isEmpty, !state.isInBrowser, !state.keys.ownKeys.contains(.ctrl("n")) {
      own.append(Hint(state.label(ofReserved: "N"), "Notes", .ctrl("n"), priority: 4))
    }
    var hints: [HintLine.Hint] = own.enumerated().map {
      HintLine.Hint($1.label, $1.title, priority: $1.priority, number: -1 - $0)
    }
    for hint in state.hints(theme.glyphs) {
      let entry = state.keys.entries[hint.number]
      func add(_ title: String, _ priority: Int) {
        hints.append(HintLine.Hint(hint.key, title, priority: priority, number: hint.number))
      }
      switch entry.intent {
      case .move(.right) where state.playedRole != nil, .open where state.playedRole != nil:
        add(hint.title, 21)
      case .toggleRun where state.isRunning: add("Pause", 12)
      case .toggleRun where player.phase == .running: add("Resume", 12)
      case .failOrHeal where state.sceneStage?.has(.selection) == true: add(hint.title, 14)
      case .toggleRun where isStaged && !player.isSolving: continue
      case .toggleRun: add("Let time pass", player.isSolving ? 10 : 3)
      case .prompt where player.isSolving: add("Command", 12)
      case .nextMoment where isStaged && player.phase == .running: add("Next step", 10)
      case .quit where isStaged: add("Quit", 5)
      case _ where isStaged: continue
      case .lesson: add("Lessons", 10)
      case .guidedPace where player.phase == .intro: continue
      // "N Next" would stand beside "PgDn Next".
      case .nextMoment: add("Next step", player.phase == .running ? 10 : 1)
      default: hints.append(hint)
      }
    }
    let row: Rect = frame.buffer.bounds.row(frame.buffer.height - 1)
    frame.buffer.fill(row, theme.base)
    frame.geometry.hints = [:]
    for (hint, area) in HintLine(hints).render(into: &frame.buffer, in: row, theme: theme) {
      if hint.number < 0 {
        frame.geometry.lessonKeys[area] = own[-1 - hint.number].key
      } else {
        frame.geometry.lessonKeys[area] = state.keys.entries[hint.number].keys.first
      }
    }
  }

  private struct Hint {
    let label: String
    let title: String
    let key: Key?
    let priority: Int

    init(_ label: String, _ title: String, _ key: Key?, priority: Int = 20) {
      (self.label, self.title, self.key, self.priority) = (label, title, key, priority)
    }
  }

  private var keys: [Hint] {
    func forward(_ title: String) -> [Hint] { [Hint("PgDn", title, .pageDown)] }
    let back: [Hint] = [
      Hint("PgUp", "Back", .pageUp, priority: player.isSolving ? 7 : 11),
      Hint(state.label(ofReserved: "R"), "Reset", .ctrl("r"), priority: player.isSolving ? 11 : 7),
    ]
    if page + 1 < pages.count { return forward("More") + back }
    switch player.phase {
    case .summary: return [back[0]]
    case .running: return forward("Skip ahead")
    case .result: return forward("Next") + back
    case .intro: break
    }
    var hints: [Hint] = []
    if let prediction = player.scene.prediction {
      let (verb, done) = prediction.answer == nil ? ("Vote", "Voted") : ("Predict", "Predicted")
      let chosen = player.choice.map { "\(done): \(prediction.letter(of: $0))" } ?? verb
      hints = [Hint("a-\(Prediction.letters[prediction.options.count - 1])", chosen, nil)]
    }
    guard player.isSolving else {
      return hints + forward(player.scene.steps.isEmpty ? "Next" : "Play") + back
    }
    if player.hasActed(on: state.timeline) {
      hints += forward("Check my work")
    } else if player.solved.contains(player.index) {
      hints += forward("Next")
    }
    let help: Hint =
      player.hasHintsLeft ? Hint("^G", "Hint", .ctrl("g")) : Hint("^X", "Solution", .ctrl("x"))
    return hints + [help] + back
  }
}

extension AppState {
  /// The step that is playing, in words that the lesson has introduced.
  fileprivate var stageCaption: String? {
    guard guidedPace?.caption(in: timeline.world) != nil, let step = guidedPace?.step else {
      return nil
    }
    return lesson?.scene.caption(of: step)?.text
  }
}

extension Scene {
  /// All that the learner reads before the scene runs.
  var openingText: String {
    ([narration, task ?? "", prediction?.question ?? ""]
      + (prediction.map { $0.order.map($0.wording) } ?? []))
      .joined(separator: " ")
  }
}

extension Rect {
  func lowered(by rows: Int) -> Rect { Rect(x: x, y: y + rows, width: width, height: height) }
}
