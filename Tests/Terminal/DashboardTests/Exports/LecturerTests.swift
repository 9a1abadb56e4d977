import Basics
import Engine
import KubeAPI
import Lessons
import TerminalCore
import TestSupport
import Testing
import Themes

@testable import Application
@testable import Dashboard
@testable import Session

/// What a lecturer takes out of the terminal.
struct LecturerTests {
  private static let lines = [
    "scale deployment web --replicas=3", "scale deployment cache --replicas=4", "cordon worker-1",
    "set image deployment/web nginx=nginx:1.28", "fail node/worker-2", "fail node/master-1",
    "heal all",
    "create deployment shop --image=nginx", "fail process/worker-3/kube-proxy", "mark a turn",
    "get nodes",
  ]

  private func outcome(_ world: World) -> [String] {
    world.userObjects(.deployment).map {
      "\($0.key.name) \(String(describing: $0.workload?.progress))"
    }
      + world.activeFaults.map(\.text) + world.convergence().missing
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(1...6, cutTo: 2))
  func aSavedSessionEndsAsTheSessionDid(seed: UInt64) throws {
    var chance = PRNG(seed: seed)
    var desk = Desk(picture: (80, 24))
    var lines = Self.lines
    for _ in 0..<5 {
      desk.command(lines.remove(at: Int(chance.below(UInt64(lines.count)))))
      desk.pass(.seconds(25 + Int(chance.below(20))))
    }
    desk.pass(.seconds(60))
    let draft = LessonDraft(desk.session, name: "demo")
    let lesson = try LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml")
    #expect(try LessonCheck.onScreen(lesson).passed && draft.omissions == [], "\(draft.text)")
    #expect(lesson.scenes.count { $0.title == "a turn" } == desk.session.bookmarks.count)
    var loader = SceneLoader(lesson)
    let end = try loader.playModel(lesson.scenes.count - 1).world
    #expect(outcome(end) == outcome(desk.state.timeline.world), "\(draft.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBookmarkNamesTheSceneThatItBegins() throws {
    var desk = Desk(picture: (80, 24))
    for line in ["mark Look", "get nodes", "mark Grow", "scale deployment web --replicas=8"] {
      desk.command(line)
      desk.pass(.seconds(10))
    }
    let draft = LessonDraft(desk.session, name: "demo")
    let lesson = try LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml")
    #expect(
      lesson.scenes.map(\.title) == ["Look", "Grow"] && draft.omissions == [], "\(draft.text)")
    #expect(lesson.scenes.last?.narration.hasSuffix(" We scale deployment web to 8.") == true)
    #expect(draft.text.contains(#"{kubectl: "get nodes", show: true}"#), "\(draft.text)")
    #expect(draft.text.split(separator: "\n").allSatisfy { !$0.contains("last-applied") })
  }

  private func scenes(_ session: ClusterSession) throws -> [String] {
    let draft = LessonDraft(session, name: "demo")
    let lesson = try LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml")
    #expect(try LessonCheck(lesson).passed, "\(draft.text)")
    // A scene's first sentence may say how things stand.
    return lesson.scenes.filter { !$0.title.hasPrefix("Waiting") }.map {
      $0.title + ": " + $0.narration.trimmingPrefix(/At this point[^.]*\.\s/)
    }
  }

  private static let off = "We shut down worker-4."
  private static let on = "We power on worker-4."
  private static let cut = "We cut worker-1 off the network."

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      (["mark B", "heal node/worker-4"], ["A: \(off)", "B: \(on)"]),
      (["heal node/worker-4", "mark B"], ["A: \(off) \(on)", "B: Watch the cluster."]),
      (
        ["heal node/worker-4", "mark B", "fail node/worker-1 cut"],
        ["A: \(off) \(on)", "B: \(cut)"]
      ),
    ])
  func whatIsTypedWhilePausedKeepsItsOrder(lines: [String], expected: [String]) throws {
    var desk = Desk(picture: (80, 24))
    desk.command("mark A")
    desk.command("fail node/worker-4 shutdown")
    desk.pass(.seconds(60))
    let pausedAt = desk.state.timeline.now
    for line in lines { desk.command(line) }
    #expect(desk.state.timeline.now == pausedAt)
    // A bookmark that nothing follows yet begins no scene.
    let atOnce = lines.last == "mark B" ? [expected[0]] : expected
    #expect(try scenes(desk.session) == atOnce)
    desk.pass(.seconds(10))
    #expect(try scenes(desk.session) == expected)
    let saved = try #require(RunIndex(RunIndex(desk.session).text))
    #expect(saved.bookmarks.map(\.bookmark) == desk.session.bookmarks)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBranchKeepsTheScenesOfItsPast() throws {
    var desk = Desk(picture: (80, 24))
    desk.command("mark A")
    desk.command("fail node/worker-4 shutdown")
    desk.pass(.seconds(60))
    desk.command("mark Undone")
    let turn = desk.state.timeline.now.microseconds / 1_000_000 - 10
    desk.command("goto \(turn)s")
    desk.command("mark B")
    desk.command("heal node/worker-4")
    desk.pass(.seconds(20))
    #expect(desk.state.timeline.branches.count == 2)
    #expect(try scenes(desk.session) == ["A: \(Self.off)", "B: \(Self.on)"])
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("fail node/master-3", "master-3 is powered on", "We power on master-3."),
      ("fail node/master-3 cut", "master-3 is healed", "We reconnect master-3."),
    ])
  func onlyAMachineThatWasOffIsPoweredOn(fault: String, notice: String, narration: String) throws {
    var desk = Desk(picture: (80, 24))
    desk.command(fault)
    desk.pass(.seconds(10))
    desk.command("mark Back")
    desk.command("heal node/master-3")
    #expect(desk.state.notice?.text == notice)
    desk.pass(.seconds(10))
    let draft = LessonDraft(desk.session, name: "demo")
    let lesson = try LessonReader.read(bytes: Array(draft.text.utf8), file: "demo.yaml")
    #expect(lesson.scenes.last?.narration.hasSuffix(narration) == true, "\(draft.text)")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [("", false), ("focus: node/worker-1, ", true)])
  func aPageMarksOnlyWhatItsSceneSelects(focus: String, isMarked: Bool) throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: a, title: A}
      cluster: {masters: 1, workers: 1}
      scenes:
        - {title: T, \(focus)say: Look., run: [{wait: 5s}]}
      """
    let html = try LessonPage(LessonReader.read(bytes: Array(text.utf8), file: "a.yaml")).html()
    #expect(html.contains("[\"\(Glyphs.unicode.selected)\",") == isMarked)
  }

  @Test func theNotesCloseAsTheyOpen() {
    var desk = Desk(picture: (80, 24))
    desk.command("lesson tour")
    for key in ["ctrl-n", "page-down"] {
      desk.press("ctrl-n")
      #expect(desk.text.contains("Speaker's notes"), "\(desk.text)")
      desk.press(key)
      #expect(!desk.text.contains("Speaker's notes"), "\(desk.text)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aPageKeepsMarkupAsText() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: a, title: "</script><b>A"}
      cluster: {masters: 1, workers: 1}
      scenes:
        - title: T
          say: "<!-- a pod"
          run: [{kubectl: "create deployment web --image=nginx"}, {wait: 5s}]
      """
    let html = try LessonPage(LessonReader.read(bytes: Array(text.utf8), file: "a.yaml")).html()
    #expect(
      html.ranges(of: "</script>").count == 2 && !html.contains("<b>") && !html.contains("<!--"))
    #expect(html.contains("The scheduler picks") && html.contains("pod: One or a few containers"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func anOutputCannotEndItsCodeBlock() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: a, title: A}
      cluster: {masters: 1, workers: 1}
      scenes: [{title: T, say: S, run: [{ssh: workstation, run: "echo '```'; echo end", show: true}]}]
      """
    let html = try LessonPage(LessonReader.read(bytes: Array(text.utf8), file: "a.yaml")).html()
    #expect(html.contains(#"echo end\n```\nend"#))
  }

  @Test func onlyTheTeachersHandoutHasTheAnswers() throws {
    let lesson = try LessonLibrary.load("L26")
    let (own, teachers) = (try lesson.handout(), try lesson.handout(isForTeacher: true))
    #expect(own.ranges(of: "? ____").count == lesson.scenes.count)
    #expect(
      own.contains("$ kubectl apply -f -") && !own.contains("-l disk=ssd")
        && !own.contains("Answer"))
    #expect(teachers.contains("**Answer:** c) They wait") && teachers.contains("-l disk=ssd"))
  }

  @Test func aPaneIsExportedAlone() {
    var desk = Desk(picture: (80, 24))
    let text = desk.loop.screenshot(as: .text, size: (80, 24), isPaneAlone: true)
    #expect(
      text.contains("worker-5") && !text.contains("PAUSE") && !text.contains("Quit"), "\(text)")
  }
}
