import TerminalCore

/// The views' tabs, in the header. Up to five have their own, and the others are behind "More".
struct TabRow {
  let active: ScreenID

  private static let ownTabs: Int = 5

  /// Draws the longest form that fits.
  func render(into frame: inout MainScreen.Frame, in rect: Rect, theme: Theme) {
    let current = active.key.isEmpty ? [] : [active]
    let leastTabs = 2
    var forms: [(tabs: [ScreenID], more: (keys: String, title: String))] = []
    for count in (leastTabs...Self.ownTabs).reversed() {
      let own = Array(ScreenID.allCases.prefix(count))
      forms.append((own + current.filter { !own.contains($0) }, ("\(count + 1)-0", "More")))
    }
    forms += [(current.filter { $0 != .overview }, ("1-0", "Views")), ([], ("1-0", "Views"))]
    let form = forms.first { tabs, more in
      tabs.reduce(more.keys.count + more.title.count + 4) { $0 + $1.title.count + 4 } <= rect.width
    }
    guard let (tabs, more) = form else { return }
    var rest = rect
    func draw(_ key: String, _ title: String, isActive: Bool) -> Rect {
      let style = theme[isActive ? .tabActive : .tab]
      let keyStyle = isActive ? style : theme[.hintKey].on(style.background)
      let width = frame.buffer.spans(
        [Span(" " + key, keyStyle), Span(" \(title) ", style)], in: rest)
      defer { rest = rest.cut(left: width).rest }
      return rest.cut(left: width).left
    }
    for screen in tabs {
      let place = draw(screen.key, screen.title, isActive: screen == active)
      frame.geometry.screens[screen] = place
    }
    let place = draw(more.keys, more.title, isActive: false)
    frame.geometry.moreViews = place
  }
}

extension MenuItem {
  /// The menu behind "More".
  static var views: [MenuItem] {
    ScreenID.allCases.map { MenuItem($0.key.unicodeScalars.first, $0.title, .intent(.view($0))) }
  }
}
