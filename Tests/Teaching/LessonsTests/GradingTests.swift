import Engine
import Lessons
import Manifests
import Testing

/// A learner in lesson L06, whose last scene asks to stop two of five etcd members.
private struct Learner {
  var player: LessonPlayer
  var timeline: Timeline

  init() throws {
    player = try LessonPlayer(LessonLibrary.load("L06"))
    timeline = Timeline(player.start.world)
  }

  mutating func forward() throws {
    timeline = try player.forward(from: timeline) ?? timeline
    while player.phase == .running { player.step(on: &timeline) }
  }

  mutating func back() throws { timeline = try player.back() ?? timeline }

  mutating func predict(_ option: Int) throws {
    _ = player.choose(option)
    try forward()
  }

  mutating func stop(_ members: Int...) throws {
    if player.index != 3 { timeline = try player.open(3) }
    for member in members {
      try timeline.apply(.fail(Fault(.process(host: "etcd-\(member)", name: "etcd"))))
    }
    try forward()
  }

  func report(_ book: inout Gradebook) throws -> [String] {
    try book.grade(AnswerSheet(bytes: Array(player.answers.text.utf8), file: "a"), file: "a")
  }
}

@Suite struct GradingTests {
  @Test func gradingReplaysActionsAndTalliesFirstPredictions() throws {
    var book = Gradebook(try LessonLibrary.load("L06"))
    var first = try Learner()
    try first.predict(1)
    try first.stop(4)
    #expect(first.player.canRetry)
    try first.back()
    try first.stop(5)
    #expect(
      try first.report(&book)[0] == "a: L06. Predictions right: 1 of 3. Tasks solved: 1 of 1.")

    var second = try Learner()
    try second.predict(2)
    try second.back()
    try second.predict(1)
    try second.stop(1, 2, 3)
    try second.forward()
    #expect(second.player.showsSolution && second.player.run?.passed == true)
    let report = try second.report(&book)
    #expect(report.contains("  1. Three members: predicted c (wrong)"))
    #expect(report.contains("  4. Five members: not solved, saw the solution"))
    #expect(
      try book.histograms()[2...4] == [
        "                         0   a) None",
        "  ##########             1 * b) One",
        "  ##########             1   c) Two",
      ])
  }

  @Test func leavingTheScriptDoesNotChangeTheNextScene() throws {
    let lesson = try LessonLibrary.load("L09")
    var learner = try Learner()
    learner.player = try LessonPlayer(lesson)
    learner.timeline = Timeline(learner.player.start.world)
    try learner.timeline.apply(.fail(Fault(.clock("etcd-1"))))
    try learner.forward()
    try learner.forward()
    #expect(
      try learner.timeline.world.digest() == LessonPlayer(lesson, scene: 1).start.world.digest())
  }

  @Test(arguments: ["apply: missing.yaml", "etcdctl: snapshot save x.db", "wait: 1h"])
  func anAnswersFileCannotRunCommands(step: String) {
    let text =
      AnswerSheet.header
      + "lesson: L06\nscenes:\n- {scene: 4, ranAt: 1s, actions: [{\(step), at: 0s}]}"
    let problem = #expect(throws: ManifestProblem.self) {
      try AnswerSheet(bytes: Array(text.utf8), file: "a")
    }
    #expect(problem?.description.hasPrefix("a:5:35: expected a recorded action") == true)
  }
}
