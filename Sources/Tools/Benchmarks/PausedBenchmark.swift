import KubeAPI
import Platform

extension Benchmark {
  /// The CPU time of a real dashboard that is left paused for five seconds. The same process then
  /// runs for as long, which shows that the measurement sees work.
  static let pausedDashboard: Benchmark = Benchmark(name: "paused-dashboard") {
    let stopwatch = Stopwatch()
    let seconds = 5
    let fields = withPausedDashboard(width: 200, height: 60) { terminal, _ in
      func watch(_ name: String, seconds: Int) -> [(String, JSONValue)] {
        let (clock, before) = (Stopwatch(), Stopwatch.cpuMilliseconds(of: terminal.child))
        var written = 0
        while clock.wallSeconds < Double(seconds) {
          guard let bytes = terminal.read(timeoutMilliseconds: 100) else { return [] }
          written += bytes.count
        }
        let after = Stopwatch.cpuMilliseconds(of: terminal.child)
        let used = before.flatMap { start in after.map { $0 - start } }
        return [
          (name + "CpuMilliseconds", used.map { .number(decimal($0)) } ?? .null),
          (name + "BytesDrawn", .integer(Int64(written))),
        ]
      }
      // The rest of the first frame may still be on its way.
      _ = watch("", seconds: 1)
      let paused = watch("paused", seconds: seconds)
      terminal.type(" ")
      return paused + watch("running", seconds: seconds)
    }
    return figures(
      "paused-dashboard", stopwatch,
      [("booted", .bool(fields != nil)), ("secondsEach", .integer(Int64(seconds)))] + (fields ?? [])
    )
  }
}
