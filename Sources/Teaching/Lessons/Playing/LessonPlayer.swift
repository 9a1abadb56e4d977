import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Manifests

/// A learner's progress through a lesson. The front end owns the timeline; when a method returns a
/// timeline, the front end must switch to it. Its large parts are boxed, since each frame copies it.
public struct LessonPlayer: Sendable {
  public enum Phase: Sendable { case intro, running, result, summary }

  /// How a scene's cluster relates to the one that the learner saw last.
  public enum Continuity: Sendable {
    case goesOn, isNew
    /// It is as the model solution leaves it, which is not how the learner left it.
    case followsModel
  }

  public private(set) var continuity: Continuity = .goesOn
  public private(set) var index: Int
  public private(set) var phase: Phase = .intro
  /// The option chosen on this visit to the scene.
  public private(set) var choice: Int?
  @Shared public private(set) var run: ScriptRun?
  /// The run began with the model solution, in place of the learner's actions.
  public private(set) var showsSolution: Bool = false
  public private(set) var answers: AnswerSheet
  /// The scenes whose task the learner solved.
  public private(set) var solved: Set<Int> = []
  /// Those of them for which the answers have the attempt that solved it. No later one replaces that.
  private var graded: Set<Int> = []
  /// How often a scene has been opened since the first.
  package private(set) var openings: Int = 0
  /// How many of the task's hints the learner has asked for.
  public private(set) var hintsShown: Int = 0
  /// The learner's last attempt at this task, if it did not pass.
  @Shared public private(set) var failedRun: ScriptRun?
  @Shared public private(set) var start: SceneLoader.Position
  @Shared package private(set) var loader: SceneLoader
  /// The learner's submitted attempt, restored for a retry if it does not pass.
  @Shared private var submitted: Timeline?
  /// The timeline's position after the script's last step; nil once the learner has moved or
  /// changed the timeline.
  private var undisturbed: Mark?

  /// The same since the check of the learner's work began. While it holds, the check runs exactly
  /// as it will for the grade.
  private var undisturbedCheck: Mark?
  /// How many inputs had been given when the task was solved on this visit to the scene.
  private var inputsWhenSolved: Int?

  /// The script's last command, while it is played one event at a time.
  @Shared private var slowAction: SlowAction? = nil

  /// Nil unless the scene has steps.
  @Shared public private(set) var progress: StepProgress? = nil

  @Shared private var judge: TaskJudge = TaskJudge()
  /// The timeline's position when the checkpoints were last looked at.
  private var lastLook: Mark?
  /// How far the paused clock may go on, so that the cluster reacts to the learner's last change.
  private var reactionEnd: Tick?

  #if PlantedBugs
    /// A planted bug: the verdict is that of the run on the screen, whatever has disturbed it.
    package var trustsScreen: Bool = false
  #else
    private let trustsScreen: Bool = false
  #endif

  /// How long a cluster may take to act on a change that is handed in.
  private static let settlingLimit: Span = .seconds(30)
  /// How long the cluster reacts to a change that does not solve the task.
  private static let briefReaction: Span = .seconds(2)

  private struct Mark: Equatable {
    let now: Tick
    let events: UInt64
    let inputs: Int

    init(_ timeline: Timeline) {
      (now, events, inputs) = (timeline.now, timeline.world.events, timeline.inputs.count)
    }
  }

