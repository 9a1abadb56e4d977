import Engine
import TestSupport
import Testing

@testable import Dashboard

/// Single-stepping: each key press advances by one message or timer, or by one reconcile.
@Suite struct SmallStepTests {
  /// The status line after each of `count` presses.
  private func steps(_ key: String, _ count: Int, on desk: inout Desk) -> [String] {
    (0..<count).map { _ in
      desk.press(key)
      desk.settle()
      return desk.state.notice?.text ?? ""
    }
  }

  private func scaled() -> Desk {
    var desk = Desk(width: 120, height: 40)
    desk.command("scale deployment web --replicas 7")
    desk.press("esc")
    return desk
  }

  private func expect(_ said: [String], inOrder parts: [String]) throws {
    var rest = said[...]
    for part in parts {
      let at = try #require(rest.firstIndex { $0.contains(part) }, "no \(part) in \(rest)")
      rest = rest[(at + 1)...]
    }
  }

  @Test(
    "a write is followed message by message, through Raft and back to an informer",
    .enabled(if: Repository.playsLongTests))
  func events() throws {
    var desk = scaled()
    try expect(
      steps(";", 150, on: &desk),
      inOrder: [
        "txn put /registry/replicasets/", "MsgApp term", "fsync", "MsgAppResp",
        "watch event /registry/replicasets/", "MODIFIED replicaset",
      ])
  }

  @Test("at 80 columns a step is told to its last word")
  func narrow() throws {
    var desk = scaled()
    (desk.width, desk.height) = (80, 24)
    var longest = 0
    for _ in 0..<12 {
      let said = steps(";", 1, on: &desk)[0]
      longest = max(longest, said.count)
      let rows = desk.lines[(said.count > 78 ? 21 : 22)...22]
      let shown = rows.flatMap { $0.split(separator: " ") }
      #expect(shown == said.split(separator: " "))
    }
    #expect(longest > 80)
  }

  @Test("a paused process is not said to do what its timer is for")
  func paused() {
    var desk = Desk()
    desk.command("fail process/master-2/etcd pause")
    let said = steps(";", 60, on: &desk)
    #expect(said.contains { $0.contains("etcd on master-2 (paused, so this waits): Raft tick") })
    #expect(!said.contains { $0.contains("etcd on master-2:") })
  }

  @Test(
    "without a controller manager there is no reconcile, and time stays", .looksAhead,
    .enabled(if: Repository.playsLongTests))
  func nobodyReconciles() {
    var desk = Desk()
    for master in desk.state.masters {
      desk.command("fail process/\(master)/kube-controller-manager")
      desk.command("fail process/\(master)/cloud-controller-manager")
    }
    let before = desk.microseconds
    #expect(steps("R", 1, on: &desk)[0].hasPrefix("no reconcile in the next 11m"))
    #expect(desk.microseconds == before)
  }

  @Test(
    "steps through the past, over an input, lead to the same present",
    .enabled(if: Repository.playsLongTests), arguments: [";", "R"])
  func replayed(key: String) {
    var desk = scaled()
    desk.command("goto 1m")
    let digest = desk.state.timeline.world.digest()
    desk.command("goto \(Desk().microseconds - 1)us")
    _ = steps(key, 6, on: &desk)
    desk.command("goto 1m")
    #expect(desk.state.timeline.world.digest() == digest && !desk.session.hasBranches)
  }
}
