import Inspection
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session

/// What a new user tries does no harm, and has a way out.
struct GuessTests {
  @Test func aBareRestartAsksButAScriptsDoesNot() {
    var desk = Desk()
    let inputs = desk.state.timeline.inputs.count
    desk.command("restart")
    #expect(desk.text.contains("Restart what?") && desk.state.timeline.inputs.count == inputs)
    desk.press("esc :")
    desk.frame(keys: [.paste("mark before\nrestart\n"), .enter])
    desk.watch(seconds: 1)
    #expect(desk.state.timeline.inputs.count > inputs + 1)
    #expect(desk.state.timeline.ownActions.map(\.name) == ["restarting the control plane"])
  }

  @Test(arguments: ["u", "3 u", "4 u"]) func uStartsNoLoadOutOfSight(keys: String) {
    var desk = Desk()
    desk.press(keys)
    #expect(desk.state.timeline.world.loads.isEmpty && desk.text.contains(":load"), "\(desk.text)")
  }

  @Test(arguments: [
    ("undo", "Undo"), ("revert", "Undo"), ("rewind", "Rewind 10 s"), ("reset", "Start over"),
    ("fresh", "Start over"), ("start over", "Start over"), ("repair", "Fail or heal"),
    ("exit", "Lessons"), ("replicas", "Scale up: one pod more"), ("redo", "Redo"),
  ])
  func theSearchKnowsPeoplesWords(words: String, title: String) {
    var desk = Desk()
    desk.press("ctrl-k")
    desk.typeAtOnce(words)
    let found = (desk.state.overlays.last as? Menu)?.shown.prefix(3).map(\.title)
    #expect(found?.contains(title) == true, "\(found ?? [])")
  }

  @Test func eachListOfSynonymsBelongsToAnAction() {
    #expect(
      Set(ActionSynonyms.words.keys).subtracting(KeyMap.entries.map(\.id) + CommandWord.names) == []
    )
  }

  @Test(arguments: [
    ("down esc", "worker-1"), ("down j", "worker-2"), ("j down down k", "worker-1"),
    ("j down down esc", "worker-2"),
  ])
  func aComponentLeadsBackToAMachine(keys: String, machine: String) {
    var desk = Desk(picture: (120, 36))
    desk.press(keys)
    #expect(desk.state.selectedRow == .node(machine))
  }

  @Test func theFirstFooterHasWhatIsUsedMost() {
    var desk = Desk(picture: (80, 24))
    desk.press("j f")
    #expect(desk.lines[23].contains(/Space Run +f Power on +F Faults +Bksp Undo/), "\(desk.text)")
    #expect(desk.lines[0].hasSuffix("1 fault  Overview  # Views"), "\(desk.text)")
    desk.press("#")
    #expect((desk.state.overlays.last as? Menu)?.topic == .views)
  }

  @Test(arguments: [("app=cache", 2), ("app!=web,app", 2), ("^web.*Running.*1/1", 6), ("0/1", 0)])
  func aFilterSeesLabelsAndTheWholeRow(filter: String, count: Int) {
    var desk = Desk()
    desk.press("4 /")
    desk.typeAtOnce(filter)
    #expect(desk.state.rowCount(.pods) == count, "\(desk.text)")
  }

  @Test func escStopsASearchThatTakesLong() {
    var keys: [Key] = [.escape, .char("x")]
    let watch = SearchWatch(patience: .zero) { keys.popLast() }
    var desk = Desk()
    desk.press("4 /")
    TextPattern.$supervisor.withValue(watch) { desk.typeAtOnce("web") }
    #expect(watch.hasStopped && watch.keys.isEmpty && desk.state.rowCount(.pods) == 0)
    desk.loop.edit { $0.state.dropStoppedSearch() }
    #expect(desk.state.prompt == nil && desk.state.rowCount(.pods) == 8)
  }
}