  /// - Parameters:
  ///   - scene: nil for the scene that `progress` has reached.
  ///   - answers: earlier answers. They are replayed to find the tasks that are solved.
  ///   - isHandedIn: false for the answers that Orrery keeps for itself. Their verdicts stand, and
  ///     `progress` is this learner's.
  ///   - prepared: a loader of this lesson that has opened some scenes already.
  public init(
    _ lesson: Lesson, scene: Int? = nil, answers: AnswerSheet? = nil, isHandedIn: Bool = true,
    progress: LessonProgress.Place? = nil, prepared: SceneLoader? = nil
  ) throws(ManifestProblem) {
    var loader: SceneLoader = prepared ?? SceneLoader(lesson)
    let answers = answers?.aligned(to: lesson).sheet
    let tasks: [Int] = lesson.scenes.indices.filter { lesson.scenes[$0].task != nil }
    var graded: Set<Int> = []
    for index in tasks {
      guard let entry = answers?.scenes[index], let attempt = entry.attempt else { continue }
      let isTrusted = !isHandedIn && entry.fits(lesson.scenes[index])
      var isSolved = isTrusted ? attempt.isSolved : attempt.standingVerdict
      if isSolved == nil { isSolved = try loader.grade(attempt, scene: index).outcome == .solved }
      if isSolved == true { graded.insert(index) }
    }
    var reached: Int? = progress?.scene
    var solved: Set<Int> = graded
    if let answers, isHandedIn {
      // A new answers file belongs to a new learner, whoever used this account before.
      reached = answers.lastScene.map { answers.openSteps(in: $0) == nil ? reached ?? $0 : $0 }
    } else {
      solved.formUnion(progress?.solved.intersection(tasks) ?? [])
    }
    let resumed: Int = reached.flatMap { lesson.scenes.indices.contains($0) ? $0 : nil } ?? 0
    try self.init(loader, scene: scene ?? resumed)
    self.solved = solved
    self.graded = graded
    if let answers { self.answers = answers }
  }

  init(_ loader: SceneLoader, scene: Int) throws(ManifestProblem) {
    var loader: SceneLoader = loader
    let start = try loader.open(scene)
    (_start, _loader) = (Shared(wrappedValue: start), Shared(wrappedValue: loader))
    answers = AnswerSheet(loader.lesson)
    index = scene
    continuity = scene > 0 && loader.lesson.scenes[scene].cluster != nil ? .isNew : .goesOn
    undisturbed = Mark(Timeline(start.world))
    if self.scene.hasSteps { progress = StepProgress(of: self.scene, from: start) }
  }

  public var lesson: Lesson { loader.lesson }
  public var scene: Scene { lesson.scenes[index] }
  /// Whether the answers have an attempt that solved this scene's task.
  package var isGraded: Bool { graded.contains(index) }
  /// A lecturer leaves the summary on the screen, and does not turn the last page.
  package var isOver: Bool {
    phase == .summary || index == lesson.scenes.count - 1 && !scene.summary.isEmpty
  }
  /// The learner's attempt at a task did not pass.
  public var canRetry: Bool { phase == .result && submitted != nil && run?.passed == false }

  /// The scene's steps are being run on the learner's work.
  public var isChecking: Bool { phase == .running && submitted != nil }

  /// Whether the learner has solved the task on this visit, and has changed nothing since.
  public func hasJustSolved(on timeline: Timeline) -> Bool {
    guard let inputsWhenSolved else { return false }
    return !timeline.inputs[..<timeline.seen].dropFirst(inputsWhenSolved)
      .contains(where: \.input.isChange)
  }

  public var hidesCluster: Bool {
    scene.isBlind && (phase == .intro || phase == .running || canRetry)
  }

  /// Whether the learner has changed the cluster in this scene. Reading does not count, unless it has
  /// led to a finding.
  public func hasActed(on timeline: Timeline) -> Bool {
    progress?.marks.isEmpty == false
      || timeline.inputs[..<timeline.seen].contains(where: \.input.isChange)
  }

  /// The figures that are measured so far.
  public var figures: Figures { (run?.state ?? progress?.state ?? start.state).figures }
  /// A question with a right answer is open, so nothing may forecast it.
  public var isAsking: Bool { phase == .intro && scene.prediction?.answer != nil }
  /// The learner is working on a task.
  public var isSolving: Bool { phase == .intro && scene.task != nil }

  /// Whether the scene is one in which the learner types commands.
  public var hasTerminal: Bool { scene.asksForCommand && !lesson.isPresented && phase != .summary }

  /// A puzzle is open, and the learner has asked for no hint, so nothing may tell its cause.
  public var isPuzzling: Bool {
    isSolving && scene.isPuzzle && hintsShown == 0 && !solved.contains(index)
  }

  /// Why the learner's work does not pass, if no checkpoint says so.
  public func obstacle(on timeline: Timeline) -> String? {
    guard let failure = judge.failure, failure.inputs == timeline.seen else {
      return failedRun?.obstacle
    }
    return failure.run.obstacle
  }

