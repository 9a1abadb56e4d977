import Basics
import Engine
import Lessons
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session
@testable import SessionInterface

/// The lecture, and a teacher who leaves the script of a scene.
@Suite(.enabled(if: Repository.playsLongTests))
struct LectureTests {
  /// What a student must have heard, to read kubernetes.io afterwards.
  private static let wordsOfKubernetes = [
    "kube-apiserver", "kube-scheduler", "kube-controller-manager", "cloud-controller-manager",
    "kubelet", "container runtime", "kube-proxy", "manifest", "desired state", "current state",
    "spec", "status", "watch", "control loop", "reconcile", "authentication", "authorization",
    "admission", "validation", "filter", "score", "bind", "static pod", "leader election", "lease",
    "taint", "toleration", "quorum", "term", "revision", "compaction", "snapshot",
  ]

  private func desk(_ lesson: String, scene: Int) throws -> Desk {
    let player = try LessonPlayer(builtIn: lesson, scene: scene)
    var desk = Desk(cold: Desk.options, overview: .picture)
    (desk.width, desk.height) = (80, 24)
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    desk.frame()
    return desk
  }

  private func play(_ desk: inout Desk, frames: Int = 2_000) {
    for _ in 0..<frames where desk.session.isPlayingScene {
      desk.sleep(microseconds: 200_000)
      desk.frame()
    }
  }

  private func words(_ texts: String?...) -> Int {
    texts.compactMap(\.self).joined(separator: " ").split(separator: " ").count
  }

  @Test func aClickerPlaysItWithinItsMinutesAndRetracesIt() throws {
    let lecture = try LessonLibrary.load(LessonLibrary.lecture)
    var desk = try desk(lecture.id, scene: 0)
    var screens: [String] = []
    while desk.state.lesson?.phase != .summary, screens.count <= 120 {
      desk.frame()
      screens.append(desk.text)
      #expect(!desk.state.isRunning && desk.session.missingBeats.isEmpty, "\(desk.text)")
      desk.frame(keys: [.pageDown])
    }
    #expect(screens.count <= 120 && lecture.scenes.count <= 16)
    #expect(desk.text.contains("Without it") && !desk.text.contains("0 of"), "\(desk.text)")
    #expect(lecture.scenes.allSatisfy { !$0.notes.isEmpty && $0.whatIfs.count == 2 })
    let plan = LecturePlan(lecture)
    #expect(plan.seconds(withOptionalScenes: true) <= 60 * (lecture.minutes ?? 0))
    #expect(plan.seconds(withOptionalScenes: false) <= 60 * 37)
    let talk = screens.joined().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(Self.wordsOfKubernetes.filter { !talk.lowercased().contains($0) } == [])

    for screen in screens.reversed() {
      desk.frame(keys: [.pageUp])
      desk.frame()
      #expect(desk.text == screen, "\(desk.text)\n\(screen)")
    }
  }

  @Test func noQuestionIsGivenAwayByItsOptionsOrItsFocus() throws {
    let scenes = try LessonLibrary.load(LessonLibrary.lecture).scenes
    var (longest, shortest, questions) = (0, 0, 0)
    var letters = [0, 0, 0]
    for scene in scenes {
      guard let prediction = scene.prediction, let answer = prediction.answer else { continue }
      let right = prediction.options[answer]
      let others = prediction.options.filter { $0 != right }
      questions += 1
      letters[answer] += 1
      if others.allSatisfy({ $0.count < right.count }) { longest += 1 }
      if others.allSatisfy({ $0.count > right.count }) { shortest += 1 }
      #expect(!scene.focus.contains { right.contains($0) }, "\(scene.title)")
    }
    #expect(([longest, shortest] + letters).allSatisfy { $0 * 2 < questions })
  }

  @Test func theLoopSleepsOnlyOnceAnAnswerIsNoLongerFresh() throws {
    var desk = try desk("L03", scene: 1)
    desk.frame(keys: [.pageDown])
    play(&desk)
    desk.settle()
    #expect(desk.loop.keyTimeout(at: desk.state.realNow, isFramePutOff: false) >= 0)
    desk.sleep(microseconds: 1_000_000)
    desk.frame()
    #expect(desk.loop.keyTimeout(at: desk.state.realNow, isFramePutOff: false) < 0)
  }

