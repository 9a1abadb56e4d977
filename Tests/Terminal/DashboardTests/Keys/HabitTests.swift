import Basics
import FileAccess
import Foundation
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens

/// What a daily user of k9s does without thinking.
struct HabitTests {
  private func pods(_ desk: Desk) -> [String] {
    desk.lines.compactMap {
      $0.firstMatch(of: /^.{1,3}\b(web|cache)-\w+-\w+\s/).map { String($0.1) }
    }
  }

  @Test(arguments: ["4", ": p o enter", "1 tab"])
  func everyTableOfPodsHasTheSameKeys(opening: String) throws {
    var desk = Desk(width: 120, height: 36)
    desk.press(opening + " g s s")
    #expect(desk.state.notice?.text.hasPrefix("pods by node") == true)
    #expect(desk.text.contains("NODE▲"), "\(desk.text)")
    let pod = try #require(desk.state.reference(of: desk.state.selectedRow)).key.name
    for (key, command) in [("d", "describe pod"), ("l", "logs"), ("E", "get pod")] {
      var other = desk
      other.press(key)
      other.settle()
      #expect(other.session.command?.title.hasPrefix("kubectl \(command) \(pod)") == true, "\(key)")
    }
  }

  @Test(arguments: [
    ("no", "r", "drain"), ("no", "c", "cordon"), ("dp", "r", "restart"), ("po", "ctrl-d", "delete"),
  ])
  func aKeyThatMeansSomethingElseHereNamesTheWay(list: String, key: String, goal: String) {
    var desk = Desk()
    desk.command(list)
    desk.press(key)
    #expect(desk.state.notice?.text.hasSuffix("press F to " + goal) == true)
  }

  @Test func aDeploymentLeadsToItsPodsAndEscBack() {
    var desk = Desk()
    desk.command("dp /we")
    #expect(desk.lines.last { !$0.isEmpty }?.contains("o Pods") == true, "\(desk.text)")
    desk.press("o")
    #expect(
      desk.text.contains("pods of deployment web")
        && pods(desk) == Array(repeating: "web", count: 6))
    desk.press("esc")
    #expect(
      desk.text.contains("deployments in default /we") && desk.text.contains("▌web"), "\(desk.text)"
    )
    desk.press("enter o")
    #expect(desk.text.contains("pods of deployment web"), "\(desk.text)")
    desk.press("esc esc esc")
    #expect(desk.state.screen == .overview)
  }

  @Test func aKindTakesASelectorAndABadOneIsExplained() {
    var desk = Desk()
    desk.command("po app=cache")
    #expect(pods(desk) == ["cache", "cache"])
    desk.command("filter -l app in web")
    #expect(desk.text.contains("unable to parse requirement"), "\(desk.text)")
  }

  @Test func aViewOpensOnWhatIsFailingUnlessTheUserHasChosen() {
    var desk = Desk()
    desk.command("fail node/worker-4")
    desk.press("3")
    #expect(desk.state.selectedRow == .node("worker-4"))
    desk.press("k 4 3")
    #expect(desk.state.selectedRow == .node("worker-3"))
    desk.press("7")
    #expect(desk.state.reference(of: desk.state.selectedRow)?.key.name == "cache")
  }

  @Test func aTextIsSearchedWithoutMovingTheClock() {
    var desk = Desk()
    desk.press("4 d")
    desk.settle()
    let before = desk.microseconds
    desk.frame(keys: "/toler.tions|qos".unicodeScalars.map(Key.char) + [.enter, .char("n")])
    #expect(desk.text.contains("2 of 2") && desk.text.contains("Tolerations:"), "\(desk.text)")
    desk.press("N N")
    #expect(desk.text.contains("2 of 2") && desk.microseconds == before)
    desk.press("esc")
    #expect(desk.text.contains("Tolerations:") && !desk.text.contains("2 of 2"))
    desk.press("esc")
    #expect(desk.state.overlays.isEmpty)
  }

  @Test(arguments: [80, 200]) func moreListsEveryViewWithItsQuestion(width: Int) throws {
    var desk = Desk(width: width, height: 24)
    let more = desk.last.geometry.moreViews
    #expect(desk.lines[0].hasSuffix("Views"))
    desk.frame(keys: [.mouse(MouseEvent(.press, at: more.middle))])
    for view in ScreenID.allCases + [.history] {
      #expect(
        !view.purpose.isEmpty
          && desk.lines.contains { $0.contains(view.purpose) && $0.contains(view.title) })
    }
    desk.press("Y")
    #expect(desk.state.screen == .history)
  }

  @Test(arguments: "1234567890Y") func theFirstHelpFitsTheSmallScreen(view: Character) {
    var desk = Desk(picture: (80, 24))
    desk.press("\(view) ?")
    #expect(desk.text.contains("In the \(desk.state.screen.title) view"), "\(desk.text)")
    #expect(desk.last.geometry.sheetLines <= desk.last.geometry.sheetRows, "\(desk.text)")
  }

  @Test func theHistoryHasTheShareOfRequests() {
    var desk = Desk(width: 120, height: 36)
    desk.command("fail node/worker-2")
    desk.command("goto 60s")
    desk.press("Y")
    #expect(desk.text.contains(/\n requests .* 50% succeed/), "\(desk.text)")
  }

  @Test func copiedIsSaidOnlyWithAReason() throws {
    let folder = try TemporaryFolder()
    let state = PrivateFolder(folder.url.path + "/state")
    func outcome(_ environment: [String: String]) -> Clipboard.Outcome {
      Clipboard(environment: environment, folder: state).take("web")
    }
    let remote = ["SSH_TTY": "/dev/pts/1", "TERM": "xterm-256color"]
    #expect(
      outcome(remote) == .unconfirmed(file: state.path + "/clip") && state.read("clip") == "web")
    #expect(outcome(remote.merging(["TERM": "xterm-kitty"]) { $1 }) == .copied)
    #expect(outcome(remote.merging(["TERM": "xterm-kitty", "STY": "1"]) { $1 }) != .copied)
  }
}
