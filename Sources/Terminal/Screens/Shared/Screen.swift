import Basics
import Engine
import KubeAPI
import Story
import TerminalCore

/// One view of the cluster: a value that holds its own settings and rows, lists its own keys, and
/// draws itself. It only reads its context, and asks for anything else with actions.
package protocol Screen: Sendable {
  associatedtype Rows: RowSource

  static var id: ScreenID { get }
  /// The keys that only this screen uses. They join the help, the palette and `config.yaml`.
  static var bindings: [KeyMapEntry] { get }

  init()

  /// Nil while the screen is closed.
  var rows: Rows? { get set }
  /// What the selection moves over.
  var source: (any RowSource)? { get }
  /// Called before the screen opens, with the context of the screen that closes.
  mutating func willOpen(_ context: ScreenContext) -> [ScreenAction]
  /// Called before the observation changes. Rows that share its storage would make it copy that.
  mutating func willRefresh()
  mutating func dropRows()
  mutating func read(_ context: ScreenContext)
  /// What keys do here at the moment. Any other key has its usual meaning.
  func keys(_ context: ScreenContext) -> [ScreenKey<Self>]
  func render(_ canvas: inout Canvas, in rect: Rect)

  /// The object that a row of this screen is about, if its ID does not say.
  func subject(of row: RowID) -> ObjectReference?
  /// The Services whose traffic this screen needs sampled.
  var watchedServices: [ObjectReference] { get }
  /// Whether it shows Events in every frame, so that indexing them pays.
  var showsEvents: Bool { get }
}

extension Screen {
  package static var bindings: [KeyMapEntry] { [] }
  package mutating func willOpen(_ context: ScreenContext) -> [ScreenAction] { [] }
  package mutating func willRefresh() {}
  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] { [] }
  package func subject(of row: RowID) -> ObjectReference? { nil }
  package var watchedServices: [ObjectReference] { [] }
  package var showsEvents: Bool { false }

  package var source: (any RowSource)? { rows }
  package mutating func dropRows() { rows = nil }

  /// Nil if the screen leaves the intent to the shared reducer.
  package mutating func handle(_ intent: Intent, _ context: ScreenContext) -> [ScreenAction]? {
    keys(context).first { $0.intent == intent }?.perform(&self)
  }

  /// Whether an intent that only some screens have a use for means anything here.
  package func uses(_ intent: Intent, _ context: ScreenContext) -> Bool {
    let movesBetweenPanes = intent == .move(.right) && Self.id.panes.count > 1
    return movesBetweenPanes || Self.bindings.contains { $0.intent == intent }
      || keys(context).contains { $0.intent == intent }
  }

  /// The keys that the help lists for this view.
  package func help(_ context: ScreenContext) -> [(intent: Intent, text: String)] {
    keys(context).compactMap { key in (key.help ?? key.hint?.title).map { (key.intent, $0) } }
  }

  package func hints(_ context: ScreenContext) -> [Intent: ScreenHint?] {
    keys(context).reduce(into: [:]) { $0.updateValue($1.hint, forKey: $1.intent) }
  }
}

/// A screen's name, key and panes.
package struct ScreenID: Sendable, Hashable, CustomStringConvertible {
  /// As lessons and `orrery bench` write it.
  package let description: String
  package let title: String
  /// The key that opens it. Empty for a screen without a tab.
  package let key: String
  /// In Tab order. The first one has the focus initially.
  package let panes: [Pane]
  /// What it answers, from the longest form to the shortest. It follows the first pane's title.
  let question: [String]
  /// The same for the menu of views.
  package let purpose: String

  init(
    _ name: String, _ title: String, key: String, panes: [Pane], question: [String] = [],
    purpose: String? = nil
  ) {
    description = name
    self.title = title
    self.key = key
    self.panes = panes
    self.question = question
    self.purpose = purpose ?? question.first ?? ""
  }

  package var isFilterable: Bool { panes.contains(where: \.isFilterable) }

  package var keyStroke: Key { .char(key.unicodeScalars.first ?? " ") }
}

/// One row of a screen's key table.
package struct ScreenKey<Owner: Screen> {
  let intent: Intent
  /// Nil keeps the key out of the footer.
  let hint: ScreenHint?
  /// What the help says, if that is more than the hint.
  let help: String?
  let perform: (inout Owner) -> [ScreenAction]

  init(
    _ intent: Intent, hint: String? = nil, priority: Int? = nil, help: String? = nil,
    perform: @escaping (inout Owner) -> [ScreenAction]
  ) {
    self.intent = intent
    self.hint = hint.map { ScreenHint(title: $0, priority: priority) }
    self.help = help
    self.perform = perform
  }

  /// A key that keeps its usual meaning, with another hint.
  init(_ intent: Intent, hint: String?, priority: Int?) {
    self.init(intent, hint: hint, priority: priority) { _ in [.passOn] }
  }
}

package struct ScreenHint: Hashable {
  package let title: String
  /// Nil for the priority of the key's binding.
  package let priority: Int?
}

/// What a screen asks of the dashboard.
package enum ScreenAction {
  case say(String, Role = .info)
  case step(TimeSpan)
  case jump(Tick)
  case apply(Input, notice: String)
  case focus(Pane)
  case select(Pane, index: Int)
  case setCursor(Pane, PaneCursor)
  case show(ScreenID)
  case setFilter(String)
  /// Lists what is inside the selected row. Esc comes back.
  case openList(ListSettings)
  case showYAML
  /// Goes to a time, and asks why about a row there.
  case why(RowID, at: Tick)
  case slowMotion(SlowMotion.Subject)
  /// Gives the key its usual meaning as well.
  case passOn
}

extension ScreenKey {
  /// The keys for left and right. `action` takes -1 or 1, and returns nil to leave that key alone.
  static func sideways(_ action: (Int) -> ((inout Owner) -> [ScreenAction])?) -> [Self] {
    [(Intent.Direction.left, -1), (.right, 1)].compactMap { direction, step in
      action(step).map { Self(.move(direction), perform: $0) }
    }
  }
}
