import Basics
import Foundation
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons
@testable import Session

/// The screen, the progress and `orrery grade` give one verdict, however the learner types.
@Suite(.enabled(if: Repository.playsLongTests))
struct MarkTests {
  private static let teachersLesson: String = """
    apiVersion: orrery/v1
    kind: Lesson
    metadata: {name: marks, title: Marks}
    cluster: {masters: 1, workers: 2}
    scenes:
      - title: Drain
        setup:
          - kubectl: cordon worker-2
          - kubectl: create deployment shop --image=nginx --replicas=2
          - kubectl: create pdb shop --selector=app=shop --min-available=1
          - until: converged
          - kubectl: uncordon worker-2
        say: Both pods run on worker-1.
        task: Empty worker-1, and leave a note.
        solution:
          - kubectl: drain worker-1 --ignore-daemonsets
          - kubectl: create configmap note
        run:
          - check: It is empty
            that: {pods: {selector: app=shop, node: worker-1, count: 0}}
            within: 1m
          - {check: There is a note, that: {object: {kind: configmap, name: note}}, within: 20s}
      - title: Survive
        say: A pod is about to be deleted.
        task: Run three pods.
        solution: [{kubectl: scale deployment shop --replicas=3}, {kubectl: rollout status deploy/shop}]
        run:
          - wait: 5s
          - kubectl: delete pods -l app=shop --wait=false
          - {check: Three are back, that: {pods: {selector: app=shop, ready: 3}}, within: 30s}
    """

  private static let teachers: Memo<Int, SceneLoader> = Memo()

  private static func teachersTask(_ scene: Int) throws -> LessonPlayer {
    let loader = try teachers.value(for: 0) {
      var loader = SceneLoader(
        try LessonReader.read(bytes: Array(teachersLesson.utf8), file: "marks.yaml"))
      _ = try loader.open(1)
      return loader
    }
    return try LessonPlayer(loader.lesson, scene: scene, prepared: loader)
  }

  /// The built-in tasks that kubectl alone solves.
  private static let builtInTasks: [(lesson: String, scene: Int)] = LessonLibrary.ids.flatMap {
    id in
    ((try? LessonLibrary.load(id))?.scenes ?? []).enumerated()
      .filter { $1.task != nil && $1.solution.allSatisfy { $0.verb == "kubectl" } }
      .map { (id, $0.offset) }
  }

  private struct Verdicts: Equatable {
    let screen: Bool
    let progress: Bool
    let grade: Bool

    var agree: Bool { screen == progress && progress == grade }
  }

  private func desk(at player: LessonPlayer) -> Desk {
    var desk = Desk()
    desk.loop.edit { $0.play(player) }
    desk.frame()
    return desk
  }

  private func solution(of player: LessonPlayer) -> [String] {
    player.scene.solution.map { player.figures.fill("kubectl " + $0.tree.json.string("kubectl")) }
  }

  private func typing(_ line: String) -> [Key] { [.char(":"), .paste(line), .enter] }

  /// Runs frames until the task has stopped moving, and returns whether one has said "Solved".
  private func watch(_ desk: inout Desk, frames: Int = 3_000, untilCheck: Bool = false) -> Bool {
    var hasSaidSolved = desk.text.contains("Solved")
    for _ in 0..<frames {
      let session = desk.session
      guard session.isPlayingScene || desk.state.isBusy && !session.isRunning else { break }
      if untilCheck, session.isPlayingScene { break }
      desk.sleep(microseconds: 250_000)
      desk.frame()
      hasSaidSolved = hasSaidSolved || desk.text.contains("Solved")
    }
    return hasSaidSolved
  }

