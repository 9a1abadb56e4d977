import Platform
import KubeAPI
import Ncurses
import TerminalCore

extension Benchmark {
  /// From the start of a new process until its terminal shows the booted default cluster.
  static let firstFrame: Benchmark = Benchmark(name: "first-frame") {
    let (width, height): (Int, Int) = (200, 60)
    let stopwatch: Stopwatch = Stopwatch()
    let boot: Boot? = withPausedDashboard(width: width, height: height) { terminal, seconds in
      (seconds, Stopwatch.peakMemoryMiB(of: terminal.child))
    }
    return figures(
      "first-frame", stopwatch,
      [
        ("booted", .bool(boot != nil)), ("cells", .integer(Int64(width * height))),
        ("milliseconds", boot.map { .number(decimal($0.seconds * 1000)) } ?? .null),
        ("peakMemoryMiB", boot?.memoryMiB.map { .integer($0) } ?? .null),
      ])
  }

  private typealias Boot = (seconds: Double, memoryMiB: Int64?)

  /// Starts a paused dashboard on a pseudo-terminal, and calls `measure` with the seconds that its
  /// boot took. Nil if it does not start, or has not booted after a minute.
  static func withPausedDashboard<Result>(
    width: Int, height: Int, _ measure: (PseudoTerminal, Double) -> Result
  ) -> Result? {
    guard let program: String = CommandLine.arguments.first else { return nil }
    // Keep the user's configuration and history from affecting the run.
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
      // The header shows PAUSE only once the cluster and its application are up.
      if screen.buffer.row(0).map(\.character).joined().contains("PAUSE") {
        return measure(terminal, arrival)
      }
    }
    return nil
  }
}
