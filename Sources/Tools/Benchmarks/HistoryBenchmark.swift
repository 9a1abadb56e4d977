import Application
import Basics
import Branching
import Dashboard
import Engine
import KubeAPI
import Lessons
import Session
import SessionInterface

extension Benchmark {
  /// The default dashboard at full speed for seven virtual days. It then rewinds to the end of each
  /// day, where the digest must be what it was.
  static let history: Benchmark = Benchmark(name: "history-7-days") {
    let stopwatch: Stopwatch = Stopwatch()
    var options: App.Options = App.Options()
    options.session.manifests = DemoApplication.manifests
    options.speed = Speed("max") ?? options.speed
    var loop: DashboardLoop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
    var clock: UInt64 = 0
    var days: [(end: Tick, digest: String)] = []
    var memory: [JSONValue] = []
    for day in 1...7 {
      while loop.state.timeline.now < .zero + .hours(24) * day {
        clock += 33_000
        _ = loop.frame(keys: [], width: 120, height: 40) { clock }
      }
      days.append((loop.state.timeline.now, "\(loop.state.timeline.world.digest())"))
      memory.append(.integer(Int64(Stopwatch.peakMemoryMiB)))
    }
    var worst: Double = 0
    var isExact: Bool = true
    for (end, digest) in days {
      var timeline: Timeline = loop.state.timeline
      worst = max(worst, Stopwatch.time { timeline.rewind(to: end) })
      isExact = isExact && "\(timeline.world.digest())" == digest
    }
    return figures(
      "history-7-days", stopwatch,
      [
        ("budgetMiB", .integer(Int64(loop.state.timeline.budget.bytes >> 20))),
        ("keyframes", .integer(Int64(loop.state.timeline.keyframeCount))),
        ("peakMemoryMiB", .integer(Int64(Stopwatch.peakMemoryMiB))),
        ("peakMemoryMiBByDay", .array(memory)), ("rewindsExactly", .bool(isExact)),
        ("worstRewindMilliseconds", .number(decimal(worst / 1000))),
      ])
  }
}
