import Manifests
import TestSupport
import Testing

@testable import Lessons

struct TaskStepTests {
  private func lesson(steps: String, beside rest: String = "") throws -> Lesson {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: steps, title: Steps}
      cluster: {masters: 1, workers: 1}
      scenes:
        - {title: One, say: Look., steps: [\(steps)], \(rest)}
      """
    return try LessonReader.read(bytes: Array(text.utf8), file: "steps.yaml")
  }

  private func failures(of steps: String) throws -> [String] {
    let check = try LessonCheck(lesson(steps: steps))
    #expect(check.passed == !check.lines.contains { $0.contains("FAIL") })
    return check.lines.filter { $0.contains("FAIL  ") }
  }

  @Test func aCheckPlaysTheCommands() throws {
    let check = "that: {object: {kind: cm, name: a}}, within: 1s"
    let step = "{goal: Make it., commands: kubectl create cm NAME, \(check)}"
    #expect(try failures(of: step.replacing("NAME", with: "a")) == [])
    #expect(try failures(of: step.replacing("NAME", with: "b")).count == 1)
  }

  @Test func aCheckFailsIfAWrongFindingPasses() throws {
    let step = "{goal: Who, finding: [kubelet, Kube Proxy], wrong: {kube-proxy: Not that.}}"
    #expect(try failures(of: step) == ["   FAIL  step 1 takes the wrong finding \"kube-proxy\""])
    let unmeasured = "{goal: Where, let: {node: {nodeOf: app=none}}, finding: $(node)}"
    #expect(try failures(of: unmeasured).count == 1)
  }

  @Test func aCheckFailsIfAStepIsDoneForNothing() throws {
    let step = "{goal: Lead., commands: kubectl get nodes, that: {leader: etcd}}"
    #expect(try failures(of: step) == ["   FAIL  step 1 is done before its commands have run"])
  }

  @Test func aStepNeedsAConditionOrAFinding() {
    #expect(throws: ManifestProblem.self) { try lesson(steps: "{goal: Look.}") }
    #expect(throws: ManifestProblem.self) {
      try lesson(steps: "{goal: Who, finding: etcd}", beside: "task: Also this.")
    }
  }

  @Test func theStudentsSheetHasNoMeasuredName() throws {
    let steps = """
      {goal: Who leads, let: {holder: {leader: kube-scheduler}}, finding: $(holder)},
      {goal: Log in., commands: ssh $(holder) hostname, finding: $(holder)}
      """
    let lesson = try lesson(steps: steps.replacing("\n", with: " "))
    let sheet = try lesson.handout()
    #expect(sheet.contains("ssh HOLDER hostname") && !sheet.contains("master-1"))
    #expect(try lesson.handout(isForTeacher: true).contains("Answer (`HOLDER`): master-1"))
  }

  @Test func theStudentsSheetLeavesOutSpoilers() throws {
    let rest = "setup: [{kubectl: create cm swordfish}], spoilers: [title, say, run]"
    let lesson = try lesson(steps: "{goal: Find the word., finding: swordfish}", beside: rest)
    let (sheet, key) = (try lesson.handout(), try lesson.handout(isForTeacher: true))
    #expect(sheet.contains("Find the word."))
    for words in ["1. One", "Look.", "create cm swordfish"] {
      #expect(key.contains(words) && !sheet.contains(words), "\(sheet)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(1...10, cutTo: 1))
  func theLabPassesWithAnySeed(seed: UInt64) throws {
    var lab = try LessonLibrary.load(LessonLibrary.lab)
    lab.seed = seed
    let check = try LessonCheck(lab)
    #expect(check.passed, "\(check.lines.filter { $0.contains("FAIL") })")
  }
}
