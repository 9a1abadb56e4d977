import TerminalCore

/// A key, with what it does and how the help lists it.
package struct KeyMapEntry: Sendable {
  /// The part of the UI in which a binding applies.
  package enum Context: Sendable, Hashable {
    case main
    /// Details, command output, help, causes.
    case popup
    /// A confirmation dialog.
    case question
    /// A menu, which handles its own keys.
    case menu
  }

  /// The headings of the help.
  package enum Group: String, Sendable {
    case time = "Time"
    case view = "View"
    case cluster = "Cluster"
    case views = "Views"
    case program = "Program"
  }

  package let id: String
  package let title: String
  package let group: Group
  package var keys: [Key]
  package let contexts: [Context]
  /// Low priorities are dropped first from a narrow hint line. Priority 0 appears only in the
  /// help.
  package let priority: Int
  package let intent: Intent

  package init(
    _ id: String, _ title: String, _ group: Group, _ keys: [Key],
    _ contexts: [Context] = [.main], priority: Int = 0, _ intent: Intent
  ) {
    self.id = id
    self.title = title
    self.group = group
    self.keys = keys
    self.contexts = contexts
    self.priority = priority
    self.intent = intent
  }

  /// A key that one screen declares.
  init(screenKey id: String, _ title: String, _ group: Group, _ key: Key, priority: Int = 0) {
    self.init(id, title, group, [key], priority: priority, .screenKey(id))
  }
}
