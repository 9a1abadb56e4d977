import Screens
import TerminalCore

/// The views' tabs, at the end of the header. They depend only on its width and on the open view, which
/// they always name. History and the views that have no room are behind "Views", or the only tab.
struct TabRow {
  private struct Tab {
    /// Nil for the one that lists all views.
    let screen: ScreenID?
    let key: String
    let title: String

    init(_ screen: ScreenID, showsKey: Bool = true) {
      self.screen = screen
      key = showsKey && !screen.key.isEmpty ? " " + screen.key : ""
      title = " \(screen.title) "
    }

    init(menuKey: String) {
      screen = nil
      key = menuKey.isEmpty ? "" : " " + menuKey
      title = " Views"
    }

    var width: Int { TextWidth.of(key + title) }
  }

  private let active: ScreenID
  private let tabs: [Tab]

  /// What the clock, the health, the requests and the faults usually take of the header.
  private static let statusColumns: Int = 66

  /// A narrower header has only the open view's tab, which then opens the menu.
  private static let widthForMenu: Int = 80

  init(active: ScreenID, headerWidth: Int, menuKey: String) {
    self.active = active
    let menu = Tab(menuKey: menuKey)
    let room = headerWidth - Self.statusColumns - menu.width
    let all = ScreenID.allCases
    for count in (2...all.count).reversed() {
      let own = Array(all.prefix(count))
      let shown = (own.contains(active) ? own : own + [active]).map { Tab($0) }
      guard shown.reduce(0, { $0 + $1.width }) <= room else { continue }
      tabs = shown + [menu]
      return
    }
    let hasMenu = headerWidth >= Self.widthForMenu
    tabs = hasMenu ? [Tab(active, showsKey: false), menu] : [Tab(active)]
  }

  var width: Int { tabs.reduce(0) { $0 + $1.width } }

  func render(into frame: inout ScreenFrame, in rect: Rect, theme: Theme) {
    var rest = rect
    for tab in tabs {
      let isActive = tab.screen == active
      let style = theme[isActive ? .tabActive : .tab]
      let keyStyle = isActive ? style : theme[.hintKey].on(style.background)
      let width = frame.buffer.spans([Span(tab.key, keyStyle), Span(tab.title, style)], in: rest)
      let (place, after) = rest.cut(left: width)
      rest = after
      if let screen = tab.screen, tabs.count > 1 {
        if !screen.key.isEmpty { frame.geometry.screens[screen] = place }
      } else {
        frame.geometry.moreViews = place
      }
    }
  }
}

extension MenuItem {
  /// The menu behind "Views".
  static var views: [MenuItem] {
    let history = MenuItem(
      "Y", ScreenID.history.title, ScreenID.history.purpose, .intent(HistoryScreen.toggle))
    let anyKind = MenuItem(":", "Any kind", "A live list, such as :deploy or :svc", .prompt(""))
    return ScreenID.allCases.map {
      MenuItem($0.key.unicodeScalars.first, $0.title, $0.purpose, .intent(.view($0)))
    } + [history, anyKind]
  }
}
