import Basics
import Engine
import KubeAPI
import Scenarios
import TestSupport
import Testing

@testable import Lessons

struct RoleJudgeTests {
  private func run(_ steps: String, cluster: String, in world: World? = nil) throws -> World {
    let text =
      "apiVersion: orrery/v1\nkind: Scenario\ncluster: {machines: [\(cluster)]}\ntimeline:\n"
      + steps
    let scenario = try ScenarioReader.read(bytes: Array(text.utf8), file: "a.yaml")
    var runner = world.map { ScenarioRunner(scenario, world: $0) } ?? ScenarioRunner(scenario)
    try runner.run()
    return runner.world
  }

  /// The real scheduler is the oracle: with every other node cordoned, it uses a node or does not.
  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(1...8, cutTo: 2))
  func theJudgeAcceptsExactlyTheNodesThatTheSchedulerWouldUse(seed: UInt64) throws {
    var chance = PRNG(seed: seed)
    func sometimes(_ text: String) -> String { chance.below(3) == 0 ? text : "" }
    let workers = (1...5).map { number in
      "{name: worker-\(number), cpu: \(2 + chance.below(4)), labels: {disk: ssd\(sometimes("x"))}"
        + sometimes(", taints: ['gpu=yes:NoSchedule']") + sometimes(", cordoned: true") + "}"
    }
    let cluster = (["{name: master-1, role: master}"] + workers).joined(separator: ", ")
    let spec =
      "containers: [{name: db, image: redis, resources: {requests: {cpu: \(1 + chance.below(3))}}}]"
      + sometimes(", tolerations: [{operator: Exists, key: gpu}]") + ", nodeSelector: {disk: ssd}"
    let world = try run(
      """
      - takeOver: scheduler
      - wait: 3s
      - apply: {apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {\(spec)}}
      """, cluster: cluster)
    let moves = Duty.next(for: .scheduler, in: world, nodes: []).moves
    #expect(moves.count == 6)
    for move in moves {
      let others = moves.map(\.label).filter { $0 != move.label }.joined(separator: " ")
      let after = try run(
        "- kubectl: cordon \(others)\n- handBack: scheduler\n- wait: 15s", cluster: cluster,
        in: world)
      let node = after.object(.pod, ObjectKey(namespace: "default", name: "db"))?.pod?.spec.nodeName
      #expect(
        RoleJudge(.scheduler, in: world).verdict(on: move)?.isRight == (node == move.label),
        "\(move.label)")
    }
  }
}
