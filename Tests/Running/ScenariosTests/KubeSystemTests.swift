import Engine
import Scenarios
import TestSupport
import Testing

struct KubeSystemTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "static-pods", "addons", "disk-pressure", "memory-pressure", "create-static-pod",
      "static-pod-life", "edited-node", "node-tools", "health-endpoints", "etcd-health-reads",
      "component-probes", "rejected-pods", "etcd-peers", "host-paths",
      "apiserver-without-etcd", "apiserver-without-quorum",
    ])
  func scenarioHolds(_ name: String) throws {
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(path: DataFile.path("KubeSystem/\(name).yaml")))
    try runner.run()
    #expect(runner.failed.map { "\($0.source): found \($0.found)" } == [])
    #expect(runner.isFinished)
    #expect(runner.world.monitor.violations.isEmpty)
  }
}
