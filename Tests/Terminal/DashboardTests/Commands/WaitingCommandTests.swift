import Basics
import Engine
import Foundation
import KubeAPI
import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session

/// Commands that wait for the cluster follow the clock, beside the next ones.
@Suite(.enabled(if: Repository.playsLongTests))
struct WaitingCommandTests {
  private static let drain: String = "drain worker-2 --ignore-daemonsets"

  private func blockedDrain(_ line: String = drain) -> Desk {
    var desk = Desk()
    desk.enter("create pdb all --selector=app --min-available=8")
    desk.enter("goto +2s")
    desk.enter(line)
    return desk
  }

  @Test(arguments: [
    (drain, "waiting for a disruption budget"),
    ("kubectl \(drain) 2>&1 | tail -1", "running"),
    ("wait deploy/web --for=condition=Paused", "waiting for deployment/web to be Paused"),
    ("until false; do sleep 1; done", "running"),
  ])
  func aPauseIsAPause(line: String, status: String) {
    var desk = blockedDrain(line)
    let paused = desk.microseconds
    desk.press("esc")
    desk.watch(seconds: 1)
    #expect(desk.microseconds == paused && !desk.state.isBusy)
    #expect(desk.text.contains(status) && desk.text.contains("Let time pass"), "\(desk.text)")
    desk.press("ctrl-c")
    #expect(desk.text.contains("interrupted") && desk.session.unfinishedWork.isEmpty)
  }

  @Test(arguments: [drain, "kubectl \(drain) && echo done"])
  func aMendedDrainIsSteppedToItsEnd(line: String) {
    var desk = blockedDrain(line)
    #expect(desk.enter("delete pdb all").contains("deleted"))
    for _ in 0..<40 where !desk.session.unfinishedWork.isEmpty {
      desk.press("N")
      desk.settle()
    }
    #expect(desk.text.contains("node/worker-2 drained"), "\(desk.text)")
  }

  @Test func eachWaitingCommandIsShownAndControlCStopsTheNewest() {
    var desk = blockedDrain()
    desk.enter("wait pod/late --for=create --timeout=1h")
    desk.enter("get pods -w")
    desk.enter("get nodes -w")
    desk.enter("create configmap beside")
    for status in ["a disruption budget", "the object to be created", "get pods -w: watching"] {
      #expect(desk.text.contains(status), "\(desk.text)")
    }
    desk.press("ctrl-c ctrl-c ctrl-c")
    #expect(desk.session.unfinishedWork == ["unfinished: kubectl " + Self.drain])
  }

  @Test func aPastedLineWaitsForTheOneBeforeItButATypedLineDoesNot() {
    var desk = blockedDrain(Self.drain + "\nuncordon worker-2")
    desk.press("esc")
    #expect(desk.text.contains("queued: uncordon worker-2"), "\(desk.text)")
    #expect(desk.session.unfinishedWork.last == "not run: uncordon worker-2")
    desk.enter("delete pdb all")
    desk.enter("goto +40s")
    #expect(desk.session.command?.text == "node/worker-2 uncordoned\n", "\(desk.text)")
    #expect(desk.state.commandLog.lines.contains(SheetLine("node/worker-2 drained")))
  }

