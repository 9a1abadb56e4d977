import Inspection
import TestSupport
import Testing

@testable import Dashboard
@testable import Screens

@Suite struct KeyHistoryTests {
  @Test(
    "revisions and tombstones are listed until they are compacted",
    .enabled(if: Repository.playsLongTests), .looksAhead,
    arguments: [16, 24])
  func revisions(height: Int) throws {
    var desk = Desk(height: height)
    for command in ["put /a@b first", "put /a@b second", "del /a@b"] {
      desk.command("etcdctl " + command)
      desk.press("esc")
    }
    desk.press("5 tab g")
    for text in ["version 1   first", "version 2   second", "tombstone", "not compacted yet"] {
      #expect(desk.text.contains(text))
    }
    let second = try #require(desk.state.details.history(ofKey: "/a@b")).revisions[1].modRevision
    desk.command("etcdctl compaction \(second)")
    desk.press("esc")
    #expect(
      !desk.text.contains("version 1 ") && desk.text.contains("compacted at revision \(second)"))
    expectGolden(desk.text, "key-revisions-80x\(height)")
    desk.press("enter")
    #expect(desk.text.contains("Revisions, newest first"))
  }

  @Test("a filter lists the matching keys and nothing else")
  func filter() throws {
    var desk = Desk()
    desk.press("5 / w e b enter")
    let keys = try #require(desk.state[EtcdScreen.self].rows).keys
    #expect(keys.allSatisfy { $0.id.contains("web") })
    #expect(desk.text.contains("Revisions of /registry/deployments/default/web"))
  }
}
