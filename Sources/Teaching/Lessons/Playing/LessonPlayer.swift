import Basics
import Engine
import Manifests

/// A learner's progress through a lesson. The front end owns the timeline; when a method returns a
/// timeline, the front end must switch to it.
public struct LessonPlayer: Sendable {
  public enum Phase: Sendable { case intro, running, result, summary }

  public private(set) var index: Int
  public private(set) var phase: Phase = .intro
  /// The option chosen on this visit to the scene.
  public private(set) var choice: Int?
  public private(set) var run: ScriptRun?
  /// The run began with the model solution, in place of the learner's actions.
  public private(set) var showsSolution: Bool = false
  public private(set) var answers: AnswerSheet
  /// The scenes whose task the learner solved.
  public private(set) var solved: Set<Int> = []
  public private(set) var start: SceneLoader.Position
  private var loader: SceneLoader
  /// The learner's submitted attempt, restored for a retry if it does not pass.
  private var submitted: Timeline?
  /// The timeline's position after the script's last step; nil once the learner has moved or
  /// changed the timeline.
  private var undisturbed: Mark?

  private struct Mark: Equatable {
    let now: Tick
    let events: UInt64
    let inputs: Int

    init(_ timeline: Timeline) {
      (now, events, inputs) = (timeline.now, timeline.world.events, timeline.inputs.count)
    }
  }

  public init(_ lesson: Lesson, scene: Int = 0, answers: AnswerSheet? = nil) throws(ManifestProblem)
  {
    var loader: SceneLoader = SceneLoader(lesson)
    start = try loader.open(scene)
    self.loader = loader
    self.answers = answers ?? AnswerSheet(lesson)
    index = scene
    undisturbed = Mark(Timeline(start.world))
  }

  public var lesson: Lesson { loader.lesson }
  public var scene: Scene { lesson.scenes[index] }
  /// The learner's attempt at a task did not pass.
  public var canRetry: Bool { phase == .result && submitted != nil && run?.passed == false }

  public var hidesCluster: Bool {
    scene.isBlind && (phase == .intro || phase == .running || canRetry)
  }

  /// Whether the learner has changed the cluster in this scene. Reading does not count.
  public func hasActed(on timeline: Timeline) -> Bool {
    timeline.world.recordedInputs.endIndex != start.world.recordedInputs.endIndex
  }

  /// Returns false if no question is open, or it has no such option.
  public mutating func choose(_ option: Int) -> Bool {
    guard phase == .intro, scene.prediction?.options.indices.contains(option) ?? false else {
      return false
    }
    choice = option
    return true
  }

  /// Opens a scene in its initial state.
  public mutating func open(_ scene: Int) throws(ManifestProblem) -> Timeline {
    start = try loader.open(scene)
    (index, phase, choice, run, submitted) = (scene, .intro, nil, nil, nil)
    let timeline: Timeline = Timeline(start.world)
    undisturbed = Mark(timeline)
    return timeline
  }

  public mutating func forward(from timeline: Timeline) throws(ManifestProblem) -> Timeline? {
    switch phase {
    case .intro where !scene.steps.isEmpty:
      begin(on: timeline)
      // Actions that the learner has rewound must not replay during the run.
      return timeline.isInPast ? Timeline(timeline.world) : nil
    case .result where canRetry:
      let chosen: Int? = choice
      let fresh: Timeline = try open(index)
      choice = chosen
      begin(on: fresh)
      return fresh
    case .intro, .result:
      if index + 1 < lesson.scenes.count { return try open(index + 1) }
      phase = .summary
      return nil
    case .running, .summary: return nil
    }
  }

  public mutating func back() throws(ManifestProblem) -> Timeline? {
    guard canRetry else { return try open(phase == .intro ? max(index - 1, 0) : index) }
    (phase, run) = (.intro, nil)
    return submitted
  }

  /// Runs a little more of the scene.
  public mutating func step(on timeline: inout Timeline) {
    guard phase == .running else { return }
    if undisturbed != Mark(timeline) { undisturbed = nil }
    // After a rewind, replay to the end of the timeline before continuing the script.
    guard !timeline.isInPast else {
      return timeline.advance(to: min(timeline.end, timeline.now + .seconds(1)))
    }
    run?.step(on: &timeline)
    if undisturbed != nil { undisturbed = Mark(timeline) }
    guard let run, run.isFinished else { return }
    phase = .result
    if submitted != nil, run.passed { solved.insert(index) }
    if undisturbed != nil { loader.keepModel(run, world: timeline.world, of: index) }
  }

  private mutating func begin(on timeline: Timeline) {
    showsSolution = scene.task != nil && !hasActed(on: timeline)
    submitted = scene.task != nil && !showsSolution ? timeline : nil
    answers.record(
      scene: index, prediction: choice, work: showsSolution ? nil : timeline, from: start.world)
    if showsSolution { answers.scenes[index]?.sawSolution = true }
    run = loader.script(index, from: start, on: timeline, withSolution: showsSolution)
    phase = .running
  }
}
