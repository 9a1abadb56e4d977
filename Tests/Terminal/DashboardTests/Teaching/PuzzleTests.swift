import Lessons
import TestSupport
import Testing

@testable import Application
@testable import Dashboard

/// What a task tells the learner, and when.
@Suite(.enabled(if: Repository.playsLongTests)) struct PuzzleTests {
  private func lesson(_ scene: String, level: String = "beginner", file: String = "a.yaml") throws
    -> Lesson
  {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: a, title: A, level: \(level)}
      cluster: {masters: 1, workers: 1}
      scenes:
      \(scene)
      """
    return try LessonReader.read(bytes: Array(text.utf8), file: file)
  }

  private func desk(_ player: LessonPlayer) -> Desk {
    var desk = Desk(cold: Desk.options, overview: .picture)
    desk.width = 100
    desk.height = 30
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    desk.frame()
    return desk
  }

  private func desk(tourAt title: String) throws -> Desk {
    let scenes = try LessonLibrary.load(LessonLibrary.tour).scenes
    let index = try #require(scenes.firstIndex { $0.title == title })
    return desk(try LessonPlayer(builtIn: LessonLibrary.tour, scene: index))
  }

  @Test(.looksAhead, arguments: ["none", "[masters, workers, api-server, scheduler, actions]"])
  func aTaskThatAsksWhyKeepsItsAnswerUntilAHint(stage: String) throws {
    let scene = """
      - title: T
        stage: \(stage)
        setup:
          - apply:
              apiVersion: v1
              kind: Pod
              metadata: {name: db}
              spec: {nodeSelector: {disk: ssd}, containers: [{name: db, image: redis}]}
          - wait: 2s
        say: db waits.
        task: Find out why.
        hints: [Look again.]
        solution: [{kubectl: label node worker-1 disk=ssd}]
        run: [{check: db runs, that: {pods: {name: db, ready: 1}}, within: 1m}]
      """
    var desk = desk(try LessonPlayer(lesson(scene)))
    #expect(!desk.text.contains(/ssd|label/), "\(desk.text)")
    var asking = desk
    asking.command("why pod/db")
    #expect(asking.text.contains("disk=ssd"), "\(asking.text)")
    desk.press("ctrl-g")
    #expect(desk.text.contains("disk=ssd"), "\(desk.text)")
  }

  @Test func theVeryFirstKeyOfAResumedLessonIsFollowedUp() throws {
    let player = try LessonPlayer(builtIn: LessonLibrary.tour, scene: 21)
    var desk = Desk(cold: Desk.options, overview: .picture)
    desk.width = 100
    desk.height = 30
    desk.loop.edit { $0.play(player) }
    _ = desk.loop.draw(width: 100, height: 30)
    desk.press("f")
    desk.watch(seconds: 20)
    #expect(desk.text.contains("Solved"), "\(desk.text)")
  }

  @Test func theApplicationKeepsAWrongSelectorToItself() throws {
    var desk = desk(try LessonPlayer(builtIn: "L11", scene: 3))
    #expect(!desk.text.contains("wbe"), "\(desk.text)")
    desk.press("ctrl-g")
    #expect(desk.text.contains("selects app=wbe"), "\(desk.text)")
  }

  @Test(arguments: [(3, "team=ml"), (4, "cordoned"), (6, "is stopped")])
  func thePictureKeepsTheCauseToItself(scene: Int, cause: String) throws {
    var desk = desk(try LessonPlayer(builtIn: "L10", scene: scene))
    #expect(!desk.text.contains(cause), "\(desk.text)")
    desk.press("ctrl-g")
    #expect(desk.text.contains(cause), "\(desk.text)")
  }

  @Test(arguments: [
    (
      "Say how many", "create deployment web --image=nginx --replicas=3",
      "[ ] The wish is stored: replicas is 3, and should be 4"
    ),
    (
      "Say how many", "create deployment wbe --image=nginx --replicas=4",
      "there is no Deployment named web"
    ),
    ("A manifest", "kubectl apply -f web.yaml", "web is on worker-1, and not on worker-2"),
    ("The API server restarts", "fail etcd/master-1", "[ ] The API server has crashed"),
    ("Inside etcd", "etcdctl put /color red", "it is red, and should be green"),
  ])
  func aNearMissSaysWhatIsMissing(title: String, command: String, words: String) throws {
    var desk = try desk(tourAt: title)
    #expect(!desk.text.contains(/should be|there is no/), "\(desk.text)")
    desk.command(command)
    desk.watch(seconds: 15)
    #expect(desk.text.contains(words) && !desk.text.contains("Solved"), "\(desk.text)")
  }

  @Test func onePodOfThreeIsNotAllOfThem() throws {
    var desk = try desk(tourAt: "Addresses change")
    let pod = try #require(desk.state.timeline.world.userObjects(.pod).first)
    desk.command("delete pod " + pod.key.name)
    desk.watch(seconds: 15)
    #expect(desk.text.contains("[ ] The old pods are gone: at least one"), "\(desk.text)")
  }

  @Test(arguments: [
    ("The ConfigMap paint is new.", "[workers]", "the ConfigMap paint"),
    ("The Service web is new.", "[workers]", "the Service web"),
    ("Look at master-1.", "[workers]", "the machine master-1"),
    ("web runs on worker-1.", "[workers]", ""),
    ("The Service web is new.", "[application]", ""),
  ])
  func anObjectThatIsNamedMustBeShown(text: String, stage: String, missing: String) throws {
    let scene = """
      - title: T
        stage: \(stage)
        say: \(text)
        run:
          - kubectl: create configmap paint
          - kubectl: create deployment web --image=nginx --port=80
          - kubectl: expose deployment web
          - wait: 5s
      """
    // A lesson counts as built in if its name stands in place of a path.
    for (file, verdict) in [("a.yaml", "WARN"), ("a", "FAIL")] {
      let check = try LessonCheck.onScreen(lesson(scene, level: "advanced", file: file))
      let found = check.lines.filter { $0.contains("which no frame shows") }
      #expect(found.count == (missing.isEmpty ? 0 : 1), "\(found)")
      #expect(
        found.allSatisfy { $0.contains("\(verdict)  the text names \(missing),") }, "\(found)")
      #expect(check.passed == (verdict == "WARN" || missing.isEmpty))
    }
  }

  @Test func aWordInACommandCountsToo() throws {
    let scene =
      "- {title: T, stage: [workers], say: Look., run: [{kubectl: get configmap, show: true}]}"
    let lines = try LessonCheck.onScreen(lesson(scene)).lines
    #expect(lines.contains { $0.contains("a frame uses the term \"ConfigMap\"") }, "\(lines)")
  }
}
