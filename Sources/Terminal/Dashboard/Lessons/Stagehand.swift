import Inspection
import Lessons
import TerminalCore

/// Sets the dashboard up for a scene: its view, its keys, its slow motion and its focus.
struct Stagehand {
  private let lesson: LessonPlayer
  private var scene: Scene { lesson.scene }

  init?(_ state: AppState) {
    guard let lesson = state.lesson else { return nil }
    self.lesson = lesson
  }

  /// The intent of a key that only arranges a view, whatever keys the user has configured.
  static func arrangingIntent(_ name: String) -> Intent? {
    guard let key = Key(name: name), let intent = KeyTable().intent(key, in: .main) else {
      return nil
    }
    switch intent {
    case .arrange, .fold, .zoom, .focusNext, .focusPrevious, .move, .scroll, .screenKey:
      return intent
    default: return nil
    }
  }

  /// - Parameter layout: the user's own for the overview.
  func view(with layout: OverviewLayout) -> ScreenID {
    // A request will be drawn on the map, so that is what to look at until it has been sent.
    if scene.view == .request, scene.filter.isEmpty, layout != .tables { return .topology }
    return ScreenID.allCases.first { $0.description == scene.view.rawValue } ?? .trace
  }

  var filter: String { lesson.start.state.figures.fill(scene.filter) }

  /// Call it once the scene's view is open.
  func open(_ state: inout AppState) {
    state.modes.lesson.view = state.screen
    if scene.layout != nil || scene.stage != nil || !scene.keys.isEmpty {
      state.modes.lesson.ownLayout = state[OverviewScreen.self].layout
    }
    if let own = scene.layout ?? (scene.stage == nil ? nil : .picture) {
      state[OverviewScreen.self].layout = OverviewLayout(rawValue: own.rawValue) ?? .picture
    }
    if state.screen == .overview, state[OverviewScreen.self].layout == .application {
      state.focus = .pods
    }
    state.readRows()
    guard !state.isBlind else { return }
    if scene.view != .request { arrange(&state) }
    pointAtFocus(&state)
  }

  func showResult(_ state: inout AppState) {
    guard state.homeScreen == state.modes.lesson.view else { return }
    if scene.view == .request {
      // Such scenes choose a step by its number, and count no load balancer.
      state.openSlowMotion(.lastWrite) { $0.stage != .balancer }
    } else if let slow = scene.slowMotion, lesson.run?.passed == true {
      state.openSlowMotion(slow.subject)
    }
    if scene.isBlind || scene.view == .request { arrange(&state) }
    pointAtFocus(&state)
  }

  private func arrange(_ state: inout AppState) {
    let queued = state.takeCommands()
    for intent in scene.keys.compactMap(Self.arrangingIntent) { state.apply(intent) }
    state.commands = queued
    state.notice = nil
    state.modes.lesson.view = state.homeScreen
  }

  /// Selects the first focus that is a row of the view, and starts to look for the others.
  func pointAtFocus(_ state: inout AppState) {
    let spotlight = Spotlight(state)
    let places = spotlight.targets.reversed().compactMap(spotlight.place)
    for (pane, index) in places {
      state.focus = pane
      state.select(pane, index: index)
    }
    // Until the scene has run, a text may well not exist.
    guard lesson.phase == .result || scene.steps.isEmpty, !spotlight.targets.isEmpty,
      scene.slowMotion == nil
    else { return }
    state.modes.lesson.focusSearch = FocusSearch(
      targets: spotlight.targets.count, panes: state.screen.panes, focus: state.focus)
  }

  /// Acts on what the last frame has reported. Returns whether another must be drawn.
  static func followFocusSearch(_ state: inout AppState) -> Bool {
    guard var search = state.modes.lesson.focusSearch else { return false }
    let action = search.next(after: state.geometry, cursors: state.cursors, focus: state.focus)
    state.modes.lesson.focusSearch = search
    switch action {
    case .select(let row):
      state.focus = row.pane
      state.select(row.pane, index: row.index)
    case .show(let pane): state.focus = pane
    case .stop: state.modes.lesson.focusSearch = nil
    }
    return state.modes.lesson.focusSearch != nil
  }
}
