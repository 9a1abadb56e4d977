import TerminalCore

/// The row of view tabs.
struct TabRow {
  let active: ScreenID

  /// Draws the tabs with the longest titles that fit. Returns the area of each tab.
  func render(into buffer: inout CellBuffer, in rect: Rect, theme: Theme) -> [ScreenID: Rect] {
    var places: [ScreenID: Rect] = [:]
    let style = fittingStyle(rect.width)
    var x = rect.x
    for screen in ScreenID.allCases {
      let isActive = screen == active
      let title =
        style == .bare && !isActive ? "" : style == .full ? screen.title : screen.shortTitle
      let pad = style == .full ? " " : ""
      let start = x
      let ground = theme[isActive ? .tabActive : .tab]
      x += buffer.text(
        pad + screen.key, x: x, y: rect.y,
        style: isActive ? ground : theme[.hintKey].on(ground.background), clip: rect)
      if !title.isEmpty {
        x += buffer.text(" " + title + pad, x: x, y: rect.y, style: ground, clip: rect)
      }
      places[screen] = Rect(x: start, y: rect.y, width: x - start, height: 1)
      x += 1
    }
    return places
  }

  private enum Style { case full, short, bare }

  private func fittingStyle(_ width: Int) -> Style {
    func needed(_ title: (ScreenID) -> Int, pad: Int) -> Int {
      ScreenID.allCases.reduce(-1) { $0 + 2 + title($1) + 2 * pad + 1 }
    }
    if needed({ TextWidth.of($0.title) }, pad: 1) <= width { return .full }
    return needed({ TextWidth.of($0.shortTitle) }, pad: 0) <= width ? .short : .bare
  }
}
