import Basics
import Engine
import Inspection
import KubeAPI
import Screens
import SessionInterface

/// Opens screens, gives them their context, and carries out their actions.
extension AppState {
  static var freshScreens: [ScreenID: any Screen] {
    ScreenID.screens.reduce(into: [:]) { $0[$1.id] = $1.init() }
  }

  package subscript<Kind: Screen>(_: Kind.Type) -> Kind {
    get { screens[Kind.id] as? Kind ?? Kind() }
    set { screens[Kind.id] = newValue }
  }

  var openScreen: any Screen { screens[screen] ?? OverviewScreen() }

  mutating func show(_ new: ScreenID) {
    guard new != screen else { return }
    let actions = withScreen(new) { $0.willOpen($1) }
    let selected = selectedRow
    let usesMap = [new, screen].contains(.topology) && ![new, screen].contains(.slowMotion)
    screens[screen]?.dropRows()
    lastFocus[screen] = focus
    screen = new
    focus = lastFocus[new] ?? new.panes[0]
    isZoomed = false
    perform(actions ?? [])
    if usesMap { carry(selected) }
    settleCursors()
  }

  /// Opens a view that the user has asked for.
  mutating func visit(_ new: ScreenID) {
    let (isOpen, selected) = (new == screen, selectedRow)
    show(new)
    let isCarried = cursors.isChosen && selectedRow == selected
    if !isOpen, !isCarried { selectOpeningRow() }
  }

  /// A lesson selects what it is about.
  mutating func selectOpeningRow() {
    guard lesson == nil, screen != .overview, let index = rows.opening(focus) else { return }
    cursors[focus] = PaneCursor(id: row(focus, index), index: index)
    settleCursors()
  }

  /// Carries the selection between a list and the map, so that keys act on the same item.
  private mutating func carry(_ selected: RowID?) {
    guard var row = selected else { return }
    // The map does not show individual pods, so select the pod's node.
    if case .pod(let uid) = row, let pod = observation.pods[uid] { row = .node(pod.node) }
    // The index may belong to a different kind of row. If so, keep the previous selection.
    guard let index = rows.index(of: row, in: focus), rows.row(focus, index) == row else { return }
    (cursors[focus].id, cursors[focus].index) = (row, index)
  }

  /// The open screen's filter text. Empty shows all rows.
  var filter: String {
    get { filters[screen] ?? "" }
    set {
      // The overview cannot be filtered, so open the focused pane's full view.
      if screen == .overview, !newValue.isEmpty { show(focus.fullView) }
      filters[screen] = newValue.isEmpty ? nil : newValue
      readRows()
      settleCursors()
    }
  }

  mutating func readRows() {
    if openScreen.showsEvents { snapshot.readEvents(timeline.world) }
    withScreen(screen) { $0.read($1) }
  }

  /// Offers an intent to the open screen. Returns whether that settles it.
  mutating func offerToScreen(_ intent: Intent) -> Bool {
    guard case let actions?? = withScreen(screen, { $0.handle(intent, $1) }) else { return false }
    perform(actions)
    return !actions.contains { if case .passOn = $0 { true } else { false } }
  }

  @discardableResult
  private mutating func withScreen<Result>(
    _ id: ScreenID, _ body: (inout any Screen, ScreenContext) -> Result
  ) -> Result? {
    let context = ScreenContext(self)
    guard var target = screens[id] else { return nil }
    defer { screens[id] = target }
    return body(&target, context)
  }

  private mutating func perform(_ actions: [ScreenAction]) {
    readRows()
    for action in actions {
      switch action {
      case .say(let text, let role): say(text, role)
      case .step(let span): send(.step(span))
      case .jump(let tick): send(.jump(tick))
      case .apply(let input, let notice): send(.apply(input, notice: notice))
      case .focus(let pane): focus = pane
      case .select(let pane, let index): select(pane, index: index)
      case .setCursor(let pane, let cursor): cursors[pane] = cursor
      case .show(let screen): show(screen)
      case .setFilter(let text): filter = text
      case .openList(let settings): openList(settings, isDeeper: true)
      case .showYAML: act { ObjectCommands(context: $0).yaml() }
      case .why(let row, let tick) where tick == timeline.now: why(about: row)
      case .why(let row, let tick):
        pendingWhy = (row, tick)
        send(.jump(tick))
      case .slowMotion(let subject): openSlowMotion(subject)
      case .passOn: break
      }
    }
  }
}

extension AppState {
  func reference(of row: RowID?) -> ObjectReference? { layerContext.reference(of: row) }

}
