import TerminalCore

/// What the user is told about input that does nothing.
package enum IgnoredInput {
  static let paste: String = "Pasted text is ignored here: press : and paste it again"

  static func notice(for problem: Key.Problem) -> String {
    switch problem {
    case .unknownKey: "That key does nothing: Orrery does not know it"
    case .oversizedPaste: "The paste was ignored: it is larger than \(Key.pasteLimit >> 20) MiB"
    }
  }

  /// - Parameter advice: what to do instead, unless the keyboard's layout is the likely cause.
  package static func notice(for key: Key, advice: String? = nil) -> String {
    if case .unreadable(let problem) = key { return notice(for: problem) }
    if case .paste = key { return "Pasted text is ignored here" }
    let name = key.name.flatMap { Key(name: $0) == nil ? nil : $0 }
    let fact = (name.map { "The key \($0)" } ?? "That key") + " does nothing here"
    if case .character(let scalar, []) = key, !scalar.isASCII {
      return fact + ": check your keyboard layout"
    }
    return fact + (advice.map { ": " + $0 } ?? "")
  }
}
