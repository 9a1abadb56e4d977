import TestSupport
import Testing

@testable import Dashboard
@testable import Lessons

/// Each built-in task's solution, typed as a learner would, is ticked with no further key.
struct TypedSolutionTests {
  private static let lessons = LessonLibrary.ids

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: Repository.sweep(lessons, takingEvery: 4))
  func aTaskIsTicked(id: String) throws {
    let lesson = try LessonLibrary.load(id)
    for (index, scene) in lesson.scenes.enumerated() where scene.task != nil {
      let player = try LessonPlayer(lesson, scene: index)
      var desk = Desk(cold: Desk.options)
      desk.loop.edit { $0.play(player) }
      desk.frame()
      for step in scene.solution where step.verb != "expect" {
        let json = step.tree.json
        guard step.verb != "move" else {
          let duty = try #require(desk.state.duty, "\(desk.text)")
          let place = try #require(duty.moves.firstIndex { $0.label == json.string("move") })
          let presses =
            (place + duty.moves.count - desk.state.chosenMove(of: duty)) % duty.moves.count
          desk.press(String(repeating: "right ", count: presses) + "enter")
          desk.settle()
          continue
        }
        let line =
          step.verb == "ssh" ? json.string("run") : "\(step.verb) \(json.string(step.verb))"
        desk.command(player.figures.fill(line))
        if desk.state.context == .question {
          desk.press("y")
          desk.settle()
        }
      }
      let after = try #require(desk.state.session.lesson)
      #expect(after.solved.contains(index), "\(desk.text)")
      let checks = after.checkpoints(on: desk.state.timeline)
      #expect(!checks.contains { $0?.holds == false }, "\(desk.text)")
    }
  }
}
