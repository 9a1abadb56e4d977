import TerminalCore

/// Navigation keys, which move between panes, rows and popup lines.
extension AppState {
  mutating func moveFocus(_ step: Int) {
    let all = screen.panes
    let index = ((all.firstIndex(of: focus) ?? 0) + step + all.count) % all.count
    focus = all[index]
  }

  mutating func move(_ direction: Intent.Direction) {
    if let sheet = topSheet {
      topSheet = moved(sheet, direction)
      return
    }
    guard overlays.isEmpty else { return }
    switch direction {
    case .up: select(focus, index: cursor(focus).index - 1)
    case .down: select(focus, index: cursor(focus).index + 1)
    case .left: focus = neighbour(-1)
    case .right: focus = neighbour(1)
    }
  }

  /// Selects the nearest item that is drawn in a direction. Returns false unless the focus is on a
  /// picture that shows its selection.
  mutating func moveInPicture(_ direction: Intent.Direction) -> Bool {
    guard overlays.isEmpty, [.overview, .topology, .etcd].contains(screen), !isBlind,
      geometry.tables[focus] == nil, !focus.followsNewest
    else { return false }
    let arrows = PictureArrows(geometry.spots)
    let selected = ScreenGeometry.Spot.Item(pane: focus, index: cursor(focus).index)
    guard let here = arrows.spots.first(where: { $0.item == selected }) else { return false }
    let move = arrows.move(from: here, direction, after: cursors.lastArrow)
    cursors.lastArrow = move
    if let move {
      focus = move.to.pane
      select(move.to.pane, index: move.to.index)
      return true
    }
    // Without machines, the picture may have left rows out, or have a pane beside it.
    guard !arrows.spots.contains(where: \.isMachine) else { return true }
    let isVertical = direction == .up || direction == .down
    return isVertical && arrows.spots.count >= rowCount(focus)
  }

  /// Moves to the popup's next selectable line, or scrolls by one line if there is none. Left and
  /// right scroll sideways.
  private func moved(_ sheet: Sheet, _ direction: Intent.Direction) -> Sheet {
    var sheet = sheet
    switch direction {
    case .up, .down:
      let down = direction == .down
      if !sheet.moveSelection(down: down) {
        sheet.scroll(to: clampedOffset(geometry.sheetOffset + (down ? 1 : -1)))
      }
    case .left: sheet.column = max(min(sheet.column, geometry.sheetHidden) - 16, 0)
    case .right: sheet.column = min(sheet.column + 16, geometry.sheetHidden)
    }
    return sheet
  }

  /// The pane to the left or right of the focused one whose vertical centre is nearest.
  private func neighbour(_ step: Int) -> Pane {
    guard let here = geometry.panes[focus] else { return focus }
    let middle = here.y + here.height / 2
    let beside = geometry.panes.filter { pane, rect in
      pane != focus && (step > 0 ? rect.x >= here.right : rect.right <= here.x)
    }
    let nearest = beside.min { a, b in
      let distances = [a, b].map { abs($0.value.y + $0.value.height / 2 - middle) }
      return distances[0] == distances[1]
        ? a.value.y < b.value.y : distances[0] < distances[1]
    }
    return nearest?.key ?? focus
  }

  mutating func scroll(_ scroll: Intent.Scroll) {
    if topSheet != nil {
      let offset = geometry.sheetOffset
      let wanted = clampedOffset(
        place(scroll, from: offset, page: geometry.sheetRows, last: geometry.sheetLines))
      topSheet?.scroll(to: wanted)
      if scroll == .top || scroll == .bottom {
        let rows = geometry.sheetRows
        topSheet?.selectOutermost(isLast: scroll == .bottom, within: rows)
      }
    } else if overlays.isEmpty {
      let index = cursor(focus).index
      let page = geometry.rows[focus] ?? 8
      select(focus, index: place(scroll, from: index, page: page, last: rowCount(focus) - 1))
    }
  }

  /// The position after scrolling. Consecutive pages overlap by one line.
  private func place(_ scroll: Intent.Scroll, from place: Int, page: Int, last: Int) -> Int {
    let step = max(page - 1, 1)
    return switch scroll {
    case .pageUp: place - step
    case .pageDown: place + step
    case .top: 0
    case .bottom: last
    case .lines(let count): place + count
    }
  }

  private func clampedOffset(_ offset: Int) -> Int {
    min(max(offset, 0), max(geometry.sheetLines - geometry.sheetRows, 0))
  }
}
