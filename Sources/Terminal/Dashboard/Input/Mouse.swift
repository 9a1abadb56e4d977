import TerminalCore
import Widgets

/// The mouse: what it points at is selected, opened or done.
extension AppState {
  /// The row that stands at a point.
  func row(at point: Point) -> RowID? {
    guard let pane = pane(at: point), let index = geometry.tables[pane]?.row(at: point)
    else { return nil }
    return row(pane, index)
  }

  private func pane(at point: Point) -> Pane? {
    geometry.panes.first { $0.value.contains(point) }?.key
  }

  /// The timeline follows the mouse that took hold of it, wherever it goes.
  mutating func drag(_ point: Point) {
    guard isScrubbing, overlays.isEmpty else { return }
    let track = geometry.timeline
    let x = min(max(point.x, track.x), max(track.right - 1, track.x))
    if let tick = moment(at: Point(x: x, y: track.y)) { send(.jump(tick)) }
  }

  mutating func click(_ point: Point) {
    isScrubbing = overlays.isEmpty && moment(at: point) != nil
    // A hint does what its key does.
    if let hint = geometry.hints.first(where: { $0.value.contains(point) }),
      keys.entries.indices.contains(hint.key)
    {
      return apply(keys.entries[hint.key].intent)
    }
    if topSheet != nil { return clickSheet(point) }
    guard overlays.isEmpty else { return }
    if let tick = moment(at: point) { return send(.jump(tick)) }
    if let tab = geometry.screens.first(where: { $0.value.contains(point) }) {
      return show(tab.key)
    }
    let before = selectedRow
    pick(point)
    // A click on what is selected opens it.
    if let before, row(at: point) == before, selectedRow == before { apply(.open) }
  }

  /// Marks a line of the popup that does something; beside it the popup is closed.
  private mutating func clickSheet(_ point: Point) {
    guard geometry.sheet.contains(point) else { return back() }
    guard let source = geometry.sheetSources[point.y], let lines = topSheet?.lines,
      lines.indices.contains(source), lines[source].target != nil
    else { return }
    topSheet?.selected = source
  }

  /// Selects what stands at a point: a pane by its tab, or a row.
  private mutating func pick(_ point: Point) {
    if let tab = geometry.tabs.first(where: { $0.value.contains(point) }) {
      focus = tab.key
      return
    }
    if let spot = geometry.spots.first(where: { $0.rect.contains(point) }) {
      focus = spot.pane
      return select(spot.pane, index: spot.index)
    }
    guard let pane = pane(at: point) else { return }
    focus = pane
    guard let row = geometry.tables[pane]?.row(at: point) else { return }
    if pane == .control, Self.controlRoles.indices.contains(row) {
      let host = geometry.masters.first { point.x >= $0.value.x && point.x < $0.value.right }?.key
      if let host = host ?? selectedMaster {
        cursors[pane.rawValue].id = .control(Self.controlRoles[row], host: host)
      }
    } else {
      select(pane, index: row)
    }
  }
}
