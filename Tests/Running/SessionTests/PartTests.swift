import Basics
import Branching
import Engine
import SessionSupport
import Story
import TestSupport
import Testing

@testable import Session
@testable import SessionInterface

/// Each part of a session, without the others.
struct PartTests {
  private static let cluster = ClusterSession.booted(ClusterSpec(masters: 1, workers: 2)).timeline
  private static let powerCut = Input.fail(Fault(.host("worker-2")))

  @Test func aSlowClockLosesNoFractionOfAMicrosecond() throws {
    var clock = SessionClock(speed: try #require(Speed("1/1000")), isRunning: true)
    let allowances = (0..<10).map { _ in clock.takeAllowance(after: 300).microseconds }
    #expect(allowances.reduce(0, +) == 3)
  }

  @Test func aClockCarriesOverOneTurnAtMost() {
    var clock = SessionClock(speed: .real, isRunning: true)
    clock.carryOver(.minutes(1))
    #expect(clock.takeAllowance(after: 0) == .milliseconds(250))
    #expect(clock.takeAllowance(after: 0) == .zero)
  }

  @Test func aSeekPausesTheClockAndAToggleStopsIt() {
    var clock = SessionClock(speed: .real, isRunning: true)
    clock.begin(.time(.zero + .seconds(5)))
    #expect(!clock.isRunning && clock.seek != nil)
    clock.toggle()
    #expect(!clock.isRunning && clock.seek == nil)
    clock.toggle()
    #expect(clock.isRunning)
  }

  @Test func aWatchedOpeningSlowsDownBeforeItApplies() {
    var timeline = Timeline(.poweredOn(ClusterSpec(masters: 1, workers: 1)))
    var opening = Opening(Setup(manifests: [], isFast: true, showsApply: true))
    var reached: [Opening.Milestone] = []
    while opening.setup != nil {
      timeline.advance(to: timeline.now + .milliseconds(100))
      reached += opening.poll(&timeline)
    }
    #expect(reached == [.slowedDown, .applied, .ended(wasFast: false, problem: nil)])
    #expect(opening.openedAt == timeline.now && opening.includes(.zero + .seconds(1)))
  }

  @Test func aBranchHasOnlyTheBookmarksFromBeforeItsFork() throws {
    var timeline = Self.cluster
    var history = History(samples: false)
    let start = timeline.now
    _ = history.mark("early", in: timeline)
    timeline.advance(to: start + .seconds(10))
    #expect(history.mark("", in: timeline) == "mark 2")
    timeline.rewind(to: start + .seconds(5))
    try timeline.apply(Self.powerCut)
    #expect(history.bookmarks(along: timeline).map(\.name) == ["early"])
  }

  @Test func linesThatAClusterLeavesBehindAreReported() {
    var left = Commands()
    _ = left.enter([QueuedLine("get pods", isForSimulator: false)], fromStandardInput: false)
    var next = Commands()
    next.succeed(left)
    #expect(next.takeLosses() == [.notRun(line: "get pods")])
    #expect(next.takeLine() == nil)
  }

  @Test func theLearnersLossesFollowThemButAnOriginStays() {
    var scene = SavedWork()
    scene.start(at: .scene(lesson: "tour", index: 1))
    scene.lose(inputs: ["line 3"])
    scene.lose(inputs: ["line 3", "line 9"])
    var own = SavedWork()
    own.succeed(scene)
    #expect(own.takeLosses().map(\.text) == ["line 3", "line 9"])
    #expect(own.origin(of: 0, in: Self.cluster) == nil && !own.isLessonCluster)
  }

  @Test func theHomeFolderFollowsItsUserToAnotherCluster() throws {
    var timeline = Self.cluster
    var first = UserFiles(on: nil)
    try first.put("kept\n", named: "notes.txt", on: &timeline)
    first.collect(from: timeline)
    var second = UserFiles(on: nil)
    second.succeed(first)
    #expect(second.workstationFiles(on: Self.cluster)[UserMachine.home + "/notes.txt"] == "kept\n")
  }
}
