import Screens
import TerminalCore

/// The views' tabs, at the end of the header. They depend only on its width and on the open view, which
/// they always name. History and the views that have no room are behind "More", or the only tab.
struct TabRow {
  private let active: ScreenID
  private let tabs: [ScreenID]
  /// Whether there is a last tab that lists all views.
  private let hasMore: Bool

  /// What the clock, the health, the requests and the faults usually take of the header.
  private static let statusColumns: Int = 68

  /// A narrower header has only the open view's tab, which then opens the menu.
  private static let widthForMore: Int = 80

  init(active: ScreenID, headerWidth: Int) {
    self.active = active
    let room = headerWidth - Self.statusColumns
    let all = ScreenID.allCases
    for count in (1...all.count).reversed() {
      let own = Array(all.prefix(count))
      let shown = own.contains(active) ? own : own + [active]
      guard Self.width(of: shown, hasMore: true) <= room else { continue }
      tabs = shown
      hasMore = true
      return
    }
    tabs = [active]
    hasMore = headerWidth >= Self.widthForMore
  }

  var width: Int { Self.width(of: tabs, hasMore: hasMore) }

  private static func width(of tabs: [ScreenID], hasMore: Bool) -> Int {
    var labels = tabs.map { label($0.key, $0.title) }
    if hasMore { labels.append(label("", "More")) }
    return labels.reduce(0) { $0 + $1.key.utf8.count + $1.title.utf8.count }
  }

  private static func label(_ key: String, _ title: String) -> (key: String, title: String) {
    let spacedKey = key.isEmpty ? "" : " " + key
    return (spacedKey, " \(title) ")
  }

  func render(into frame: inout ScreenFrame, in rect: Rect, theme: Theme) {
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
    guard tabs.count > 1 || hasMore else {
      let place = draw(active.key, active.title, isActive: true)
      frame.geometry.moreViews = place
      return
    }
    for screen in tabs {
      let place = draw(screen.key, screen.title, isActive: screen == active)
      if !screen.key.isEmpty { frame.geometry.screens[screen] = place }
    }
    guard hasMore else { return }
    let place = draw("", "More", isActive: false)
    frame.geometry.moreViews = place
  }
}

extension MenuItem {
  /// The menu behind "More".
  static var views: [MenuItem] {
    let history = MenuItem(
      "Y", ScreenID.history.title, ScreenID.history.purpose, .intent(HistoryScreen.toggle))
    let anyKind = MenuItem(":", "Any kind", "A live list, such as :deploy or :svc", .prompt(""))
    return ScreenID.allCases.map {
      MenuItem($0.key.unicodeScalars.first, $0.title, $0.purpose, .intent(.view($0)))
    } + [history, anyKind]
  }
}
