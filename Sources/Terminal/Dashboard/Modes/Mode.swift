import Session
import TerminalCore

/// Something that the user is in the middle of, such as a lesson or a shell. Like a screen, it is a value
/// that holds its own state and lists its own keys. It only reads the dashboard, and asks for anything
/// else with actions.
protocol Mode: Sendable {
  /// As a sentence has it: "reserved in a lesson".
  static var name: String { get }

  func isActive(in state: AppState) -> Bool
  /// Every key that it may ever take. The footer, the help and the check of the user's bindings read this.
  func keys(in state: AppState) -> [ModeKey<Self>]
  /// Nil leaves the key to the next mode. One that takes text looks here before its table.
  mutating func handle(_ key: Key, in state: AppState) -> [ModeAction]?
  /// What becomes of one of the dashboard's own hints while it is active.
  func hint(for intent: Intent, in state: AppState) -> ModeHint.Change
}

extension Mode {
  mutating func handle(_ key: Key, in state: AppState) -> [ModeAction]? { lookUp(key, in: state) }

  func hint(for intent: Intent, in state: AppState) -> ModeHint.Change { .keep }

  mutating func lookUp(_ key: Key, in state: AppState) -> [ModeAction]? {
    keys(in: state).first { $0.isOn && $0.takes(key, in: state) }?.perform(&self, key)
  }
}

/// One row of a mode's key table.
struct ModeKey<Owner: Mode> {
  enum Trigger {
    /// These keys, whatever the user has bound them to.
    case reserved([Key])
    /// These keys, unless the user has bound them to something else.
    case spare([Key])
    /// Whichever keys the user has for this.
    case intent(Intent)
  }

  let trigger: Trigger
  /// For the help; empty keeps it out.
  let title: String
  /// Whether it applies at the moment.
  let isOn: Bool
  let hint: ModeHint?
  let perform: (inout Owner, Key) -> [ModeAction]

  init(
    _ trigger: Trigger, _ title: String, if isOn: Bool = true, hint: ModeHint? = nil,
    perform: @escaping (inout Owner, Key) -> [ModeAction]
  ) {
    self.trigger = trigger
    self.title = title
    self.isOn = isOn
    self.hint = hint
    self.perform = perform
  }

  /// A key that changes nothing in its mode.
  init(
    _ trigger: Trigger, _ title: String, if isOn: Bool = true, hint: ModeHint? = nil,
    _ actions: ModeAction...
  ) {
    self.init(trigger, title, if: isOn, hint: hint) { _, _ in actions }
  }

  func keys(in table: KeyTable) -> [Key] {
    switch trigger {
    case .reserved(let keys): keys
    case .spare(let keys): keys.filter { !table.ownKeys.contains($0) }
    case .intent(let intent): table.entries.first { $0.intent == intent }?.keys ?? []
    }
  }

  func takes(_ key: Key, in state: AppState) -> Bool {
    guard case .intent(let intent) = trigger else { return keys(in: state.keys).contains(key) }
    return state.keys.intent(key, in: state.context) == intent
  }
}

/// How the footer shows a key.
struct ModeHint {
  enum Change {
    case keep, drop
    case raise(to: Int)
    case show(String, priority: Int)
  }

  let title: String
  let priority: Int
  /// In place of the first key's own label.
  let label: String?

  init(_ title: String, priority: Int = 20, label: String? = nil) {
    self.title = title
    self.priority = priority
    self.label = label
  }
}

/// What a mode asks of the dashboard.
enum ModeAction {
  case say(String, Role = .info)
  case send(SessionCommand)
  case apply(Intent)
  /// Opens the command line with this text.
  case ask(String)
  case confirm(Question)
  case openSheet(Sheet.Content, String, [SheetLine])
  case openMenu(Menu.Topic)
  case closeTopOverlay
  case closeOverlays
  case hideCommandLog
  case clearNotice
  case selectNode(String)
  case readRows
  case completeInShell
  /// Gives the key to the next mode as well.
  case passOn
}

extension Key {
  static let lowercaseLetters: [Key] = "abcdefghijklmnopqrstuvwxyz".unicodeScalars.map(Key.char)

  /// The text of a key that types one.
  var text: String {
    switch self {
    case .character(let scalar, []): String(scalar)
    case .paste(let text): text
    default: ""
    }
  }
}
