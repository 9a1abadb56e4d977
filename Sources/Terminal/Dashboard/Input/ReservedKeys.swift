import TerminalCore

/// The keys that an activity cannot do without, and so takes before the user's own bindings.
enum ReservedKeys: String, Sendable {
  case lesson, drill, quiz

  private static let lessonKeys: [Key] = [
    .pageDown, .pageUp, .ctrl("g"), .ctrl("r"), .ctrl("t"), .ctrl("x"),
  ]
  private static let drillKeys: [Key] = [.pageDown, .ctrl("g"), .ctrl("n"), .ctrl("x")]
  private static let answerKeys: [Key] = Quiz.letters.map { Key.char($0) }

  /// What to tell the user when the activity starts; nil if it takes none of their keys.
  func notice(about table: KeyTable) -> String? {
    let names = table.ownKeys.filter { takes($0, from: table) }.compactMap(\.name)
    guard !names.isEmpty else { return nil }
    let verb = names.count == 1 ? "is" : "are"
    return "Your configuration binds \(names.joined(separator: " and ")), "
      + "which \(verb) reserved in a \(rawValue)."
  }

  private func takes(_ key: Key, from table: KeyTable) -> Bool {
    switch self {
    case .lesson: Self.lessonKeys.contains(key) || Self.answerKeys.contains(key)
    case .drill: Self.drillKeys.contains(key) || Self.beginsCommand(key, table)
    case .quiz: Self.answerKeys.contains(key)
    }
  }

  /// In a drill, people type a command without a colon.
  private static func beginsCommand(_ key: Key, _ table: KeyTable) -> Bool {
    guard case .character(let letter, []) = key else { return false }
    let intent = table.intent(key, in: .main)
    return letter.properties.isLowercase && intent != .quit && intent != .podShell
  }
}

extension AppState {
  /// Speaks once for a lesson or a drill, and not at each of its scenes.
  mutating func warnOfReservedKeys() {
    var current: ReservedKeys?
    if lesson != nil { current = .lesson }
    if session.drill != nil { current = .drill }
    guard current != reservedKeys else { return }
    reservedKeys = current
    if session.hasScreen, let text = current?.notice(about: keys) { say(text, .warn) }
  }
}
