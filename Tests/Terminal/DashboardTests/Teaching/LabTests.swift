import Basics
import Engine
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons
@testable import Session

/// The lab, typed into its terminal.
@Suite(.enabled(if: Repository.playsLongTests)) struct LabTests {
  private static let exercises = Array(0..<12)
  private static let takeover = 5

  private func desk(at exercise: Int) throws -> Desk {
    let player = try LessonPlayer(builtIn: "lab", scene: exercise)
    var desk = Desk(cold: Desk.options)
    desk.frameMicroseconds = 100_000
    desk.loop.edit { $0.play(player) }
    desk.frame()
    return desk
  }

  private func isSolvedByGrade(_ desk: Desk, editing edit: (String) -> String = { $0 }) throws
    -> Bool
  {
    let player = try #require(desk.session.lesson)
    let sheet = try AnswerSheet(bytes: Array(edit(player.answers.text).utf8), file: "a")
    var loader = player.loader
    let attempt = sheet.scenes[player.index]?.attempt
    return try attempt.map { try loader.grade($0, scene: player.index).outcome } == .solved
  }

  @Test(arguments: Repository.sweep(exercises, takingEvery: 3))
  func itsCommandsSolveAnExerciseAndAWrongFindingDoesNot(exercise: Int) throws {
    var desk = try desk(at: exercise)
    var findings = 0
    while let step = desk.currentStep {
      let done = desk.stepsDone
      desk.typeCommands(of: step)
      if step.finding != nil {
        desk.submit("answer worker-9")
        #expect(desk.stepsDone == done && desk.text.contains("That is not it"), "\(desk.text)")
        desk.submit("answer " + desk.finding(of: step).uppercased())
        findings += 1
      }
      try #require(desk.stepsDone == done + 1, "\(desk.text)")
    }
    let player = try #require(desk.session.lesson)
    #expect(player.phase == .result && player.solved.contains(exercise))
    #expect(player.answers.scenes[exercise]?.wrongTries.count == findings)
    #expect(try isSolvedByGrade(desk))
    #expect(try !isSolvedByGrade(desk) { $0.replacing("finding: \"", with: "finding: \"x") })
  }

  @Test(arguments: Repository.sweep(exercises, takingEvery: 4), [(80, 24), (160, 48)])
  func itsBlocksCanBePasted(exercise: Int, size: (Int, Int)) throws {
    var desk = try desk(at: exercise)
    (desk.width, desk.height) = size
    while let step = desk.currentStep {
      let done = desk.stepsDone
      desk.pasteCommands(of: step)
      let latest = desk.terminal.transcript.lines.suffix(desk.terminal.transcript.latestCount)
      for (command, first) in zip(latest, latest.dropFirst()) where command.isTyped {
        let start = first.text.prefix(20).prefix { $0 != "\t" }
        #expect(desk.text.contains(start) || start.isEmpty, "\(command.text)\n\(desk.text)")
      }
      desk.skipWait(afterSteps: done)
      if step.finding != nil { desk.submit("answer " + desk.finding(of: step)) }
      try #require(desk.stepsDone == done + 1, "\(desk.text)")
    }
  }

  @Test(arguments: Repository.sweep(exercises, takingEvery: 3))
  func neitherTheSimulatorsCommandsNorWaitingSolveAnExercise(exercise: Int) throws {
    var desk = try desk(at: exercise)
    let lines = [
      "fail process/masters/kube-controller-manager", ":fail process/worker-1/kubelet",
      ":kill process/master-1/kube-scheduler", "heal all", "etcdctl snapshot save a.db",
    ]
    for line in lines { desk.submit(line) }
    #expect(desk.text.contains("On a real cluster"), "\(desk.text)")
    #expect(desk.state.timeline.inputs.isEmpty)
    desk.press("page-down page-down")
    desk.loop.pass(.minutes(2))
    desk.frame()
    #expect(desk.stepsDone == 0)
    #expect(desk.session.lesson?.solved.isEmpty == true)
  }

  @Test func aFaultInAnAnswersFileEarnsNothing() throws {
    let player = try LessonPlayer(builtIn: "lab", scene: 7)
    var timeline = WorldTimeline(player.start.world)
    try timeline.apply(.fail(Fault(.process(host: "worker-1", name: "kubelet"), .stop)))
    timeline.advance(to: timeline.now + .seconds(1))
    var progress = try #require(player.progress)
    _ = progress.judge(timeline)
    #expect(progress.marks.isEmpty)
  }

  @Test func theStarIsWithheldUntilItHasBeenFound() throws {
    var desk = try desk(at: Self.takeover)
    let step = try #require(desk.currentStep)
    #expect(!desk.text.contains("★"), "\(desk.text)")
    desk.submit("answer " + desk.finding(of: step))
    #expect(desk.text.contains("★"), "\(desk.text)")
  }

  @Test func aCommandKeepsItsQuotesInTheTerminal() throws {
    var desk = try desk(at: Self.takeover)
    let line = #"kubectl run db --image=redis --overrides='{"spec":{}}'"#
    desk.submit(line)
    #expect(desk.text.contains("# " + line.prefix(60)), "\(desk.text)")
  }

  @Test func undoTakesBackLaterTicks() throws {
    var desk = try desk(at: Self.takeover)
    let holder = desk.finding(of: try #require(desk.currentStep))
    desk.submit("answer " + holder)
    desk.submit("ssh \(holder) mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/")
    desk.press("page-down")
    #expect(desk.stepsDone == 2, "\(desk.text)")
    desk.submit("undo")
    #expect(desk.stepsDone == 1, "\(desk.text)")
    desk.submit("redo")
    #expect(desk.stepsDone == 2, "\(desk.text)")
  }

  @Test func aLookAtThePastTakesNoTickBack() throws {
    var desk = try desk(at: Self.takeover)
    for _ in 0..<50 { desk.frame() }
    desk.submit("answer " + desk.finding(of: try #require(desk.currentStep)))
    let stored = desk.session.lesson?.answers.scenes[Self.takeover]?.attempt?.marks
    desk.submit("goto -3s")
    #expect(desk.state.timeline.isInPast && desk.stepsDone == 1, "\(desk.text)")
    #expect(stored?.count == 1)
    #expect(desk.session.lesson?.answers.scenes[Self.takeover]?.attempt?.marks == stored)
  }

  @Test func aLearnerComesBackToTheStepThatTheyLeft() throws {
    var desk = try desk(at: Self.takeover)
    desk.submit("answer " + desk.finding(of: try #require(desk.currentStep)))
    var session = desk.session
    let place = session.savedScene()
    let saved = try #require(place)
    let earlier = try #require(session.lesson)
    var resumed = Desk(cold: Desk.options).session
    try resumed.resume(
      saved, with: LessonPlayer(earlier.lesson, scene: Self.takeover, answers: earlier.answers))
    #expect(resumed.lesson?.progress?.marks == earlier.progress?.marks)
    #expect(resumed.lesson?.progress?.marks.count == 1)
  }

  @Test func lettersAreTextUntilTheKeysAreGivenBack() throws {
    var desk = try desk(at: 0)
    desk.type("qef")
    #expect(desk.text.contains("# qef") && desk.state.effects.isEmpty, "\(desk.text)")
    desk.press("ctrl-c ctrl-c ctrl-]")
    #expect(desk.state.effects.isEmpty)
    desk.press("q")
    #expect(desk.state.effects.contains(.quit))
  }
}
