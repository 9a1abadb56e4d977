import Engine
import KubeAPI
import TerminalCore
import Widgets

/// A popup list of choices, such as the fault menu, the palette or the theme list.
struct Menu: Sendable {
  enum Topic: Sendable, Hashable {
    /// The faults and actions available for the selection.
    case faults(FaultSubject)
    /// Chooses the other end of a network link.
    case linkTo(String)
    case palette
    /// The active faults.
    case broken
    case themes
    case marks
    case branches
    case lessons
    case nodes
    case roles
    case views
  }

  let topic: Topic
  let title: String
  private(set) var items: [MenuItem]
  /// The search field. Nil in menus where a letter chooses an item directly.
  private(set) var search: TextInput?
  private(set) var shown: [MenuItem]
  var cursor = ListCursor()
  /// The theme to restore if the menu is cancelled.
  var before = ""

  init(_ topic: Topic, title: String, items: [MenuItem], isSearched: Bool = false) {
    self.topic = topic
    self.title = title
    self.items = items
    shown = items
    if isSearched { search = TextInput() }
    if let first = items.firstIndex(where: { $0.act != nil }) { cursor.selected = first }
  }

  var current: MenuItem? {
    shown.indices.contains(cursor.selected) ? shown[cursor.selected] : nil
  }

  /// Replaces the items and keeps the selected index.
  mutating func update(_ new: [MenuItem]) {
    items = new
    narrow(keepingSelection: true)
  }

  mutating func search(_ input: TextInput) {
    search = input
    narrow(keepingSelection: false)
  }

  private mutating func narrow(keepingSelection: Bool) {
    let words = (search?.text ?? "").lowercased().split(separator: " ").map(String.init)
    if words.isEmpty {
      shown = items
    } else {
      let ranked = items.enumerated().compactMap { index, item -> (Int, Int)? in
        item.rank(words).map { ($0, index) }
      }
      shown = ranked.sorted { $0 < $1 }.map { items[$0.1] }
    }
    if !keepingSelection { cursor = ListCursor() }
    cursor.selected = min(cursor.selected, max(shown.count - 1, 0))
  }

  /// Moves to the next enabled item, wrapping around.
  mutating func move(_ step: Int) {
    guard !shown.isEmpty else { return }
    var index = cursor.selected
    for _ in 0..<shown.count {
      index = (index + step + shown.count) % shown.count
      if shown[index].act != nil { break }
    }
    cursor.selected = index
  }

  mutating func select(_ index: Int) {
    cursor.selected = min(max(index, 0), max(shown.count - 1, 0))
  }
}

/// A line of a menu.
struct MenuItem: Sendable {
  /// The key that chooses it.
  var key: Unicode.Scalar?
  var title: String
  /// A description of the item, or its key binding.
  var detail = ""
  /// The item's impact, or the reason why it is disabled.
  var warning = ""
  /// Nil for headings and disabled items.
  var act: Act?

  enum Act: Sendable {
    case intent(Intent)
    case fault(Fault)
    case input(Input, said: String)
    case kubectl(String)
    /// Opens the command line with this text.
    case prompt(String)
    case menu(Menu.Topic)
    case theme(String)

    static func heal(_ target: Fault.Target) -> Act {
      .input(.heal(target), said: "\(target.text) is healed")
    }
  }

  init(
    _ key: Unicode.Scalar?, _ title: String, _ detail: String, warning: String = "", _ act: Act?
  ) {
    self.key = key
    self.title = title
    self.detail = detail
    self.warning = warning
    self.act = act
  }

  init(_ key: Unicode.Scalar?, _ title: String, warning: String = "", _ act: Act?) {
    self.init(key, title, "", warning: warning, act)
  }

  static func heading(_ title: String) -> MenuItem { MenuItem(nil, title, nil) }

  /// The equivalent command, which Tab puts on the command line.
  var line: String? {
    switch act {
    case .fault(let fault): "fail " + fault.words.joined(separator: " ")
    case .kubectl(let line), .prompt(let line): line
    case .input(.heal(let target), _): "heal " + target.text
    case .input(.kill(let host, let process), _): "kill process/\(host)/\(process)"
    default: nil
    }
  }

  /// How well it matches a search; lower is better. Nil unless each search word starts one of its
  /// words. An item that changes the cluster matches by title only, and ranks after harmless ones.
  func rank(_ words: [String]) -> Int? {
    guard act != nil else { return nil }
    var total: Int = changesCluster ? 2 : 0
    for word in words where !title.lowercased().hasPrefix(word) {
      if Self.hasWord(title, startingWith: word) {
        total += 1
      } else if !changesCluster, Self.hasWord(detail, startingWith: word) {
        total += 4
      } else {
        return nil
      }
    }
    return total
  }

  private var changesCluster: Bool {
    switch act {
    case .fault, .input, .kubectl: true
    default: false
    }
  }

  private static func hasWord(_ text: String, startingWith prefix: String) -> Bool {
    let lower: String = text.lowercased()
    return lower.ranges(of: prefix).contains { lower[..<$0.lowerBound].last?.isLetter != true }
  }

}

extension AppState {
  /// Opens a menu on top of any other overlays.
  mutating func open(_ topic: Menu.Topic) {
    guard !isBooting || topic == .palette || topic == .themes else { return sayBooting() }
    var menu = makeMenu(topic)
    guard menu.items.contains(where: { $0.act != nil }) else {
      switch topic {
      case .broken: return say(nothingBroken)
      case .marks: return say("no bookmarks yet; press m to add one")
      default: return say("no actions are available for this item", .warn)
      }
    }
    if topic == .themes {
      menu.before = themeName
      menu.select(menu.shown.firstIndex { $0.title == themeName } ?? 0)
    }
    overlays.append(.menu(menu))
  }

