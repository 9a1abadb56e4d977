import Branching
import Engine
import TestSupport
import Testing

@testable import ScreenSweep

@Suite(.enabled(if: Repository.playsLongTests)) struct FrameCheckTests {
  private static let application = try? GeneratedStory.application(variant: 1)

  private func failures(planting bug: PlantedBug?) throws -> [String] {
    var world = try #require(Self.application).world
    if let bug { world.plant(bug) }
    let story = GeneratedStory(typing: ["scale replicaset cart --replicas=3"], in: Timeline(world))
    return FrameChecks.failures(of: story, seed: 1)
  }

  @Test func aStoryOnThreeMastersPasses() throws { #expect(try failures(planting: nil) == []) }

  #if PlantedBugs
    @Test(arguments: [
      (PlantedBug.layoutFollowsStory, "has moved, at"),
      (.selectedMasterUnmarked, "is selected and not marked"),
      (.arrowsNeverGoUp, "the arrows do not reach"), (.selectingMovesClock, "has moved the clock"),
    ])
    func aPlantedBugFailsItsCheck(bug: PlantedBug, words: String) throws {
      let failures = try failures(planting: bug)
      #expect(failures.contains { $0.contains(words) }, "\(failures)")
    }
  #endif
}
