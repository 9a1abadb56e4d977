import Application
import Basics
import Branching
import Dashboard
import Engine
import Manifests
import Platform
import Session
import TerminalCore

extension Benchmark {
  /// Starts a hundred small Deployments with their Services three times: unseen, in plain mode, and
  /// on a dashboard.
  static let applications100: Benchmark = Benchmark(name: "applications-100") {
    var options = App.Options()
    options.manifests = applications(count: 100)
    options.isPaused = true
    let stopwatch = Stopwatch()
    let alone = Stopwatch.time { simulate(options.session) }
    let plain = Stopwatch.time { narrate(options) }
    let shown = Stopwatch.time { show(options) }
    return figures(
      "applications-100", stopwatch,
      [
        ("objects", .integer(Int64(options.manifests.count))),
        ("simulationCPUSeconds", .number(decimal(alone / 1e6))),
        ("plainRatio", .number(decimal(plain / alone))),
        ("dashboardRatio", .number(decimal(shown / alone))),
      ])
  }

  static func applications(count: Int) -> [ManifestDocument] {
    let text = (0..<count).map { number in
      """
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: app-\(number)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: app-\(number)}}
        template:
          metadata: {labels: {app: app-\(number)}}
          spec: {containers: [{name: web, image: nginx}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: app-\(number)}
      spec: {selector: {app: app-\(number)}, ports: [{port: 80}]}

      """
    }
    return (try? ManifestReader.read(text: text.joined(), file: "applications.yaml")) ?? []
  }

  static func simulate(_ options: ClusterSession.Options) {
    var timeline = Timeline(.poweredOn(options.spec))
    var setup = Setup(manifests: options.manifests, isFast: true)
    while setup.stage != .done {
      timeline.advance(to: timeline.now + .milliseconds(100))
      setup.poll(&timeline)
    }
  }

  private static func narrate(_ options: App.Options) {
    var narrator = Narrator(App(options))
    while !narrator.isReady {
      let start = realNow()
      narrator.advance(now: start) { realNow() < start + Narrator.slice }
    }
  }

  private static func show(_ options: App.Options) {
    var loop = DashboardLoop(App(options), depth: .trueColor, isAscii: false)
    while loop.session.isBooting { _ = loop.turn(on: IdleTerminal(), clock: realNow) }
  }

  static func realNow() -> UInt64 { DispatchTime.now().uptimeNanoseconds / 1000 }
}

/// It takes every frame, and nobody types on it.
private struct IdleTerminal: DashboardTerminal {
  let size: (width: Int, height: Int) = (200, 60)

  func nextEvent(timeoutMilliseconds: Int) -> Key? { nil }
  func present(_ buffer: CellBuffer, cursor: Point?) {}
  func copy(_ text: String) {}
  func suspend() {}
  func run(_ words: [String], meanwhile: () -> Int) -> Int32? { nil }
}
