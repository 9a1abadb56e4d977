import Basics
import Branching
import Engine
import FileAccess
import Inspection
import KubeAPI
import Kubectl
import Lessons
import Manifests
import Scenarios
import SessionInterface
import Story
import StoryPlayback

/// One interactive run of a cluster. It joins a timeline and parts that each keep their own state.
///
/// A front end changes it with `perform`, `advance` and `set`, then reads `takeEvents`, `status` and `view`.
public struct ClusterSession: Sendable {
  public struct Options: Sendable {
    public var spec = ClusterSpec()
    /// An existing cluster to open instead of booting a new one.
    @Shared public var world: World? = nil
    /// The manifests to apply once the cluster is up.
    public var manifests: [ManifestDocument] = []
    /// The namespace for commands that do not specify one; empty means `default`.
    public var namespace: String = ""
    public var speed = Speed.real
    public var isPaused = false
    /// Opens at power-on instead of after the cluster has converged.
    public var isCold = false
    /// Starts at the guided pace, and shows the manifests being applied.
    public var isGuided: Bool = false
    /// Scenario steps to offer to the user one at a time.
    public var steps: [ScenarioStep] = []
    /// A bug put into the world on purpose, for tests.
    public var plantedBug: PlantedBug?

    /// Whether to sample the figures that the dashboard's graphs show.
    public var keepsHistory: Bool = true

    public init() {}
  }

  var playhead: Playhead
  public var timeline: Timeline { _read { yield playhead.timeline } }

  // Time
  var clock: SessionClock
  var story: StoryPlayer = StoryPlayer()
  var roleWork: RoleWork = RoleWork()
  var history: History

  // Commands
  var commands: Commands
  var shells: Shells = Shells()
  var outsiders: Outsiders = Outsiders()

  // Teaching
  var opening: Opening
  var activity: Activity = .free

  // Saving
  var files: UserFiles
  var savedWork: SavedWork = SavedWork()
  @Shared var knownSecrets: KnownSecrets = KnownSecrets()

  var frontEnd: FrontEnd = FrontEnd()

  public init(_ options: Options) {
    var world: World = options.world ?? World(options.spec)
    world.installSoftware()
    if let bug = options.plantedBug { world.plant(bug) }
    if options.world == nil { world.powerOn() }
    playhead = Playhead(Timeline(world))
    commands = Commands(namespace: options.namespace)
    let scope = options.steps.first.map { FileScope(folder: $0.files.folder) } ?? FileScope()
    files = UserFiles(on: HostFiles.isSealed ? nil : UserMachine(files: scope))
    let isBooted = options.world != nil
    let isWatched = isBooted || options.isCold
    let setup = Setup(
      manifests: options.manifests, isFast: !options.isCold, showsApply: options.isGuided)
    opening = Opening(
      isBooted ? nil : setup, then: options.steps.isEmpty ? nil : Guide(steps: options.steps),
      startsPaused: options.isPaused)
    clock = SessionClock(speed: options.speed, isRunning: isWatched && !options.isPaused)
    history = History(samples: options.keepsHistory)
    if options.isGuided, isWatched { story.startGuidedPace(at: playhead.timeline) }
  }

  /// A session that continues where a headless run has ended.
  public init(_ options: Options, after runner: ScenarioRunner) {
    var options = options
    options.world = runner.world
    self.init(options)
    let start = World.poweredOn(runner.scenario.cluster)
    playhead = Playhead(Timeline(from: start, inputs: runner.inputs, to: runner.world))
    opening.takeAsGiven(inputs: runner.inputs.count)
    opening.resume(openedAt: timeline.now)
  }

  /// Whether there is more than one branch.
  public var hasBranches: Bool { timeline.branchCount > 1 || timeline.branchID != 0 }

  public var hasStepsLeft: Bool { guide?.current != nil }

  /// Whether the session has work to do without user input. If not, the program may sleep until the
  /// next key.
  public var isBusy: Bool {
    isRunning || isBooting || seek != nil || jobs.hasImmediate || isShellWaiting
      || lesson?.isJudging == true || isPlayingTask
  }

  /// Whether time is paused or slower than real time, so that millisecond-scale events are visible.
  public var isSlow: Bool { !isRunning || story.isGuided || speed.step < Speed.real.step }

  /// Whether the simulation needs all available CPU time.
  public var needsFullSpeed: Bool {
    !isDownloading && (isBooting || seek != nil || isAnswering || (isRunning && clock.fellShort))
  }

  /// Returns and clears the pending events.
  package mutating func takeEvents() -> [SessionEvent] {
    let events = frontEnd.takeEvents()
    let losses = commands.takeLosses()
    return losses.isEmpty ? events : events + [.lost(losses)]
  }

  mutating func emit(_ event: SessionEvent) { frontEnd.emit(event) }

  mutating func say(_ text: String, _ level: SessionEvent.Level = .info) {
    frontEnd.say(text, level)
  }

  mutating func sayBooting() { say(SessionEvent.bootingNotice) }
}
