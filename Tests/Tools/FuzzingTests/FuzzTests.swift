import Basics
import Engine
import Fuzzing
import Scenarios
import TestSupport
import Testing

/// Random faults on random clusters break no invariant, and everything converges after healing.
/// `orrery fuzz` does the same for any number of seeds.
struct FuzzTests {
  @Test(.enabled(if: Repository.playsLongTests)) func nothingBreaksOnAnySeed() async {
    let results = await overSeeds(Repository.anySeeds(12, cutTo: 2)) {
      Fuzzer(seed: $0, span: .minutes(4)).run()
    }
    for result in results { #expect(result.isGood, "\(result.text)") }
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func nothingBreaksInTurnsOnAnySeed() async {
    let results = await overSeeds(Repository.anySeeds(6, cutTo: 2)) {
      Fuzzer(seed: $0, span: .minutes(4), takesTurns: true).run()
    }
    for result in results { #expect(result.isGood, "\(result.text)") }
  }

  static let regressions: [UInt64] = [
    // A timer on a drifting clock must not fire a microsecond early, or it is re-armed in an
    // endless loop.
    1, 2, 8,
    // A stream's progress notification must not be applied to watches that have ended.
    1001, 1005, 1038,
  ]

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(regressions, takingEvery: 3))
  func onceWrong(_ seed: UInt64) {
    let result = Fuzzer(seed: seed, span: .minutes(10)).run()
    #expect(result.isGood, "\(result.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func sameSeedSameRun() {
    let one = Fuzzer(seed: 77, span: .minutes(2)).run()
    let two = Fuzzer(seed: 77, span: .minutes(2)).run()
    #expect(one.digest == two.digest)
    #expect(one.scenario.text == two.scenario.text)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aFuzzFailureShrinksToAScenarioThatStillFails()
    throws
  {
    // With no time to recover, some faults leave the cluster unconverged.
    let result = Fuzzer(seed: 2, span: .seconds(60), recovery: .zero).run()
    try #require(!result.isGood, "\(result.scenario.text)")
    #expect(try play(result.scenario.text).world.digest().hexadecimal == result.digest)
    let shrunk = try #require(result.scenario.shrunk())
    #expect((1...2).contains(shrunk.inputCount) && result.scenario.inputCount > 3, "\(shrunk.text)")
    let subjects = try [result.scenario, shrunk].map { scenario in
      try play(scenario.text).failed.map { $0.found.split(separator: " ").prefix(2) }
    }
    #expect(subjects[0].count == 1 && subjects[0] == subjects[1])
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aScenarioGoesOnAfterAnApplyThatFails() throws
  {
    let result = Fuzzer(seed: 29369, span: .seconds(70)).run()
    let runner = try play(result.scenario.text)
    #expect(
      runner.entries.contains {
        if case .act(let act) = $0 { act.text == "apply" && act.exitCode == 1 } else { false }
      })
    #expect(runner.isFinished && runner.world.digest().hexadecimal == result.digest)
  }

  /// The first seed whose scenario has each of these inputs passes, and its scenario repeats it.
  @Test(.enabled(if: Repository.playsLongTests))
  func directWritesPinnedPodsRestoresAndNodeEditsRaiseNoAlarm() throws {
    var inputs = ["--prefix", "nodeName:", "zlib", "sed -i"]
    for seed in 1...20 as ClosedRange<UInt64> where !inputs.isEmpty {
      let result = Fuzzer(seed: seed, span: .minutes(2)).run()
      #expect(result.isGood, "\(result.text)")
      let text = result.scenario.text
      guard inputs.contains(where: { text.contains($0) }) else { continue }
      inputs.removeAll(where: { text.contains($0) })
      #expect(result.scenario.replayProblem(endingIn: result.digest) == nil, "seed \(seed)")
    }
    #expect(inputs == [])
  }
}

func play(_ text: String) throws -> ScenarioRunner {
  var runner = ScenarioRunner(try ScenarioReader.read(bytes: Array(text.utf8), file: "fuzz.yaml"))
  try runner.run()
  return runner
}
