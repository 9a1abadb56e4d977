import Basics
import Engine
import Foundation
import Inspection
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session
@testable import Story
@testable import StoryPlayback

/// What a viewer is told who makes each move of a story, and then lets the guided pace run.
private struct Viewing {
  private(set) var lines: [String] = []
  private var console: Console
  private var toldSteps: Set<TraceID> = []
  private var isEndingShown = false

  init(_ story: KeyStory, slowness: UInt64, holdsClock: Bool = true) throws {
    let start = Console.Start(cluster: story.cluster)
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    console = story.isOpening ? Console(opening: start) : Console.atRest(start)
    console.keepFiles(in: folder.url)
    for (number, move) in story.moves.enumerated() {
      // The same key must come at the same time.
      if number > 0 { console.enter("goto \(20 * number)m") }
      console.make(move)
      // A copy that has looked ahead during the pause would hide a slow machine.
      console.edit {
        $0.session.story.copy = nil
        $0.session.story.earlier = nil
        $0.session.story.chartKeeper = nil
        $0.session.story.isLooking = false
        $0.session.story.neverHoldsClock = !holdsClock
        $0.run([.toggleRun])
      }
      watch(on: Machine(slowness: slowness))
      console.edit { $0.run([.pause]) }
    }
  }

  private mutating func watch(on machine: Machine) {
    var running = console
    running.run(on: machine) { app in
      let session = app.session
      note(session)
      if case .unknown = session.storyStatus.forecast.nextStep { return true }
      return session.isLookingAhead || session.storyStatus.forecast.nextStep.entry?.matters == true
        || session.storyStatus.forecast.recoveryTime != nil
        || session.storyStatus.guided?.tempo.showsNews == true || !session.story.isStoryOver
    }
    console = running
  }

  private mutating func note(_ session: ClusterSession) {
    for entry in session.story.pace?.entriesShown ?? []
    where toldSteps.insert(entry.step.id).inserted {
      lines.append("\(entry.step.at.clock) \(entry.step.caption.text)")
    }
    if case .quiet(let span) = session.storyStatus.forecast.nextStep, span < NextStep.horizon {
      lines.append("NEXT has given up")
    }
    let ending = session.storyStatus.ending
    defer { isEndingShown = ending != nil }
    guard let ending, !isEndingShown else { return }
    let delay = session.timeline.now - (session.storyStatus.guided?.step?.at ?? .zero)
    lines += [
      delay < .seconds(1) ? "with the last step:" : "later:", "Cost: " + Cost(of: ending).text,
    ]
  }
}

@Suite(.enabled(if: Repository.playsLongTests))
struct SlowMachineTests {
  @Test(arguments: Repository.sweep(MainStories.names.filter(isChosen), takingEvery: 4))
  func aTenthOfTheBudgetTellsTheSame(name: String) throws {
    let story = try #require(MainStories.story(name, seed: 1))
    let fast = try Viewing(story, slowness: 1).lines
    let slow = try Viewing(story, slowness: 10).lines
    #expect(slow == fast)
    #expect(fast.contains { $0.hasPrefix("Cost: ") }, "\(fast)")
    #expect(!fast.contains("NEXT has given up"))
  }

  @Test func aClockThatRunsOnWhileTheCopyLooksIsFound() throws {
    let isFound = try ["only-master", "two-masters", "worker-power", "scale"].contains { name in
      let story = try #require(MainStories.story(name, seed: 1))
      let fast = try Viewing(story, slowness: 1).lines
      return try Viewing(story, slowness: 10, holdsClock: false).lines != fast
    }
    #expect(isFound)
  }
}
