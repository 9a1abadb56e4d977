import Basics
import Engine
import Lessons
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

/// The lecture, and a teacher who leaves the script of a scene.
@Suite(.enabled(if: Repository.playsLongTests))
struct LectureTests {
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
    for _ in 0..<frames where desk.state.session.isPlayingScene {
      desk.sleep(microseconds: 200_000)
      desk.frame()
    }
  }

  @Test func aClickerPlaysItWithinItsMinutes() throws {
    let lecture = try LessonLibrary.load(LessonLibrary.lecture)
    var desk = try desk(lecture.id, scene: 0)
    var seconds = 0
    for (index, scene) in lecture.scenes.enumerated() {
      #expect(desk.state.lesson?.index == index && !scene.notes.isEmpty)
      let start = desk.state.realNow
      desk.frame(keys: [.pageDown])
      play(&desk)
      #expect(desk.state.lesson?.run?.passed == true, "\(desk.text)")
      #expect(
        desk.text.contains(/self-repair +\w/) && desk.text.contains("worker-3"), "\(desk.text)")
      let words = (scene.openingText + " " + scene.explanation).split(separator: " ").count
      seconds += Int(desk.state.realNow - start) / 1_000_000 + words * 60 / 130 + 30
      desk.sleep(microseconds: 2_000_000)
      desk.frame()
      desk.frame(keys: [.pageDown])
    }
    #expect(desk.state.lesson?.phase == .summary && lecture.scenes.count <= 16)
    #expect(seconds <= 60 * (lecture.minutes ?? 0))
  }

  @Test func theLoopSleepsOnlyOnceAnAnswerIsNoLongerFresh() throws {
    var desk = try desk(LessonLibrary.lecture, scene: 0)
    desk.frame(keys: [.pageDown])
    play(&desk)
    #expect(desk.loop.keyTimeout(at: desk.state.realNow, isStale: false) >= 0)
    desk.sleep(microseconds: 1_000_000)
    desk.frame()
    #expect(desk.loop.keyTimeout(at: desk.state.realNow, isStale: false) < 0)
  }

  @Test func itPassesItsCheck() throws {
    #expect(try LessonCheck.onScreen(LessonLibrary.load(LessonLibrary.lecture)).passed)
  }

  @Test func theStudentsHandoutHasOnlyTheQuestions() throws {
    let lecture = try LessonLibrary.load(LessonLibrary.lecture)
    let handout = try lecture.handout()
    #expect(handout.ranges(of: " a) ").count == lecture.scenes.count)
    #expect(!lecture.scenes.contains { handout.contains($0.explanation.prefix(30)) })
    #expect(try lecture.handout(isForTeacher: true).contains("**Notes:**"))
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
      let before = try #require(desk.state.lesson)
      let machine = pick(desk.state.observation.nodes.filter(\.isPowered).map(\.name))
      let fault = Fault(.host(machine), pick([.powerOff, .cut]))
      desk.loop.edit { $0.run([.apply(.fail(fault), notice: "")]) }
      desk.frame()

      let comment: Comment = "scene \(index + 1), after \(frames) frames\n\(desk.text)"
      #expect(
        [" LAST ", " NOW ", " NEXT ", "Return to the scene"].allSatisfy(desk.text.contains), comment
      )
      #expect(
        !desk.text.contains("Answer:") && !desk.text.contains(scenes[index].explanation.prefix(30)),
        comment)
      #expect(desk.text.contains(try Regex(machine + "[^a-z\\n]*(OFF|CUT)")), comment)

      desk.frame(keys: [.pageDown])
      let after = try #require(desk.state.lesson, comment)
      #expect(after.index == index && after.solved == before.solved, comment)
      #expect(after.answers.text == before.answers.text, comment)
      #expect(!desk.state.timeline.world.activeFaults.contains(fault), comment)
      if after.phase == .intro { desk.loop.edit { $0.run([.lesson(start), .lesson(.forward)]) } }
      play(&desk)
      #expect(desk.state.lesson?.run?.passed == true, comment)
    }
  }

  @Test func aCommandThatOnlyReadsKeepsTheScene() throws {
    var desk = try desk(LessonLibrary.lecture, scene: 0)
    desk.command("get pods")
    #expect(!desk.state.session.isOnDetour)
    desk.command("scale deployment web --replicas=1")
    #expect(desk.state.session.isOnDetour)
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
    #expect(desk.state.session.isOnDetour == leaves, "\(desk.text)")
  }

  @Test func aDetourIsResumed() throws {
    var desk = try desk(LessonLibrary.lecture, scene: 0)
    desk.frame(keys: [.pageDown])
    play(&desk)
    desk.command("fail node/worker-1")
    var session = desk.state.session
    let saved = session.savedScene()
    try session.resume(
      #require(saved), with: LessonPlayer(builtIn: LessonLibrary.lecture, scene: 0))
    #expect(session.isOnDetour && session.timeline.world.activeFaults.count == 1)
    session.perform(.lesson(.forward))
    #expect(session.shownLesson?.phase == .result && session.timeline.world.activeFaults.isEmpty)
  }
}
