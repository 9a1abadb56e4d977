import Basics
import Scenarios
import Testing

/// Random faults on random clusters break no invariant, and everything converges after healing.
/// `orrery fuzz` does the same for any number of seeds.
struct FuzzTests {
  @Test func twentyFourSeeds() async {
    let results = await overSeeds(1...24) { Fuzzer(seed: $0, span: .minutes(4)).run() }
    for result in results { #expect(result.isGood, "\(result.text)") }
  }

  /// Regression seeds.
  @Test(
    arguments: [
      // A timer on a drifting clock must not fire a microsecond early, or it is re-armed in an
      // endless loop.
      1, 2, 8,
      // A stream's progress notification must not be applied to watches that have ended.
      1001, 1005, 1038,
    ] as [UInt64])
  func onceWrong(_ seed: UInt64) {
    let result = Fuzzer(seed: seed, span: .minutes(10)).run()
    #expect(result.isGood, "\(result.text)")
  }

  @Test func sameSeedSameRun() {
    let one = Fuzzer(seed: 77, span: .minutes(2)).run()
    let two = Fuzzer(seed: 77, span: .minutes(2)).run()
    #expect(one.digest == two.digest)
    #expect(one.scenario.text == two.scenario.text)
  }
}
