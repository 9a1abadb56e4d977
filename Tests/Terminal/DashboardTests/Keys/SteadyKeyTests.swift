import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// Keys do what the screen says, and the picture says what is so.
@Suite(.enabled(if: Repository.playsLongTests)) struct SteadyKeyTests {
  @Test func stepsGoBothWaysWithoutTheGuidedPace() throws {
    var desk = Desk(settledInTurns: (120, 36))
    desk.press("a")
    desk.command("scale deployment web --replicas=8")
    var told: [String] = []
    for _ in 0..<3 {
      let promised = try #require(desk.nextStep)
      desk.press("N")
      desk.settle()
      told.append(desk.line(with: " LAST "))
      #expect(promised.captions.contains { desk.line(with: " LAST ").contains($0.text) })
      #expect(desk.state.notice == nil)
    }
    desk.press("[")
    #expect(desk.line(with: " LAST ") == told[1])
  }

  @Test func aFaultDuringAHeldStepIsNotAnnouncedAsNext() {
    var desk = Desk(opening: (80, 24))
    desk.press("space")
    desk.step(until: "The scheduler")
    desk.press("space f")
    for _ in 0..<10 { desk.frame() }
    #expect(desk.caption.hasPrefix("You cut the power"), "\(desk.text)")
  }

  @Test(arguments: ["right", "4", "?", "w", "p", "f"])
  func onlyTimeKeysSkipTheOpening(key: String) {
    var desk = Desk(opening: (80, 24))
    desk.press("space")
    desk.step(until: "The scheduler")
    let before = desk.microseconds
    desk.press(key)
    desk.settle()
    #expect(desk.microseconds == before, "\(desk.text)")
  }

  @Test func aLineThatIsTypedDuringACheckDoesNothing() throws {
    var desk = Desk()
    let player = try LessonPlayer(builtIn: "L16", scene: 1)
    desk.loop.edit { $0.play(player) }
    desk.command("create configmap other")
    desk.press("page-down")
    for _ in 0..<500 where desk.state.lesson?.isChecking == false { desk.frame() }
    let screen = desk.state.screen
    desk.type("scale web --replicas=4")
    desk.press("enter")
    #expect(
      desk.text.contains("CHECKING") && desk.text.contains("Press Enter again"), "\(desk.text)")
    #expect(
      desk.state.screen == screen && desk.state.overlays.isEmpty && desk.loop.app.draft == nil)
  }

  @Test(arguments: ["tab", "p", "v tab", "4", ": p o enter"])
  func everyListOfPodsHasTheirLogs(keys: String) {
    var desk = Desk(picture: (80, 24))
    desk.press(keys + " l")
    desk.settle()
    #expect(desk.text.contains("kubectl logs"), "\(desk.text)")
  }

  @Test func aMemberSaysHowFarBehindItIs() {
    var desk = Desk(picture: (200, 50))
    desk.inject("node/master-3 cut")
    desk.pass(.seconds(30))
    let ends = desk.state.observation.members.map(\.lastIndex)
    #expect(
      desk.text.contains(" \(max(ends[0], ends[1]) - ends[2]) entries behind"), "\(desk.text)")
  }

  @Test func hintsStopOnceTheUserHasActed() {
    var desk = Desk(picture: (80, 24))
    #expect(desk.text.contains("Try: "), "\(desk.text)")
    desk.press(")")
    desk.pass(.seconds(30))
    #expect(!desk.text.contains("Try: "), "\(desk.text)")
  }

  @Test func aShortResultStandsInTheActionsPane() throws {
    var desk = Desk(picture: (80, 24))
    let panes = desk.last.geometry.panes
    desk.command("scale deployment web --replicas=8")
    #expect(desk.last.geometry.panes == panes)
    #expect(desk.text(in: try #require(panes[.actions])).contains("deployment.apps/web scaled"))
  }

  @Test func aFailingPodKeepsItsName() {
    var desk = Desk(picture: (80, 24))
    desk.command("create deployment ledger --image=nginx:no-such-tag")
    desk.pass(.seconds(30))
    desk.press("p")
    #expect(desk.text.contains(/! \S*…\w{5}/), "\(desk.text)")
  }

  @Test(arguments: [("--show-labels", "LABELS"), ("-L example.com/tier", "TIER")])
  func aColumnThatWasAskedForStays(flag: String, column: String) {
    let output = "NAME   READY   STATUS    \(column)\nweb    1/1     Running   tier=front"
    let table = NarrowTable(output, of: "kubectl get pods " + flag, width: 26)
    #expect(table?.text.contains("web    1/1     tier=front") == true)
    let narrower = NarrowTable(output, of: "kubectl get pods " + flag, width: 16)
    #expect(narrower?.text.contains("web    1/1     \n  tier=front") == true)
  }
}