  private func makeMenu(_ topic: Menu.Topic) -> Menu {
    switch topic {
    case .faults(let subject):
      Menu(topic, title: "Faults for \(subject.title(self))", items: faultItems(subject))
    case .linkTo(let host):
      Menu(topic, title: "The link from \(host) to", items: linkItems(from: host), isSearched: true)
    case .palette:
      Menu(topic, title: "What do you want to do?", items: paletteItems(), isSearched: true)
    case .broken: Menu(topic, title: "Active faults", items: brokenItems())
    case .branches: Menu(topic, title: "Branches", items: branchItems())
    case .nodes: Menu(topic, title: "Add or remove a node", items: nodeItems())
    case .roles: Menu(topic, title: "Take a component's place", items: RoleMode.menuItems)
    case .views: Menu(topic, title: "Views", items: MenuItem.views)
    case .lessons:
      Menu(topic, title: "Lessons", items: LessonMode.menuItems(in: self), isSearched: true)
    case .marks: Menu(topic, title: "Bookmarks", items: bookmarkItems())
    case .themes:
      Menu(
        topic, title: "Themes", items: themeNames.map { MenuItem(nil, $0, .theme($0)) },
        isSearched: true)
    }
  }

  /// Keeps the list of active faults up to date while time passes.
  mutating func updateMenus() {
    for index in overlays.indices {
      guard case .menu(var menu) = overlays[index], menu.topic == .broken else { continue }
      menu.update(brokenItems())
      overlays[index] = .menu(menu)
    }
  }

  // MARK: Keys

  /// Handles a key while a menu is open.
  mutating func menuKey(_ key: Key) {
    guard case .menu(var menu) = overlays.last else { return }
    switch key {
    case .escape,
      .char("q") where menu.search == nil:
      return leaveMenu(menu)
    case .enter: return choose(menu.current, in: menu)
    case .tab: return editChoice(menu)
    case .up, .ctrl("p"),
      .char("k") where menu.search == nil:
      menu.move(-1)
    case .down, .ctrl("n"),
      .char("j") where menu.search == nil:
      menu.move(1)
    case .pageUp: menu.select(menu.cursor.selected - 10)
    case .pageDown: menu.select(menu.cursor.selected + 10)
    case .home: menu.select(0)
    case .end: menu.select(menu.shown.count - 1)
    case .ctrl("k"):
      leaveMenu(menu)
      if menu.topic != .palette { apply(.palette) }
      return
    case .char("H") where menu.topic == .broken:
      overlays.removeLast()
      return healAll()
    case .mouse(let mouse): return menuMouse(mouse, menu)
    case .character(let scalar, []) where menu.search == nil: return choose(scalar, in: menu)
    default:
      guard var input = menu.search, input.handle(key) == .edited else { return }
      menu.search(input)
    }
    keep(menu)
  }

  /// Stores the updated menu. In the theme menu, it also previews the highlighted theme.
  private mutating func keep(_ menu: Menu) {
    overlays[overlays.count - 1] = .menu(menu)
    if menu.topic == .themes, case .theme(let name) = menu.current?.act { themeName = name }
  }

  private mutating func leaveMenu(_ menu: Menu) {
    overlays.removeLast()
    if menu.topic == .themes, !menu.before.isEmpty { themeName = menu.before }
  }

  private mutating func menuMouse(_ mouse: MouseEvent, _ menu: Menu) {
    var menu = menu
    switch mouse.action {
    case .wheelUp: menu.move(-1)
    case .wheelDown: menu.move(1)
    case .press where mouse.button == .left:
      guard geometry.menuFrame.contains(mouse.position) else { return leaveMenu(menu) }
      guard geometry.menu.contains(mouse.position) else { return }
      let index = geometry.menuOffset + mouse.position.y - geometry.menu.y
      guard menu.shown.indices.contains(index) else { return }
      menu.select(index)
      return choose(menu.shown[index], in: menu)
    default: return
    }
    keep(menu)
  }

  /// Puts the highlighted item's command on the command line.
  private mutating func editChoice(_ menu: Menu) {
    guard let line = menu.current?.line else { return say("press Enter to select it") }
    closeMenus()
    ask(.command, text: line)
  }

  private mutating func closeMenus() {
    while case .menu = overlays.last { overlays.removeLast() }
  }

  /// Chooses the item with this shortcut key.
  private mutating func choose(_ letter: Unicode.Scalar, in menu: Menu) {
    let meant = menu.shown.filter { $0.key == letter }
    if let item = meant.first(where: { $0.act != nil }) { return choose(item, in: menu) }
    guard let item = meant.first else {
      return say("press a listed key, Enter to select or Esc to cancel", .warn)
    }
    say(item.warning.isEmpty ? "\(item.title) is not available now" : item.warning, .warn)
  }

  private mutating func choose(_ item: MenuItem?, in menu: Menu) {
    guard let item else { return }
    guard let act = item.act else {
      return say(item.warning.isEmpty ? "not available now" : item.warning, .warn)
    }
    if case .menu(let topic) = act { return open(topic) }
    closeMenus()
    switch act {
    case .intent(let intent): apply(intent)
    case .fault(let fault): injectOrConfirm(fault)
    case .input(let input, let said):
      give(input, said: said)
      // Reopen the menu if other faults remain, so that the user can heal them too.
      if menu.topic == .broken, case .heal(let healed) = input,
        observation.faults.contains(where: { $0.target != healed })
      {
        open(.broken)
      }
    case .kubectl(let line): apply(.submit(line))
    case .prompt(let line): ask(.command, text: line)
    case .theme(let name):
      themeName = name
      say("theme \(name)")
    case .menu: break
    }
  }
}
