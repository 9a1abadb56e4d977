import Engine
import Fuzzing
import TestSupport
import Testing

/// In a quiet cluster, each object that lacks what its spec asks for has a reason, and Why gives it.
struct ReasonTests {
  @Test(.enabled(if: Repository.playsLongTests))
  func everyShortfallHasAReasonOnAnySeed() async {
    let results = await overSeeds(Repository.anySeeds(12, cutTo: 3)) {
      ReasonFuzzer(seed: $0).run()
    }
    for result in results { #expect(result.isGood, "\(result.text)") }
    #expect(results.map(\.checked).reduce(0, +) > results.count)
  }

  #if PlantedBugs
    @Test(
      .enabled(if: Repository.playsLongTests),
      arguments: [
        (PlantedBug.statefulSetGivesNoReason, 1 as UInt64, "has no reason"),
        (.whyOmitsIntendedWaits, 1, "waits as asked, but Why does not say"),
      ])
    func aPlantedBugIsFound(bug: PlantedBug, seed: UInt64, words: String) {
      var world = World(ReasonFuzzer.cluster(seed: seed))
      world.plant(bug)
      let result = ReasonFuzzer(world).run()
      #expect(result.violations.contains { $0.contains(words) }, "\(result.text)")
    }
  #endif
}
