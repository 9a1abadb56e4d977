import Foundation
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons

/// Each built-in task's solution, typed as at a shell and so without its colon, is ticked with no further key.
struct TypedSolutionTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(LessonLibrary.ids, takingEvery: 4))
  func aTaskIsTicked(id: String) throws {
    let lesson = try LessonLibrary.load(id)
    for (index, scene) in lesson.scenes.enumerated() where scene.task != nil {
      let player = try LessonPlayer(builtIn: id, scene: index)
      var desk = Desk(cold: Desk.options)
      desk.frameMicroseconds = 250_000
      desk.loop.edit { $0.play(player) }
      desk.frame()
      let folder = try TemporaryFolder()
      for step in scene.solution where !["expect", "wait"].contains(step.verb) {
        let json = step.tree.json
        guard step.verb != "move" else {
          let duty = try #require(RoleMode.duty(in: desk.state.layerContext), "\(desk.text)")
          let place = try #require(duty.moves.firstIndex { $0.label == json.string("move") })
          let chosen = desk.state.modes.role.chosenMove(of: duty) ?? -1
          let presses = place >= chosen ? place - chosen : place + duty.moves.count - chosen
          desk.press(String(repeating: "right ", count: presses) + "enter")
          desk.settle()
          continue
        }
        var line = "\(step.verb) \(json.string(step.verb))"
        if step.verb == "kill" { line = ":" + line }
        if step.verb == "ssh" {
          line = line.trimmingPrefix("ssh workstation") + " " + json.string("run")
        }
        if scene.asksForCommand {
          let file = " " + folder.url.path + "/snapshot.db"
          desk.typeAtOnce(player.figures.fill(line).replacing(/\s\w+\.db/, with: file))
          desk.press("enter")
        } else {
          let advice = (scene.hints + [scene.task ?? ""]).joined()
          #expect(advice.contains(/\bf\b/), "\(scene.title) names neither a command nor a key")
          desk.press("f")
        }
        desk.settle()
        if desk.state.context == .question {
          desk.press("y")
          desk.settle()
        }
      }
      for _ in 0..<600 where desk.session.isPlayingTask {
        desk.sleep(microseconds: 2_000_000)
        desk.frame()
      }
      withExtendedLifetime(folder) {}
      let after = try #require(desk.session.lesson)
      #expect(after.solved.contains(index), "\(desk.text)")
      let checks = after.checkpoints(on: desk.state.timeline)
      #expect(!checks.contains { $0?.holds == false }, "\(desk.text)")
    }
  }
}
