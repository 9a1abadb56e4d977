import Basics
import Branching
import Engine
import KubeAPI
import Manifests
import Scenarios

/// Opens the scenes of a lesson. A scene always opens in the state that the model solution leads
/// to, whatever the learner did before.
public struct SceneLoader: Sendable {
  /// The cluster and the script's state at the start or the end of a scene.
  public struct Position: Sendable {
    @Shared public private(set) var world: World
    public let state: ScriptState
  }

  /// The steps of one scene that lie on the way to a scene's start.
  private enum Part: Equatable, Sendable {
    case setup(Int)
    case model(Int)
  }

  private struct PartRun: Sendable {
    let part: Part
    var script: ScriptRun
    var world: World
  }

  public let lesson: Lesson
  private var starts: [Int: Position] = [:]
  private var ends: [Int: Position] = [:]
  /// Where `prepare` ran out of time.
  @Shared private var unfinished: PartRun? = nil
  /// Most scenes that start afresh ask for a cluster that has been booted before.
  private var booted: [(cluster: ClusterSpec, world: World)] = []

  /// For the attempts that an earlier release has recorded.
  @Shared private var withoutTurns: SceneLoader? = nil

  private static let firstRevisionWithTurns: Int = 7

  public init(_ lesson: Lesson) { self.lesson = lesson }

  /// Opens a scene, first playing the earlier scenes that it depends on. Throws if a setup step
  /// fails.
  public mutating func open(_ index: Int) throws(ManifestProblem) -> Position {
    while true {
      if let start = starts[index] { return start }
      try proceed(toward: index) { true }
    }
  }

  /// Does a slice of the work of `open`, and returns whether more is left. A boot cannot be done in
  /// slices, so it is left to `open`, as is reporting a step that fails.
  package mutating func prepare(_ index: Int, while hasTime: () -> Bool) -> Bool {
    guard lesson.scenes.indices.contains(index), starts[index] == nil else { return false }
    if let cluster = cluster(of: index), bootedWorld(of: cluster) == nil { return false }
    do { try proceed(toward: index, while: hasTime) } catch { return false }
    return starts[index] == nil
  }

  /// The cluster after a scene's model solution, if that has been played.
  func end(of index: Int) -> World? { ends[index]?.world }

  /// Nil for a scene that continues the one before it.
  private func cluster(of index: Int) -> ClusterSpec? {
    guard var cluster = lesson.scenes[index].cluster else { return nil }
    cluster.seed = lesson.seed ?? cluster.seed
    return cluster
  }

  private mutating func proceed(toward index: Int, while hasTime: () -> Bool)
    throws(ManifestProblem)
  {
    if let start = startOfTwin(of: index) { return starts[index] = start }
    var run = firstMissingPart(before: index)
    if let begun = unfinished.take(), begun.part == run.part { run = begun }
    repeat { run.script.step(on: &run.world) } while !run.script.isFinished && hasTime()
    guard run.script.isFinished, run.script.problem == nil else {
      unfinished = run
      if let problem = run.script.problem { throw problem }
      return
    }
    let position = Position(world: run.world, state: run.script.state)
    switch run.part {
    case .setup(let scene): starts[scene] = position
    case .model(let scene): ends[scene] = position
    }
  }

  /// That of another scene which runs the same setup on the same new cluster, if it has been opened.
  private func startOfTwin(of index: Int) -> Position? {
    guard let own = cluster(of: index) else { return nil }
    func setup(of scene: Int) -> [JSONValue] { lesson.scenes[scene].setup.map(\.tree.json) }
    let twin = lesson.scenes.indices.first {
      starts[$0] != nil && cluster(of: $0) == own && setup(of: $0) == setup(of: index)
    }
    return twin.flatMap { starts[$0] }
  }

  /// What a scene's setup starts from; nil until the scene before it has been played.
  mutating func base(of index: Int) -> Position? {
    guard let cluster = cluster(of: index) else { return ends[index - 1] }
    return Position(world: boot(cluster), state: ScriptState())
  }

  private mutating func firstMissingPart(before index: Int) -> PartRun {
    if let base = base(of: index) {
      let setup = ScriptRun(lesson.scenes[index].setup, state: base.state, at: base.world.now)
      return PartRun(part: .setup(index), script: setup, world: base.world)
    }
    guard let start = starts[index - 1] else { return firstMissingPart(before: index - 1) }
    var model = script(index - 1, from: start, on: start.world, withSolution: true)
    model.isTracking = lesson.dependsOnTrackers(of: index - 1)
    return PartRun(part: .model(index - 1), script: model, world: start.world)
  }