  /// The task's checkpoints as they stand now, or as the last attempt left them if the learner has
  /// changed nothing since. Nil for one that only a run of the scene can decide.
  @_optimize(none)  // The optimiser of Swift 6.3.1 crashes on this function.
  public func checkpoints(on timeline: Timeline) -> [ScriptRun.Checkpoint?] {
    if let progress { return progress.checkpoints }
    if let failedRun, submitted.map(Mark.init) == Mark(timeline) { return failedRun.checkpoints }
    let preview = script(on: timeline).preview(in: timeline.world)
    guard let failure = judge.failure, failure.inputs == timeline.seen,
      preview.allSatisfy({ $0?.holds == true })
    else { return preview }
    return failure.run.checkpoints
  }

  private func script(on target: some ScriptTarget) -> ScriptRun {
    loader.script(index, from: start, on: target, withSolution: false)
  }

  // MARK: Judging a task

  /// A copy of the learner's work is being checked, which needs real time.
  public var isJudging: Bool { isSolving && (judge.trial != nil || reactionEnd != nil) }

  private func isOpen(on timeline: Timeline) -> Bool {
    isSolving && !scene.hasSteps && !isGraded && hasActed(on: timeline)
  }

  @_optimize(none)  // See `checkpoints`.
  private func maySucceed(in world: World) -> Bool {
    !script(on: world).preview(in: world).contains { $0?.holds == false }
  }

  /// Call it once a frame. It records the task as solved once the checks hold.
  ///
  /// - Parameter isSteady: the learner's command has ended, and the clock stands still.
  @_optimize(none)  // See `checkpoints`.
  public mutating func judge(_ timeline: Timeline, isSteady: Bool, hasTime: () -> Bool) {
    let mayLook = lastLook.map {
      isSteady
        ? $0 != Mark(timeline) : timeline.now >= $0.now + .seconds(1) || timeline.now < $0.now
    }
    if mayLook ?? true, judge.isDue(on: timeline), isOpen(on: timeline) {
      lastLook = Mark(timeline)
      if maySucceed(in: timeline.world) { judge.begin(script(on: timeline), on: timeline) }
    }
    if !isSteady || !isReacting(on: timeline) { reactionEnd = nil }
    guard let trial = judge.proceed(while: hasTime) else { return }
    if trial.run.passed { record(trial) }
    guard trial.isEarly else { return }
    reactionEnd = trial.run.passed ? trial.world.now : trial.work.now + Self.briefReaction
  }

  /// Starts to find out where the learner's change leads, since the paused cluster does not show it.
  @_optimize(none)  // See `checkpoints`.
  public mutating func followUpChange(on timeline: Timeline) {
    guard isSolving, !maySucceed(in: timeline.world) else { return }
    reactionEnd = settlingTime(on: timeline)
    if reactionEnd == nil { judge.begin(script(on: timeline), on: timeline, isEarly: true) }
  }

  /// Whether the paused clock should go on. It stops as soon as the checks hold.
  public func isReacting(on timeline: Timeline) -> Bool {
    guard let reactionEnd, timeline.now < reactionEnd, !timeline.isInPast else { return false }
    return !maySucceed(in: timeline.world)
  }

  /// When the checks will hold without a further change; nil if they hold now, or not soon. A scene
  /// that waits or watches by itself needs no such time.
  public func settlingTime(on timeline: Timeline) -> Tick? {
    guard scene.steps.allSatisfy({ $0.isInstantCheck || $0.verb == "measure" }) else { return nil }
    guard isOpen(on: timeline), !timeline.isInPast, !maySucceed(in: timeline.world) else {
      return nil
    }
    var world = timeline.world
    while world.now < timeline.now + Self.settlingLimit {
      world.advance(to: world.now + .seconds(1))
      if maySucceed(in: world) { return world.now }
    }
    return nil
  }

