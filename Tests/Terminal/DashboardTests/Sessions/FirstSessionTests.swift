import Basics
import Engine
import KubeAPI
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens

/// Problems that a first-time user is likely to hit.
@Suite struct FirstSessionTests {
  /// The full answer that the `w` key gives for a row.
  private func why(_ row: RowID, _ desk: Desk) -> String {
    desk.state.whyLines(about: row).map { $0.runs.map(\.text).joined() }.joined(separator: "\n")
  }

  @Test(
    "w on a node's process tells why it is up or down, and what starts it again",
    .enabled(if: Repository.playsLongTests))
  func nodeProcesses() {
    var desk = Desk()
    let rows: [(name: String, row: RowID)] = [
      ("kubelet", .control(.kubelet, host: "worker-2")),
      ("containerd", .control(.containerRuntime, host: "worker-2")),
      ("kube-proxy", .control(.kubeProxy, host: "worker-2")),
    ]
    for (name, row) in rows {
      let answer = why(row, desk)
      #expect(answer.contains("why is \(name)@worker-2 up?"))
      #expect(!answer.contains("leader?"), "none of them is elected")
    }
    let kubelet = RowID.control(.kubelet, host: "worker-2")
    desk.loop.edit { $0.state.give(.kill(host: "worker-2", process: "kubelet"), said: "") }
    let killed = why(kubelet, desk)
    #expect(killed.contains("why is kubelet@worker-2 down?"))
    #expect(killed.contains("FAULT kubelet on worker-2 is killed"))
    #expect(killed.contains("systemd: kubelet is started again (back-off 10s), at "))
    desk.loop.edit {
      $0.state.give(.fail(Fault(.process(host: "worker-2", name: "kubelet"))), said: "")
    }
    #expect(why(kubelet, desk).contains("when you heal it"))
  }

  @Test(
    "w on what is to come tells what it comes from, in its own words", .looksAhead,
    .enabled(if: Repository.playsLongTests))
  func origins() {
    var desk = Desk(width: 120, height: 40)
    desk.press("9")
    for _ in 0..<12 {
      let words = (desk.state[NextScreen.self].rows)?.item(desk.state.selectedRow)?.words ?? "?"
      #expect(why(desk.state.selectedRow ?? .pending(""), desk).contains(words))
      desk.press("w w")
      #expect(desk.text.contains("why is this scheduled: "))
      desk.press("esc j")
    }
  }

  @Test(
    "w on a service names the endpoint on a dead node, and until when it counts as ready",
    .enabled(if: Repository.playsLongTests))
  func deadEndpoints() {
    var desk = Desk()
    let pod = desk.state.observation.pods[0]
    #expect(pod.key.name.hasPrefix("cache-"))
    let service = RowID.object(.service, ObjectKey(namespace: "default", name: "cache"))
    #expect(!why(service, desk).contains("requests to cache fail"))
    func pass(_ seconds: Int) {
      desk.loop.edit { app in
        app.timeline.advance(to: app.state.timeline.now + .seconds(seconds))
        app.state.refresh()
      }
    }
    desk.loop.edit { $0.state.give(.fail(Fault(.host(pod.node))), said: "") }
    pass(3)
    let answer = why(service, desk)
    #expect(answer.contains("FAULT \(pod.node) loses power"))
    #expect(answer.contains("Some requests to cache fail (timed out) because \(pod.node) is off"))
    #expect(answer.contains("on \(pod.node) counts as ready"))
    #expect(answer.contains("marks \(pod.node) Unknown unless a heartbeat comes"))
    pass(70)
    #expect(!why(service, desk).contains("requests to cache fail"))
  }

  @Test("the map in big mode has what is selected in sight")
  func bigMap() {
    var desk = Desk()
    desk.press("Z 2 g")
    for row in 0..<desk.state.rowCount(.map) {
      desk.loop.edit { $0.state.select(.map, index: row) }
      desk.frame()
      #expect(desk.last.geometry.spots.contains { $0.index == row }, "row \(row)")
    }
    #expect(desk.text.contains("worker-5") && desk.text.contains("kube-proxy"))
  }

  @Test("both views of etcd name the same leader that a member follows")
  func followed() throws {
    var desk = Desk(width: 120, height: 40)
    let leader = try #require(desk.state.observation.members.first { $0.role == .leader }).name
    desk.loop.edit { $0.state.give(.kill(host: leader, process: "etcd"), said: "") }
    desk.press("5")
    #expect(desk.line(with: "follows").contains(leader))
    #expect(desk.line(with: "progress").contains("no leader"))
  }

  @Test("[ enters the program's own set-up only for who presses it again at once")
  func setup() {
    var desk = Desk()
    let opened = desk.microseconds
    desk.press("[")
    #expect(desk.microseconds == opened)
    #expect(desk.text.contains("the setup ends here"))
    desk.press("j [")
    #expect(desk.microseconds == opened, "something else came between")
    desk.press("[")
    #expect(desk.microseconds < opened)
    #expect(desk.text.contains("skips the rest of the setup"))
  }
}
