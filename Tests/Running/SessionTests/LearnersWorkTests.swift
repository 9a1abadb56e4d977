import Basics
import FileAccess
import Foundation
import Lessons
import SessionSupport
import TestSupport
import Testing

@testable import Session
@testable import SessionInterface

/// A learner's files, marks and clusters outlast whatever happens next.
struct LearnersWorkTests {
  private var bench: Workbench
  private var work: Coursework
  private let options: ClusterSession.Options

  private static let lesson = """
    apiVersion: orrery/v1
    kind: Lesson
    metadata: {name: maps, title: Maps}
    cluster: {masters: 1, workers: 1}
    scenes:
      - title: First
        say: A task.
        task: Run the pod web.
        solution: [{kubectl: run web --image=nginx}]
        run: [{check: web is ready, that: {pods: {name: web, ready: 1}}}]
      - title: Second
        say: A file.
        setup: [{ssh: workstation, run: echo given > notes}]
    """
  private static let tasks = ["left", "right"].map {
    """
    apiVersion: orrery/v1
    kind: Task
    metadata: {name: \($0), title: A pod, topic: applications, level: 1}
    cluster: {masters: 1, workers: 1}
    task: Run the pod \($0).
    hints: [Use run.]
    check: [{check: It is ready, that: {pods: {name: \($0), ready: 1}}}]
    solution: [{kubectl: run \($0) --image=nginx}]
    explain: Done.

    """
  }.joined(separator: "---\n")

  init() throws {
    bench = try Workbench(["lesson.yaml": Self.lesson, "tasks.yaml": Self.tasks])
    bench.session.set(.machine(nil))
    var options = ClusterSession.Options()
    options.spec = bench.session.timeline.initialSpec
    self.options = options
    work = Coursework(Coursework.Files(), options: options)
  }

  private mutating func open(scene: Int) throws {
    try work.take(.scene(lesson: bench.path("lesson.yaml"), index: scene), in: &bench.session)
  }

  /// Saves the work and opens it again. Returns what the learner is told.
  @discardableResult
  private mutating func restart(editing edit: (inout Coursework.Files) -> Void = { _ in })
    -> String?
  {
    var files = work.save(&bench.session, history: [])
    edit(&files)
    work = Coursework(files, options: options)
    let (session, problem) = work.resume()
    bench.session = session
    bench.session.set(.machine(nil))
    bench.session.perform(.pause)
    bench.settle()
    return problem
  }

  private mutating func report() throws -> String {
    let text = work.save(&bench.session, history: []).answers
    var book = Gradebook(try Lesson.inClass(bench.path("lesson.yaml")))
    return try book.grade(AnswerSheet(bytes: Array(text.utf8), file: "a"), file: "a").joined()
  }

  private static func age(_ files: inout Coursework.Files) {
    files.work = files.work.replacing(/engineRevision: \d+/, with: "engineRevision: 1")
  }

