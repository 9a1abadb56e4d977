import Basics
import Engine
import KubeAPI
import TestSupport
import Testing

@testable import Dashboard

/// The history shown is what happened on the current branch, regardless of the speed or of which
/// view was open.
@Suite struct PastTests {
  /// The seconds, up to the displayed time, in which requests to `cache` failed after its pods had
  /// started.
  private func outage(_ desk: Desk) -> [Int] {
    let failed = desk.state.sessionView.track.traffic.series(
      of: ObjectReference(.service, ObjectKey(namespace: "default", name: "cache")),
      upTo: desk.state.timeline.now, \.failed)
    return failed.indices.dropFirst(30).filter { failed[$0] > 0 }
  }

  /// A dashboard at 3m, after one of the two `cache` pods was lost at 1m.
  private func afterALoss() -> Desk {
    var desk = Desk(width: 120, height: 40)
    for line in ["goto 1m", "fail node/worker-2", "goto 3m"] { desk.command(line) }
    return desk
  }

  @Test(
    "requests failed until the node was NotReady, though nobody looked",
    .enabled(if: Repository.playsLongTests))
  func unseenOutage() {
    var desk = afterALoss()
    let seconds = outage(desk)
    #expect(seconds.first == 61 && (40...56).contains(seconds.count), "\(seconds)")
    desk.command("goto 80s")
    desk.press("7")
    #expect(desk.line(with: "cache").contains("timed out"))
    #expect(outage(desk) == Array(61...80))
  }

  @Test("each branch has its own requests", .enabled(if: Repository.playsLongTests))
  func ownTraffic() {
    var desk = afterALoss()
    let seconds = outage(desk)
    for line in ["goto 70s", "fail node/worker-3", "goto 50s", "fail clock/worker-1", "goto 3m"] {
      desk.command(line)
    }
    #expect(outage(desk).isEmpty)
    desk.press("B enter")
    #expect(!seconds.isEmpty && outage(desk) == seconds)
  }

  @Test("a search in vain leaves no past behind")
  func searchInVain() {
    var desk = Desk.withoutStory
    let before = desk.state.sessionView.track.lastSecond
    desk.press("N")
    desk.settle()
    #expect(
      desk.text.contains("no step comes") && desk.state.sessionView.track.lastSecond == before)
  }

  @Test("a time without a leader is in the history, though it passed between two pictures")
  func interregnum() {
    var desk = Desk(width: 200, height: 60)
    desk.reading = 1
    desk.command("fail process/master-1/kube-scheduler pause")
    desk.command("goto 2m")
    desk.press("Y")
    let row = desk.line(with: "scheduler le")
    #expect(row.contains(/master-1 .*no leader .*master-\d/), "\(desk.text)")
  }

  @Test("with etcd external no master has ever led it", .enabled(if: Repository.playsLongTests))
  func otherTopology() throws {
    var desk = Desk(width: 120, height: 40)
    desk.command("topology external")
    desk.press("esc")
    let leader = try #require(desk.state.observation.members.first { $0.role == .leader })
    desk.command("fail node/" + leader.name)
    desk.pass(.seconds(10))
    desk.press("Y")
    let row = desk.line(with: "etcd leader")
    #expect(row.contains("etcd-") && !row.contains("master"), "\(desk.text)")
  }

  @Test(
    "the trace that is open shows the branch that was gone to",
    .enabled(if: Repository.playsLongTests))
  func trace() {
    var desk = Desk(width: 120, height: 40)
    for line in ["goto 1m", "scale deployment web --replicas 9", "goto 2m"] { desk.command(line) }
    desk.press("esc")
    for line in ["goto 59s", "fail clock/worker-1", "goto 2m"] { desk.command(line) }
    desk.press("8")
    #expect(!desk.text.contains("9 of 9 ready"))
    desk.press("B enter")
    #expect(desk.text.contains("9 of 9 ready"), "\(desk.text)")
  }
}
