import Basics
import Branching
import Engine
import SessionSupport
import TestSupport
import Testing

@testable import Session
@testable import SessionInterface

/// Who may move a session's clock, and when.
struct ClockTests {
  private static let paused = ClusterSession.booted(ClusterSpec(masters: 1, workers: 1))

  @Test func aPausedClockHasNoHolderAndStandsStill() {
    var session = Self.paused
    let before = session.timeline.world.digest()
    for turn in 1...5 {
      session.advance(now: UInt64(turn) * 1_000_000) { true }
      session.lookAhead(isShown: false) { true }
    }
    #expect(session.clockHolder == nil)
    #expect(session.timeline.world.digest() == before)
  }

  @Test func settingsAndMarksMoveNothing() {
    var session = Self.paused
    let before = session.timeline.now
    let commands: [SessionCommand] = [
      .setSpeed(.real), .changePace(1), .toggleGuidedPace, .mark("here"), .renameBranch("mine"),
      .closeCommand, .interrupt, .pause,
    ]
    for command in commands { session.play(command) }
    #expect(session.timeline.now == before && session.bookmarks.map(\.at) == [before])
  }

  @Test func aRunningClockFollowsRealTimeButNotASuspension() {
    var session = Self.paused
    session.perform(.toggleRun)
    #expect(session.clockHolder == .pace)
    session.advance(now: 10_000_000) { true }
    let before = session.timeline.now
    session.advance(now: 10_100_000) { true }
    #expect(session.timeline.now - before == .milliseconds(100))
    session.advance(now: 70_000_000) { true }
    #expect(session.timeline.now - before == .milliseconds(350))
  }

  @Test func aSeekTakesTheClockFromThePaceAndLeavesItPaused() {
    var session = Self.paused
    let goal = session.timeline.now + .seconds(3)
    session.perform(.toggleRun)
    session.perform(.jump(goal))
    #expect(session.clockHolder == .seek && session.timeline.now < goal)
    session.settle()
    #expect(session.clockHolder == nil && session.timeline.now == goal)
  }

  @Test func aCommandTakesOnlyTheTimeOfItsAnswer() {
    var session = Self.paused
    let before = session.timeline.now
    session.perform(.run("create configmap quick"))
    #expect(session.clockHolder == .command)
    session.settle()
    #expect(session.command?.exitCode == 0)
    #expect(session.timeline.now > before && session.timeline.now - before < .milliseconds(100))
  }

  @Test func aCommandThatWaitsForTheClusterLetsGoOfTheClock() {
    var session = Self.paused
    let before = session.timeline.now
    session.play(.run("wait --for=create configmap/never --timeout=10m"))
    #expect(session.command?.isWaiting == true && session.clockHolder == nil)
    #expect(session.timeline.now - before < .seconds(3))
  }

  @Test(arguments: [
    ("get nodes --watch | cat", "worker-1"), ("get nodes --watch-only | cat", ""),
    ("port-forward -n kube-system deployment/coredns 8053:53", "Forwarding from"),
  ])
  func anEndlessLineGetsTheTimeOfItsFirstOutput(line: String, first: String) throws {
    var bench = try Workbench()
    let before = bench.session.timeline.now
    bench.session.perform(.run("kubectl " + line))
    #expect(bench.session.clockHolder == .command)
    bench.settle()
    let run = try #require(bench.session.command)
    #expect(run.isEndless && (first.isEmpty ? run.text.isEmpty : run.text.contains(first)))
    #expect(bench.session.clockHolder == nil)
    #expect(bench.session.timeline.now - before < .milliseconds(150))
  }

  @Test func aReadInThePastStartsNoBranchAndAWriteDoes() {
    var session = Self.paused
    session.play(.step(.seconds(5)))
    session.play(.rewind(.seconds(2)))
    let past = session.timeline.now
    session.play(.run("get nodes"))
    #expect(session.timeline.now == past && !session.hasBranches)
    session.play(.run("create configmap fork"))
    #expect(session.hasBranches)
  }

}