  /// Finishes judging, because the learner is leaving the scene.
  ///
  /// - Parameter isHandedIn: the work counts as an attempt, even if it fails.
  public mutating func conclude(_ timeline: Timeline, isHandedIn: Bool = false) {
    if isSolving, progress != nil, hasActed(on: timeline) { recordSteps(on: timeline) }
    if phase == .running, let submitted { noteVerdict(isSolved: check(submitted).passed) }
    if let trial = judge.proceed(while: { true }), trial.run.passed { record(trial) }
    guard isOpen(on: timeline),
      isHandedIn || judge.isDue(on: timeline) && maySucceed(in: timeline.world)
    else { return }
    var work = timeline
    if let time = settlingTime(on: timeline) { work.advance(to: time) }
    judge.begin(script(on: work), on: work)
    if let trial = judge.proceed(while: { true }), trial.run.passed || isHandedIn { record(trial) }
  }

  private mutating func record(_ trial: TaskJudge.Trial) {
    guard !isGraded else { return }
    answers.record(trial.work, on: scene, at: index, from: start.world)
    noteVerdict(isSolved: trial.run.passed)
    if trial.run.passed { inputsWhenSolved = trial.work.seen }
  }

  /// The attempt that first solves a task is the one that is stored.
  private mutating func noteVerdict(isSolved: Bool) {
    guard !isGraded else { return }
    answers.record(isSolved: isSolved, at: index)
    guard isSolved else { return }
    graded.insert(index)
    solved.insert(index)
  }

  /// Runs the scene on a copy of the work, as grading does.
  private func check(_ work: Timeline) -> ScriptRun {
    var world = work.world
    var run = script(on: work)
    run.finish(on: &world)
    return run
  }

  /// The verdict is that on the stored attempt, whatever else has happened on the screen meanwhile.
  private mutating func giveVerdict(on work: Timeline, shown: ScriptRun, endingIn end: Timeline) {
    let isAsGraded = undisturbedCheck != nil || trustsScreen
    var verdict = isAsGraded ? shown : check(work)
    // A scene that only looks has left no input of its own, so all that has happened is the learner's.
    if shown.passed, !verdict.passed, !scene.steps.contains(where: \.acts) {
      verdict = check(end)
      if verdict.passed, !isGraded {
        answers.record(end, on: scene, at: index, from: start.world)
      }
    }
    run = verdict
    noteVerdict(isSolved: verdict.passed)
  }

  // MARK: Steps

  /// Ticks off the steps that are done without a finding, and takes back those that have been undone.
  public mutating func followSteps(on timeline: Timeline) {
    guard isSolving, let before = progress?.marks else { return }
    progress?.follow(timeline)
    while !timeline.isInPast, case .done? = progress?.judge(timeline) {}
    if progress?.marks != before { moveToNextStep(on: timeline) }
  }

  /// Takes what the learner has typed for the current step's finding.
  public mutating func answer(_ typed: String, on timeline: Timeline) -> FindingReply {
    guard isSolving, let step = progress?.marks.count, progress?.current?.finding != nil else {
      return .notAsked
    }
    guard !timeline.isInPast else { return .tooEarly("The clock is in the past") }
    let answer = String(typed.prefix(WrongTry.longestAnswer))
    switch progress?.judge(timeline, answer: answer) {
    case .done?:
      moveToNextStep(on: timeline)
      return .right
    case .wrong(let feedback)?:
      if !isGraded {
        answers.record(WrongTry(step: step, answer: answer), on: scene, at: index)
      }
      return .wrong(feedback: feedback)
    case .notYet(let reason)?: return .tooEarly(reason)
    case .needsFinding?, nil: return .notAsked
    }
  }

  /// Takes the steps of the stored attempt, whose actions the timeline has repeated.
  package mutating func recallSteps(on timeline: Timeline, isAtResult: Bool) {
    guard isSolving, scene.hasSteps, let attempt = answers.scenes[index]?.attempt else { return }
    var recalled = StepProgress(of: scene, from: start, replaying: attempt)
    if !isAtResult { recalled.forgetMarks(after: timeline) }
    // Who has begun a solved scene again has no stored steps of this visit.
    guard recalled.isComplete == isAtResult else { return }
    progress = recalled
    if isAtResult { showResultOfSteps(on: timeline) }
  }

  /// Takes saved steps, whose inputs the timeline has repeated.
  package mutating func restoreSteps(
    _ saved: [BranchID: [StepProgress.Mark]], on timeline: Timeline
  ) {
    guard isSolving, scene.hasSteps else { return }
    progress?.restore(saved, on: timeline)
    if hasActed(on: timeline) { moveToNextStep(on: timeline) }
  }

