import Engine
import Scenarios
import TestSupport
import Testing

struct ControlPlaneTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "balancer", "elections", "etcd-servers", "external-readiness", "own-zones", "pod-choice",
      "restore", "settings", "tokens", "zones",
    ])
  func itFollowsTheSource(_ name: String) throws {
    let scenario = try ScenarioReader.read(path: DataFile.path("ControlPlane/\(name).yaml"))
    var runner = ScenarioRunner(sharingBoot: scenario)
    try runner.run()
    let isFinished = runner.isFinished
    #expect(runner.failed.map { "\($0.source): found \($0.found)" } == [])
    #expect(isFinished)
    #expect(runner.world.monitor.violations.map(\.evidence) == [])
  }
}
