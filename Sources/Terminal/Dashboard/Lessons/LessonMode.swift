import Engine
import Inspection
import Lessons
import Session
import TerminalCore

/// How the narration is shown.
struct NarrationState: Sendable {
  var isHidden: Bool = false
  /// The current page, if the text is longer than the banner.
  var page: Int = 0
  /// The view in which the scene's focus is lit.
  var stage: ScreenID?
  /// The user's layout of the overview, while a scene has its own.
  var ownLayout: OverviewLayout?

  /// Nil once the scene's focus is in sight, or cannot be.
  var focusSearch: FocusSearch?

  /// The user has moved the selection, so even a stage shows it.
  var showsSelection: Bool = false
  /// A picture for a slide or a web page marks nothing as selected.
  var isForSlide: Bool = false

  /// The last key asked to quit a drill.
  var isLeaving: Bool = false
  /// The last command of a drill was begun with a letter, so the next may be too.
  var typesWithoutColon: Bool = false

  // The banner sets these on the copy of the state that draws the dashboard below it.
  var isAbove: Bool = false
  var isUnderBoard: Bool = false
  var hidesTabs: Bool = false
  var hidesMessages: Bool = false
  /// The command line is drawn later, on top of the whole frame.
  var hidesPrompt: Bool = false
}

extension AppState {
  public var lesson: LessonPlayer? { session.lesson }

  public mutating func play(_ player: LessonPlayer) { updateSession { $0.play(player) } }

  /// While a question is open, nothing on the screen may forecast its answer.
  var hidesForecasts: Bool { lesson?.isAsking == true || isQuizzing }

  /// The scene's stage, unless the user has asked for the whole dashboard or for another view.
  var sceneStage: Scene.Stage? {
    guard let lesson, lesson.phase != .summary, screen == narration.stage,
      !narration.isHidden || narration.isAbove
    else { return nil }
    return lesson.scene.stage
  }

  var leastWidth: Int {
    showsPicture ? ScreenLayout.leastPictureWidth : ScreenLayout.minimum.width
  }

  var banner: LessonBanner? {
    LessonBanner(self, width: screenSize.width, height: screenSize.height)
  }

  /// A mouse event in the coordinates of the dashboard below the banner. A click on an option or
  /// on one of the lesson's hints becomes its key.
  func belowBanner(_ key: Key) -> Key {
    guard case .mouse(var mouse) = key,
      let rows: Int = banner?.rows
        ?? DrillBanner(self, width: screenSize.width, height: screenSize.height)?.rows
    else { return key }
    if mouse.action == .press, mouse.button == .left,
      let clicked = geometry.lessonKeys.first(where: { $0.key.contains(mouse.position) })
    {
      return clicked.value
    }
    mouse.position = Point(x: mouse.position.x, y: mouse.position.y - rows)
    return .mouse(mouse)
  }

  func lessonCommand(clickedBy key: Key) -> String? {
    guard case .mouse(let mouse) = key, mouse.action == .press, mouse.button == .left,
      context == .main || context == .popup
    else { return nil }
    return geometry.lessonCommands.first { $0.key.contains(mouse.position) }?.value
  }

  /// Returns false for a key that the lesson leaves to the dashboard.
  mutating func takeLessonKey(_ key: Key) -> Bool {
    guard let lesson, context != .question else { return false }
    // The notes and the words can be opened in other ways, so their keys give way to the user's.
    if [.ctrl("n"), .char("?")].contains(key), keys.ownKeys.contains(key) { return false }
    if showsNotes, [.ctrl("n"), .pageDown, .pageUp].contains(key) {
      overlays.removeLast()
      if key == .ctrl("n") { return true }
    }
    switch key {
    case .pageDown where !overlays.isEmpty, .pageUp where !overlays.isEmpty: return false
    case .pageDown where narration.isHidden, .ctrl("t"):
      narration.isHidden.toggle()
      readRows()
    case .pageDown where narration.page + 1 < banner?.pages.count ?? 0: narration.page += 1
    case .pageDown
    where lesson.isSolving && !lesson.hasActed(on: timeline)
      && !lesson.solved.contains(lesson.index):
      let help: String = lesson.hasHintsLeft ? "Ctrl-G gives a hint" : "Ctrl-X plays the solution"
      let advice = playedRole == nil ? "Type : and a command" : "Choose a move, and press Enter"
      say("You have changed nothing yet. \(advice). \(help).")
    case .pageDown: proceed(.forward)
    case .ctrl("g") where lesson.hasHintsLeft, .ctrl("x") where lesson.hasHintsLeft:
      (narration.isHidden, narration.page) = (false, 0)
      send(.lesson(.showHint))
    case .ctrl("g") where lesson.isSolving: say("No more hints. Ctrl-X plays the solution.")
    case .ctrl("x") where lesson.isSolving: proceed(.showSolution)
    case .pageUp where narration.page > 0: narration.page -= 1
    case .pageUp: send(.lesson(.back))
    case .ctrl("r"): send(.lesson(.reset))
    case .ctrl("n"): openNotes()
    case .char("?") where sceneStage != nil && overlays.isEmpty: openWords()
    case .character(let letter, []) where lesson.phase == .intro && !narration.isHidden:
      guard let prediction = lesson.scene.prediction, Prediction.letters.contains(String(letter))
      else { return false }
      if let option = prediction.option(lettered: String(letter)) { send(.lesson(.choose(option))) }
    default: return false
    }
    return true
  }

