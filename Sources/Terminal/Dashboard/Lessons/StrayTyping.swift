import TerminalCore

/// Drops a line that is typed while a scene or a check plays. Its letters, digits and spaces would
/// otherwise be keys of the dashboard.
struct StrayTyping: Sendable {
  private enum State {
    case idle
    case justTyped
    /// The last key came at this time, in real microseconds.
    case inLine(lastKeyAt: UInt64)
  }

  private var state: State = .idle
  /// After this many microseconds without a key, the line counts as given up.
  private static let longestGap: UInt64 = 1_500_000

  mutating func begin() { state = .justTyped }

  mutating func follow(at now: UInt64) {
    switch state {
    case .idle: break
    case .justTyped: state = .inLine(lastKeyAt: now)
    case .inLine(let last): if now > last + Self.longestGap { state = .idle }
    }
  }

  /// Whether the key belongs to the line.
  mutating func drops(_ key: Key) -> Bool {
    if case .idle = state { return false }
    var isText = key == .backspace || key == .tab
    if case .character(_, let modifiers) = key { isText = modifiers.isEmpty }
    state = isText ? .justTyped : .idle
    return isText || key == .enter
  }
}
