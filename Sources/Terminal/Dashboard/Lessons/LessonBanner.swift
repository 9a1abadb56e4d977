import Basics
import Lessons
import Screens
import SessionInterface
import StoryPlayback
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
  private let context: LayerContext
  private let player: LessonPlayer
  let isTall: Bool
  private var page: Int { min(context.modes.lesson.page, pages.count - 1) }

  /// The rows of text above a stage, which are kept so that it does not move.
  private static let stageRows: Int = 6
  /// A line of text, and a table of eight parts with its headings.
  private static let summaryRows: Int = 10
  /// From this height on, the view can spare the rows that feedback and explanation need together.
  private static let roomyHeight: Int = 28

  /// At the size that was drawn last.
  init?(_ context: LayerContext) {
    let width = TerminalLayout.widthOfLesson(in: context) ?? context.screenSize.width
    self.init(context, width: width, height: context.screenSize.height)
  }

  /// Nil without a lesson, or while its narration is hidden.
  init?(_ context: LayerContext, width: Int, height: Int) {
    let spare: Int = height - ScreenLayout.minimum.height
    guard !context.modes.lesson.isHidden, let player: LessonPlayer = context.lesson,
      width >= context.leastWidth, spare >= 0
    else { return nil }
    self.context = context
    self.player = player
    isTall = height >= 36
    let beat = context.sessionView.scene?.beat
    let isSlide = context.sceneStage != nil && (player.scene.isSlide || beat?.isSlide == true)
    // If there is no space for both, the narration fills the screen until the user hides it.
    let fills: Bool = spare < 3 || isSlide
    let isStaged = context.sceneStage != nil
    // A phone has rows to spare, and needs them.
    let isPhone = isStaged && width < 70 || width < ScreenLayout.minimum.width
    let isBrief = !isTall && !isStaged && player.phase == .running && beat == nil
    let hasTable = !player.scene.summary.isEmpty
    var most = min(spare, isPhone ? 12 : 8)
    // A stage needs fewer rows than the whole dashboard.
    if hasTable, isStaged, !isPhone { most = min(spare + 2, Self.summaryRows) }
    if player.scene.hasSteps, !isPhone { most = min(spare, Self.rowsOfSteps(height, context)) }
    if isBrief { most = 2 }
    if fills { most = height - 2 }
    let caption = isStaged ? Self.caption(in: context) : nil
    func narration(_ choice: Int?) -> Narration {
      Narration(
        player, choice: choice, on: context.timeline, columns: min(width, StageView.widest) - 2,
        rows: isStaged && !isSlide && player.phase == .running ? min(most, Self.stageRows) : most,
        caption: caption, beat: beat, handInAdvice: context.status.activity.lesson?.handInAdvice,
        glyphs: context.geometry.alphabet == .ascii ? .ascii : .unicode)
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
    var text: Int = fills || isTall || isBrief || isPhone ? most : min(max(needed, least), most)
    // The current step is never cut, and the picture moves only for a long one.
    if player.scene.hasSteps, !fills, !isBrief {
      text = min(max(player.isSolving ? needed : 0, most), spare)
    }
    rows = fills ? height : text + (isTall ? 2 : 1)
    pages = Self.paginate(own.blocks, rows: text)
  }

  /// They get two fifths of the rows that they share with the picture.
  private static func rowsOfSteps(_ height: Int, _ context: LayerContext) -> Int {
    let isOverTerminal = context.hasTerminal && TerminalLayout.widthOfLesson(in: context) == nil
    let frameRows = 4
    let shared = (isOverTerminal ? height / 2 : height) - frameRows
    return max(shared * 2 / 5, stageRows)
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

  /// Draws its own rows, and reports which of the scene's focus is not in sight.
  func render(into frame: inout ScreenFrame, theme: Theme) {
    renderTitle(into: &frame, theme: theme)
    renderText(into: &frame, theme: theme)
    if context.modes.lesson.focusSearch != nil, context.overlays.isEmpty {
      let spotlight = Spotlight(context)
      let missing = spotlight.targets.filter { !spotlight.isShown($0, in: frame) }
      frame.geometry.missingFocus = missing.map(\.text)
    }
    if isTall, rows < frame.buffer.height {
      let rule = String(repeating: String(theme.glyphs.box.horizontal), count: frame.buffer.width)
      frame.buffer.text(rule, x: 0, y: rows - 1, style: theme[.border])
    }
  }

  private func renderTitle(into frame: inout ScreenFrame, theme: Theme) {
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

  private var holdsNow: Bool {
    player.solved.contains(player.index)
      && !player.checkpoints(on: context.timeline).contains { $0?.holds == false }
  }

  /// Nil while the cluster is still acting on the change that has solved the task.
  private var verdict: String? {
    guard player.solved.contains(player.index) else {
      return player.failedRun == nil ? nil : "Not solved yet"
    }
    if context.status.activity.lesson?.isShowingEffects == true { return nil }
    if player.hasActed(on: context.timeline), holdsNow { return "Solved" }
    return player.hasJustSolved(on: context.timeline) ? nil : "Solved earlier"
  }

  private var status: String {
    if player.isSolving, let progress = player.progress,
      player.hasActed(on: context.timeline) || verdict == nil
    {
      return "Step \(progress.marks.count + 1) of \(progress.steps.count)"
    }
    if player.isSolving, let verdict { return verdict }
    if case .beat(let number, let count)? = context.status.activity.lesson?.play {
      return "\(number) of \(count)"
    }
    if player.phase == .intro, let change = player.continuityNotice { return change }
    if context.sceneStage != nil || !player.scene.part.isEmpty {
      return context.screenSize.width < 70 ? "" : player.scene.part
    }
    let tab = context.homeScreen
    return isTall || context.isBlind ? "" : "\(tab.key) \(tab.title)"
  }

  private func renderText(into frame: inout ScreenFrame, theme: Theme) {
    for (row, line) in pages[page].enumerated() {
      var x: Int =
        1 + (context.sceneStage == nil ? 0 : max(frame.buffer.width - StageView.widest, 0) / 2)
      for phrase in line {
        let style: Style = context.isBig ? theme[phrase.role].adding(.bold) : theme[phrase.role]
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

  /// The step that is playing, in words that the lesson has introduced.
  private static func caption(in context: LayerContext) -> String? {
    guard let pace = context.status.story.guided, let step = pace.step,
      pace.caption != nil
    else { return nil }
    let isPuzzling = context.lesson?.isPuzzling == true
    let others = pace.stillTrueAlongside
    let told = ([step] + others).filter { !isPuzzling || !$0.isTrouble }
    let texts = told.compactMap { context.lesson?.scene.caption(of: $0)?.text }
    return texts.isEmpty ? nil : texts.joined(separator: " ")
  }
}

extension LessonPlayer {
  /// Nil if the cluster is the one that the learner has just seen, or if every scene has its own.
  package var continuityNotice: String? {
    let startsEachAfresh = lesson.scenes.allSatisfy { $0.cluster != nil || $0.isSlide }
    return switch continuity {
    case .goesOn: nil
    case .isNew: startsEachAfresh && lesson.isStepped ? nil : "This is a new cluster"
    case .followsModel: "Goes on from the lesson's solution"
    }
  }
}

extension Scene {
  /// All that the learner reads before the scene runs.
  package var openingText: String {
    ([narration, task ?? "", prediction?.question ?? ""]
      + (prediction.map { $0.order.map($0.wording) } ?? []))
      .joined(separator: " ")
  }
}

extension Rect {
  package func lowered(by rows: Int) -> Rect {
    Rect(x: x, y: y + rows, width: width, height: height)
  }
}
