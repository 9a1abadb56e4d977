import Basics
import Engine
import Inspection
import KubeAPI
import Scenarios
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session

@Suite struct HistoryTests {
  private func lanes(_ desk: Desk) -> [Lane] { desk.state[HistoryScreen.self].rows?.lanes ?? [] }

  @Test(.enabled(if: Repository.playsLongTests)) func aDeletedPodKeepsItsRowAndCanBeAskedAbout()
    throws
  {
    var desk = Desk(width: 120, height: 40)
    desk.command("scale deploy web --replicas=5")
    desk.press(">")
    desk.settle()
    desk.press("esc 4 Y")
    let gone = try #require(lanes(desk).first)
    #expect(gone.isGone && gone.changes.contains { $0.state.status == .pod(.terminating) })
    #expect(desk.lines.contains { $0.contains(gone.title) && $0.contains("deleted") })
    #expect(desk.text.contains("100% succeed"))
    let end = desk.microseconds
    desk.press("w")
    #expect(desk.microseconds < end && desk.state.sheet?.title.contains(gone.title) == true)
    // The later history stays, and the point can go forward into it.
    desk.press("esc l enter")
    desk.settle()
    #expect(!desk.state.observation.pods.contains { $0.key.name == gone.title })
    desk.press("Y")
    #expect(desk.state.screen == .pods)
  }

  @Test func aBranchHasItsOwnHistory() {
    var desk = Desk(width: 120, height: 40)
    desk.press(".")
    desk.command("fail node/worker-2")
    desk.press(">")
    desk.settle()
    desk.press("3 Y")
    #expect(desk.line(with: "worker-2").contains("off but Ready"), "\(desk.text)")
    desk.press("h h h h enter")
    #expect(desk.state.observation.faults.isEmpty)
    desk.command("fail node/worker-3")
    #expect(!desk.line(with: "worker-2").contains("off"), "\(desk.text)")
    #expect(desk.line(with: "worker-3").contains("off"), "\(desk.text)")
    #expect(desk.state.sessionView.track.states.marks.count { $0.isFault } == 1)
  }

  @Test func historyDoesNotDependOnHowOftenItIsRead() {
    var desk = Desk()
    desk.command("scale deploy web --replicas=8")
    let histories = [10, 1000].map { milliseconds in
      var (timeline, history) = (desk.state.timeline, StateHistory())
      for _ in 0..<(3000 / milliseconds) {
        history.read(timeline.world)
        timeline.advance(to: timeline.now + .milliseconds(milliseconds))
      }
      history.read(timeline.world)
      return history.lanes.map(\.changes)
    }
    #expect(histories[0] == histories[1])
    #expect(histories[0].last?.map(\.state.status).first == .pod(.pending))
    #expect(histories[0].last?.last?.state.isReady == true)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aResumedRunHasTheSameHistory() throws {
    let folder = try TemporaryFolder()
    let path = folder.url.path + "/run.yaml"
    var desk = Desk()
    desk.loop.record(to: path)
    desk.command("scale deploy web --replicas=5")
    desk.command("fail node/master-2")
    desk.press(">")
    desk.settle()
    #expect(desk.loop.finish() == nil)
    let run = try #require(try RecordedRun(RecordedRun.scenario(at: path)))
    let resumed = EarlierWork(run).session(ClusterSession.Options()).view.track.states
    #expect(resumed.marks == desk.state.sessionView.track.states.marks)
    for lane in desk.state.sessionView.track.states.lanes {
      #expect(resumed[lane.subject]?.changes == lane.changes, "\(lane.title)")
    }
  }

  @Test func secondsAndMinutesShareTheAxis() {
    let stops = [0, 1, 2, 3, 303].map { Tick.zero + .seconds($0) }
    let axis = TimeAxis(stops: stops, width: 50)
    let columns = stops.map(axis.column(of:))
    #expect(zip(columns, columns.dropFirst()).allSatisfy { $1 - $0 >= 5 })
    #expect(columns.map { axis.times[$0] } == stops)
  }
}
