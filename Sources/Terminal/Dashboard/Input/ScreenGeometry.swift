import Inspection
import TerminalCore
import Widgets

/// The positions of everything in a frame, used to interpret clicks and to size pages.
struct ScreenGeometry: Sendable, Hashable {
  /// A clickable item that is not a table row.
  struct Spot: Sendable, Hashable {
    struct Item: Sendable, Hashable {
      let pane: Pane
      let index: Int
    }

    let pane: Pane
    let index: Int
    let rect: Rect
    /// A machine's card holds other spots.
    var isMachine: Bool = false

    var item: Item { Item(pane: pane, index: index) }
  }

  var panes: [Pane: Rect] = [:]
  /// The number of visible rows in each pane.
  var rows: [Pane: Int] = [:]
  var tables: [Pane: Table.Geometry] = [:]
  /// The area of each master's column in the control plane pane.
  var masters: [String: Rect] = [:]
  /// The tabs of the smallest layout.
  var tabs: [Pane: Rect] = [:]
  /// The topmost sheet's wrapped line count, visible row count and scroll offset.
  var sheetLines = 0
  var sheetRows = 0
  var sheetOffset = 0
  /// How many of the sheet's columns don't fit in its width.
  var sheetHidden = 0
  /// In the order of drawing, so that a later one lies on top of an earlier one.
  var spots: [Spot] = []
  /// The moves of a role, or the options of the quiz.
  var choices: [Rect: Int] = [:]
  /// The tabs of the views.
  var screens: [ScreenID: Rect] = [:]
  /// The tab that opens the list of all views.
  var moreViews: Rect = .zero
  /// The rows of LAST, NOW and NEXT.
  var story: Rect = .zero
  /// Whether the caches are drawn beside the controllers.
  var hasCaches = false
  /// The track of the timeline strip.
  var timeline = Rect.zero
  /// The virtual time at the end of the track, in seconds.
  var timelineEnd: UInt64 = 0
  /// The topmost sheet's frame, and the index of the sheet line drawn on each screen row.
  var sheet = Rect.zero
  var sheetSources: [Int: Int] = [:]
  /// The topmost menu's frame, list area and first visible item.
  var menuFrame = Rect.zero
  var menu = Rect.zero
  var menuOffset = 0
  /// The key of each hint in the bottom row, by its columns.
  var hints: [Range<Int>: Key] = [:]
  /// The area of the open view.
  var view = Rect.zero
  /// The part of it that a lesson's stage fills.
  var stage: Rect = .zero
  /// The view's height without a notice, a role's bar or a docked command.
  var plannedHeight: Int = 0
  /// Where a wide picture has room for the timeline.
  var timelinePane: Rect = .zero
  /// The area of the pod shell's output.
  var shell = Rect.zero
  /// A lesson's options, in the coordinates of the whole screen.
  var lessonKeys: [Rect: Key] = [:]
  /// The commands in a lesson's text, in the same coordinates.
  var lessonCommands: [Rect: String] = [:]
  /// Where a lesson's screen shows the cluster, and not the narration, in the same coordinates.
  var evidence: [Rect] = []
  /// The texts of a scene's focus that are not shown, and the rows of lists that have them.
  var missingFocus: [String] = []
  var focusRows: [String: [FocusSearch.Row]] = [:]

  func pane(at point: Point) -> Pane? { panes.first { $0.value.contains(point) }?.key }

  func row(at point: Point, of list: PaneRows) -> RowID? {
    if let spot = spots.last(where: { $0.rect.contains(point) }) {
      return list.row(spot.pane, spot.index)
    }
    guard let pane = pane(at: point), let index = tables[pane]?.row(at: point) else { return nil }
    return list.row(pane, index)
  }
}

extension AppState {
  /// Stores a frame's geometry. Returns true if that changed the cursors or hints, so that the
  /// frame must be drawn again.
  mutating func adopt(_ new: ScreenGeometry) -> Bool {
    guard new != geometry || modes.lesson.focusSearch != nil else { return false }
    let before = (cursors, openScreen.hints(ScreenContext(self)))
    let isResized = new.view.width != geometry.view.width || new.view.height != geometry.view.height
    // That pane shows the user's command.
    let movesActions = new.panes[.actions] != geometry.panes[.actions]
    geometry = new
    // A wide overview has more rows.
    if isResized, screen == .overview { readRows() }
    settleCursors()
    // A new size may change the rows, so the search waits for the next frame.
    return isResized || followFocusSearch() || movesActions
      || before != (cursors, openScreen.hints(ScreenContext(self)))
  }

  /// Returns whether the search for a scene's focus needs another frame.
  private mutating func followFocusSearch() -> Bool {
    guard modes.lesson.focusSearch != nil else { return false }
    withMode(\.lesson) { $0.followFocusSearch(in: $1) }
    return modes.lesson.focusSearch != nil
  }
}
