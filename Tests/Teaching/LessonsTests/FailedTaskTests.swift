import Lessons
import TestSupport
import Testing

/// A task that is not solved says why, with the cause first.
@Suite(.enabled(if: Repository.playsLongTests)) struct FailedTaskTests {
  private func unsolved(_ id: String, scene: Int) throws -> ScriptRun {
    var lesson = try LessonLibrary.load(id)
    lesson.scenes[scene].solution = []
    var loader = SceneLoader(lesson)
    return try loader.playModel(scene).run
  }

  @Test func aBlockedDrainNamesTheBudget() throws {
    let obstacle = try #require(try unsolved("L16", scene: 1).obstacle)
    #expect(obstacle.prefix { $0 != "." }.hasSuffix("disruption budget"), "\(obstacle)")
    #expect(!obstacle.contains("cordon") && !obstacle.contains("DaemonSet"))
  }

  @Test func aSizeIsNotComparedWithItself() throws {
    let run = try unsolved("L18", scene: 4)
    #expect(
      run.checkpoints[0].state.wholeMatch(of: /it is still \d+ kB/) != nil, "\(run.checkpoints)")
    #expect(run.obstacle?.contains("database space exceeded. So etcdctl put") == true)
  }
}
