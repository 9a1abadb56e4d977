import Basics
import Engine
import KubeAPI
import Kubectl
import Manifests
import Platform
import Scenarios
import WhatIf

extension Benchmark {
  static let whatIf10: Benchmark = whatIf(workers: 10)
  static let whatIf100: Benchmark = whatIf(workers: 100)

  /// Every single failure of a cluster with 30 pods and three Services a node, on every core.
  private static func whatIf(workers: Int) -> Benchmark {
    let name = "what-if-\(workers)"
    return Benchmark(name: name) {
      let setup = Stopwatch()
      var world = ScenarioRunner(
        Scenario(name: name, cluster: ClusterSpec(workers: workers, zones: 3))
      ).world
      let text = (0..<3 * workers).map { application("app-\($0)") }.joined()
      var apply = KubectlInvocation.apply((try? ManifestReader.read(text: text, file: name)) ?? [])
      world.run(&apply, for: .minutes(30))
      world.comeToRest()
      let setupSeconds = setup.wallSeconds
      let stopwatch = Stopwatch()
      let report = Analysis().run(Baseline(world))
      let count = Double(report.total)
      return figures(
        name, stopwatch,
        [
          ("nodes", .integer(Int64(workers))),
          ("pods", .integer(Int64(world.userObjects(.pod).count))),
          ("failures", .integer(Int64(report.total))),
          ("threads", .integer(Int64(Parallel.coreCount))),
          ("setupSeconds", .number(decimal(setupSeconds))),
          ("cpuSecondsPerFailure", .number(decimal(stopwatch.cpuMicroseconds / 1e6 / count))),
          ("wallSecondsPerFailure", .number(decimal(stopwatch.wallSeconds / count))),
          ("peakMemoryMiB", .integer(Int64(Stopwatch.peakMemoryMiB))),
        ])
    }
  }

  /// A Deployment of ten probed replicas, and its Service.
  private static func application(_ name: String) -> String {
    """
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: \(name)}
    spec:
      replicas: 10
      selector: {matchLabels: {app: \(name)}}
      template:
        metadata: {labels: {app: \(name)}}
        spec: {containers: [{name: web, image: "nginx:1.27", readinessProbe: {httpGet: {port: 80}}}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: \(name)}
    spec: {selector: {app: \(name)}, ports: [{port: 80}]}

    """
  }
}
