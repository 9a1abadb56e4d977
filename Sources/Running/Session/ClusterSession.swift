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
import Story

/// One interactive run of a cluster: its timeline, how time passes, and the running commands.
///
/// A front end changes it with `perform` and `advance`, then reads `takeEvents`.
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

  public package(set) var timeline: Timeline
  public internal(set) var isRunning: Bool
  package internal(set) var speed: Speed
  package internal(set) var meter: SpeedMeter = SpeedMeter()
  package internal(set) var seek: Seek?
  package internal(set) var guidedPace: GuidedPace?
  @Shared var foresight: Foresight = Foresight()
  @Shared var chartKeeper: ChartKeeper? = nil
  @Shared var passStepping: PassStepping = PassStepping()
  /// How far the copy runs for a screen that says what comes next. Most tests shorten it.
  var shownHorizon: TimeSpan = Outlook.horizon
  /// Whether the last frame simulated less virtual time than the speed required.
  var fellShort: Bool = false
  /// The fraction of virtual time carried to the next frame, in thousandths of a microsecond.
  var remainder: UInt64 = 0
  /// Real microseconds at the last `advance`.
  var realNow: UInt64 = 0
  public var wallClockPace: WallClockPace = WallClockPace()

  package internal(set) var setup: Setup?
  /// When the setup finished.
  package internal(set) var openedAt: Tick?
  /// When the setup began to apply its manifests in sight of the user.
  package internal(set) var appliedAt: Tick?
  var startsPaused: Bool
  /// The command that applied the first manifests, and the number of inputs that the session
  /// started with. Neither is a change by the user.
  var setupCommand: RecordedCommand?
  var typedLines: [TypedLine] = []
  var localCommands: [LocalCommand] = []
  /// When the setup had applied its manifests.
  var setupAppliedAt: Tick?
  var givenInputs: Int = 0
  /// How many inputs there were when work for the user's role was last waited for.
  var inputsBeforeWork: Int = 0
  package internal(set) var guide: Guide?
  var lessonPlayback: LessonPlayback?
  /// The learner's answers, as of when each lesson was last left.
  public var answerSheets: [AnswerSheet] = []
  /// Whether they are kept for grading. If so, they alone say which tasks are solved.
  public var keepsAnswers: Bool = false
  /// What could not be opened of the saved work, until someone has taken note.
  var losses: [WorkLoss] = []
  var drillPlayback: DrillPlayback?
  public var lessonProgress: LessonProgress = LessonProgress()
  /// Whether the timeline starts at a lesson scene, and so lacks the inputs since power-on.
  package internal(set) var isLessonCluster: Bool = false
  /// Serves external clients, if any port is open.
  public var gateway: (any ClientGateway)?
  package internal(set) var clients: [ExternalClient] = []

  /// Per-second statistics of the current branch.
  package internal(set) var track: TimeTrack = TimeTrack()
  var otherTracks: [BranchID: TimeTrack] = [:]
  let keepsHistory: Bool
  var trackBranch: BranchID = 0
  /// Services whose traffic is sampled in addition to the first few.
  package var watchedServices: [ObjectReference] = []
  /// Sorted by time.
  package internal(set) var bookmarks: [Bookmark] = []

  package var jobs: Jobs = Jobs()
  /// The terminal in a pod or on a node, open or ended.
  package internal(set) var podShell: PodShell?
  /// The logins of `ssh` in the user's own shell, by connection.
  var relayedShells: [Int: PodShell] = [:]
  /// False in plain mode, which has no editor.
  package var hasScreen: Bool = true
  /// Whether it is one of a class's many seats, in which no key may wait for a look ahead.
  package var sharesItsCore: Bool = false
  var kubectlContext: KubectlContext = KubectlContext()
  /// Nil in a class, where a learner reaches nothing outside the simulation.
  package var user: UserMachine? = HostFiles.isSealed ? nil : UserMachine()
  /// When the user's writes were last saved, in real time, and what was said then. Nil until their
  /// first command, so that opening a recording writes nothing.
  var lastSave: (at: UInt64, notes: [FileNote])?
  var home: HomeFolder = HomeFolder()
  /// The real microseconds that the running download has taken.
  var downloadTime: UInt64 = 0
  var seenKubeconfig: String?
  /// The user is in their own shell, so the end of a drill must not stop the cluster.
  package var isAway: Bool = false
  /// The last line that was given to kubectl or to a shell.
  package internal(set) var lastLine: String = ""
  /// Where the branches start that do not start at power-on, and the inputs between there and the
  /// timeline's own start.
  var origins: [BranchID: Origin] = [:]
  var earlierInputs: [Timeline.Recorded] = []
  /// What a branch with another topology could not repeat of its original.
  var branchCaveats: [BranchID: [String]] = [:]
  var branchTexts: [BranchID: BranchText] = [:]
  private var events: [SessionEvent] = []

  public init(_ options: Options) {
    var world: World = options.world ?? World(options.spec)
    world.installSoftware()
    if let bug = options.plantedBug { world.plant(bug) }
    if options.world == nil { world.powerOn() }
    timeline = Timeline(world)
    kubectlContext = KubectlContext(namespace: options.namespace)
    if let step: ScenarioStep = options.steps.first, user != nil {
      user = UserMachine(files: FileScope(folder: step.files.folder))
    }
    speed = options.speed
    keepsHistory = options.keepsHistory
    startsPaused = options.isPaused
    guide = options.steps.isEmpty ? nil : Guide(steps: options.steps)
    let isBooted: Bool = options.world != nil
    setup =
      isBooted
      ? nil
      : Setup(manifests: options.manifests, isFast: !options.isCold, showsApply: options.isGuided)
    if options.isGuided, isBooted || options.isCold { guidedPace = GuidedPace(timeline) }
    isRunning = (options.isCold || isBooted) && !options.isPaused
  }

  /// A session that continues where a headless run has ended.
  public init(_ options: Options, after runner: ScenarioRunner) {
    var options = options
    options.world = runner.world
    self.init(options)
    timeline = Timeline(
      from: .poweredOn(runner.scenario.cluster), inputs: runner.inputs, to: runner.world)
    givenInputs = runner.inputs.count
    openedAt = timeline.now
  }

  /// Whether there is more than one branch.
  public var hasBranches: Bool { timeline.branchCount > 1 || timeline.branchID != 0 }

  public var hasStepsLeft: Bool { guide?.current != nil }
  public var isBooting: Bool { setup.map { $0.isFast && $0.stage != .done } ?? false }

  /// Whether the session has work to do without user input. If not, the program may sleep until the
  /// next key.
  public var isBusy: Bool {
    isRunning || isBooting || seek != nil || jobs.hasImmediate || isShellWaiting
      || lesson?.isJudging == true || isPlayingTask
  }

  /// Whether time is paused or slower than real time, so that millisecond-scale events are visible.
  public var isSlow: Bool { !isRunning || guidedPace != nil || speed.step < Speed.real.step }

  /// Whether the simulation needs all available CPU time.
  public var needsFullSpeed: Bool {
    !isDownloading && (isBooting || seek != nil || isAnswering || (isRunning && fellShort))
  }

  /// The namespace for commands that do not specify one.
  package var defaultNamespace: String { kubectlContext.defaultNamespace }

  /// Returns and clears the pending events.
  package mutating func takeEvents() -> [SessionEvent] {
    defer { events = [] }
    let losses = jobs.takeLosses()
    return losses.isEmpty ? events : events + [.lost(losses)]
  }

  mutating func emit(_ event: SessionEvent) { events.append(event) }

  mutating func say(_ text: String, _ level: SessionEvent.Level = .info) {
    emit(.notice(text, level))
  }

  mutating func sayBooting() { say(Self.bootingNotice) }

  package static let bootingNotice: String = "the cluster is still booting"
}
