import Engine
import Screens
import Widgets

/// The rows of each pane, and which one is selected.
extension AppState {
  /// The masters' names in order: the columns of the control plane.
  var masters: [String] { snapshot.masters }

  var rows: PaneRows { PaneRows(source: openScreen.source, snapshot: snapshot, cursors: cursors) }
  package func rowCount(_ pane: Pane) -> Int { rows.count(pane) }
  func row(_ pane: Pane, _ index: Int) -> RowID? { rows.row(pane, index) }

  func cursor(_ pane: Pane) -> PaneCursor { cursors[pane] }
  var selectedRow: RowID? { selectedRow(in: focus) }

  func selectedRow(in pane: Pane) -> RowID? {
    cursors[pane].id ?? rows.selected(in: pane)
  }

  /// Moves each cursor to its selected row's current index. If the row is gone, its neighbour is
  /// selected. Action lists follow the newest row while nothing is selected.
  mutating func settleCursors() {
    for pane in screen.panes {
      let count = rowCount(pane)
      var cursor = cursors[pane]
      let isStandIn = pane == .pods && cursor.id == cursor.standIn
      if isStandIn, cursor.id != nil, observation.pods.userCount > 0 { cursor = PaneCursor() }
      // Such a pane stays at an older row only while the user is in it.
      if pane.followsNewest, pane != focus { cursor.id = nil }
      if pane.followsNewest, cursor.id == nil {
        cursor.index = max(count - 1, 0)
      } else {
        // The row is usually at the same index, so search the list only if it has moved.
        if let id = cursor.id, row(pane, cursor.index) != id,
          let index = rows.index(of: id, in: pane)
        {
          cursor.index = index
        }
        cursor.index = min(max(cursor.index, 0), max(count - 1, 0))
        cursors[pane] = cursor
        cursor.id = row(pane, cursor.index)
        if isStandIn, observation.pods.userCount == 0 { cursor.standIn = cursor.id }
      }
      // A pane that was not in the last frame has no known height, so it keeps its scroll offset.
      if let visible = geometry.rows[pane] {
        let fitted = ListCursor(selected: cursor.index, offset: cursor.offset)
          .fitted(count: count, visible: visible)
        cursor.offset = fitted.offset
      }
      cursors[pane] = cursor
    }
  }

  /// Resets the cursors after the boot, because selections made during the boot are arbitrary.
  mutating func startFresh() {
    refresh()
    let node = cursors[.nodes]
    cursors = PaneCursors()
    cursors[.nodes] = node
    settleCursors()
  }

  package mutating func select(_ pane: Pane, index: Int) {
    let count = rowCount(pane)
    let index = min(max(index, 0), max(count - 1, 0))
    (cursors[pane].index, cursors[pane].standIn) = (index, nil)
    // Selecting the last action resumes following the newest one.
    let follows = pane.followsNewest && index == count - 1
    cursors[pane].id = follows ? nil : row(pane, index)
    cursors[pane].isChosen = true
    if pane != .hops { cursors.isChosen = true }
    settleCursors()
  }
}