  private mutating func proceed(_ action: LessonAction) {
    narration.page = 0
    overlays = []
    commandLog.isVisible = false
    send(.closeCommand)
    send(.closeStream)
    send(.lesson(action))
  }

  /// `:lesson`, and `:lesson` with an ID, a file, the number of a scene, `notes` or `off`.
  mutating func lessonCommand(_ argument: String) {
    if argument.isEmpty { return open(.lessons) }
    if argument == "off" { return send(.lesson(.leave)) }
    if lesson != nil, argument == "notes" { return openNotes() }
    if lesson != nil, let number: Int = Int(argument), number > 0 {
      return send(.lesson(.openScene(number - 1)))
    }
    send(.lesson(.start(argument)))
  }

  func lessonItems() -> [MenuItem] {
    func item(_ title: String, _ detail: String, _ argument: String) -> MenuItem {
      MenuItem(nil, title, detail, .intent(.lesson(argument)))
    }
    let library: [MenuItem] = Self.builtInLessons.map {
      let progress: String = session.lessonProgress.summary(of: $0)
      let length: String = $0.minutes.map { "\($0) min" } ?? ""
      return item("\($0.name) \($0.title)", progress.isEmpty ? length : progress, $0.name)
    }
    guard let lesson else { return library }
    let scenes: [MenuItem] = lesson.lesson.scenes.enumerated().map {
      item("\($0 + 1). \($1.title)", "", String($0 + 1))
    }
    let leave: [MenuItem] = [item("Leave the lesson", "", "off")]
    return leave + (lesson.phase == .summary ? library : scenes + library)
  }

  private static let builtInLessons: [Lesson] = LessonLibrary.ids.compactMap {
    try? LessonLibrary.load($0)
  }

  mutating func showSceneResult() {
    guard let scene: Scene = lesson?.scene, screen == narration.stage else { return }
    if scene.view == .request { showLastRequest() }
    narration.stage = screen
    if scene.isBlind || scene.view == .request { arrange(by: scene.keys) }
    // A scene that has chosen a step stays on it.
    if cursor(.trace).index > 0 { nextRequestStepAt = nil }
    pointAtFocus()
  }

  /// Discards everything read from the previous timeline, and opens the scene's view.
  mutating func adoptTimeline() {
    snapshot = Snapshot(timeline)
    let layout = narration.ownLayout ?? self[OverviewScreen.self].layout
    (screens, lastFocus, filters, cursors) = (Self.freshScreens, [:], [:], PaneCursors())
    (overlays, diffBase, isZoomed, isNew) = ([], nil, false, false)
    self[OverviewScreen.self].layout = layout
    narration = NarrationState()
    commandLog = CommandLog()
    whatIf = nil
    quiz = nil
    rolePlay = RolePlay()
    queuedLines = []
    screen = lesson.map { ScreenID($0.scene.view) } ?? .overview
    // A request will be drawn on the map, so that is what to look at until it has been sent.
    if lesson?.scene.view == .request, lesson?.scene.filter == "", layout != .tables {
      screen = .topology
    }
    focus = screen.panes[0]
    filter = lesson.map { $0.start.state.figures.fill($0.scene.filter) } ?? ""
    refresh()
    guard let scene: Scene = lesson?.scene else { return }
    narration.stage = screen
    if scene.layout != nil || scene.stage != nil || !scene.keys.isEmpty {
      narration.ownLayout = layout
    }
    if let own = scene.layout ?? (scene.stage == nil ? nil : .picture) {
      self[OverviewScreen.self].layout = OverviewLayout(rawValue: own.rawValue) ?? .picture
    }
    if screen == .overview, self[OverviewScreen.self].layout == .application { focus = .pods }
    readRows()
    guard !isBlind else { return }
    if scene.view != .request { arrange(by: scene.keys) }
    pointAtFocus()
  }
}

extension LessonPlayer {
  var hasHintsLeft: Bool { isSolving && hintsShown < scene.hints.count }
}

extension ScreenID {
  fileprivate init(_ view: Scene.View) {
    self = Self.allCases.first { $0.description == view.rawValue } ?? .trace
  }
}