  private func verdicts(_ desk: Desk, of player: LessonPlayer, screen: Bool) throws -> Verdicts {
    let session = desk.session
    let sheet = try AnswerSheet(
      bytes: Array(try #require(session.lesson).answers.text.utf8), file: "a")
    var loader = player.loader
    let attempt = sheet.scenes[player.index]?.attempt
    return Verdicts(
      screen: screen,
      progress: session.lessonProgress[player.lesson]?.solved.contains(player.index) == true,
      grade: try attempt.map { try loader.grade($0, scene: player.index).outcome } == .solved)
  }

  /// Types the solution, or most of it, with random gaps, pauses, pastes and early checks.
  private func solve(_ player: LessonPlayer, seed: UInt64) throws -> Verdicts {
    var desk = desk(at: player)
    var dice = RandomTests.Dice(state: seed &* 7919)
    var lines = solution(of: player)
    if dice.roll(5) == 0 { lines.removeLast() }
    if dice.roll(4) == 0, !lines.isEmpty { lines = [lines.joined(separator: "\n")] }
    if dice.roll(4) == 0 { lines.insert("kubectl wait pod/never --for=create --timeout=1h", at: 0) }
    var hasSaidSolved = false
    for line in lines where desk.session.lesson?.phase != .result {
      let checksEarly = dice.roll(2) == 0
      // The terminal takes no line during a check, but a class's teacher can send one.
      let isChecking = desk.session.isPlayingScene
      if isChecking { desk.loop.edit { _ = $0.start(teachersLine: line) } }
      desk.frame(keys: (isChecking ? [] : typing(line)) + (checksEarly ? [.pageDown] : []))
      if dice.roll(4) == 0 { desk.loop.edit { $0.run([.toggleRun]) } }
      // Half of the early checks have begun when the next line is typed.
      let awaitsCheck = checksEarly && dice.roll(2) == 0
      let frames = awaitsCheck ? 500 : [0, 1, 5, 40][dice.roll(4)]
      hasSaidSolved = watch(&desk, frames: frames, untilCheck: awaitsCheck) || hasSaidSolved
      if !desk.session.isPlayingScene { desk.loop.edit { $0.run([.pause]) } }
    }
    if desk.session.lesson?.isSolving == true {
      desk.loop.edit { $0.run([.lesson(.forward)]) }
    }
    if desk.session.isPlayingScene { desk.loop.edit { $0.run([.lesson(.forward)]) } }
    hasSaidSolved = watch(&desk) || hasSaidSolved
    return try verdicts(desk, of: player, screen: hasSaidSolved)
  }

  @Test(arguments: Repository.anySeeds(24, cutTo: 4))
  func allAgreeForAnySeed(seed: UInt64) throws {
    let task = Self.builtInTasks[Int(seed / 2 % UInt64(Self.builtInTasks.count))]
    let player =
      try seed.isMultiple(of: 2)
      ? Self.teachersTask(Int(seed / 2 % 2)) : LessonPlayer(builtIn: task.lesson, scene: task.scene)
    let verdicts = try solve(player, seed: seed)
    #expect(verdicts.agree, "\(player.lesson.id), \(player.scene.title): \(verdicts)")
  }

  @Test func aPlantedBugMakesThemDisagree() throws {
    var player = try Self.teachersTask(0)
    player.trustsScreen = true
    #expect(try (UInt64(1)...20).contains { try !solve(player, seed: $0).agree })
  }

  @Test func theCheckWaitsForADrainAndTheLineBehindIt() throws {
    let player = try Self.teachersTask(0)
    var desk = desk(at: player)
    desk.frame(keys: typing(solution(of: player).joined(separator: "\n")) + [.escape, .pageDown])
    let screen = watch(&desk)
    #expect(
      try verdicts(desk, of: player, screen: screen)
        == Verdicts(screen: true, progress: true, grade: true))
  }

  @Test func aBlockedCommandOutlastsAFailedCheck() throws {
    var desk = desk(at: try Self.teachersTask(0))
    desk.enter("create configmap other")
    desk.enter("wait configmap/go --for=create --timeout=1h")
    desk.frame(keys: [.escape, .pageDown])
    _ = watch(&desk)
    #expect(desk.text.contains("Not solved yet"), "\(desk.text)")
    desk.enter("create configmap go")
    _ = watch(&desk)
    #expect(desk.printed.contains("configmap/go condition met"), "\(desk.text)")
  }

  /// The answers of 0.8.0 for these lines, which end as soon as `frames` have passed.
  private func cutAnswers(_ player: LessonPlayer, _ line: String, frames: Int) throws -> String {
    var desk = desk(at: player)
    desk.loop.edit { $0.run([.run(line)]) }
    for _ in 0..<frames { desk.frame() }
    var sheet = AnswerSheet(player.lesson)
    sheet.record(desk.state.timeline, on: player.scene, at: player.index, from: player.start.world)
    let text = sheet.text.replacing(/\n  events: \d+/, with: "")
    var book = Gradebook(player.lesson)
    return try book.grade(AnswerSheet(bytes: Array(text.utf8), file: "a"), file: "a")
      .joined(separator: "\n")
  }

  @Test func aCutAttemptIsFinishedOrCalledIncomplete() throws {
    let settings = try LessonPlayer(builtIn: "L27", scene: 0)
    let create = "kubectl create configmap settings --from-literal=COLOR=red"
    #expect(try cutAnswers(settings, create, frames: 0).contains("image: solved"))
    #expect(
      try cutAnswers(settings, "kubectl create configmap other", frames: 9).contains("not solved"))
    let drain = try cutAnswers(
      Self.teachersTask(0), "kubectl drain worker-1 --ignore-daemonsets", frames: 1)
    #expect(drain.contains("Drain: incomplete") && !drain.contains("FAIL"), "\(drain)")
  }
}