  @Test func onceItsSummaryIsReachedItOpensAtItsBeginning() throws {
    let desk = try desk(LessonLibrary.lecture, scene: 15)
    var progress = LessonProgress()
    progress.note(try #require(desk.state.lesson))
    let place = progress[try LessonLibrary.load(LessonLibrary.lecture)]
    #expect(place?.scene == 0 && place?.isFinished == true)
  }

  @Test func itPassesItsCheck() throws {
    #expect(try LessonCheck.onScreen(LessonLibrary.load(LessonLibrary.lecture)).passed)
  }

  @Test func aHandoutOfQuestionsHasNoAnswers() throws {
    let source = String(decoding: try LessonLibrary.source(LessonLibrary.lecture), as: UTF8.self)
    let edited = source.replacing("handout: pictures", with: "handout: questions")
    let lecture = try LessonReader.read(bytes: Array(edited.utf8), file: "questions.yaml") { _ in }
    let export = LessonExport(lecture)
    let handout = try export.handout(isForTeacher: false, pictures: PrintedStage())
    #expect(handout.ranges(of: "\na) ").count == lecture.scenes.count { $0.prediction != nil })
    #expect(!lecture.scenes.contains { handout.contains($0.explanation.prefix(30)) })
    let notes = try export.handout(isForTeacher: true)
    #expect(notes.ranges(of: "**Notes:**").count == lecture.scenes.count)
  }

  @Test(arguments: [LessonLibrary.lecture, LessonLibrary.tour])
  func aFaultAtAnyMomentLeavesTheScriptAnySeed(lesson: String) throws {
    let scenes = try LessonLibrary.load(lesson).scenes
    for index in Repository.sweep(Array(scenes.indices), takingEvery: 4) {
      var draws = Draws(Repository.anySeeds(1, cutTo: 1)[0], UInt64(index))
      func pick<Item>(_ items: [Item]) -> Item { items[Int(draws.next() % UInt64(items.count))] }
      var desk = try desk(lesson, scene: index)
      // While a task is open, a fault is the learner's own work.
      let start: LessonAction = scenes[index].task == nil ? .forward : .showSolution
      let frames = pick([0, 1, 3, 8, 20, 2_000, 2_000])
      if frames > 0 || scenes[index].task != nil { desk.loop.edit { $0.run([.lesson(start)]) } }
      play(&desk, frames: frames)
      for _ in 0..<pick(Array(0...6)) where desk.session.isAtBeat {
        desk.frame(keys: [.pageDown])
      }
      let beat = desk.session.beat?.number
      let before = try #require(desk.state.lesson)
      // In a task's terminal, the learner goes on experimenting, and there is nothing to return to.
      if before.hasTerminal, before.phase == .result { continue }
      let machine = pick(desk.state.observation.nodes.filter(\.isPowered).map(\.name))
      let fault = Fault(.host(machine), pick([.powerOff, .cut]))
      desk.loop.edit { $0.run([.apply(.fail(fault), notice: "")]) }
      desk.frame()

      let comment: Comment = "scene \(index + 1), after \(frames) frames\n\(desk.text)"
      let keepsStage = desk.state.sceneStage != nil
      #expect(keepsStage || desk.text.contains(" LAST "), comment)
      #expect([" NOW ", " NEXT ", "Return to the scene"].allSatisfy(desk.text.contains), comment)
      #expect(
        !desk.text.contains("Answer:") && !desk.text.contains(scenes[index].explanation.prefix(30)),
        comment)
      #expect(desk.text.contains(try Regex(machine + "[^a-z\\n]*(OFF|CUT)")), comment)

      desk.frame(keys: [.pageDown])
      let after = try #require(desk.state.lesson, comment)
      #expect(after.index == index && after.solved == before.solved, comment)
      #expect(desk.session.beat?.number == beat, comment)
      #expect(after.answers.text == before.answers.text, comment)
      #expect(!desk.state.timeline.world.activeFaults.contains(fault), comment)
      if after.phase == .intro { desk.loop.edit { $0.run([.lesson(start), .lesson(.forward)]) } }
      play(&desk)
      while desk.session.isAtBeat { desk.frame(keys: [.pageDown]) }
      #expect(desk.state.lesson?.phase == .result, comment)
      #expect(desk.state.lesson?.run?.passed == true, comment)
    }
  }

  @Test func aCommandThatOnlyReadsKeepsTheScene() throws {
    var desk = try desk(LessonLibrary.lecture, scene: 0)
    desk.command("get pods")
    #expect(!desk.session.isOnDetour)
    desk.command("scale deployment web --replicas=1")
    #expect(desk.session.isOnDetour)
  }

  @Test(arguments: [
    ("echo hello > note", false), ("kubectl get pods | wc -l", false),
    ("ssh worker-1 cat /etc/hostname", false), ("exec deploy/web -- ls", false),
    ("ssh worker-1 systemctl stop kubelet", true),
    ("ssh master-1 rm /etc/kubernetes/manifests/kube-scheduler.yaml", true),
    ("for n in a b; do kubectl create configmap $n; done", true),
  ])
  func aShellsLineLeavesTheSceneOnlyIfItChangesTheCluster(line: String, leaves: Bool) throws {
    var desk = try desk(LessonLibrary.lecture, scene: 0)
    desk.command(line)
    desk.sleep(microseconds: 500_000)
    desk.frame()
    #expect(desk.session.isOnDetour == leaves, "\(desk.text)")
  }

  @Test func aDetourIsResumed() throws {
    var desk = try desk("L03", scene: 0)
    desk.frame(keys: [.pageDown])
    play(&desk)
    desk.command("fail node/worker-1")
    var session = desk.session
    let saved = session.savedScene()
    try session.resume(
      #require(saved), with: LessonPlayer(builtIn: "L03", scene: 0))
    // The scene itself has switched worker-2 off.
    #expect(session.isOnDetour && session.timeline.world.activeFaults.count == 2)
    session.perform(.lesson(.forward))
    #expect(session.shownLesson?.phase == .result)
    #expect(session.timeline.world.activeFaults == [Fault(.host("worker-2"))])
  }
}
