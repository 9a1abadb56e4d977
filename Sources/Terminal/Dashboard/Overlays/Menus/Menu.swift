import Engine
import KubeAPI
import Screens
import TerminalCore
import Widgets

/// A popup list of choices, such as the fault menu, the palette or the theme list.
struct Menu: Overlay {
  enum Topic: Sendable, Hashable {
    /// The faults and actions available for the selection.
    case faults(FaultSubject)
    /// The rest of a machine's faults.
    case moreFaults(String)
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
    /// What a bare `:restart` could mean.
    case restart
  }

  let level: LayerLevel = .dialog
  let keyContext: KeyMapEntry.Context = .menu
  let topic: Topic
  let title: String
  private(set) var items: [MenuItem]
  /// Those under "More", whose keys work here too.
  private(set) var folded: [MenuItem]
  /// The search field. Nil in menus where a letter chooses an item directly.
  private(set) var search: TextInput?
  private(set) var shown: [MenuItem]
  var cursor = ListCursor()
  /// The theme to restore if the menu is cancelled.
  var before = ""

  init(
    _ topic: Topic, title: String, items: [MenuItem], folded: [MenuItem] = [],
    isSearched: Bool = false
  ) {
    self.folded = folded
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
  /// Other words under which a search finds it.
  var synonyms: String = ""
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
      .input(.heal(target), said: target.healNotice)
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
      } else if !changesCluster, Self.hasWord(detail + " " + synonyms, startingWith: word) {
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

extension Menu {
  /// The menu as text: each available item with its equivalent command.
  var narration: [String] {
    [title]
      + (items + folded).filter { $0.act != nil }.map { item in
        let detail = item.detail.isEmpty ? "" : ": " + item.detail
        return "  " + item.title + (item.line.map { " (\($0))" } ?? detail)
      }
  }

  func render(
    into frame: inout ScreenFrame, in area: Rect, _ context: LayerContext, theme: Theme
  ) {
    MenuView(menu: self).render(into: &frame, in: area, theme: theme)
  }
}
