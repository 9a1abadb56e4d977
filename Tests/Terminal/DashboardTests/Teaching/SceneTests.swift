import Basics
import Branching
import Engine
import FileAccess
import Foundation
import Lessons
import StoryPlayback
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session
@testable import SessionInterface

@Suite struct SceneTests {
  private static let text = """
    apiVersion: orrery/v1
    kind: Lesson
    metadata: {name: own, title: Own}
    cluster: {masters: 1, workers: 2}
    scenes:
      - title: A worker fails
        layout: picture
        focus: node/worker-2
        say: We cut the power of a worker.
        predict:
          question: When does anyone notice?
          options: [At once, Within a minute]
          answer: b
          feedback: {a: A dead machine tells nobody.}
        run:
          - fail: node/worker-2
          - {check: It is NotReady, that: {value: {nodes: notReady}, is: 1}, within: 2m}
          - let: {delay: {since: fault}, id: {memberID: master-1}}
        explain: It took $(delay).
      - title: Repair
        cluster: {masters: 0, workers: 0, etcd: external, etcdMembers: 5}
        view: etcd
        say: Five members.
        task: Leave three.
        hints: [Stop two.]
        solution: [{fail: etcd/etcd-1}, {fail: etcd/etcd-2}]
        run:
          - {check: Three are left, that: {etcd: {healthy: 3}}, within: 5s}
    """

  private func lesson(_ text: String = Self.text) throws -> Lesson {
    try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
  }

  private func desk(scene: Int) throws -> Desk {
    var desk = Desk(cold: Desk.options)
    let player = try LessonPlayer(lesson(), scene: scene)
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    desk.frame()
    return desk
  }

  /// A lesson counts as built in if its name stands in place of a path.
  @Test(.enabled(if: Repository.playsLongTests), arguments: [false, true])
  func aFocusOrAFigureOffTheScreenFailsOnlyABuiltInLesson(isBuiltIn: Bool) throws {
    let file = isBuiltIn ? try lesson().id : "own.yaml"
    func check(_ text: String) throws -> LessonCheck {
      try LessonCheck.onScreen(LessonReader.read(bytes: Array(text.utf8), file: file))
    }
    let verdict = isBuiltIn ? "   FAIL  " : "   WARN  "
    let citing = Self.text.replacing("It took", with: "Member $(id) took")
    let missed = try check(
      citing.replacing("focus: node/worker-2", with: "focus: [node/worker-9, 3 of 4 Ready]"))
    #expect(missed.passed == !isBuiltIn)
    for miss in [#""node/worker-9" is not"#, #""3 of 4 Ready" is not"#, "cites $(id)"] {
      #expect(missed.lines.contains { $0.hasPrefix(verdict) && $0.contains(miss) }, "\(miss)")
    }
    let unfocused = try check(citing.replacing("    focus: node/worker-2\n", with: ""))
    #expect(unfocused.passed && !unfocused.lines.contains { $0.contains("cites") })
  }

  @Test func aNumberMatchesOnlyWhole() {
    var buffer = CellBuffer(width: 40, height: 1)
    buffer.text("worker-2 0:02:2 12 2.5 ready   2/3", x: 0, y: 0)
    #expect(SceneFocus("2").matches(in: buffer, within: buffer.bounds).map(\.x) == [31])
    #expect(SceneFocus("Ready 2/3").matches(in: buffer, within: buffer.bounds).map(\.x) == [23])
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aScenePlaysStepByStepAndEndsAsWhenSkipped()
    throws
  {
    var watched = try desk(scene: 0)
    #expect(watched.state.selectedRow == .node("worker-2"))
    let option = try #require(watched.state.geometry.lessonKeys.first { $0.value == .char("a") })
    watched.frame(keys: [.mouse(MouseEvent(.press, at: Point(x: option.key.x, y: option.key.y)))])
    var skipped = watched
    skipped.press("page-down page-down")
    watched.press("page-down")
    var captions: Set<String> = []
    let start = watched.now
    while watched.state.lesson?.phase == .running, watched.now < start + 40_000_000 {
      #expect(watched.state.geometry.view.height >= 15)
      if let step = watched.state.guidedPace?.lit { captions.insert(step.caption.text) }
      watched.sleep(microseconds: 200_000)
      watched.frame()
    }
    #expect(watched.state.lesson?.phase == .result && captions.count >= 2, "\(captions)")
    #expect(watched.state.timeline.world.digest() == skipped.state.timeline.world.digest())
    for part in ["When does anyone notice?", "A dead machine tells nobody.", "measured: delay"] {
      #expect(watched.text.contains(part), "\(watched.text)")
    }
    #expect(watched.state.geometry.view.height >= 15)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aSecondAttemptCounts() throws {
    var desk = try desk(scene: 1)
    desk.command("fail etcd/etcd-5")
    desk.press("page-down page-down")
    for part in ["Not solved yet", "Task: Leave three.", "[ ] Three are left: 4 healthy"] {
      #expect(desk.text.contains(part), "\(desk.text)")
    }
    desk.command("fail etcd/etcd-4")
    #expect(desk.text.contains("[x] Three are left"), "\(desk.text)")
    desk.press("page-down")
    desk.watch(seconds: 15)
    #expect(desk.text.contains("Solved.") && desk.state.lesson?.solved == [1], "\(desk.text)")
  }

  @Test func onlyItsOwnKeyPlaysTheSolutionAndHintsComeFirst() throws {
    var desk = try desk(scene: 1)
    desk.press("page-down ? page-down page-up page-up")
    #expect(desk.state.lesson?.isSolving == true && !desk.state.overlays.isEmpty)
    desk.press("esc ctrl-x")
    #expect(desk.text.contains("Hint 1: Stop two.") && desk.state.lesson?.isSolving == true)
    desk.press("ctrl-x")
    #expect(desk.text.contains("Play the solution?") && desk.state.lesson?.showsSolution == false)
    desk.press("y")
    #expect(desk.state.lesson?.showsSolution == true)
  }

  @Test func anAnswersFileHoldsSeveralLessons() throws {
    let folder = try ToolTests.folder()
    defer { try? FileManager.default.removeItem(at: folder) }
    let path = folder.path + "/answers.yaml"
    var desk = try desk(scene: 1)
    desk.loop.files.answers = try AnswersFile(path, for: lesson())
    desk.command("lesson L06")
    desk.press("b page-down")
    desk.loop.updateOutputFiles(nil, now: 0)
    let second = try LessonLibrary.load("L06")
    let sheets = try AnswerSheet.all(bytes: InputFile.read(path), file: path)
    #expect(sheets.map(\.lessonID).last == "L06" && sheets.count == 2)
    #expect(sheets.last?.rightPredictions(in: second) == 1)
  }

  @Test func theGatewayStaysOpenThroughALesson() {
    struct Counter: ClientGateway {
      var turns = 0
      var clients: [ExternalClient] { [] }
      mutating func receiveRequests(_: inout some TimelineAccess) -> Bool {
        turns += 1
        return false
      }
      func sendResponses(_: inout some TimelineAccess) -> Bool { false }
      func isWaiting(at _: Tick) -> Bool { false }
      func shut() {}
    }
    var session = Desk().session
    session.set(.gateway(Counter()))
    for action in [LessonAction.start("L06"), .openScene(1), .leave] {
      session.perform(.lesson(action))
      session.advance(now: 1) { true }
    }
    #expect((session.gateway as? Counter)?.turns == 3)
  }
}
