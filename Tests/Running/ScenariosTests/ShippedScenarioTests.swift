import Engine
import Scenarios
import TestSupport
import Testing

/// The scenario files beside these tests, as they ship.
struct ShippedScenarioTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["lose-a-worker.yaml", "lose-the-leader.yaml"])
  func holds(_ file: String) throws {
    var runner = ScenarioRunner(sharingBoot: try ScenarioReader.read(path: DataFile.path(file)))
    try runner.run()
    for outcome in runner.failed {
      Issue.record("\(outcome.source): \(outcome.text): found \(outcome.found)")
    }
    #expect(runner.isFinished)
    #expect(runner.outcomes.count > 10)
    #expect(runner.world.invariantProblems() == [])
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "rbac", "validation", "priority", "quota", "pod-security", "node-authorizer",
      "masters-request",
    ])
  func holdsForAccess(_ name: String) throws { try holdsForEtcd("Access/\(name).yaml") }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "behavior", "encryption", "files", "logs-and-exec", "workstation", "image-settings",
    ])
  func holdsForContainers(_ name: String) throws { try holdsForEtcd("Containers/\(name).yaml") }

  @Test func anIngressRewritesPaths() throws { try holdsForEtcd("Network/rewrite.yaml") }

  @Test func aLostCloudCallTimesOut() throws { try holdsForEtcd("cloud-call-times-out.yaml") }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["etcd-disaster.yaml", "etcd-restore.yaml", "replace-a-member.yaml"])
  func holdsForEtcd(_ file: String) throws {
    var runner = ScenarioRunner(sharingBoot: try ScenarioReader.read(path: DataFile.path(file)))
    try runner.run()
    for outcome in runner.failed {
      Issue.record("\(outcome.source): \(outcome.text): found \(outcome.found)")
    }
    let isFinished = runner.isFinished
    #expect(isFinished)
    let violations = runner.world.monitor.violations
    #expect(violations.isEmpty)
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }
}
