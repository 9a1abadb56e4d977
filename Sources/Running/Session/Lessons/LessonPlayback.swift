import Basics
import Branching
import Engine
import Lessons
import Manifests
import SessionInterface

/// A lesson in progress, and the session that it interrupted.
struct LessonPlayback: Sendable {
  /// An immutable box, because a session cannot contain itself.
  final class Suspended: Sendable {
    let session: ClusterSession
    init(_ session: ClusterSession) { self.session = session }
  }

  @Shared private(set) var player: LessonPlayer
  private(set) var suspended: Suspended?
  private(set) var attempt: SavedScene.Attempt?
  private(set) var course: ScriptCourse = .planned(branch: 0, inputs: 0)
  private var shellLines: ShellLines = ShellLines()
  /// Those of the scene that was played last.
  private(set) var endings: [SceneEnding] = []
  @Shared private(set) var pacing: ScenePacing = ScenePacing()
  @Shared private(set) var beats: BeatPlay = BeatPlay()
  /// How many of the timeline's inputs have been followed up; nil until a scene's first frame.
  private var followedUp: Int?
  /// Whether steps that the learner's change has led to are yet to be told.
  private(set) var isShowingEffects: Bool = false
  /// Until when the paused clock goes on, because a waiting command will have succeeded by then.
  private(set) var commandEnd: Tick?
  /// How many commands had started, and how many were waiting, when that was worked out.
  private var foreseenCommands: (started: Int, waiting: Int)?
  /// The learner has asked for the check, which begins once their commands have ended.
  private(set) var isHandingIn: Bool = false

  init(player: LessonPlayer) { _player = Shared(wrappedValue: player) }

  mutating func suspend(_ own: Suspended?) { suspended = own }

  /// Forgets what was known of the timeline that has been replaced.
  mutating func changeTimeline() {
    shellLines = ShellLines()
    followedUp = nil
    foreseenCommands = nil
    commandEnd = nil
  }

  // MARK: Going from scene to scene

  /// Returns the timeline that takes the place of `current`, if any.
  mutating func turn(_ action: LessonAction, from current: Timeline) throws(ManifestProblem)
    -> Timeline?
  {
    let replacement: Timeline?
    beats.speakersCall = nil
    switch action {
    case .showSolution: replacement = try player.showSolution()
    case .back: replacement = try player.back()
    case .openScene(let index): replacement = try player.open(index)
    case .forward:
      if player.phase == .intro {
        attempt = SavedScene.Attempt(
          inputs: current.seen, at: current.now.microseconds, events: current.world.events)
      }
      replacement = try player.forward(from: current)
    case .start, .leave, .reset, .choose, .showHint, .answer, .showBeat:
      assertionFailure("\(action) does not turn a scene")
      return nil
    }
    beats.shown = nil
    return replacement
  }

  /// Call it once the timeline of the new phase is shown.
  mutating func beginPhase() {
    isHandingIn = false
    isShowingEffects = false
    pacing = ScenePacing()
  }

  mutating func choose(_ option: Int) { _ = player.choose(option) }
  mutating func recallChoice() { player.recallChoice() }
  mutating func showHint() { player.showHint() }

  mutating func prepareNextScene(while hasTime: () -> Bool) -> Bool {
    prepareBeats(while: hasTime) || player.prepareNextScene(while: hasTime)
  }

  // MARK: The script

  var isOnDetour: Bool { if case .detour = course { true } else { false } }

  /// Whether a scene's script moves the clock. That of a scene with beats has been played already.
  var isPlayingScene: Bool { player.phase == .running && beats.shown == nil && !isOnDetour }

  mutating func skipAhead() { pacing.skipsAhead = true }
  mutating func seekStep() { pacing.seeksStep = true }
  mutating func keep(_ pacing: ScenePacing) { self.pacing = pacing }

  /// Runs a little more of the script. Returns false at the limit.
  mutating func step(on timeline: inout Timeline, through limit: Tick?) -> Bool {
    assert(isPlayingScene, "the script does not have the clock")
    defer { acceptInputs(of: timeline) }
    return player.step(on: &timeline, through: limit)
  }

  mutating func finishScene(playedOn timeline: Timeline) {
    endings = SceneEnding.all(of: player, playedOn: timeline)
  }

  /// Takes all inputs so far for the scene's own.
  mutating func acceptInputs(of timeline: Timeline) {
    course = .planned(branch: timeline.branchID, inputs: timeline.inputs.count)
  }

  /// The input with which the user has just left the script. Any others are accepted.
  mutating func findUnplannedChange(on timeline: Timeline) -> Int? {
    guard case .planned(let branch, let planned) = course else { return nil }
    let change = player.expectsChanges ? nil : firstChange(on: timeline, after: planned, of: branch)
    if change == nil { acceptInputs(of: timeline) }
    return change
  }

  private mutating func firstChange(on timeline: Timeline, after planned: Int, of branch: BranchID)
    -> Int?
  {
    // A new branch ends with the input that has started it.
    let known = branch == timeline.branchID ? planned : max(timeline.inputs.count - 1, 0)
    let new = timeline.inputs.indices.dropFirst(known).filter {
      timeline.inputs[$0].input.completesChange
    }
    if branch != timeline.branchID { shellLines = ShellLines() }
    for index in new where timeline.inputs[index].input.isShellLine { shellLines.add(index) }
    return new.first { !timeline.inputs[$0].input.isShellLine }
      ?? shellLines.firstToChangeCluster(in: timeline)
  }

  mutating func beginDetour(atInput input: Int, of branch: BranchID) {
    course = .detour(branch: branch, input: input)
    shellLines = ShellLines()
  }

