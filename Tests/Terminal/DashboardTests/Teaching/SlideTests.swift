import Lessons
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// What a teacher's own talk can have: slides, what-ifs, and a conclusion.
struct SlideTests {
  private func lesson(_ scenes: String) throws -> Lesson {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: Own, beats: true}
      cluster: {masters: 1, workers: 1}
      scenes:
      \(scenes)
      """
    return try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
  }

  private func desk(_ lesson: Lesson) throws -> Desk {
    let player = try LessonPlayer(lesson, scene: 0)
    var desk = Desk(cold: Desk.options, overview: .picture)
    (desk.width, desk.height) = (80, 24)
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    desk.frame()
    return desk
  }

  @Test func aSceneWithoutAPictureHasTheWholeScreen() throws {
    let lines = (1...20).map { "- point \($0)" }.joined(separator: "\\n")
    let desk = try desk(lesson("  - {title: Goals, stage: [], say: \"\(lines)\"}"))
    #expect(desk.text.contains("- point 20") && !desk.text.contains("‖"), "\(desk.text)")
  }

  @Test func aWhatIfGainsThePartsThatItNeeds() throws {
    var desk = try desk(lesson("  - {title: One, stage: [masters, api-server], say: Look.}"))
    #expect(!desk.text.contains("worker-1"))
    desk.command("fail process/worker-1/kubelet")
    #expect(desk.state.sceneStage != nil, "\(desk.text)")
    #expect(
      desk.text.contains("kubelet is stopped") && !desk.text.contains("scheduler"), "\(desk.text)")
  }

  @Test(arguments: [
    ("fail node/worker-1", true), ("get pods", true), ("fail node/worker-9", false),
    ("get pod nobody", false), ("ssh master-1 ls /nowhere", false),
  ])
  func theCheckWarnsOfAWhatIfThatDoesNotWork(line: String, works: Bool) throws {
    let scene = "  - {title: One, stage: [workers], say: Look., whatIf: 'Try :\(line).'}"
    let check = try LessonCheck.onScreen(lesson(scene))
    #expect(check.passed)
    #expect(check.lines.contains { $0.contains("WARN  whatIf 1") } != works, "\(check.lines)")
  }

  @Test func aPresentedLessonEndsOnItsConclusion() throws {
    let scene = """
        - {title: One, stage: [workers], say: Look., explain: So it goes., task: Add a pod.,
          solution: [{kubectl: run one --image=nginx}], run: [{check: There, that: {pods: {count: 1}}}]}
      """
    var desk = try desk(lesson(scene).presented)
    for _ in 0..<8 where desk.state.lesson?.phase != .summary {
      desk.press("page-down")
      desk.settle()
    }
    #expect(desk.text.contains("So it goes.") && desk.text.contains("worker-1"), "\(desk.text)")
    #expect(desk.text.contains("End of the lesson") && !desk.text.contains("0 of"), "\(desk.text)")
  }

  @Test func aSceneKeepsItsAnswersThroughAnEditThatItDeclaresHarmless() throws {
    func scene(_ fields: String) throws -> Lesson {
      try lesson(
        """
          - {title: One, say: Look., predict: {question: Which?, options: [A, B], answer: a}, \(fields)}
        """)
    }
    let check = "{check: Empty, that: {pods: {count: 0}}}"
    var desk = try desk(scene("run: [\(check)]"))
    desk.press("a page-down")
    let sheet = try #require(desk.state.lesson?.answers)
    let digest = try #require(sheet.text.firstMatch(of: /digest: (\S+)/)?.1)
    let edited = "run: [{wait: 1s}, \(check)]"
    #expect(sheet.aligned(to: try scene(edited)).changes.count == 1)
    #expect(sheet.aligned(to: try scene(edited + ", earlierDigests: \(digest)")).changes == [])
  }
}
