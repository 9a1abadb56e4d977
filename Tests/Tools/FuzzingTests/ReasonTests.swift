import Engine
import Fuzzing
import TestSupport
import Testing

/// In a quiet cluster, each object that lacks what its spec asks for has a reason, and Why gives it.
struct ReasonTests {
  @Test(.enabled(if: Repository.playsLongTests))
  func everyShortfallHasAReasonOnAnySeed() async {
    let results = await overSeeds(Repository.anySeeds(30, cutTo: 6)) {
      ReasonFuzzer(seed: $0).run()
    }
    for result in results { #expect(result.isGood, "\(result.text)") }
    #expect(results.map(\.checked).reduce(0, +) > results.count)
  }

  #if PlantedBugs
    @Test(
      .enabled(if: Repository.playsLongTests),
      arguments: [
        (PlantedBug.statefulSetGivesNoReason, "has no reason"),
        (.whyOmitsIntendedWaits, "waits as asked, but Why does not say"),
      ])
    func aPlantedBugIsFound(bug: PlantedBug, words: String) {
      let isFound = (1...40 as ClosedRange<UInt64>).contains { seed in
        var world = World(ReasonFuzzer.cluster(seed: seed))
        world.plant(bug)
        return ReasonFuzzer(world).run().violations.contains { $0.contains(words) }
      }
      #expect(isFound)
    }
  #endif
}
