import TerminalCore

@testable import Application
@testable import Dashboard

/// A terminal on which nobody types. Its clock moves when the loop waits, and with each slice of work.
final class Machine: DashboardTerminal {
  var now: UInt64 = 0
  private let sliceMicroseconds: UInt64
  let size = (width: 120, height: 36)
  let nextFrame = FrameDemand.unseen

  /// - Parameter slowness: 10 leaves a tenth of each frame's budget.
  init(slowness: UInt64) { sliceMicroseconds = 2_000 * slowness }

  func read() -> UInt64 {
    now += sliceMicroseconds
    return now
  }

  func nextEvent(timeoutMilliseconds: Int) -> Key? {
    now += UInt64(max(timeoutMilliseconds, 0)) * 1000
    return nil
  }

  func present(_: CellBuffer, cursor: Point?) {}
  func copy(_: String) {}
  func suspend() {}
  func run(_: [String], meanwhile: () -> Int) -> Int32? { nil }
}
