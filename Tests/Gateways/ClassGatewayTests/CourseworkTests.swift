import Basics
import Branching
import Engine
import Lessons
import Scenarios
import Session
import SessionInterface
import TestSupport
import Testing

struct CourseworkTests {
  @Test(arguments: Repository.sweep(LessonLibrary.ids, takingEvery: LessonLibrary.ids.count))
  func aSceneIsResumedAndHandedOutBitForBit(id: String) throws {
    let options = ClusterSession.Options()
    var (work, session) = (
      Coursework(Coursework.Files(), options: options), ClusterSession(options)
    )
    for index in try Repository.sweep(Array(Lesson.inClass(id).scenes.indices), takingEvery: 8) {
      try work.take(.scene(lesson: id, index: index), in: &session)
      // Playing from the past replaces the timeline.
      for command in [SessionCommand.step(.seconds(2)), .jump(session.timeline.now + .seconds(1))] {
        session.perform(command)
      }
      while session.isBusy { session.advance(now: 1) { true } }
      session.perform(.lesson(session.lesson?.isSolving == true ? .showSolution : .forward))
      if session.isPlayingScene { session.perform(.lesson(.forward)) }
      while session.isBusy { session.advance(now: 1) { true } }
      let digest = session.timeline.world.digest()

      var later = Coursework(work.save(&session, history: []), options: options)
      let (resumed, problem) = later.resume()
      #expect(
        problem == nil && resumed.lesson?.phase == session.lesson?.phase, "scene \(index + 1)")
      #expect(resumed.timeline.world.digest() == digest, "scene \(index + 1)")

      var (other, seat) = (
        Coursework(Coursework.Files(), options: options), ClusterSession(options)
      )
      try other.take(.cluster(session.handout(named: "handed out")), in: &seat)
      #expect(seat.timeline.world.digest() == digest, "scene \(index + 1)")
    }
  }

  @Test func aSceneThatIsPreparedInSlicesOpensTheSame() throws {
    var whole = SceneLoader(try Lesson.inClass("L01"))
    _ = try whole.open(0)
    var sliced = whole
    var interrupted = whole
    var slices = 0
    for index in whole.lesson.scenes.indices.dropFirst() {
      while sliced.prepare(index, while: { false }) { slices += 1 }
      _ = interrupted.prepare(index) { false }
      _ = try whole.playModel(index - 1)
      let digest = try whole.open(index).world.digest()
      #expect(try sliced.open(index).world.digest() == digest)
      #expect(try interrupted.open(index).world.digest() == digest)
    }
    #expect(slices > 2 * whole.lesson.scenes.count)
  }

  private func expectRecordingReplays(_ work: Coursework, _ session: ClusterSession) throws {
    let files = try work.portfolio(of: session, name: "Ada", votes: [:])
    let bytes = try #require(files.first { $0.name == "recording.yaml" }).bytes
    var runner = ScenarioRunner(try ScenarioReader.read(bytes: bytes, file: "recording.yaml"))
    try runner.run()
    #expect(runner.world.digest() == session.timeline.world.digest())
  }

  /// A blind scene has no recording to take home.
  private static let sighted: [String] = LessonLibrary.ids.filter {
    (try? Lesson.inClass($0))?.scenes.allSatisfy(\.isBlind) != true
  }

  @Test(arguments: Repository.sweep(sighted, takingEvery: 12))
  func aScenesRecordingReplaysFromPowerOn(id: String) throws {
    let options = ClusterSession.Options()
    var (work, session) = (
      Coursework(Coursework.Files(), options: options), ClusterSession(options)
    )
    let index = try #require(try Lesson.inClass(id).scenes.lastIndex { !$0.isBlind })
    try work.take(.scene(lesson: id, index: index), in: &session)
    for command in [SessionCommand.apply(.healAll, notice: ""), .step(.seconds(2))] {
      session.perform(command)
    }
    try expectRecordingReplays(work, session)
  }

  @Test func aDrillsRecordingWaitsForItsEnd() throws {
    let options = ClusterSession.Options()
    var (work, session) = (
      Coursework(Coursework.Files(), options: options), ClusterSession(options)
    )
    try work.take(.drills(DrillPlan(drill: "applications-1", seed: 1)), in: &session)
    #expect(try work.portfolio(of: session, name: "Ada", votes: [:]).map(\.name) == ["marks.txt"])
    session.perform(.drill(.giveUp))
    try expectRecordingReplays(work, session)
  }
}
