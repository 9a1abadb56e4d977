import TerminalCore

/// The views' tabs, at the end of the header. They depend only on its width and on the open view, which
/// they always name. The views that have no room are behind "More", or behind the only tab.
struct TabRow {
  private let active: ScreenID
  private let tabs: [ScreenID]
  /// The last tab, which lists all views.
  private let more: (keys: String, title: String)?

  /// What the clock, the health, the requests and the faults usually take of the header.
  private static let statusColumns: Int = 68

  init(active: ScreenID, headerWidth: Int) {
    self.active = active
    let room = headerWidth - Self.statusColumns
    let all = ScreenID.allCases
    for count in (1...all.count).reversed() where count != all.count - 1 {
      let own = Array(all.prefix(count))
      let shown = own.contains(active) ? own : own + [active]
      let others = count < all.count ? ("\(count + 1)-0", "More") : nil
      guard Self.width(of: shown, others) <= room else { continue }
      tabs = shown
      more = others
      return
    }
    tabs = [active]
    more = nil
  }

  var width: Int { Self.width(of: tabs, more) }

  private static func width(of tabs: [ScreenID], _ more: (keys: String, title: String)?) -> Int {
    var labels = tabs.map { label($0.key, $0.title) }
    if let more { labels.append(label(more.keys, more.title)) }
    return labels.reduce(0) { $0 + $1.key.utf8.count + $1.title.utf8.count }
  }

  private static func label(_ key: String, _ title: String) -> (key: String, title: String) {
    let spacedKey = key.isEmpty ? "" : " " + key
    return (spacedKey, " \(title) ")
  }

  func render(into frame: inout MainScreen.Frame, in rect: Rect, theme: Theme) {
    var rest = rect
    func draw(_ key: String, _ title: String, isActive: Bool) -> Rect {
      let style = theme[isActive ? .tabActive : .tab]
      let keyStyle = isActive ? style : theme[.hintKey].on(style.background)
      let label = Self.label(key, title)
      let width = frame.buffer.spans(
        [Span(label.key, keyStyle), Span(label.title, style)], in: rest)
      defer { rest = rest.cut(left: width).rest }
      return rest.cut(left: width).left
    }
    guard tabs.count > 1 || more != nil else {
      let place = draw(active.key, active.title, isActive: true)
      frame.geometry.moreViews = place
      return
    }
    for screen in tabs {
      let place = draw(screen.key, screen.title, isActive: screen == active)
      if !screen.key.isEmpty { frame.geometry.screens[screen] = place }
    }
    guard let more else { return }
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
