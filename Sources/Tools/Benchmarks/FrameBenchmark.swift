import Application
import Basics
import Dashboard
import Engine
import KubeAPI
import Lessons
import Platform
import Session
import TerminalCore

extension Benchmark {
  static let frame8 = frame("frame-200x60", workers: 5)
  static let frame1000 = frame("frame-200x60-1000-nodes", workers: 1000)

  static let views10 = views("views-200x60", workers: 7)
  static let viewsLate = views("views-200x60-after-5-hours", workers: 5, seconds: 5 * 3600)
  static let views1000 = views("views-200x60-1000-nodes", workers: 1000)
  static let views5000 = Benchmark(name: "views-200x60-5000-nodes") {
    let stopwatch = Stopwatch()
    let world = BigCluster(workers: 5000, pods: 150_000).world()
    func count(_ kind: ResourceKind) -> JSONValue { .integer(Int64(world.objects(kind).count)) }
    var options = App.Options()
    options.spec = world.spec
    options.world = world
    options.isPaused = true
    let loop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
    return figures(
      "views-200x60-5000-nodes", stopwatch,
      [
        (
          "world",
          .string(
            "etcd restored from made-up objects, pods bound and Running, all machines switched on, "
              + "looked at \((world.now - Tick.zero).brief) later")
        ), ("nodes", count(.node)), ("replicaSets", count(.replicaSet)), ("pods", count(.pod)),
      ] + ViewFigures(loop).fields)
  }

  static let link10: Benchmark = link("link-200x60", workers: 7)
  static let link1000: Benchmark = link("link-200x60-1000-nodes", workers: 1000)

  /// Only the bytes that each view of a steady cluster sends to the terminal.
  private static func link(_ name: String, workers: Int) -> Benchmark {
    Benchmark(name: name) {
      figures(
        name, Stopwatch(), ViewFigures(bytesOf: warm(workers: workers, isPaused: true)).fields)
    }
  }

  /// Measures each view at 200x60, `seconds` of virtual time after the cluster has started.
  private static func views(_ name: String, workers: Int, seconds: Int = 0) -> Benchmark {
    Benchmark(name: name) {
      let stopwatch = Stopwatch()
      var loop = warm(workers: workers, isPaused: true)
      for _ in 0..<seconds { loop.pass(.seconds(1)) }
      loop.look()
      return figures(
        name, stopwatch,
        [("nodes", .integer(Int64(workers + 3))), ("pods", podCount(loop))]
          + ViewFigures(loop).fields)
    }
  }

  /// Measures frames of a running cluster at 200x60: the whole loop iteration, which advances the
  /// world by 33 ms, and the drawing alone.
  private static func frame(_ name: String, workers: Int) -> Benchmark {
    Benchmark(name: name) {
      var loop = warm(workers: workers, isPaused: false)
      let count = 300
      var drawing = 0.0
      let stopwatch = Stopwatch()
      for number in 1...count {
        turn(&loop, warmUp + number)
        drawing += Stopwatch.time { _ = loop.draw(width: 200, height: 60) }
      }
      let turns = (stopwatch.cpuMicroseconds - drawing) / Double(count)
      return figures(
        name, stopwatch,
        [
          ("drawMicroseconds", .number(decimal(drawing / Double(count)))),
          ("frames", .integer(Int64(count))), ("nodes", .integer(Int64(workers + 3))),
          ("pods", podCount(loop)),
          ("turnMicroseconds", .number(decimal(turns))),
        ])
    }
  }

  private static func podCount(_ loop: DashboardLoop) -> JSONValue {
    .integer(Int64(loop.state.timeline.world.objects(.pod).count))
  }

  // MARK: Turns

  /// The number of frames that `warm` draws.
  private static let warmUp = 900

  /// The dashboard some time after its start: a small cluster runs the demo application, a large
  /// one ten pods on each worker.
  private static func warm(workers: Int, isPaused: Bool) -> DashboardLoop {
    var options = App.Options()
    if workers >= 1000 {
      let world: World = BigCluster(workers: workers, pods: workers * 10).world()
      options.spec = world.spec
      options.world = world
    } else {
      options.spec = ClusterSpec(workers: workers)
      options.manifests = DemoApplication.manifests
    }
    options.isPaused = isPaused
    var loop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
    for number in 1...warmUp { turn(&loop, number) }
    return loop
  }

  /// Runs frame `number`, 33 ms after the previous one.
  private static func turn(_ loop: inout DashboardLoop, _ number: Int) {
    _ = loop.frame(keys: [], width: 200, height: 60) { UInt64(number) * 33_000 }
  }
}
