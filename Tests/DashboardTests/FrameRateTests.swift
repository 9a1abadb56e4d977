import TerminalCore
import Testing

@testable import Dashboard

/// The main loop against a clock that moves only while the loop waits or writes.
@Suite struct FrameRateTests {
  @Test("fewer pictures don't make time slower", arguments: [1, 2, 4, 30, 60])
  func keepsTime(fps: Int) {
    var desk = Desk(isPaused: false)
    let (terminal, before) = (IdleTerminal(from: desk.now, seconds: 20), desk.microseconds)
    desk.loop.frameTime = 1_000_000 / UInt64(fps)
    desk.loop.run(on: terminal) { terminal.now }
    #expect((19_800_000...20_200_000).contains(desk.microseconds - before))
    #expect((fps * 18...fps * 20 + 1).contains(terminal.pictures))
  }
}

/// Nobody types, until the time is up.
private final class IdleTerminal: DashboardTerminal {
  private(set) var now: UInt64
  private(set) var pictures = 0
  private let end: UInt64

  init(from start: UInt64, seconds: UInt64) {
    now = start
    end = start + seconds * 1_000_000
  }

  var size: (width: Int, height: Int) { (80, 24) }

  func nextEvent(timeoutMilliseconds: Int) -> Key? {
    guard now < end, timeoutMilliseconds >= 0 else { return .ctrl("c") }
    now += UInt64(timeoutMilliseconds) * 1000 + 10
    return nil
  }

  func present(_: CellBuffer, cursor: Point?) {
    pictures += 1
    now += 1000
  }

  func copy(_: String) {}
  func suspend() {}
  func run(_: [String]) -> Int32? { nil }
}