  /// The steps that the answers have of this scene, if it is half done there.
  package var openStepsInAnswers: [StepProgress.Mark]? {
    let fits = scene.hasSteps && answers.scenes[index]?.fits(scene) == true
    return fits && !isGraded ? answers.openSteps(in: index) : nil
  }

  /// Goes on from those steps, in a scene that has just been opened.
  package mutating func continueAnswers() -> Timeline? {
    guard openStepsInAnswers != nil, let attempt = answers.scenes[index]?.attempt else {
      return nil
    }
    return progress?.continuing(attempt)
  }

  private mutating func moveToNextStep(on timeline: Timeline) {
    hintsShown = 0
    recordSteps(on: timeline)
    if progress?.isComplete == true { showResultOfSteps(on: timeline) }
  }

  private mutating func recordSteps(on timeline: Timeline) {
    guard let progress, !isGraded, !timeline.isInPast else { return }
    answers.record(timeline, on: scene, at: index, from: start.world, marks: progress.marks)
    noteVerdict(isSolved: progress.isComplete)
  }

  private mutating func showResultOfSteps(on timeline: Timeline) {
    run = ScriptRun([], state: progress?.state ?? start.state, at: timeline.now)
    phase = .result
  }

  // MARK: Moving on

  public mutating func showHint() {
    if isSolving { hintsShown = min(hintsShown + 1, hintCount) }
  }

  /// Those of the task, or of its current step.
  public var hintCount: Int { progress?.current?.hintCount ?? scene.hints.count }

  /// Starts the task again, with the model solution.
  public mutating func showSolution() throws(ManifestProblem) -> Timeline? {
    guard isSolving || canRetry else { return nil }
    let chosen: Int? = choice
    let fresh: Timeline = try open(index)
    choice = chosen
    begin(on: fresh, withSolution: true)
    return fresh
  }

  /// Returns false if no question is open, or it has no such option.
  public mutating func choose(_ option: Int) -> Bool {
    guard phase == .intro, scene.prediction?.options.indices.contains(option) ?? false else {
      return false
    }
    choice = option
    return true
  }

  /// Does a slice of the work of opening the next scene, and returns whether more is left.
  package mutating func prepareNextScene(while hasTime: () -> Bool) -> Bool {
    loader.prepare(index + 1, while: hasTime)
  }

  /// Opens a scene in its initial state.
  public mutating func open(_ scene: Int) throws(ManifestProblem) -> Timeline {
    start = try loader.open(scene)
    openings += 1
    (index, phase, choice, run, submitted) = (scene, .intro, nil, nil, nil)
    (hintsShown, failedRun, showsSolution) = (0, nil, false)
    continuity = scene > 0 && self.scene.cluster != nil ? .isNew : .goesOn
    judge = TaskJudge()
    reactionEnd = nil
    lastLook = nil
    inputsWhenSolved = nil
    slowAction = nil
    progress = self.scene.hasSteps ? StepProgress(of: self.scene, from: start) : nil
    let timeline: Timeline = Timeline(start.world)
    undisturbed = Mark(timeline)
    return timeline
  }

  public mutating func forward(from timeline: Timeline) throws(ManifestProblem) -> Timeline? {
    switch phase {
    case .intro where isSolving && (scene.hasSteps || !hasActed(on: timeline)):
      return solved.contains(index) ? try openNext(after: timeline.world) : nil
    case .intro where !scene.steps.isEmpty || scene.prediction != nil:
      begin(on: timeline, withSolution: false)
      // Actions that the learner has rewound must not replay during the run.
      return timeline.isInPast ? Timeline(timeline.world) : nil
    case .result where canRetry: return try back()
    case .intro, .result: return try openNext(after: timeline.world)
    case .running, .summary: return nil
    }
  }

  /// Takes a run that has been played out of sight for the scene's own.
  package mutating func adopt(_ storyboard: Storyboard, isAtResult: Bool) {
    assert(storyboard.index == index && storyboard.isComplete, "it has played this scene")
    if phase == .intro { begin(on: Timeline(start.world), withSolution: false) }
    run = storyboard.run
    phase = isAtResult ? .result : .running
    loader.keepModel(storyboard.run, world: storyboard.end.world, of: index)
  }

