import Application
import Dashboard
import TerminalCore

/// A terminal that delivers no input until its time runs out.
final class IdleTerminal: DashboardTerminal {
  private(set) var now: UInt64
  private(set) var pictures = 0
  private let end: UInt64
  let size: (width: Int, height: Int)

  init(from start: UInt64, seconds: UInt64, size: (width: Int, height: Int) = (80, 24)) {
    self.size = size
    now = start
    end = start + seconds * 1_000_000
  }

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
  func run(_: [String], meanwhile: () -> Int) -> Int32? { nil }
}
