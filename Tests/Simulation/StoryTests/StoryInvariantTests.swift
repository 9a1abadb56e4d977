import Basics
import Engine
import Inspection
import Testing

@testable import Story

/// Each test plants a broken value, which an assertion must stop.
@Suite struct StoryInvariantTests {
  static func step(_ kind: Step.Kind = .createsPod, at record: UInt64) -> Step {
    Step(kind, by: .user, record: TraceID(record), at: .zero + .seconds(Int(record)))
  }

  @Test func onlyLikeStepsMerge() async {
    await #expect(processExitsWith: .failure) {
      var step = StoryInvariantTests.step(at: 1)
      step.merge(StoryInvariantTests.step(.deletesPod, at: 2))
    }
  }

  @Test func membersAreInTheOrderOfTheTrace() async {
    #expect(Step(merging: [Self.step(at: 1), Self.step(at: 2)]).id == TraceID(2))
    await #expect(processExitsWith: .failure) {
      _ = Step(merging: [StoryInvariantTests.step(at: 2), StoryInvariantTests.step(at: 1)])
    }
  }

  @Test func aFrameShowsTheEndOfItsStep() async {
    await #expect(processExitsWith: .failure) {
      _ = Storyteller.Entry(members: [StoryInvariantTests.step(at: 2)], quietUntil: .zero)
    }
  }

  @Test func onlyBarsHaveAnExtent() async {
    await #expect(processExitsWith: .failure) { _ = Extent(of: []) }
  }
}
