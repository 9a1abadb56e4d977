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

  /// With the lesson's own revisions.
  private(set) var scenes: [DraftScene] = []
  private(set) var played: [PlayedAct] = []
  private(set) var failure: Failure?
  /// Nil if a step has stopped the run.
  private(set) var loader: SceneLoader?
  private let drafts: [DraftScene]
  private let head: String
  private var numbers: RevisionNumbers
  /// A step has turned out to need another number, so the run has to begin again.
  private var isOutdated: Bool = true

  /// - Parameter pulse: called often while the scenes play.
  init(head: String, scenes: [DraftScene], session: Timeline, pulse: () -> Void) {
    self.head = head
    drafts = scenes
    numbers = RevisionNumbers(session: session, text: scenes.map(\.text).joined())
    while isOutdated { playAll(pulse) }
  }

  private mutating func playAll(_ pulse: () -> Void) {
    isOutdated = false
    played = []
    loader = nil
    scenes = drafts.map { $0.renumbered(by: numbers) }
    var world: World?
    do throws(ManifestProblem) {
      let text = head + scenes.map(\.text).joined()
      var loader = SceneLoader(try LessonReader.read(bytes: Array(text.utf8), file: "draft.yaml"))
      for index in scenes.indices where failure == nil && !isOutdated {
        world = nil
        try play(index, with: &loader, noting: &world, pulse)
      }
      self.loader = loader
    } catch {
      failure = Failure(
        scene: played.count, action: action(atLine: error.location.line), world: world)
    }
  }

  private func action(atLine number: Int) -> SessionCut? {
    let index = number - 1 - head.count { $0 == "\n" }
    return index < 0 ? nil : drafts.lazy.flatMap(\.lines).dropFirst(index).first?.action
  }

  private mutating func play(
    _ index: Int, with loader: inout SceneLoader, noting world: inout World?, _ pulse: () -> Void
  )
    throws(ManifestProblem)
  {
    let start = try loader.open(index)
    var timeline = Timeline(start.world)
    var script = loader.script(index, from: start, on: timeline, withSolution: true)
    while !script.isFinished {
      if script.isAboutToAct, let action = script.nextLine.flatMap(action(atLine:)) {
        world = timeline.world
        let steps = drafts[index].lines.filter { $0.action == action }.map(\.text)
        isOutdated = numbers.adopt(
          in: steps.joined(separator: "\n"), of: action, lesson: timeline.world)
        if isOutdated { return }
      }
      script.step(on: &timeline)
      pulse()
    }
    if let problem = script.problem { throw problem }
    guard script.passed else {
      failure = Failure(scene: index, action: nil, world: nil)
      return
    }
    loader.keepModel(script, world: timeline.world, of: index)
    played.append(
      PlayedAct(scene: loader.lesson.scenes[index], start: start.world, timeline: timeline))
  }
}

/// One act of a demonstration, as the lesson plays it.
struct PlayedAct {
  let scene: Scene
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
