import Basics
import Engine
import Foundation
import KubeAPI
import Kubectl
import Manifests
import Scenarios
import TestSupport
import Testing

/// The shipped examples, and the scenario and manifest files beside these tests.
enum DataFile {
  static func path(_ name: String) -> String {
    let example = Repository.path("Sources/Examples/" + name)
    if FileManager.default.fileExists(atPath: example) { return example }
    return Repository.path("Tests/Running/ScenariosTests/Data/" + name)
  }

  static func manifests(_ name: String) throws -> [ManifestDocument] {
    try ManifestReader.read(path: path(name))
  }
}

extension World {
  /// A converged cluster with this seed that runs the shop application.
  static func withShop(
    _ manifests: [ManifestDocument], masters: Int = 3, workers: Int = 3, seed: UInt64
  ) throws -> World {
    var world = World(ClusterSpec(masters: masters, workers: workers, seed: seed))
    world.powerOn()
    guard world.converge(deadline: world.now + .minutes(5)) else {
      throw LabProblem("seed \(seed): never booted: \(world.convergence().missing)")
    }
    var apply = KubectlInvocation.apply(manifests)
    world.run(&apply, for: .minutes(1))
    guard apply.exitCode == 0 else { throw LabProblem("seed \(seed): \(apply.errorOutput)") }
    guard world.converge(deadline: world.now + .minutes(10)) else {
      throw LabProblem("seed \(seed): never converged: \(world.convergence().missing)")
    }
    return world
  }

  /// Runs kubectl to completion. Returns its output and exit code, which is nil if `span` runs out.
  mutating func kubectl(
    _ line: String, for span: Span = .minutes(2)
  ) -> (exitCode: Int32?, text: String) {
    var invocation = KubectlInvocation(line: line)
    run(&invocation, for: span)
    return (invocation.exitCode, invocation.output + invocation.errorOutput)
  }

  /// Advances until `condition` holds, and returns the elapsed time.
  mutating func wait(
    atMost span: Span, every interval: Span = .milliseconds(10), for what: String,
    until condition: (World) -> Bool
  ) throws -> Span {
    let start = now
    guard advance(to: now + span, every: interval, until: condition) else {
      throw LabProblem("seed \(spec.seed): \(what) did not come within \(span.seconds) s")
    }
    return now - start
  }

  func pods(app: String, namespace: String = "default") -> [Pod] {
    objects(.pod).compactMap(\.pod).filter {
      $0.metadata.labels["app"] == app && $0.metadata.namespace == namespace
    }
  }

  func ready(_ node: String) -> String {
    object(.node, ObjectKey(name: node))?.node?.status.conditions["Ready"]?.status ?? ""
  }

  func readyEndpoints(_ service: String) -> Int {
    objects(.endpointSlice).compactMap(\.endpointSlice)
      .filter { $0.metadata.labels["kubernetes.io/service-name"] == service }
      .reduce(0) { $0 + $1.endpoints.count { $0.ready ?? true } }
  }

  /// Invariants that were violated or never checked. Rules from `quotasKept` on may go unchecked,
  /// because they need kinds that these clusters lack.
  func invariantProblems() -> [String] {
    monitor.violations.map { "\($0.rule.rawValue): \($0.evidence) at \($0.at.seconds) s" }
      + zip(InvariantMonitor.Rule.allCases, monitor.checks).prefix { $0.0 != .quotasKept }
      .filter { $1 == 0 }.map {
        "\($0.0.rawValue) was never checked"
      }
  }
}

struct LabProblem: Error, CustomStringConvertible {
  let description: String
  init(_ description: String) { self.description = description }
}

/// A running pod's identity, and the state that must not change during a control plane failure.
struct Incarnation: Equatable {
  let uid: UID
  let node: String
  let ip: String
  let restarts: Int

  static func all(_ pods: [Pod]) -> [Incarnation] {
    pods.map {
      Incarnation(
        uid: $0.metadata.uid, node: $0.spec.nodeName, ip: $0.status.podIP,
        restarts: PodSummary($0).restarts)
    }
  }
}

/// Lowest, median and highest of some spans, in seconds.
struct Figures: CustomStringConvertible {
  let lowest: Double
  let median: Double
  let highest: Double

  init(_ spans: [Span]) {
    let sorted = spans.map(\.seconds).sorted()
    lowest = sorted.first ?? 0
    median = sorted.isEmpty ? 0 : sorted[sorted.count / 2]
    highest = sorted.last ?? 0
  }

  var description: String {
    String(format: "%.2f s (%.2f to %.2f)", median, lowest, highest)
  }
}

/// How often each rule was checked, over many worlds.
func checkTable(_ checks: [[Int]]) -> String {
  InvariantMonitor.Rule.allCases.enumerated().map { index, rule in
    "  \(rule.rawValue): \(checks.reduce(0) { $0 + $1[index] }) checks"
  }.joined(separator: "\n")
}
