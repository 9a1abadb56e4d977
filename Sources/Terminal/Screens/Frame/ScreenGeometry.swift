import TerminalCore
import Widgets

/// The positions of everything in a frame, used to interpret clicks and to size pages.
package struct ScreenGeometry: Sendable, Hashable {
  /// A clickable item that is not a table row.
  package struct Spot: Sendable, Hashable {
    package struct Item: Sendable, Hashable {
      package let pane: Pane
      package let index: Int
    }

    package let pane: Pane
    package let index: Int
    package let rect: Rect
    /// A machine's card holds other spots.
    package var isMachine: Bool = false

    package var item: Item { Item(pane: pane, index: index) }
  }

  /// That of the theme in which the frame was drawn.
  package var alphabet: Glyphs.Alphabet = .unicode
  package var panes: [Pane: Rect] = [:]
  var isChartOverPanes: Bool = false
  /// The number of visible rows in each pane.
  package var rows: [Pane: Int] = [:]
  package var tables: [Pane: Table.Geometry] = [:]
  /// The area of each master's column in the control plane pane.
  package var masters: [String: Rect] = [:]
  /// The tabs of the smallest layout.
  package var tabs: [Pane: Rect] = [:]
  /// The topmost sheet's wrapped line count, visible row count and scroll offset.
  package var sheetLines = 0
  package var sheetRows = 0
  package var sheetOffset = 0
  /// How many of the sheet's columns don't fit in its width.
  package var sheetHidden = 0
  /// In the order of drawing, so that a later one lies on top of an earlier one.
  package var spots: [Spot] = []
  /// The moves of a role, or the options of the quiz.
  package var choices: [Rect: Int] = [:]
  /// The tabs of the views.
  package var screens: [ScreenID: Rect] = [:]
  /// The tab that opens the list of all views.
  package var moreViews: Rect = .zero
  /// The rows of LAST, NOW and NEXT.
  package var story: Rect = .zero
  /// Whether the table of objects has columns that do not fit.
  var hasHiddenColumns: Bool = false
  /// The topmost sheet's frame, and the index of the sheet line drawn on each screen row.
  package var sheet = Rect.zero
  package var sheetSources: [Int: Int] = [:]
  /// The topmost menu's frame, list area and first visible item.
  package var menuFrame = Rect.zero
  package var menu = Rect.zero
  package var menuOffset = 0
  /// The key of each hint in the bottom row, by its columns.
  package var hints: [Range<Int>: Key] = [:]
  /// The area of the open view.
  package var view = Rect.zero
  /// The part of it that a lesson's stage fills.
  package var stage: Rect = .zero
  /// The view's height without a notice, a role's bar or a docked command.
  package var plannedHeight: Int = 0
  /// The area of the pod shell's output.
  package var shell = Rect.zero
  /// A lesson's options, in the coordinates of the whole screen.
  package var lessonKeys: [Rect: Key] = [:]
  /// The commands in a lesson's text, in the same coordinates.
  package var lessonCommands: [Rect: String] = [:]
  /// Where a lesson's screen shows the cluster, and not the narration, in the same coordinates.
  package var evidence: [Rect] = []
  /// The texts of a scene's focus that are not shown, and the rows of lists that have them.
  package var missingFocus: [String] = []
  var focusRows: [String: [FocusSearch.Row]] = [:]

  package init() {}

  package func pane(at point: Point) -> Pane? { panes.first { $0.value.contains(point) }?.key }

  package func row(at point: Point, of list: PaneRows) -> RowID? {
    if let spot = spots.last(where: { $0.rect.contains(point) }) {
      return list.row(spot.pane, spot.index)
    }
    guard let pane = pane(at: point), let index = tables[pane]?.row(at: point) else { return nil }
    return list.row(pane, index)
  }
}