  @Test(.enabled(if: Repository.playsLongTests)) mutating func theHomeFolderLasts() throws {
    var teacher = bench
    teacher.run("echo slides > handed")
    bench.run("echo mine > notes; echo 'echo ran' > run.sh; chmod +x run.sh")
    try open(scene: 0)
    bench.run("mkdir d; echo deep > d/.x")
    bench.session.perform(.lesson(.reset))
    restart()
    try open(scene: 1)
    #expect(bench.run("cat notes notes.given; echo more >> notes") == "mine\ngiven\n")
    try work.take(.cluster(teacher.session.handout(named: "handed out")), in: &bench.session)
    #expect(bench.session.homeFileNames == ["handed", "notes", "notes.given", "run.sh"])
    try work.drill([bench.path("tasks.yaml")], in: &bench.session)
    try work.drill(["off"], in: &bench.session)
    bench.session.perform(.pause)
    #expect(bench.run("cat notes d/.x; ./run.sh") == "mine\nmore\ndeep\nran\n")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [LessonAction?.none, .reset, .openScene(1), .showSolution, .leave])
  mutating func aTaskIsSolvedOnceItsChecksHold(next: LessonAction?) throws {
    try open(scene: 0)
    bench.run("kubectl run web --image=nginx; sleep 20")
    #expect(bench.session.lesson?.solved == [0])
    bench.run("delete pod web")
    if let next { bench.session.perform(.lesson(next)) }
    #expect(try report().contains("First: solved"))
  }

  @Test(arguments: [("web", "First: solved"), ("other", "First: not solved")])
  mutating func theTeachersNextSceneHandsTheWorkIn(pod: String, mark: String) throws {
    try open(scene: 0)
    // The teacher moves on as soon as the command has ended, before the pod is ready.
    bench.session.perform(.run("run \(pod) --image=nginx"))
    for _ in 0..<200 where bench.session.command?.isFinished != true {
      bench.session.pass(.milliseconds(5))
    }
    #expect(bench.session.command?.text.contains("pod/\(pod) created") == true)
    #expect(bench.session.lesson?.solved == [])
    try open(scene: 1)
    #expect(try report().contains(mark))
    #expect(bench.session.lesson?.solved == (pod == "web" ? [0] : []))
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: [DrillAction.giveUp, .next])
  mutating func aHandInLetsAPausedClusterSettle(action: DrillAction) throws {
    let plan = try DrillPlan(exam: bench.path("tasks.yaml"), minutes: 10, seed: 1)
    try work.take(.drills(plan), in: &bench.session)
    bench.session.perform(.pause)
    bench.run("run left --image=nginx")
    bench.session.perform(.drill(action))
    #expect(bench.session.drill?.results.map(\.outcome) == [.solved])
  }

  @Test(.enabled(if: Repository.playsLongTests))
  mutating func anotherEngineRevisionOpensEverything() throws {
    bench.run("create configmap own")
    try open(scene: 0)
    bench.run("create configmap in-scene")
    #expect(restart(editing: Self.age) == nil)
    #expect(work.takeCopies() == [Coursework.Copy(name: "work.json", revision: 1)])
    #expect(bench.run("get configmaps").contains("in-scene"))
    let plan = try DrillPlan(exam: bench.path("tasks.yaml"), minutes: 10, seed: 1)
    try work.take(.drills(plan), in: &bench.session)
    bench.session.perform(.pause)
    bench.run("create configmap skipped")
    bench.session.perform(.drill(.next))
    #expect(restart(editing: Self.age) == nil && bench.session.drill?.index == 1)
    bench.session.perform(.drill(.giveUp))
    bench.session.perform(.drill(.next))
    bench.session.perform(.pause)
    #expect(bench.run("get configmaps").contains("skipped"))
  }

  @Test mutating func whatCannotBeOpenedIsSetAsideAndTheRestOpens() throws {
    bench.run("create configmap own")
    try open(scene: 0)
    bench.run("echo mine > notes")
    try FileManager.default.removeItem(atPath: bench.path("lesson.yaml"))
    let problem = restart { ($0.answers, $0.results) = ("{", "{") }
    #expect(problem?.contains("A copy of work.json is kept") == true)
    #expect(work.takeCopies().map(\.name) == ["answers.yaml", "drills.yaml", "work.json"])
    #expect(bench.run("cat notes; kubectl get configmap own -o name") == "mine\nconfigmap/own\n")
  }

  @Test func aFileThatCannotBeReadIsNeverOverwritten() throws {
    let folder = PrivateFolder(bench.path("."))
    for byte in [0xFE, 0xFF] as [UInt8] {
      try bench.write([byte], to: "history")
      #expect(folder.read("history") == nil)
      try folder.write("new", as: "history")
    }
    #expect(["history.damaged", "history.damaged-2"].map(bench.bytes) == [[0xFE], [0xFF]])
  }
}
