import Foundation
import KubeAPI
import Ncurses
import TerminalCore

extension Benchmark {
  /// From the start of a new process until its terminal shows the booted default cluster.
  static let firstFrame: Benchmark = Benchmark(name: "first-frame") {
    let (width, height): (Int, Int) = (200, 60)
    let stopwatch: Stopwatch = Stopwatch()
    let seconds: Double? = secondsUntilBooted(width: width, height: height)
    return figures(
      "first-frame", stopwatch,
      [
        ("booted", .bool(seconds != nil)), ("cells", .integer(Int64(width * height))),
        ("milliseconds", seconds.map { .number(decimal($0 * 1000)) } ?? .null),
      ])
  }

  /// Nil if the dashboard does not start, or has not booted after a minute.
  private static func secondsUntilBooted(width: Int, height: Int) -> Double? {
    guard let program: String = Bundle.main.executablePath else { return nil }
    // The user's configuration and history stay out of it.
    let command: [String] = [
      "/usr/bin/env", "TERM=xterm-256color", "LC_ALL=C.UTF-8", "XDG_CONFIG_HOME=/dev/null",
      "XDG_STATE_HOME=/dev/null", program, "--paused",
    ]
    var screen: VTScreen = VTScreen(width: width, height: height)
    let stopwatch: Stopwatch = Stopwatch()
    guard
      let terminal: PseudoTerminal = PseudoTerminal(running: command, width: width, height: height)
    else { return nil }
    defer {
      kill(terminal.child, SIGKILL)
      _ = terminal.wait()
      terminal.close()
    }
    while stopwatch.wallSeconds < 60, let bytes: [UInt8] = terminal.read(timeoutMilliseconds: 100) {
      let arrival: Double = stopwatch.wallSeconds
      screen.feed(bytes)
      // The header says so only once the cluster and its application are up.
      if screen.buffer.plainText().prefix(width).contains("PAUSE") { return arrival }
    }
    return nil
  }
}
