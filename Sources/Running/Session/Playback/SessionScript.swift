import Basics
import Branching
import Engine
import Lessons
import SessionInterface
import StoryPlayback

/// The commands, the opening and the scene, as a copy of the cluster needs them to foresee their inputs.
struct SessionScript: Script {
  private var runs: [CommandRun]
  /// Unless it has sent its last request.
  private var setup: Setup?
  /// The lesson, while its script moves the clock.
  private var scene: LessonPlayer?

  /// Nil if none of them will give an input.
  init?(runs: [CommandRun], setup: Setup?, scene: LessonPlayer?) {
    guard !runs.isEmpty || setup != nil || scene != nil else { return nil }
    self.runs = runs
    self.setup = setup
    self.scene = scene
  }

  var commands: [Int] { runs.map(\.number) }
  var hasSceneEnded: Bool { scene.map { $0.phase != .running } ?? false }

  mutating func play(on copy: inout Timeline, through horizon: Tick, atMost deliveries: Int) -> Bool
  {
    var hasMore = true
    if scene != nil {
      playScene(on: &copy, through: horizon, atMost: runs.isEmpty ? deliveries : 1)
    } else if setup != nil {
      hasMore = copy.step(through: horizon)
    } else {
      let wake = runs.map { $0.horizon(copy.now) }.min() ?? .distantFuture
      hasMore = copy.skipToRecord(through: horizon, wake: wake, atMost: deliveries)
    }
    for index in runs.indices { runs[index].pump(&copy) }
    runs.removeAll(where: \.isFinished)
    setup?.poll(&copy)
    if setup?.hasApplied == true { setup = nil }
    return hasMore
  }

  /// Stops at the next record, since only that gives the story something to read.
  private mutating func playScene(on copy: inout Timeline, through horizon: Tick, atMost limit: Int)
  {
    let records = copy.world.trace.total
    for _ in 0..<limit {
      guard scene?.step(on: &copy, through: horizon) == true, copy.world.trace.total == records
      else { return }
    }
  }
}

extension ClusterSession {
  /// It is made for each delivery of a story, so it asks the parts, and little if nothing is running.
  var surroundings: Surroundings {
    var all = Surroundings()
    all.isRunning = clock.isRunning
    all.isFast = clock.speed.step > Speed.real.step
    all.isSeeking = clock.seek != nil
    if case .step(let goal)? = clock.seek { all.goal = goal }
    all.isServed = outsiders.gateway != nil
    all.hasUnforeseenInputs = all.isServed || shells.isOwnOpen
    all.unchartedUntil = opening.unchartedUntil
    all.hasScreen = frontEnd.hasScreen
    all.sharesCore = frontEnd.sharesItsCore
    all.namespaceOfTrials = commands.kubectlContext.defaultNamespace
    let scene = all.note(activity)
    let runs = commands.jobs.hasUnfinished ? all.note(commands.jobs) : []
    let setup = opening.setup?.hasApplied == false ? opening.setup : nil
    all.script = SessionScript(runs: runs, setup: setup, scene: scene)
    return all
  }
}

extension Surroundings {
  /// Returns the lesson if its script has the clock.
  fileprivate mutating func note(_ activity: Activity) -> LessonPlayer? {
    if case .free = activity { return nil }
    let rules = activity.rules
    hasChart = rules.hasChart
    if rules.driver == .drillReplay { driver = .drillReplay }
    guard let lesson = activity.lesson, !lesson.isOnDetour else { return nil }
    namespaceOfTrials = nil
    guard rules.driver == .scene else { return nil }
    driver = .scene(isWaiting: lesson.player.isWaiting)
    return lesson.player
  }

  /// Returns the commands that a copy can run.
  fileprivate mutating func note(_ jobs: Jobs) -> [CommandRun] {
    let all = jobs.all
    let waiting = jobs.waiting
    commands.isAnyAwaited = all.contains(where: \.isAwaited)
    commands.isAnyWaiting = !waiting.isEmpty
    commands.isAwaitedOneWaiting = waiting.contains(where: \.isAwaited)
    if all.contains(where: { $0.isAwaited && !$0.canRunAhead }) { hasUnforeseenInputs = true }
    return all.filter(\.canRunAhead)
  }
}
