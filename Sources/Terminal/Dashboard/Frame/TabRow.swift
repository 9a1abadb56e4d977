import TerminalCore

/// The views' tabs, at the end of the header. They depend only on its width and on the open view, which
/// they always name. Up to five views have their own tab, and the others are behind "More".
struct TabRow {
  private let active: ScreenID
  private let tabs: [ScreenID]
  /// The last tab, which lists all views.
  private let more: (keys: String, title: String)?

  private static let ownTabs: Int = 5
  private static let leastTabs: Int = 2
  /// What the clock, the health, the requests and the faults usually take of the header.
  private static let statusColumns: Int = 68
  private static let widthForKeys: Int = 76

  init(active: ScreenID, headerWidth: Int) {
    self.active = active
    let room = headerWidth - Self.statusColumns
    for count in (Self.leastTabs...Self.ownTabs).reversed() {
      let own = Array(ScreenID.allCases.prefix(count))
      let shown = own.contains(active) ? own : own + [active]
      let others = ("\(count + 1)-0", "More")
      guard Self.width(of: shown, others) <= room else { continue }
      tabs = shown
      more = others
      return
    }
    tabs = [active]
    if Self.width(of: tabs, ("1-0", "Views")) <= room {
      more = ("1-0", "Views")
    } else {
      more = headerWidth >= Self.widthForKeys ? ("1-0", "") : nil
    }
  }

  var width: Int { Self.width(of: tabs, more) }

  private static func width(of tabs: [ScreenID], _ more: (keys: String, title: String)?) -> Int {
    var labels = tabs.map { label($0.key, $0.title) }
    if let more { labels.append(label(more.keys, more.title)) }
    return labels.reduce(0) { $0 + $1.key.utf8.count + $1.title.utf8.count }
  }

  private static func label(_ key: String, _ title: String) -> (key: String, title: String) {
    let spacedKey = key.isEmpty ? "" : " " + key
    let spacedTitle = title.isEmpty ? " " : " \(title) "
    return (spacedKey, spacedTitle)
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
