import Scenarios
import Basics
import Engine
import Platform
import KubeAPI
import Kubectl
import SimulationKernel

/// A named benchmark. Running it reports the work done and its cost.
package struct Benchmark: Sendable {
  package let name: String
  package let run: @Sendable () -> Figures

  package struct Figures: Sendable {
    var fields: JSONObject
    package var text: String { JSONValue.object(fields).text() }
  }

  package static let all: [Benchmark] = simulation + gateway + classes.prefix(1)

  private static let simulation: [Benchmark] =
    [kernel] + raftFamily + mvccFamily + [etcdElection]
    + [cluster, firstFrame, pausedDashboard, frame8, frame1000, views10, viewsLate, views1000]
    + [applications100, converge100, convergeServices, converge1000]
    + [whatIf10, why, why1000]
    + [timelineSmall, timeline, sceneOpening]
  /// Run only when named.
  package static let onRequest: [Benchmark] =
    classes.dropFirst() + [
      converge1000Defaults, converge5000, views5000, link10, link1000, history, whatIf100,
      whatIf300, undos1000, waits,
    ]

  #if Gateways
    private static let gateway = [etcdGatewayPuts, etcdGatewayPuts3]
  #else
    private static let gateway: [Benchmark] = []
  #endif

  #if Gateways && os(Linux)
    private static let classes: [Benchmark] = [class30, class100, class100Shared, class100Lab]
  #else
    private static let classes: [Benchmark] = []
  #endif

  /// Measures the timing wheel with 150,000 pending timers. Each one that fires schedules another.
  static let kernel = Benchmark(name: "kernel-event") {
    var prng = PRNG(seed: 1)
    var wheel = TimingWheel<UInt64>()
    for number in 0..<150_000 as Range<UInt64> {
      wheel.schedule(number, at: Tick(microseconds: prng.below(10_000_000)))
    }
    let count = 3_000_000
    let stopwatch = Stopwatch()
    for _ in 0..<count {
      guard let (tick, payload) = wheel.next(through: .distantFuture) else { break }
      wheel.schedule(payload, at: tick + Span(microseconds: Int64(prng.below(10_000_000)) + 1))
    }
    return figures(
      "kernel-event", stopwatch,
      [("events", .integer(Int64(count))), ("microsecondsPerEvent", per(stopwatch, count))])
  }

  /// The default cluster with a small application at rest, for ten minutes.
  static let cluster = Benchmark(name: "running-cluster") {
    var world = World(ClusterSpec(seed: 1))
    world.powerOn()
    world.converge(deadline: world.now + .minutes(5))
    deploy(&world, deployments: 1, replicas: 10)
    world.converge(deadline: world.now + .minutes(5))
    let before = world.events
    let stopwatch = Stopwatch()
    world.advance(to: world.now + .minutes(10))
    let count = Int(world.events - before)
    return figures(
      "running-cluster", stopwatch,
      [
        ("events", .integer(Int64(count))), ("microsecondsPerEvent", per(stopwatch, count)),
        ("virtualSeconds", .integer(600)),
      ])
  }

  /// Creates Deployments with kubectl.
  static func deploy(_ world: inout World, deployments: Int, replicas: Int) {
    for index in 0..<deployments {
      var invocation = KubectlInvocation(
        line: "create deployment app-\(index) --image=nginx:1.27 --replicas=\(replicas)")
      world.run(&invocation, for: .minutes(2))
    }
  }

  static func per(_ stopwatch: Stopwatch, _ count: Int) -> JSONValue {
    .number(decimal(stopwatch.cpuMicroseconds / Double(max(1, count))))
  }

  static func figures(
    _ name: String, _ stopwatch: Stopwatch, _ more: [(String, JSONValue)]
  ) -> Figures {
    var fields = JSONObject([
      ("benchmark", .string(name)),
      ("cpuSeconds", .number(decimal(stopwatch.cpuMicroseconds / 1e6))),
      ("wallSeconds", .number(decimal(stopwatch.wallSeconds))),
    ])
    for (key, value) in more { fields[key] = value }
    return Figures(fields: fields)
  }

  static func decimal(_ value: Double) -> String {
    value.decimal(places: 3)
  }
}
