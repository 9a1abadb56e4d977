import Screens
import TerminalCore

/// A mode or an overlay. Like a screen, it is a value that holds its own state and lists its own keys.
/// It only reads its context, and asks for anything else with actions.
///
/// The active modes and the topmost overlay form one stack, whose top is offered a key first.
protocol Layer: Sendable {
  var level: LayerLevel { get }

  /// Every key that it may ever take. The footer, the help and the check of the user's bindings read this.
  func keys(in context: LayerContext) -> [LayerKey<Self>]
  /// Nil leaves the key to the next layer. One that takes text looks here before its table.
  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]?
}

extension Layer {
  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    lookUp(key, in: context)
  }

  mutating func lookUp(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    keys(in: context).first { $0.isOn && $0.takes(key, in: context) }?.perform(&self, key)
  }
}

/// A layer's place in the stack, from the bottom.
enum LayerLevel: Comparable {
  case sheet
  /// A lesson, a drill, a role or the quiz, whose keys stay in force while a sheet is open.
  case activity
  /// A menu or a question, which takes every key that reaches it.
  case dialog
  /// A place where keys are text.
  case typing
  case message
}

/// One row of a layer's key table.
struct LayerKey<Owner: Layer> {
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
  let perform: (inout Owner, Key) -> [LayerAction]

  /// Whether it has no key, and only names a word in the footer.
  var isOnlyHint: Bool { if case .reserved([]) = trigger { true } else { false } }

  init(
    _ trigger: Trigger, _ title: String, if isOn: Bool = true, hint: ModeHint? = nil,
    perform: @escaping (inout Owner, Key) -> [LayerAction]
  ) {
    self.trigger = trigger
    self.title = title
    self.isOn = isOn
    self.hint = hint
    self.perform = perform
  }

  /// A key that changes nothing in its layer.
  init(
    _ trigger: Trigger, _ title: String, if isOn: Bool = true, hint: ModeHint? = nil,
    _ actions: LayerAction...
  ) {
    self.init(trigger, title, if: isOn, hint: hint) { _, _ in actions }
  }

  func keys(in table: KeyTable) -> [Key] {
    switch trigger {
    case .reserved(let keys): keys
    case .spare(let keys): keys.filter { !table.ownKeys.contains($0) }
    case .intent(let intent): table.keys(for: intent)
    }
  }

  func takes(_ key: Key, in context: LayerContext) -> Bool {
    guard case .intent(let intent) = trigger else { return keys(in: context.keys).contains(key) }
    return context.keys.intent(key, in: context.keyContext) == intent
  }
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
