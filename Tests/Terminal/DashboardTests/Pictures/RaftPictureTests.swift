import Engine
import Inspection
import TerminalCore
import Testing

@testable import Dashboard
@testable import Screens

@Suite struct RaftPictureTests {
  private func pictured(width: Int = 80, height: Int = 24) -> Desk {
    var desk = Desk(width: width, height: height)
    desk.press("v")
    return desk
  }

  @Test("an election shows its messages and votes, and the stopped leader keeps its log")
  func election() throws {
    var desk = pictured()
    let leader = try #require(desk.state.observation.members.firstIndex { $0.role == .leader })
    let old = desk.state.observation.members[leader]
    desk.command("fail node/\(old.name)")
    desk.press("esc 5")
    let stopped = ClusterView(desk.state.timeline).raftPicture(entries: 5).members[leader]
    #expect(stopped.view == nil && stopped.log[old.commit]?.term == old.term)
    #expect(desk.text.contains("log kept on disk"))
    var seen = ""
    for _ in 0..<40 where !seen.contains("leader, term \(old.term + 1)") {
      desk.press("M")
      seen += desk.lines.dropLast(3).joined()
    }
    for words in ["would you vote", "vote for me", "✓ · 1 of 2", "opens term \(old.term + 1)"] {
      #expect(seen.contains(words), "\(words)")
    }
  }

  @Test("an entry is hollow until it is committed")
  func replication() throws {
    var desk = pictured()
    desk.press("5")
    for _ in 0..<20 where !desk.text.contains("Only ") { desk.press("M") }
    let leader = try #require(desk.state.observation.members.first { $0.role == .leader })
    #expect(desk.text.contains("Only \(leader.name) has it."))
    #expect(desk.text.contains("[ \(leader.term) ]"))
    desk.height += 2
    desk.frame()
    #expect(desk.text.contains("revision \(leader.revision) "))
    desk.press(".")
    desk.settle()
    #expect(desk.text.contains("Committed.") && !desk.text.contains("[ \(leader.term) ]"))
  }

  @Test("v leads through the tables and back, and Tab to the keys")
  func layouts() {
    var desk = pictured()
    desk.press("5 v")
    #expect(desk.text.contains("INDEX"))
    desk.press("v")
    #expect(desk.text.contains("KEY WRITTEN"))
    desk.press("v")
    #expect(desk.text.contains("not yet"))
    desk.press("tab")
    #expect(desk.text.contains("/registry/"))
  }

  @Test("cards never overlap, and a wire joins each pair", arguments: 1...7)
  func cards(count: Int) {
    for (width, height) in [(78, RaftLayout.leastHeight(members: count)), (116, 17), (196, 28)] {
      let area = Rect(x: 1, y: 3, width: width, height: height)
      let layout = RaftLayout(members: count, leader: nil, in: area)
      for (from, card) in layout.cards.enumerated() {
        #expect(area.intersection(card) == card && card.height >= 3)
        for to in 0..<from {
          let wire = layout.wire(from: from, to: to)
          #expect(card.intersection(layout.cards[to]).isEmpty && !wire.isEmpty)
          #expect(!wire.contains { point in layout.cards.contains { $0.contains(point) } })
        }
      }
    }
  }

  @Test("a request plays on the picture, and its table is one key away")
  func request() throws {
    var desk = pictured()
    desk.command("scale deploy web --replicas=7")
    desk.press("esc .")
    desk.settle()
    desk.command("request")
    #expect(desk.hops.flatMap(\.details).contains { $0.stage == .read })
    for hop in desk.hops {
      let words = hop.sentences.map { $0.prefix(30) }
      #expect(
        desk.text.contains(" Nodes ─") && words.contains(where: desk.text.contains),
        "\(desk.text)")
      desk.press("j")
    }
    desk.press("v")
    #expect(desk.text.contains("WHAT HAPPENED"))
  }

  @Test("the map tells a dead worker that is still Ready from one that is NotReady")
  func deadWorker() {
    var desk = pictured(width: 120, height: 40)
    desk.command("fail node/worker-2")
    desk.press("esc 2")
    #expect(desk.text.contains("marked Ready"))
    desk.press("> >")
    desk.settle()
    desk.press("> > > >")
    desk.settle()
    #expect(!desk.text.contains("marked Ready") && desk.text.contains("evict"))
  }
}