  /// Call it when the timeline's later inputs have been undone.
  mutating func forgetInputs(after timeline: Timeline) {
    followUp(timeline)
    shellLines = ShellLines()
    if !isOnDetour { acceptInputs(of: timeline) }
  }

  // MARK: Beats

  /// Whether the scene has beats that are yet to come.
  var hasBeatsAhead: Bool {
    !isOnDetour && player.scene.hasBeats && (player.phase == .intro || player.phase == .running)
  }

  var storyboard: Storyboard? { beats.storyboards[player.index] }
  var lacksStoryboard: Bool { hasBeatsAhead && beats.endings[player.index] == nil }

  /// Returns whether more is left to do.

  mutating func prepareBeats(while hasTime: () -> Bool) -> Bool {
    guard lacksStoryboard else { return false }
    var board =
      beats.storyboards.removeValue(forKey: player.index) ?? Storyboard(player)
    board.proceed(while: hasTime)
    beats.storyboards[player.index] = board
    guard board.isComplete, hasTime() else { return true }
    beats.endings[player.index] = SceneEnding.all(
      of: player.scene, playedOn: [board.end, board.endOnOtherTopology].compactMap(\.self))
    for far in beats.storyboards.keys.filter({ abs($0 - player.index) > 1 }) {
      beats.storyboards[far] = nil
      beats.endings[far] = nil
    }
    return false
  }

  /// Goes to a beat, or to the result if there is none with that index.
  mutating func show(beat index: Int, of board: Storyboard) -> Storyboard.Panel? {
    assert(board.index == player.index, "the storyboard is another scene's")
    let panel = board.panels.indices.contains(index) ? board.panels[index] : nil
    player.adopt(board, isAtResult: panel == nil)
    beats.shown = panel == nil ? nil : index
    beats.elapsed = 0
    beats.speakersCall = nil
    if panel == nil { endings = beats.endings[board.index] ?? [] }
    return panel
  }

  mutating func followSpeakersCall(on timeline: Timeline) {
    guard player.scene.stage?.has(.checks) == true, player.scene.hasBeats else { return }
    if beats.speakersCall == nil { beats.speakersCall = SpeakersCall(after: timeline) }
    beats.speakersCall?.follow(timeline)
  }

  /// Returns the real microseconds for which the beat has been shown in all.
  mutating func dwell(for elapsed: UInt64) -> UInt64 {
    assert(beats.shown != nil, "no beat is shown")
    beats.elapsed += elapsed
    return beats.elapsed
  }

  // MARK: Tasks

  mutating func judge(_ timeline: Timeline, isSteady: Bool, hasTime: () -> Bool) {
    player.judge(timeline, isSteady: isSteady, hasTime: hasTime)
  }

  mutating func conclude(on timeline: Timeline, isHandedIn: Bool) {
    player.conclude(timeline, isHandedIn: isHandedIn)
  }

  mutating func followSteps(on timeline: Timeline) { player.followSteps(on: timeline) }

  mutating func answer(_ finding: String, on timeline: Timeline) -> FindingReply {
    player.answer(finding, on: timeline)
  }

  mutating func recallSteps(on timeline: Timeline, isAtResult: Bool) {
    player.recallSteps(on: timeline, isAtResult: isAtResult)
  }

  mutating func restoreSteps(_ saved: [BranchID: [StepProgress.Mark]], on timeline: Timeline) {
    player.restoreSteps(saved, on: timeline)
  }

  mutating func continueAnswers() -> Timeline? { player.continueAnswers() }

  mutating func beginHandIn() {
    assert(player.isSolving, "there is no task to hand in")
    isHandingIn = true
    foreseenCommands = nil
  }

  var hasFollowedUp: Bool { followedUp != nil }

  func hasNewInputs(on timeline: Timeline) -> Bool { timeline.seen > followedUp ?? 0 }

  /// Takes the inputs so far as needing no reaction.
  mutating func followUp(_ timeline: Timeline) { followedUp = timeline.seen }

  /// Has the player look at what the learner's new changes lead to.
  mutating func followUpChanges(on timeline: Timeline) {
    let newInputs = timeline.inputs[..<timeline.seen].dropFirst(followedUp ?? 0)
    followUp(timeline)
    guard !timeline.isInPast, newInputs.contains(where: \.input.completesChange) else { return }
    player.followUpChange(on: timeline)
  }

  mutating func setShowingEffects(_ isShowing: Bool) { isShowingEffects = isShowing }

  /// Works out until when the paused clock goes on, once for each set of commands.
  mutating func foresee(_ commands: Commands, on timeline: Timeline) {
    let jobs = commands.jobs
    let counts = (started: jobs.count, waiting: jobs.waiting.count { !$0.isRewound })
    if foreseenCommands.map({ $0 != counts }) ?? true {
      let span = isHandingIn ? Commands.longestWaitAtHandIn : Self.longestCommand
      commandEnd = commands.firstSuccess(within: span, on: timeline)
      foreseenCommands = counts
    }
    if timeline.isInPast || commandEnd ?? .zero <= timeline.now { commandEnd = nil }
  }

  private static let longestCommand: TimeSpan = .minutes(2)
}

extension LessonPlayer {
  /// Whether the user's own changes belong to the lesson, or nothing is said that they could make untrue.
  fileprivate var expectsChanges: Bool {
    // A task's terminal stays, and must not give way to the dashboard in the middle of a line.
    let isStillTyping = phase == .result && hasTerminal
    return isSolving || isChecking || canRetry || hidesCluster || phase == .summary || isStillTyping
  }
}
