import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard

struct TypingTests {
  private final class Keyboard: DashboardTerminal {
    let size = (width: 120, height: 40)
    var key: Key?
    var shown = ""
    var cursor: Point?

    func nextEvent(timeoutMilliseconds: Int) -> Key? { key.take() }
    func present(_ buffer: CellBuffer, cursor: Point?) {
      (shown, self.cursor) = (buffer.plainText(), cursor)
    }
    func copy(_: String) {}
    func suspend() {}
    func run(_: [String], meanwhile: () -> Int) -> Int32? { nil }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: ["", "lesson L01"])
  func aFrameThatOnlyRedrawsTheCommandLineEqualsAWholeOne(start: String) {
    var desk = Desk(picture: (120, 40))
    if !start.isEmpty { desk.command(start) }
    let keyboard = Keyboard()
    for (number, scalar) in ":get pods -o wide".unicodeScalars.enumerated() {
      if number == 8 { desk.loop.edit { $0.state.announce("Look here", isProblem: false) } }
      if number == 12 { desk.loop.edit { $0.state.send(.step(.seconds(5))) } }
      keyboard.key = .char(scalar)
      _ = desk.loop.turn(on: keyboard) { [now = desk.now] in now }
      var other = desk.loop
      let whole = other.draw(width: 120, height: 40)
      #expect(keyboard.shown == whole.buffer.plainText())
      #expect(keyboard.cursor == whole.cursor)
    }
    #expect(keyboard.shown.contains("get pods -o wide"))
  }
}
