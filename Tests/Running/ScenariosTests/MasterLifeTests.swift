import Engine
import Scenarios
import TestSupport
import Testing

struct MasterLifeTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["leases", "certificates", "members", "different-snapshots"])
  func aMasterBehavesAsARealOne(_ name: String) throws {
    let scenario = try ScenarioReader.read(path: DataFile.path("MasterLife/\(name).yaml"))
    var runner = ScenarioRunner(sharingBoot: scenario)
    try runner.run()
    let isFinished = runner.isFinished
    #expect(runner.failed.map { "\($0.source): found \($0.found)" } == [])
    #expect(isFinished)
    #expect(runner.world.monitor.violations.map(\.evidence) == [])
  }
}
