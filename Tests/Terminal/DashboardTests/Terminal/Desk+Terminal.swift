import TerminalCore

@testable import Application
@testable import Dashboard

extension Desk {
  /// With the terminal open, in an empty folder.
  static func atTerminal(in account: LearnersAccount, width: Int = 80, height: Int = 24) -> Desk {
    var desk = Desk(width: width, height: height)
    desk.loop.edit { $0.session.set(.machine(account.machine)) }
    desk.press("$")
    return desk
  }

  var terminal: TerminalSession { state.modes.terminal.session }

  /// What has been printed, without what was typed.
  var printed: [String] { terminal.transcript.lines.filter { !$0.isTyped }.map(\.text) }

  /// Sends the keys at once, and waits until the terminal has dealt with them.
  mutating func send(_ keys: [Key]) {
    frame(keys: keys)
    repeat { settle() } while state.hasHeldInputReady
  }

  mutating func run(_ lines: String...) {
    for line in lines { send(line.unicodeScalars.map(Key.char) + [.enter]) }
  }
}
