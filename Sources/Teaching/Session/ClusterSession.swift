import Basics
import Engine
import KubeAPI
import Kubectl
import Manifests
import Scenarios

/// A length of virtual time. The standard library has a `Span` too.
typealias TimeSpan = Basics.Span

/// One interactive run of a cluster: its timeline, how time passes, and the running commands.
///
/// A front end changes it with `perform` and `advance`, then reads `takeEvents`.
public struct ClusterSession: Sendable {
  public struct Options: Sendable {
    public var spec = ClusterSpec()
    /// A cluster that is there already, to be opened instead of a new one.
    public var world: World?
    /// What is applied once the cluster is up.
    public var manifests: [ManifestDocument] = []
    /// The namespace of commands that name none; empty for `default`.
    public var namespace: String = ""
    public var speed = Speed.real
    public var isPaused = false
    /// Opens at power-on instead of on a cluster at rest.
    public var isCold = false
    /// Steps of a scenario, to be proposed one by one.
    public var steps: [ScenarioStep] = []
    /// A bug put into the world on purpose, for tests.
    public var plantedBug: PlantedBug?

    public init() {}
  }

  public internal(set) var timeline: Timeline
  public internal(set) var isRunning: Bool
  package internal(set) var speed: Speed
  package internal(set) var meter: SpeedMeter = SpeedMeter()
  package internal(set) var seek: Seek?
  package internal(set) var slowMotion: SlowMotion?
  /// The last frame ended before all the virtual time it owed had passed.
  var fellShort: Bool = false
  /// Virtual time owed, in thousandths of a microsecond.
  var remainder: UInt64 = 0
  /// Real microseconds at the last `advance`.
  var realNow: UInt64 = 0

  package internal(set) var setup: Setup?
  /// When the setup finished.
  package internal(set) var openedAt: Tick?
  var startsPaused: Bool
  package internal(set) var guide: Guide?
  var lessonPlayback: LessonPlayback?
  /// The timeline starts at a scene, without the inputs since power-on.
  package internal(set) var isLessonCluster: Bool = false
  /// Outside clients may have seen the present, so a search must not be undone.
  var hasGateway: Bool = false
  package internal(set) var clients: [ExternalClient] = []

  /// Per-second figures of the current branch.
  package internal(set) var track: TimeTrack = TimeTrack()
  var otherTracks: [BranchID: TimeTrack] = [:]
  var trackBranch: BranchID = 0
  /// Services whose traffic is sampled in addition to the first few.
  package var watchedServices: [ObjectReference] = []
  /// Sorted by time.
  package internal(set) var bookmarks: [Bookmark] = []

  /// The foreground command, running or finished.
  package internal(set) var command: CommandRun?
  /// A watch that continues behind the foreground command.
  package internal(set) var stream: CommandRun?
  var commandCount: Int = 0
  var kubectlContext: KubectlContext = KubectlContext()
  private var events: [SessionEvent] = []

  public init(_ options: Options) {
    var world: World = options.world ?? World(options.spec)
    if let bug = options.plantedBug { world.plant(bug) }
    if options.world == nil { world.powerOn() }
    timeline = Timeline(world)
    kubectlContext = KubectlContext(namespace: options.namespace)
    if let step: ScenarioStep = options.steps.first { kubectlContext.files = step.files }
    speed = options.speed
    startsPaused = options.isPaused
    guide = options.steps.isEmpty ? nil : Guide(steps: options.steps)
    let isBooted: Bool = options.world != nil
    setup = isBooted ? nil : Setup(manifests: options.manifests, isFast: !options.isCold)
    isRunning = (options.isCold || isBooted) && !options.isPaused
  }

  /// There is more than one branch.
  public var hasBranches: Bool { timeline.branchCount > 1 || timeline.branchID != 0 }

  public var isBooting: Bool { setup.map { $0.isFast && $0.stage != .done } ?? false }

  /// Whether something goes on without a key: else the program may sleep until the next one.
  public var isBusy: Bool {
    isRunning || isBooting || seek != nil || (command?.isAwaited ?? false)
  }

  /// Whether time stands or is slowed, so that the eye can follow what takes milliseconds.
  public var isSlow: Bool { !isRunning || slowMotion != nil || speed.step < Speed.real.step }

  /// Whether it wants all the time it can get.
  public var isHurried: Bool { isBooting || seek != nil || (isRunning && fellShort) }

  /// The namespace of commands that name none.
  package var defaultNamespace: String { kubectlContext.defaultNamespace }

  /// What has happened since the last call.
  package mutating func takeEvents() -> [SessionEvent] {
    defer { events = [] }
    return events
  }

  mutating func emit(_ event: SessionEvent) { events.append(event) }

  mutating func say(_ text: String, _ level: SessionEvent.Level = .info) {
    emit(.notice(text, level))
  }

  mutating func sayBooting() { say(Self.bootingNotice) }

  package static let bootingNotice: String = "the cluster is still booting"
}
