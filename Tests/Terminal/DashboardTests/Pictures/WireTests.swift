import Basics
import Engine
import Inspection
import StoryPlayback
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

/// The overview's wires and panes, for every shape of cluster.
struct WireTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [(1, false), (2, false), (5, false), (7, false), (3, true), (7, true)])
  func everyPaneAndMemberIsThereAtEverySize(masters: Int, isExternal: Bool) {
    var desk = Desk(picture: (80, 24)) {
      $0.spec = ClusterSpec(masters: masters, workers: 3, etcd: isExternal ? .external : .stacked)
    }
    let members = desk.state.observation.members
    for size in [(60, 16), (80, 24), (120, 35), (200, 60)] {
      (desk.width, desk.height) = size
      desk.frame()
      // The smallest screen has them in the footer, and only while something is wrong.
      let nextStep = size.1 > 16 ? [" NOW ", " NEXT "] : []
      let titles = nextStep + ["Nodes", "Pods", " etcd ─"]
      #expect(desk.text.contains("Controller actions"), "\(desk.text)")
      #expect(titles.allSatisfy(desk.text.contains), "\(desk.text)")
      guard size.0 >= 80 else { continue }
      let shown = Set(desk.last.geometry.spots.filter { $0.pane == .etcd }.map(\.index))
      #expect(shown.count == members.count, "\(desk.text)")
      let pane = desk.lines.drop { !$0.contains(" etcd ─") }.joined()
      let rowsBesideTheLoops = 6
      let names = members.prefix(rowsBesideTheLoops).map {
        [$0.name, "\($0.name.prefix(1))\($0.name.suffix(1)) "]
      }
      #expect(names.allSatisfy { $0.contains(where: pane.contains) }, "\(desk.text)")
      #expect(desk.text.contains("═") == (members.count > 1), "\(desk.text)")
      #expect(desk.text.count { $0 == "♥" } >= 3, "\(desk.text)")
    }
  }

  @Test func aCutIsABrokenWire() throws {
    var desk = Desk(picture: (120, 36))
    #expect(!desk.text.contains("✗"))
    desk.inject("node/worker-2 cut")
    desk.inject("node/master-3 cut")
    desk.pass(.seconds(3))
    let hub = try #require(desk.lines.firstIndex { $0.contains("load balancer for") })
    #expect(desk.lines[hub + 1].filter { "♥✗".contains($0) } == "♥✗♥♥♥", "\(desk.text)")
    // The master's own wires are crossed, and the shared ones are whole.
    #expect(desk.lines[hub - 1].filter { "│✗".contains($0) } == "││✗", "\(desk.text)")
    #expect(desk.card(of: "master-3").contains(/master-3 CUT OFF +✗/), "\(desk.text)")
    #expect(desk.text.contains(/╔═+ Raft ═+╦═+╗/), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aKubeletsReportTravelsToAnAPIServer() {
    var desk = Desk(picture: (120, 35))
    desk.command("scale deployment web --replicas 7")
    desk.press("esc")
    desk.step(until: "ready: all containers run")
    desk.press("space")
    var places: Set<[Int]> = []
    while desk.state.guidedPace?.lit?.role == .kubelet {
      let wires = desk.lines.enumerated().drop { !$1.contains("API server") }.dropFirst().prefix(6)
      for (y, line) in wires {
        for (x, sign) in line.replacing("kubectl ▶", with: "kubectl  ").enumerated()
        where "▲◀▶".contains(sign) {
          places.insert([x, y])
        }
      }
      desk.frame()
    }
    #expect(places.count >= 2, "\(places)")
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: [5, 7])
  func eachOfManyMembersKeepsItsPlace(masters: Int) throws {
    var desk = Desk(picture: (80, 24)) { $0.spec = ClusterSpec(masters: masters, workers: 1) }
    desk.press("5")
    let places = desk.last.geometry.spots.filter { $0.pane == .etcd }.map(\.rect.middle.x)
    for _ in 0..<2 {
      let members = desk.state.observation.members
      let leader = try #require(members.firstIndex { $0.role == .leader && $0.isReachable })
      let cards = desk.last.geometry.spots.filter { $0.pane == .etcd }
      #expect(cards.count == masters && cards.map(\.rect.middle.x) == places)
      desk.inject("node/\(members[leader].name)")
      desk.pass(.seconds(5))
    }
  }

  @Test func oneLineStopsAComponentOnEveryMaster() {
    var desk = Desk(picture: (80, 24))
    desk.command("fail process/masters/kube-scheduler")
    #expect(desk.state.observation.faults.count == 3)
    desk.command("heal process/masters/kube-scheduler")
    #expect(desk.state.observation.faults.isEmpty)
  }

  @Test func aLineTypedOverAQuestionIsNotTakenAsKeys() {
    var desk = Desk(picture: (80, 24))
    desk.command("fail node/master-1")
    desk.loop.edit { $0.state.perform([.openMenu(.faults(.host("master-2")))]) }
    desk.press("enter")
    #expect(desk.text.contains("Quorum will be lost"), "\(desk.text)")
    desk.type(":")
    #expect(desk.text.contains("canceled") && desk.state.prompt != nil, "\(desk.text)")
    desk.type("get deploy")
    #expect(desk.state.observation.faults.count == 1)
  }
}
