import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Scenarios
import TestSupport
import Testing

/// Workers and masters that join and leave a running cluster.
struct NodeChangeTests {
  private static let master = Input.addMachine(ClusterSpec.Machine(name: "", role: .master))
  private static let worker = Input.addMachine(ClusterSpec.Machine(name: "", role: .worker))

  private func run(_ text: String) throws -> ScenarioRunner {
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(bytes: Array(text.utf8), file: "n.yaml"))
    try runner.run()
    #expect(runner.failed.map { "\($0.text): \($0.found)" } == [])
    #expect(runner.world.monitor.violations == [])
    return runner
  }

  private func play(_ cluster: String, _ steps: String...) throws -> ScenarioRunner {
    try run(
      "apiVersion: orrery/v1\nkind: Scenario\nmetadata: {name: nodes}\ncluster: {\(cluster)}\n"
        + "timeline:\n" + steps.map { "  - \($0)\n" }.joined())
  }

  private func nodes(_ world: World) -> [String] { world.objects(.node).map(\.metadata.name) }

  @Test func aNewWorkerTakesThePodsOfARemovedOneAndTheRecordingReplays() throws {
    let runner = try play(
      "masters: 1, workers: 1", "kubectl: create deployment web --image nginx --replicas 2",
      "until: converged", "addNode: {cpu: 8, labels: {disk: ssd}}", "until: converged",
      "removeNode: worker-1", "until: converged")
    let world = runner.world
    #expect(nodes(world) == ["master-1", "worker-2"])
    #expect(world.pods(app: "web").map(\.spec.nodeName) == ["worker-2", "worker-2"])
    let node = try #require(world.object(.node, ObjectKey(name: "worker-2"))?.node)
    #expect(node.metadata.labels["disk"] == "ssd" && node.status.capacity.cpuMilli == 8_000)
    #expect(try run(runner.recordingText).world.digest() == world.digest())
  }

  @Test(arguments: ["stacked", "external"])
  func newMastersReplaceTheFirst(etcd: String) throws {
    let world = try play(
      "masters: 1, workers: 0, etcd: \(etcd)", "addNode: master", "addNode: master",
      "until: converged",
      "expect: {etcd: {healthy: 3}}", "removeNode: master-1", "until: converged",
      "kubectl: create configmap afterwards"
    ).world
    #expect(nodes(world) == ["master-2", "master-3"])
    #expect(world.loadBalancer.backends.map(\.isUp) == [true, true])
    #expect(world.etcdMemberIDs.count == (etcd == "stacked" ? 2 : 3))
  }

  @Test func aMasterJoinsEtcdAsALearnerFirst() throws {
    var world = try play("masters: 1, workers: 0", "addNode: master").world
    _ = try world.wait(atMost: .minutes(1), for: "the member") { $0.etcdMemberIDs.count == 2 }
    #expect(world.etcdState(on: "master-1")?.voterCount == 1)
    _ = try world.wait(atMost: .minutes(1), for: "the API server") {
      $0.isAPIServerReady(on: "master-2")
    }
    #expect(world.etcdState(on: "master-1")?.voterCount == 2)
  }

  @Test func aDeadMasterIsReplacedUnderItsName() throws {
    let world = try play(
      "masters: 3, workers: 0", "fail: node/master-2", "wait: 10s", "removeNode: master-2",
      "until: converged",
      "addNode: {name: master-2, role: master}", "until: converged", "expect: {etcd: {healthy: 3}}"
    ).world
    #expect(world.etcdHosts == ["master-1", "master-3", "master-2"])
    #expect(world.activeFaults.isEmpty && world.ready("master-2") == "True")
  }

  @Test func refusalsSayWhy() throws {
    var world = try play("masters: 3, workers: 0", "fail: node/master-2", "wait: 5s").world
    func refusal(_ input: Input) -> String {
      do { try world.apply(input) } catch { return error.message }
      return ""
    }
    #expect(refusal(.removeMachine(name: "master-1")).hasPrefix("etcd would lose its quorum"))
    #expect(refusal(.removeMachine(name: "lb-1")) == "only workers and masters can be removed")
    #expect(refusal(.addMachine(.init(name: "master-1", role: .worker))).contains("already"))
    #expect(refusal(.addMachine(.init(name: "A_b", role: .worker))).hasPrefix("invalid name"))
    #expect(
      (4...8).map { _ in refusal(Self.master) } == ["", "", "", "", "the limit is 7 masters"])
    world = World(ClusterSpec(masters: 1))
    #expect(refusal(.removeMachine(name: "master-1")).contains("last master"))
  }

  @Test func aRewindUndoesTheChanges() throws {
    var timeline = Timeline(try play("masters: 1, workers: 1", "wait: 1s").world)
    let start = timeline.now
    timeline.advance(to: start + .seconds(1))
    for input in [Self.master, .removeMachine(name: "worker-1")] { try timeline.apply(input) }
    timeline.advance(to: start + .seconds(30))
    let digest = timeline.world.digest()
    #expect(timeline.world.observe().nodes.map(\.name) == ["master-1", "master-2"])
    timeline.rewind(to: start)
    #expect(timeline.world.observe().nodes.map(\.name) == ["master-1", "worker-1"])
    timeline.advance(to: start + .seconds(30))
    #expect(timeline.world.digest() == digest)
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: 1...6 as ClosedRange<UInt64>)
  func randomChangesAndFaultsConverge(seed: UInt64) throws {
    var world = try play("masters: 3, workers: 1, seed: \(seed)", "wait: 1s").world
    var random = PRNG(seed: seed, stream: 1)
    var observation = world.observe()
    for _ in 0..<20 {
      let name = observation.nodes[random.index(below: observation.nodes.count)].name
      let inputs: [Input] = [
        Self.master, Self.worker, .removeMachine(name: name), .removeMachine(name: name),
        .fail(Fault(.host(name))), .kill(host: name, process: "etcd"), .healAll,
      ]
      _ = try? world.apply(inputs[random.index(below: inputs.count)])
      world.advance(to: world.now + .milliseconds(random.index(below: 8_000)))
      world.update(&observation)
      #expect(observation.nodes.map(\.name) == world.observe().nodes.map(\.name))
    }
    try world.apply(.healAll)
    world.converge(deadline: world.now + .minutes(6))
    #expect(world.convergence().missing == [])
    #expect(world.monitor.violations == [])
    #expect(nodes(world) == world.observe().nodes.map(\.name).sorted())
    #expect(world.etcdMemberIDs.count == world.masterHosts.count)
  }
}
