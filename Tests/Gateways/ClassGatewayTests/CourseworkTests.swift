import Basics
import Branching
import Engine
import Lessons
import Session
import TestSupport
import Testing

struct CourseworkTests {
  @Test(arguments: LessonLibrary.ids.prefix(Repository.sweep(1...100, cutTo: 1).count))
  func aSceneIsResumedAndHandedOutBitForBit(id: String) throws {
    let options = ClusterSession.Options()
    var (work, session) = (
      Coursework(Coursework.Files(), options: options), ClusterSession(options)
    )
    for index in try Lesson.inClass(id).scenes.indices.prefix(
      Repository.sweep(1...100, cutTo: 2).count)
    {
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
      try other.take(.cluster(session.present(named: "handed out")), in: &seat)
      #expect(seat.timeline.world.digest() == digest, "scene \(index + 1)")
    }
  }
}
