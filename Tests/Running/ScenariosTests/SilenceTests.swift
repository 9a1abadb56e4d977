import Basics
import Engine
import Foundation
import Scenarios
import TestSupport
import Testing

/// Each reason that the screen gives for doing nothing has a scenario that tries to disprove it.
struct SilenceTests {
  private static let folder = DataFile.path("Silences")
  private static let files = ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [])
    .filter { $0.hasSuffix(".yaml") }.sorted()

  @Test func everyReasonIsTried() throws {
    let roles: [ProcessRole] = [
      .kubeProxy, .scheduler, .controllerManager, .cloudControllerManager, .etcd, .apiServer,
    ]
    let targets: [Fault.Target] =
      [
        .host("a"), .disk("a"), .clock("a"), .link(from: "a", to: "b", isOneWay: false),
        .container(pod: .init(name: "a"), name: "c"),
      ] + roles.map { .process(host: "a", name: $0.name) }
    let settings: [Fault.Setting] = [
      .workerAndMaster, .twoWorkers, .etcdPeers, .standby, .etcdMachine, .loadBalancer, .other,
    ]
    let faults = targets.flatMap { target in target.effects.map { Fault(target, $0) } }
    let silences =
      faults.flatMap { settings.compactMap($0.silence) } + [
        .cordon, .cordonOfMaster, .drain, .taint,
      ]
    let tried = try Self.files.flatMap {
      try String(contentsOfFile: Self.folder + "/" + $0, encoding: .utf8).matches(
        of: /# Tries: (.*)/)
    }
    #expect(Set(silences.map(\.reason)).symmetricDifference(tried.map { String($0.1) }) == [])
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(files, takingEvery: 3))
  func theEngineDoesNotDisproveIt(file: String) throws {
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(path: Self.folder + "/" + file))
    try runner.run()
    #expect(runner.failed.map { "\($0.source): found \($0.found)" } == [])
    #expect(runner.isFinished)
  }
}
