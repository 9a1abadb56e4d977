import KubeAPI
import Basics
import Branching
import Engine
import Inspection
import Story

/// How a session begins: the boot, the first manifests, and the scenario's steps that follow them.
struct Opening: Sendable {
  enum Milestone: Sendable, Equatable {
    /// The machines are up, and the user is to watch the manifests being applied.
    case slowedDown
    case applied
    case warned(String)
    /// The setup is over. The user has seen nothing of a fast one.
    case ended(wasFast: Bool, problem: String?)
  }

  /// Nil once it is over, and for a cluster that was running already.
  private(set) var setup: Setup?
  /// When the setup finished.
  private(set) var openedAt: Tick?
  /// When the setup began to apply its manifests in sight of the user.
  private(set) var appliedAt: Tick?
  private(set) var startsPaused: Bool
  /// The command that applied the first manifests, and the number of inputs that the session
  /// started with. Neither is a change by the user.
  private(set) var command: RecordedCommand?
  private(set) var givenInputs: Int = 0
  /// The first manifests' objects whose kinds the cluster did not know.
  private(set) var unsent: [ObjectReference] = []
  private(set) var guide: Guide?
  /// Where the guide stood on each branch that was undone.
  private var undoneGuides: [BranchID: Guide] = [:]
  /// When the setup had applied its manifests.
  private var settlingSince: Tick?
  private var hasManyWorkloads: Bool = false

  init(_ setup: Setup?, then guide: Guide? = nil, startsPaused: Bool = false) {
    self.setup = setup
    self.guide = guide
    self.startsPaused = startsPaused
  }

  var isSettingUp: Bool { setup != nil }
  var isBooting: Bool { setup.map { $0.isFast && $0.stage != .done } ?? false }

  /// The user's writes before this time are really the setup's.
  var setupEnd: Tick? { setup?.hasApplied == false ? .distantFuture : settlingSince }

  /// The changes before this time get no chart. Either the user has not seen them made, or they
  /// start so many workloads that a replay would be a long wait, only to find that nothing was lost.
  var unchartedUntil: Tick {
    let isCharted = appliedAt != nil && !hasManyWorkloads
    return isCharted ? .zero : setupEnd ?? .zero
  }

  /// Whether a time is within the initial boot and apply. The last microsecond is excluded, because
  /// a jump to just before the user's first change can land there.
  func includes(_ time: Tick) -> Bool { openedAt.map { time + .microseconds(1) < $0 } ?? false }

  // MARK: The setup

  /// Moves the setup on, and returns what it has reached.
  mutating func poll(_ access: inout some CommandAccess) -> [Milestone] {
    var reached: [Milestone] = []
    let wasBooting = isBooting
    setup?.poll(&access)
    if wasBooting, setup?.isFast == false {
      assert(appliedAt == nil, "the setup has slowed down twice")
      appliedAt = access.timeline.now
      reached.append(.slowedDown)
    }
    if setup?.stage == .settling, settlingSince == nil {
      settlingSince = access.timeline.now
      hasManyWorkloads =
        ClusterFacts(access.timeline.world).workloads.count >= ChartMeter.manyWorkloads
      unsent = setup?.objectsOfUnknownKinds ?? []
      reached.append(.applied)
    }
    command = setup?.command?.recorded ?? command
    if !isBooting, let warning = setup?.warning.take() { reached.append(.warned(warning)) }
    guard let done = setup, done.stage == .done else { return reached }
    setup = nil
    openedAt = access.timeline.now
    return reached + [.ended(wasFast: done.isFast, problem: done.problem)]
  }

  /// The next poll ends the setup, although the cluster may not have converged.
  mutating func cutShort() {
    assert(setup?.hasApplied != false, "the first manifests would be left half applied")
    setup?.end()
  }

  mutating func togglePauseAfterBoot() {
    assert(isBooting, "the boot is over")
    startsPaused.toggle()
  }

  // MARK: Clusters that were opened earlier

  mutating func resume(openedAt: Tick?) { self.openedAt = openedAt }

  mutating func takeAsGiven(inputs count: Int) { givenInputs = count }

  /// Call it when the timeline's later inputs have been undone.
  mutating func forgetInputs(after count: Int) { givenInputs = min(givenInputs, count) }

  // MARK: The scenario's steps

  mutating func offer(_ guide: Guide?) { self.guide = guide }

  /// The first step begins once the setup is over.
  mutating func beginSteps(on timeline: Timeline) {
    assert(setup == nil, "a step has begun during the setup")
    guide?.begin(timeline)
  }

  mutating func awaitStep(command number: Int) { guide?.wait(forCommand: number) }

  mutating func finishStep(on timeline: Timeline) { guide?.finish(timeline) }

  mutating func keepGuide(of branch: BranchID) { undoneGuides[branch] = guide }

  mutating func resumeGuide(of branch: BranchID) { guide = undoneGuides[branch] ?? guide }

  mutating func offerUndoneSteps(of timeline: Timeline) { guide?.goBack(with: timeline) }
}
