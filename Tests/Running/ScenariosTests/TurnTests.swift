import Basics
import Engine
import KubeAPI
import Scenarios
import Testing

/// A cluster whose components take turns.
struct TurnTests {
  private static func play(_ steps: [String], turns: Bool = true) throws -> ScenarioRunner {
    let runner = try ReplayTests.play(
      "apiVersion: orrery/v1\nkind: Scenario\ncluster: {masters: 1, workers: 2, turns: \(turns)}\n"
        + "timeline:\n" + steps.map { "- \($0)\n" }.joined())
    try #require(runner.failed.map(\.found) == [])
    return runner
  }

  private static let shop = [
    "until: converged", "kubectl: create deployment shop --image=nginx --replicas=6",
  ]

  /// The pods at the first moment at which one has a node.
  private func podsAtFirstBinding(turns: Bool) throws -> Int {
    var world = try Self.play(Self.shop, turns: turns).world
    world.advance(to: world.now + .seconds(2), every: .microseconds(500)) {
      $0.userObjects(.pod).contains { $0.pod?.spec.nodeName.isEmpty == false }
    }
    return world.userObjects(.pod).count
  }

  @Test func theSchedulerWaitsUntilAllPodsExist() throws {
    #expect(try podsAtFirstBinding(turns: true) == 6)
    #expect(try podsAtFirstBinding(turns: false) < 6)
  }

  @Test func aRecordingKeepsItsTurns() throws {
    let runner = try Self.play(Self.shop + ["until: converged"])
    let preamble = Recording(runner.world.spec).preamble(name: "turns")
    #expect(preamble.contains("\"turns\":true"))
    #expect(!Recording(ClusterSpec()).preamble(name: "plain").contains("turns"))
  }

  /// Stops the controller manager in the middle of the ReplicaSet controller's turn, so that its call
  /// is never answered. Returns whether the pods that it has created get nodes.
  private func schedulerGoesOn(bug: PlantedBug? = nil) throws -> Bool {
    var world = try Self.play(Self.shop).world
    if let bug { world.plant(bug) }
    world.advance(to: world.now + .seconds(2), every: .microseconds(100)) {
      !$0.userObjects(.pod).isEmpty
    }
    try world.apply(
      .fail(Fault(.process(host: "master-1", name: "kube-controller-manager"), .pause)))
    world.advance(to: world.now + .seconds(1))
    return world.userObjects(.pod).allSatisfy { $0.pod?.spec.nodeName.isEmpty == false }
  }

  @Test func aStuckActorStopsNoOther() throws {
    #expect(try schedulerGoesOn())
    #if PlantedBugs
      #expect(try !schedulerGoesOn(bug: .turnHasNoLimit))
    #endif
  }

  @Test(arguments: ["deployment", "statefulset"])
  func aClusterWithAnUncountedLossHasNotConverged(kind: String) throws {
    let manifest = """
      {apiVersion: apps/v1, kind: \(kind == "deployment" ? "Deployment" : "StatefulSet"), \
      metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, \
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: nginx}]}}}}
      """
    var world = try Self.play(["until: converged", "apply: [\(manifest)]", "until: converged"])
      .world
    try world.apply(
      .fail(Fault(.process(host: "master-1", name: "kube-controller-manager"), .pause)))
    let pod = try #require(world.userObjects(.pod).first)
    try world.apply(.request(APIRequest(.delete, .pod, namespace: "default", name: pod.key.name)))
    world.advance(to: world.now + .seconds(5))
    #expect(world.workloadsWithUncountedLoss.count == 1)
  }
}
