import Branching
import Engine
import Lessons
import Story

extension SceneEnding {
  /// Those that the scene's stage asks for, its own first.
  static func all(of player: LessonPlayer, playedOn timeline: Timeline) -> [SceneEnding] {
    guard let stage = player.scene.stage, stage.has(.ending) else { return [] }
    let other = stage.has(.otherTopology) ? playOnOtherTopology(player) : nil
    return [timeline, other].compactMap(\.self).compactMap { played in
      Ending(of: played, until: played.now).map {
        SceneEnding(topology: played.world.spec.etcd, ending: $0)
      }
    }
  }

  /// Nil if the lesson's steps do not run there.
  private static func playOnOtherTopology(_ player: LessonPlayer) -> Timeline? {
    let topology: ClusterSpec.EtcdTopology =
      player.start.world.spec.etcd == .stacked ? .external : .stacked
    var lesson = player.lesson
    for index in lesson.scenes.indices {
      lesson.scenes[index].cluster = lesson.scenes[index].cluster?.with(etcd: topology)
    }
    var loader = SceneLoader(lesson)
    guard let start = try? loader.open(player.index) else { return nil }
    var timeline = Timeline(start.world)
    var run = loader.script(player.index, from: start, on: timeline, withSolution: true)
    run.finish(on: &timeline)
    return run.problem == nil ? timeline : nil
  }
}

extension ClusterSession {
  package var sceneEndings: [SceneEnding] {
    shownLesson?.phase == .result ? lessonPlayback?.endings ?? [] : []
  }
}
