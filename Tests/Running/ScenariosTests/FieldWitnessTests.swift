import Basics
import Engine
import Foundation
import KubeAPI
import Scenarios
import TestSupport
import Testing

/// Every field that `field-support.txt` marks as acting makes a difference.
struct FieldWitnessTests {
  private static let cluster = Result {
    var runner = ScenarioRunner(
      try ScenarioReader.read(path: DataFile.path("Witnesses/cluster.yaml")))
    try runner.run()
    if let failure = runner.failed.first { throw LabProblem(failure.found) }
    return runner.world
  }

  /// `ORRERY_WITNESSES` may list beginnings of `FILE:NAME`, separated by commas.
  private static func chosen() throws -> [Witness] {
    let names = ProcessInfo.processInfo.environment["ORRERY_WITNESSES"]?.split(separator: ",")
    return try Witness.all().filter { names?.contains(where: $0.testDescription.hasPrefix) ?? true }
  }

  @Test func theActingFieldsAreThoseWithAWitness() throws {
    let witnessed = Set(try Witness.all().flatMap { try $0.variations().flatMap(\.fields) })
    let acting = Set(FieldSupport.table.sortedKeys.filter { FieldSupport.table[$0] == .actedOn })
    let (lacking, unmarked) = (acting.subtracting(witnessed), witnessed.subtracting(acting))
    #expect(lacking.sorted() == [])
    #expect(unmarked.sorted() == [])
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: try chosen())
  func eachFieldChangesAnObservation(witness: Witness) throws {
    var usual = ScenarioRunner(try witness.scenario(), world: try Self.cluster.get())
    var worlds: [World] = []
    while !usual.isFinished {
      worlds.append(usual.world)
      try usual.runNext()
    }
    let failures = usual.failed.map { "\($0.text): \($0.found)" }
    try #require(failures == [])
    #expect(usual.world.monitor.violations.map(\.evidence) == [])
    for variation in try witness.variations() {
      guard let flaw = try flaw(of: variation, in: witness, from: worlds[variation.step])
      else { continue }
      Issue.record("\(variation.name) has no witness: \(flaw)")
    }
  }

  /// Nil if the changed object is accepted and an observation then fails.
  private func flaw(of variation: Witness.Variation, in witness: Witness, from world: World) throws
    -> String?
  {
    var runner = ScenarioRunner(try witness.scenario(with: variation), world: world)
    for step in witness.steps[variation.step...] {
      try runner.runNext()
      guard let failure = runner.failed.first else { continue }
      var isRefused = step["until"] != nil
      if Witness.object(in: step) != nil, case .act(let act)? = runner.entries.dropLast().last {
        isRefused = act.exitCode != 0
      }
      return isRefused || failure.found.contains("[orrery] not simulated") ? failure.found : nil
    }
    return "every observation still holds"
  }
}
