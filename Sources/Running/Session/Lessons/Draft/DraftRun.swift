import Basics
import Branching
import Engine
import Lessons
import Manifests

/// Drafted scenes, played up to the first step that fails.
struct DraftRun {
  struct Failure {
    let scene: Int
    /// Nil for a step that the draft has added, such as a checkpoint.
    let action: SessionCut?
    /// Just before the step; nil if its scene has not opened.
    let world: World?
  }

  private(set) var played: [PlayedAct] = []
  private(set) var failure: Failure?

  init(head: String, scenes: [DraftScene]) {
    let lines = scenes.flatMap(\.lines)
    let firstLine = head.count { $0 == "\n" } + 1
    var world: World?
    do throws(ManifestProblem) {
      let text = head + scenes.map(\.text).joined()
      var loader = SceneLoader(try LessonReader.read(bytes: Array(text.utf8), file: "draft.yaml"))
      for index in scenes.indices where failure == nil {
        world = nil
        try play(index, with: &loader, noting: &world)
      }
    } catch {
      let line = error.location.line - firstLine
      let action = lines.indices.contains(line) ? lines[line].action : nil
      failure = Failure(scene: played.count, action: action, world: world)
    }
  }

  private mutating func play(
    _ index: Int, with loader: inout SceneLoader, noting world: inout World?
  )
    throws(ManifestProblem)
  {
    let start = try loader.open(index)
    var timeline = Timeline(start.world)
    var script = loader.script(index, from: start, on: timeline, withSolution: true)
    while !script.isFinished {
      if script.isAboutToAct { world = timeline.world }
      script.step(on: &timeline)
    }
    if let problem = script.problem { throw problem }
    guard script.passed else {
      failure = Failure(scene: index, action: nil, world: nil)
      return
    }
    loader.keepModel(script, world: timeline.world, of: index)
    played.append(PlayedAct(start: start.world, timeline: timeline))
  }
}

/// One act of a demonstration, as the lesson plays it.
struct PlayedAct {
  let start: World
  let timeline: Timeline

  var end: World { timeline.world }

  func world(at time: Tick) -> World {
    guard time < timeline.now else { return end }
    var past = timeline
    past.rewind(to: time)
    return past.world
  }
}