  @Test func aDrainGoesOnAfterARewindAndEndsWithItsBranch() {
    var desk = blockedDrain()
    desk.enter("goto +7s")
    desk.enter("goto -3s")
    #expect(desk.text.contains("goes on at"), "\(desk.text)")
    var branching = desk
    branching.enter("delete pdb all")
    #expect(
      branching.session.unfinishedWork.isEmpty
        && branching.text.contains("branch has changed"))
    desk.enter("goto +4s")
    desk.enter("delete pdb all")
    desk.enter("goto +40s")
    #expect(desk.text.contains("node/worker-2 drained") && !desk.session.hasBranches)
  }

  @Test func aWriteWithoutAnAnswerHoldsTheNextButNotTheRepair() {
    var desk = Desk()
    desk.enter("fail process/masters/kube-apiserver pause")
    desk.press("space")
    desk.enter("create configmap late")
    desk.watch(seconds: 3)
    desk.press("space")
    let paused = desk.microseconds
    desk.enter("label configmap late second=yes")
    #expect(desk.microseconds == paused && desk.text.contains("waiting for the API server"))
    #expect(desk.text.contains("queued: label configmap"), "\(desk.text)")
    desk.enter("heal all")
    desk.enter("goto +5s")
    #expect(desk.session.command?.text == "configmap/late labeled\n", "\(desk.text)")
  }

  @Test func aLineInTheTerminalStandsToo() {
    var desk = blockedDrain("bash")
    let start = desk.state.timeline.now
    desk.frame(keys: [.paste("kubectl " + Self.drain), .enter])
    desk.settle()
    #expect(desk.state.timeline.now < start + .seconds(2) && !desk.state.isBusy)
    #expect(desk.text.contains("goes on when time passes"), "\(desk.text)")
  }

  @Test func aTasksClockStandsForACommandThatIsBlocked() throws {
    var desk = try Desk.inTask()
    desk.enter("wait node/worker-1 --for=condition=Paused")
    let paused = desk.microseconds
    desk.watch(seconds: 1)
    #expect(desk.microseconds == paused && desk.session.command?.isWaiting == true)
  }

  @Test func aQueuedLineIsNoTextOfAHereDocument() {
    var desk = blockedDrain(Self.drain + "\ncreate configmap queued")
    desk.enter("delete pdb all")
    desk.enter("goto +1ms")
    desk.enter("cat <<END")
    desk.loop.edit { $0.run([.forward(.seconds(40))]) }
    desk.settle()
    #expect(desk.session.command?.text == "configmap/queued created\n", "\(desk.text)")
    desk.enter("text")
    #expect(desk.enter("END") == "text\n")
  }

  @Test func controlCOnAWatchLeavesAnotherCommandsLines() {
    var desk = blockedDrain(Self.drain + "\nuncordon worker-2")
    desk.enter("get pods -w")
    desk.press("ctrl-c")
    #expect(desk.session.jobs.queuedLines == ["uncordon worker-2"])
    desk.press("ctrl-c")
    #expect(desk.text.contains("not run") && desk.session.unfinishedWork.isEmpty)
  }

  @Test func linesGoOnWithTheirClusterAfterALesson() {
    var desk = blockedDrain(Self.drain + "\nuncordon worker-2")
    desk.enter("lesson L01\ncreate configmap lost")
    #expect(desk.text.contains("not run: create configmap lost"), "\(desk.text)")
    #expect(desk.session.unfinishedWork.last == "not run: uncordon worker-2")
    desk.enter("lesson off")
    desk.enter("delete pdb all")
    desk.enter("goto +40s")
    #expect(desk.session.command?.text == "node/worker-2 uncordoned\n", "\(desk.text)")
  }

  @Test func aWatchThatARewindHasEndedSaysSo() {
    var desk = Desk()
    desk.enter("get configmaps -w")
    desk.enter("create configmap beside")
    #expect(desk.text.contains("watching"))
    desk.enter("goto -1s")
    #expect(!desk.text.contains("watching") && desk.text.contains("rewound"), "\(desk.text)")
  }

  @Test func leavingFinishesWhatCanFinishAndNamesTheRest() {
    var desk = blockedDrain()
    let lines = ["create configmap last", "label configmap last seen=yes"]
    let keys = lines.flatMap { [Key.char(":"), .paste($0), .enter] } + [.char("q")]
    let goesOn = desk.loop.turn(on: Typist(keys)) { 1 }
    #expect(!goesOn && desk.session.command?.text == "configmap/last labeled\n")
    #expect(desk.session.unfinishedWork == ["unfinished: kubectl " + Self.drain])
  }
}

/// A terminal on which all the keys have been typed ahead.
private final class Typist: DashboardTerminal {
  private var keys: ArraySlice<Key>
  let size: (width: Int, height: Int) = (80, 24)

  init(_ keys: [Key]) { self.keys = keys[...] }

  func nextEvent(timeoutMilliseconds: Int) -> Key? { keys.popFirst() }
  func present(_ buffer: CellBuffer, cursor: Point?) {}
  func copy(_ text: String) {}
  func suspend() {}
  func run(_ words: [String], meanwhile: () -> Int) -> Int32? { nil }
}

extension Desk {
  /// The tour's first task, which asks for a command.
  static func inTask() throws -> Desk {
    let lesson = try LessonLibrary.load("tour")
    let scene = try #require(lesson.scenes.firstIndex { $0.task != nil && $0.asksForCommand })
    let player = try LessonPlayer(lesson, scene: scene)
    var desk = Desk()
    desk.loop.edit { $0.play(player) }
    desk.frame()
    return desk
  }
}