  /// Chooses again what the learner has predicted on their first visit.
  package mutating func recallChoice() { choice = answers.scenes[index]?.prediction }

  public mutating func back() throws(ManifestProblem) -> Timeline? {
    guard canRetry else { return try open(phase == .intro ? max(index - 1, 0) : index) }
    (phase, failedRun, run) = (.intro, run, nil)
    return submitted
  }

  private mutating func openNext(after last: World) throws(ManifestProblem) -> Timeline? {
    guard index + 1 < lesson.scenes.count else {
      phase = .summary
      return nil
    }
    let timeline = try open(index + 1)
    if continuity == .goesOn, let model = loader.end(of: index - 1), !model.looksLike(last) {
      continuity = .followsModel
    }
    return timeline
  }

  /// Runs a little more of the scene.
  ///
  /// - Parameter limit: makes a wait deliver one event at a time, and stop at this time.
  /// - Returns: false once the limit is reached.
  @discardableResult
  public mutating func step(on timeline: inout Timeline, through limit: Tick? = nil) -> Bool {
    guard phase == .running else { return false }
    if undisturbed != Mark(timeline) { undisturbed = nil }
    if undisturbedCheck != Mark(timeline) { undisturbedCheck = nil }
    defer {
      if undisturbed != nil { undisturbed = Mark(timeline) }
      if undisturbedCheck != nil { undisturbedCheck = Mark(timeline) }
    }
    // After a rewind, replay to the end of the timeline before continuing the script.
    if timeline.isInPast {
      timeline.advance(to: min(timeline.end, limit ?? timeline.now + .seconds(1)))
      return limit == nil
    }
    if var action = slowAction {
      let progress = action.step(on: &timeline, through: limit ?? .distantFuture)
      slowAction = progress == .isDone ? nil : action
      return progress != .isAtLimit
    }
    if let limit, let wakeAt: Tick = run?.wakeAt, timeline.now <= wakeAt {
      if timeline.step(through: min(limit, wakeAt)) { return true }
      guard limit >= wakeAt else {
        timeline.advance(to: max(limit, timeline.now))
        return false
      }
    }
    guard let finished: ScriptRun = run, finished.isFinished else {
      act(on: &timeline, slowly: limit != nil)
      return true
    }
    phase = .result
    if let submitted { giveVerdict(on: submitted, shown: finished, endingIn: timeline) }
    if undisturbed != nil { loader.keepModel(finished, world: timeline.world, of: index) }
    return true
  }

  /// Whether the script only lets time pass at the moment.
  package var isWaiting: Bool { slowAction != nil || run?.wakeAt != nil }

  private mutating func act(on timeline: inout Timeline, slowly: Bool) {
    guard slowly, run?.isAboutToAct == true else {
      run?.step(on: &timeline)
      return
    }
    var ahead = timeline
    run?.step(on: &ahead)
    slowAction = SlowAction(from: timeline, to: ahead)
    if slowAction == nil { timeline = ahead }
  }

  private mutating func begin(on timeline: Timeline, withSolution: Bool) {
    showsSolution = withSolution
    submitted = scene.task != nil && !withSolution ? timeline : nil
    undisturbedCheck = submitted.map(Mark.init)
    judge = TaskJudge()
    reactionEnd = nil
    answers.record(prediction: choice, on: scene, at: index)
    // Nothing that follows a correct attempt counts against it.
    if withSolution, !isGraded {
      answers.scenes[index]?.sawSolution = true
    } else if !isGraded {
      answers.record(timeline, on: scene, at: index, from: start.world)
    }
    run = loader.script(index, from: start, on: timeline, withSolution: withSolution)
    phase = .running
  }
}

extension World {
  /// Whether a learner would take the two for the same cluster.
  fileprivate func looksLike(_ other: World) -> Bool {
    func pods(_ world: World) -> [String] {
      world.userObjects(.pod).compactMap(\.pod).map { "\($0.key.text) \($0.spec.nodeName)" }
    }
    return now + .seconds(1) > other.now && pods(self) == pods(other)
      && hosts.map(\.isPowered) == other.hosts.map(\.isPowered)
  }
}
