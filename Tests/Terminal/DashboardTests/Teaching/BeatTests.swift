import Engine
import Lessons
import Manifests
import TerminalCore
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// Scenes that wait for a key at each beat.
struct BeatTests {
  private static let beats = """
    beats:
    - {command: run web, hop: client}
    - {step: scheduler}
    - {command: get pod web, hop: read}
    - {command: get pod web, say: It runs.}
    - {check: Gone, say: The master is off., otherTopology: true}
    """

  private static func lesson(_ beats: String = beats, metadata: String = "") throws -> Lesson {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: Own\(metadata)}
      cluster: {masters: 1, workers: 1, turns: true}
      scenes:
      - title: First
        stage: [masters, workers, kubectl, api-server, etcd, scheduler, kubelet]
        say: One pod.
        predict: {question: "Who picks its node?", options: [etcd, The scheduler], answer: b}
        run:
        - kubectl: run web --image=nginx:1.27
        - until: {pods: {name: web, ready: 1}}
        - kubectl: get pod web
        - fail: node/master-1
        - {check: Gone, that: {value: {apiServers: ready}, is: 0}}
        \(beats.replacing("\n", with: "\n  "))
      - {title: Second, say: That is all.}
      """
    return try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
  }

  private static let player = Result { try LessonPlayer(lesson()) }

  private func desk(_ player: LessonPlayer? = nil) throws -> Desk {
    let player = try player ?? Self.player.get()
    var desk = Desk(cold: Desk.options, overview: .picture)
    (desk.width, desk.height) = (80, 24)
    desk.loop.edit { $0.play(player) }
    desk.frame()
    return desk
  }

  private func turn(_ desk: inout Desk, _ keys: Key...) -> String {
    for key in keys { desk.frame(keys: [key]) }
    desk.sleep(microseconds: 60_000_000)
    desk.frame()
    return desk.text
  }

  @Test func eachKeyShowsOneBeatAndPgUpRetracesThem() throws {
    var desk = try desk()
    var screens = [turn(&desk, .char("b"))]
    let expected = [
      "makes a REST call: POST", "The scheduler picks worker-1",
      "The API server asks etcd on master-1",
      "READY   STATUS", "etcd-1", "You were right.", "That is all.",
    ]
    for text in expected {
      screens.append(turn(&desk, .pageDown))
      #expect(desk.text.contains(text) && desk.text.contains("PAUSE"), "\(desk.text)")
    }
    for screen in screens.dropLast().reversed() { #expect(turn(&desk, .pageUp) == screen) }
  }

  @Test func spacePlaysASceneThroughAndStopsAtItsAnswer() throws {
    var desk = try desk()
    var seen: [Int] = []
    desk.frame(keys: [.char(" ")])
    for _ in 0..<400 where desk.state.isRunning {
      if let number = desk.session.beat?.number, seen.last != number { seen.append(number) }
      desk.sleep(microseconds: 200_000)
      desk.frame()
    }
    #expect(seen == [1, 2, 3, 4, 5] && desk.text.contains("Answer:"), "\(desk.text)")
  }

  @Test(arguments: [2, 5]) func aDetourIsSavedAndEndsAtItsBeat(number: Int) throws {
    var desk = try desk()
    for _ in 0..<number { desk.frame(keys: [.pageDown]) }
    desk.command("fail node/worker-1")
    var session = desk.session
    let saved = session.savedScene()
    try session.resume(#require(saved), with: Self.player.get())
    #expect(
      session.isOnDetour && session.timeline.world.digest() == desk.state.timeline.world.digest())
    session.perform(.lesson(.forward))
    #expect(session.beat?.number == number)
  }

  @Test func aLessonCanLeaveTheChoiceToOrrery() throws {
    var desk = try desk(LessonPlayer(Self.lesson("", metadata: ", beats: true")))
    desk.frame(keys: [.pageDown])
    let count = try #require(desk.session.beat?.count)
    #expect((3...6).contains(count))
    let screens = (0..<count).map { _ in turn(&desk, .pageDown) }
    #expect(screens.contains { $0.contains("The scheduler picks") })
    #expect(screens.last?.contains("Answer:") == true)
  }

  @Test func aBeatThatTheRunLacksFailsTheCheck() throws {
    let check = try LessonCheck.onScreen(Self.lesson("beats: [{step: scheduler}, {step: nobody}]"))
    #expect(!check.passed && check.lines.contains { $0.hasSuffix("has nothing for beat 2") })
  }

  @Test(arguments: [
    ("[{say: x}]", "expected one of step, command, write, check"),
    ("[{check: Other, say: x}]", "expected the name of a check under run"),
    ("[{check: Gone}]", "expected a field \"say\""),
    ("[{command: get, with: x}]", "expected with only beside step"),
    ("[{step: you, hop: far}]", "expected one of client"),
    ("[" + String(repeating: "{step: you},", count: 9) + "]", "expected a list of 0 to 8 beats"),
  ])
  func aBadBeatIsRefused(beats: String, message: String) {
    let problem = #expect(throws: ManifestProblem.self) { try Self.lesson("beats: " + beats) }
    #expect(problem?.description.contains(message) == true, "\(String(describing: problem))")
  }
}