  /// The cluster that a scene goes back to, and the inputs between its power-on and the scene's start.
  package mutating func prologue(of index: Int) -> (spec: ClusterSpec, inputs: [Timeline.Recorded])
  {
    let first = (0...index).last { lesson.scenes[$0].cluster != nil } ?? 0
    var cluster = lesson.scenes[first].cluster ?? ClusterSpec()
    cluster.seed = lesson.seed ?? cluster.seed
    var (target, state) = (LoggedWorld(boot(cluster)), ScriptState())
    let parts = lesson.scenes[first...index].flatMap { [$0.setup, $0.solution + $0.steps] }
    for steps in parts.dropLast() {
      var run = ScriptRun(steps, state: state, at: target.now)
      run.finish(on: &target)
      state = run.state
    }
    return (cluster, target.inputs)
  }

  /// For each scene, the whole history of its cluster up to the scene's end.
  package mutating func histories(pulse: () -> Void) -> [Timeline] {
    var all: [Timeline] = []
    var state = ScriptState()
    for (index, scene) in lesson.scenes.enumerated() {
      var timeline = cluster(of: index).map { Timeline(boot($0)) } ?? all[index - 1]
      for steps in [scene.setup, scene.solution + scene.steps] {
        var run = ScriptRun(steps, state: state, at: timeline.now)
        run.finish(on: &timeline)
        state = run.state
        pulse()
      }
      all.append(timeline)
    }
    return all
  }

  private mutating func boot(_ cluster: ClusterSpec) -> World {
    if let world = bootedWorld(of: cluster) { return world }
    let world = ScenarioRunner(Scenario(name: lesson.id, cluster: cluster)).world
    booted.append((cluster, world))
    return world
  }

  private func bootedWorld(of cluster: ClusterSpec) -> World? {
    booted.first { $0.cluster == cluster }?.world
  }

  /// The steps of a scene that opened at `start`, ready to run on `timeline`.
  public func script(
    _ index: Int, from start: Position, on timeline: some ScriptTarget, withSolution: Bool,
    allowsHeal: Bool = false
  ) -> ScriptRun {
    let scene: Scene = lesson.scenes[index]
    var run = ScriptRun(
      solution: withSolution ? scene.solution : [], scene.steps,
      state: start.state,
      at: timeline.now)
    if !withSolution, !allowsHeal,
      HealRule.isBroken(in: scene, from: start.world, to: timeline.world)
    {
      run.refuse(because: HealRule.explanation)
    }
    if !withSolution, RealCommandsRule.isBroken(in: scene, from: start.world, to: timeline.world) {
      run.refuse(because: RealCommandsRule.explanation)
    }
    return run
  }

  /// Plays a scene with its model solution.
  public mutating func playModel(
    _ index: Int
  ) throws(ManifestProblem) -> (run: ScriptRun, world: World) {
    let start: Position = try open(index)
    var world: World = start.world
    var run: ScriptRun = script(index, from: start, on: world, withSolution: true)
    run.finish(on: &world)
    keepModel(run, world: world, of: index)
    return (run, world)
  }

  /// Replays a learner's actions, and then runs the scene.
  mutating func grade(_ attempt: AnswerSheet.Attempt, scene: Int) throws(ManifestProblem)
    -> TaskGrade
  {
    if attempt.engineRevision < Self.firstRevisionWithTurns, lesson.takesTurns {
      var earlier = withoutTurns ?? SceneLoader(lesson.withoutTurns)
      defer { withoutTurns = earlier }
      return try earlier.grade(attempt, scene: scene)
    }
    let start: Position = try open(scene)
    guard !lesson.scenes[scene].hasSteps else {
      return TaskGrade(StepProgress(of: lesson.scenes[scene], from: start, replaying: attempt))
    }
    let allowsHeal = attempt.isSolved == nil && attempt.engineRevision < HealRule.firstRevision
    return TaskGrade(attempt, from: start.world) { [self] work in
      var world = work
      var run = script(scene, from: start, on: world, withSolution: false, allowsHeal: allowsHeal)
      run.finish(on: &world)
      return run
    }
  }

  /// Caches the end state of a run that the learner did not alter, so that opening the next scene
  /// need not replay it.
  public mutating func keepModel(_ run: ScriptRun, world: World, of index: Int) {
    if run.problem == nil { ends[index] = Position(world: world, state: run.state) }
  }
}
