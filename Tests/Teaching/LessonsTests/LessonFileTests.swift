import Lessons
import Manifests
import Testing

/// A lesson on etcd alone, which is cheap to run. `scene` starts on line 6.
func lesson(_ scene: String) throws(ManifestProblem) -> Lesson {
  let text = """
    apiVersion: orrery/v1
    kind: Lesson
    metadata: {name: own, title: My lesson}
    cluster: {masters: 0, workers: 0, etcd: external}
    scenes:
    - title: First
      \(scene.replacing("\n", with: "\n  "))
    """
  return try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
}

@Suite struct LessonFileTests {
  @Test(arguments: [
    ("view: etcd", "6:3: expected a field \"say\""),
    ("sya: x", "7:3: unknown field \"sya\"; expected title"),
    ("say: It took $(delay).", "7:8: unknown figure \"delay\""),
    ("say: x\nview: chart", "8:9: expected one of overview, map"),
    ("say: x\nrun: [{explode: 1}]", "8:10: unknown step \"explode\""),
    ("say: x\nrun: [{wait: 2h}]", "8:16: expected at most 1h"),
    ("say: x\nrun: [{let: {a: {color: 1}}}]", "8:19: expected a measure"),
    ("say: x\nrun: [{check: Done}]", "8:9: expected a field \"that\""),
    ("say: x\nrun: [{until: {value: {since: run}, atMost: 5}}]", "8:47: expected a duration"),
    ("say: x\ntask: Fix it\nsolution: []", "8:9: expected a check"),
    ("say: x\npredict: {question: Q, options: [p, q], answer: c}", "8:51: expected one of a, b"),
    ("say: x\nrun: [{fail: node/mars}]", "8:9: no host \"mars\""),
  ])
  func aBrokenFileGetsOneLine(scene: String, expected: String) {
    let problem = #expect(throws: ManifestProblem.self) { try LessonCheck(lesson(scene)) }
    #expect(problem?.description.hasPrefix("own.yaml:" + expected) == true, "\(problem as Any)")
    #expect(problem?.description.contains("\n") == false)
  }

  @Test(arguments: [1, 3]) func figuresComeFromTheRun(writes: Int) throws {
    let puts = String(repeating: "{etcdctl: put /a 1}, ", count: writes)
    let check = try LessonCheck(
      lesson("say: x\nrun: [\(puts){let: {r: {etcd: revision}}}]\nexplain: At $(r), not $$(r)."))
    #expect(check.lines.contains("   At \(writes + 1), not $(r)."))
  }

  @Test func aFailedCheckpointWithholdsTheExplanation() throws {
    let check = try LessonCheck(
      lesson("say: x\nrun: [{check: Five, that: {value: {etcd: voters}, is: 5}}]\nexplain: So."))
    #expect(
      check.lines == [
        "1. First", "   FAIL  Five (expected 5, found 3)", "FAIL own: 0 of 1 checkpoints hold",
      ])
  }

  @Test func theHandoutHasQuestionsButNoAnswers() throws {
    let lesson = try LessonLibrary.load("L06")
    let handout = try lesson.handout()
    #expect(handout.contains("- [ ] c) Neither") && handout.contains("**Task:** Stop as many"))
    for scene in lesson.scenes { #expect(!handout.contains(scene.explanation)) }
  }

  @Test func optionsKeepTheirSpelling() throws {
    let read = try lesson(
      """
      say: x
      predict: {question: Q, options: [1.0, 05, 010, 1.5], answer: a}
      run: [{check: Healthy, that: {etcd: {healthy: 3}}}]
      """)
    #expect(read.scenes[0].prediction?.options == ["1.0", "05", "010", "1.5"])
  }
}
