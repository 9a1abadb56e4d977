import Session
import TerminalCore
import Widgets

/// Holds the keyboard when the place in which the user was typing has closed without their doing.
/// Otherwise each letter that they go on typing would be one of the dashboard's keys.
package struct TypingGuard: Sendable {
  package enum Cause: String, Sendable {
    case shellClosed = "Your shell has closed."
    case menuClosed = "The menu has closed."
    case drillEnded = "The drill has ended."
    case restarted = "Your cluster has restarted."
    case keysDropped = "Some keys did not arrive."
  }

  let cause: Cause
  /// Within a line, even `:` and `$` are text.
  fileprivate var isWithinLine: Bool = false
  fileprivate var hasDroppedText: Bool = false

  /// The keys of lessons and drills that are no part of typing a line.
  fileprivate static let deliberateKeys: [Key] = [
    .pageUp, .pageDown, .ctrl("g"), .ctrl("n"), .ctrl("t"), .ctrl("z"),
  ]
  /// The actions after which keys are text again.
  fileprivate static let lineOpeners: [Intent] = [.prompt, .workstation, .shell]
}

extension AppState {
  /// What to say if the place that takes the user's text closes; nil if keys are not text. The
  /// command line is not among these places, because only the user closes it.
  var typingAtRisk: TypingGuard.Cause? {
    if context == .menu { return .menuClosed }
    if isShellFocused && podShell != nil || isShellOpening { return .shellClosed }
    return narration.typesWithoutColon && isOnCall ? .drillEnded : nil
  }

  /// - Parameter risk: `typingAtRisk` before a change that the user's keys did not ask for.
  mutating func guardTyping(ifLost risk: TypingGuard.Cause?) {
    guard let risk, risk != typingAtRisk else { return }
    guardTyping(because: risk)
  }

  package mutating func guardTyping(because cause: TypingGuard.Cause) {
    guard session.hasScreen, !isInShell else { return }
    typingGuard = TypingGuard(cause: cause)
    typedAhead = ""
  }

  /// If one of these keys would have opened a line, the keys that follow are meant as its text.
  package mutating func noteDropped(_ dropped: [Key]) {
    guard prompt == nil else { return }
    let openers = TypingGuard.lineOpeners + [.podShell, .filter, .palette]
    let intents = dropped.compactMap { keys.intent($0, in: .main) }
    if intents.contains(where: openers.contains) { guardTyping(because: .keysDropped) }
  }

  /// Returns false for a key that the dashboard handles.
  mutating func takeGuardedKey(_ key: Key) -> Bool {
    guard let current = typingGuard, prompt == nil else { return false }
    let intent = keys.intent(key, in: .main)
    let opensLine = !current.isWithinLine && TypingGuard.lineOpeners.contains { $0 == intent }
    switch key {
    case .resize, .focus, .hangup: return false
    case .mouse(let mouse):
      guard mouse.action == .press, mouse.position.y == screenSize.height - 1 else { return false }
      typingGuard = nil
    case .escape,
      _ where intent == .leaveShell:
      typingGuard = nil
    case _ where opensLine || TypingGuard.deliberateKeys.contains(key):
      typingGuard = nil
      return false
    default:
      typingGuard?.isWithinLine = key != .enter && key != .ctrl("c")
      typingGuard?.hasDroppedText = true
    }
    return true
  }

  /// Draws the guard over the bottom row, whose hints do not apply while it holds the keyboard.
  func renderTypingGuard(into frame: inout MainScreen.Frame, theme: Theme) {
    guard let current = typingGuard, prompt == nil, frame.buffer.height > 0 else { return }
    let row = frame.buffer.bounds.row(frame.buffer.height - 1)
    let text = " " + current.cause.rawValue + (current.hasDroppedText ? " Text ignored. " : " ")
    let (message, rest) = row.cut(left: TextWidth.of(text))
    frame.buffer.fill(row, theme.base)
    frame.buffer.line(text, in: message, style: theme[.warn])
    var hints = [HintLine.Hint(Key.escape.label(theme.glyphs), "Dashboard")]
    for (intent, title) in [(Intent.workstation, "Terminal"), (.prompt, "Command")] {
      let key = keys.entries.first { $0.intent == intent }?.keys.first
      guard let key, !current.isWithinLine else { continue }
      hints.append(HintLine.Hint(key.label(theme.glyphs), title))
    }
    HintLine(hints).render(into: &frame.buffer, in: rest, theme: theme)
    frame.cursor = Point(x: message.right - 1, y: row.y)
  }
}
