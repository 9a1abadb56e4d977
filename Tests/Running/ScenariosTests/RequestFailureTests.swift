import Basics
import Engine
import Foundation
import KubeAPI
import Kubectl
import Scenarios
import TestSupport
import Testing

/// What kubectl sees of a control plane that is partly down.
struct RequestFailureTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["without-etcd", "without-a-server", "own-connections", "paused-etcd"])
  func holds(_ name: String) throws {
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(path: DataFile.path("Requests/\(name).yaml")))
    try runner.run()
    #expect(runner.failed.map { "\($0.source): \($0.text): found \($0.found)" } == [])
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }

  @Test func aHandshakeEndsWhenThePausedServerContinues() throws {
    var world = try expectPasses("- {fail: process/master-1/kube-apiserver, how: pause}").world
    var command = KubectlDriver(KubectlInvocation(line: "get nodes -s master-1:6443"))
    command.pump(&world)
    world.advance(to: world.now + .seconds(3))
    try world.apply(.healAll)
    world.advance(to: world.now + .seconds(1))
    command.pump(&world)
    #expect(command.invocation.output.contains("worker-1"))
  }

  @Test func aListAfterAPlainRestoreComesFromTheStaleCache() throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try expectPasses(
      """
      - etcdctl: snapshot save \(folder.url.path)/backup.db
      - kubectl: create configmap lost
      - wait: 60s
      - etcdutl: snapshot restore \(folder.url.path)/backup.db
      - wait: 15s
      - {kubectl: get nodes, output: master-1}
      - {kubectl: get configmaps, output: lost}
      - {kubectl: get configmap lost, exitCode: 1, output: not found}
      """)
  }

  struct Outage: Sendable {
    let cluster: String
    let target: String
  }

  /// Every machine and process but the load balancer, of which there is only one.
  static var outages: [Outage] {
    var all: [Outage] = []
    for masters in [3, 5] {
      for isStacked in [true, false] {
        let world = World(
          ClusterSpec(masters: masters, workers: 1, etcd: isStacked ? .stacked : .external))
        let cluster = "masters: \(masters), workers: 1, etcd: \(isStacked ? "stacked" : "external")"
        for host in world.hosts where host.isInCluster && host.role != .loadBalancer {
          let processes = host.processes.map {
            "process/\(host.name)/\(world.processes[$0].role.name)"
          }
          all += (["node/" + host.name] + processes).map { Outage(cluster: cluster, target: $0) }
        }
      }
    }
    return all
  }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: Repository.sweep(outages, takingEvery: 19))
  func twentyWritesSucceedAMinuteAfterAnyOneThingStops(_ outage: Outage) throws {
    let writes = (1...20).map { "- {kubectl: create configmap map-\($0), timeout: 2s}\n" }
    try expectPasses(
      "- until: converged\n- fail: \(outage.target)\n- wait: 1m\n" + writes.joined(),
      cluster: outage.cluster)
  }
}
