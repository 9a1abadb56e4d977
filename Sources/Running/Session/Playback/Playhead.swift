import Basics
import Branching
import Engine
import Etcd
import KubeAPI
import Scenarios
import SessionInterface
import StoryPlayback

/// Holds a session's timeline. Only this file can move its clock, and it tells those who follow the
/// clock after every move. Everyone else reads the timeline, gives inputs and takes answers.
struct Playhead: Sendable {
  /// One move forward.
  enum Move {
    case to(Tick)
    /// The next delivery, if it is due by then.
    case delivery(through: Tick)
    /// The same, or else to that time.
    case deliveryOrTime(Tick)
    /// A little more of a scene's script, which may act as well as wait.
    case script(through: Tick?)
    /// As far as a drill needs to show whether it is cured.
    case drillVerdict
    /// The clock stands, but a command or the opening has something new to act on.
    case nowhere
  }

  /// Where a jump leads.
  enum Place {
    case time(Tick)
    case branch(BranchID, at: Tick)
    /// What comes after it does not happen again.
    case undo(UndoTarget)
    /// The start of a new branch.
    case otherTopology(TopologyReplay)
  }

  private(set) var timeline: Timeline

  init(_ timeline: Timeline) { self.timeline = timeline }

  // MARK: Going forward

  /// Returns false if there was nothing to deliver, to play or to judge.
  ///
  /// - Parameter isTold: whether the guided pace tells the steps on the way. Otherwise it starts
  ///   afresh where the clock comes to rest.
  @discardableResult
  static func move(_ move: Move, isTold: Bool = false, in session: inout ClusterSession) -> Bool {
    if isTold { session.story.observe(session.playhead.timeline, after: .untoldMove) }
    let before = session.timeline.now
    let hasMoved = carryOut(move, in: &session)
    assert(session.timeline.now >= before, "\(move) has turned the clock back")
    if !hasMoved || !session.timeline.world.isPlanted(.framesPollCommands) {
      tellFollowers(in: &session)
    }
    if isTold { session.story.observe(session.playhead.timeline, after: .toldMove) }
    return hasMoved
  }

  /// Moves on in strides, the first of them in any case, until the goal or until `stops`.
  ///
  /// A command is polled after each stride, so the stride decides when its next input is recorded.
  static func run(
    to goal: Tick = .distantFuture, by stride: TimeSpan, isTold: Bool = false,
    in session: inout ClusterSession, until stops: (inout ClusterSession) -> Bool = { _ in false }
  ) {
    assert(stride > .zero, "a run must get on")
    repeat {
      let next = max(min(goal, session.timeline.now + stride), session.timeline.now)
      move(.to(next), isTold: isTold, in: &session)
    } while !stops(&session) && session.timeline.now < goal
  }

  private static func carryOut(_ move: Move, in session: inout ClusterSession) -> Bool {
    switch move {
    case .to(let time):
      session.playhead.timeline.advance(to: time)
      return true
    case .delivery(let deadline): return session.playhead.timeline.step(through: deadline)
    case .deliveryOrTime(let deadline):
      if session.playhead.timeline.step(through: deadline) { return true }
      session.playhead.timeline.advance(to: deadline)
      return false
    case .script(let limit):
      return session.activity.lesson?.step(on: &session.playhead.timeline, through: limit) == true
    case .drillVerdict: return session.activity.drill?.settle(&session.playhead.timeline) == true
    case .nowhere: return false
    }
  }

  /// This runs after every delivery. It asks the parts, since asking the session would copy it.
  private static func tellFollowers(in session: inout ClusterSession) {
    tellWatchers(in: &session)
    session.commands.pump(
      on: &session.playhead, isClockRunning: session.clock.isAdvancing, telling: &session.frontEnd)
    if session.opening.isSettingUp { session.pollSetup() }
  }

  /// Those who give no inputs.
  private static func tellWatchers(in session: inout ClusterSession) {
    session.history.noteSecond(of: session.playhead.timeline, isBooting: session.opening.isBooting)
    session.activity.drill?.judge(session.playhead.timeline)
  }

  /// Brings all that describes one moment up to date. It ends each command and each turn.
  static func rest(in session: inout ClusterSession) {
    session.history.noteSecond(of: session.playhead.timeline, isBooting: session.opening.isBooting)
    session.noticeDetour()
    session.followSpeakersCall()
    session.story.observe(session.playhead.timeline, after: .untoldMove)
    session.commands.followJump(to: session.playhead.timeline, telling: &session.frontEnd)
    tellPlayerOfRest(in: &session)
    session.shells.endIfRewound(session.playhead.timeline)
  }

  static func tellPlayerOfRest(in session: inout ClusterSession) {
    session.story.observe(session.playhead.timeline, after: .rested(session.surroundings))
  }

  // MARK: Jumping

  /// Pauses, and holds the commands, whose responses belong to the time that is being left.
  static func hold(in session: inout ClusterSession) {
    session.clock.pause()
    session.commands.prepareForJump(from: &session.playhead, telling: &session.frontEnd)
  }

  /// Returns false if there is no such place.
  @discardableResult
  static func jump(to place: Place, in session: inout ClusterSession) -> Bool {
    hold(in: &session)
    switch place {
    case .time(let time): session.playhead.timeline.rewind(to: time)
    case .branch(let id, let time):
      guard wake(id, in: &session), session.playhead.timeline.switch(to: id, at: time) else {
        return false
      }
      if session.timeline.branch.isUndone {
        session.playhead.timeline.revive(keeping: Set(session.bookmarks.map(\.branch)))
      }
    case .undo(let target):
      target.carryOut(on: &session.playhead.timeline)
      forgetLaterTimes(in: &session)
    case .otherTopology(let replay): replay.add(to: &session.playhead.timeline)
    }
    session.emit(.worldChanged)
    return true
  }

  private static func forgetLaterTimes(in session: inout ClusterSession) {
    let timeline = session.timeline
    assert(!timeline.isInPast || timeline.world.isPlanted(.undoOnlyRewinds), "a future is left")
    session.history.follow(timeline)
    session.roleWork.acceptInputs(of: timeline)
    session.story.observe(timeline, after: .undone)
    session.opening.forgetInputs(after: timeline.seen)
    session.activity.lesson?.forgetInputs(after: timeline)
  }

  /// Takes back a search that has found nothing.
  static func takeBack(to earlier: Timeline, in session: inout ClusterSession) {
    assert(earlier.inputs.count == session.timeline.inputs.count, "an input would be lost")
    session.playhead.timeline = earlier
    session.history.forget(after: earlier.end)
  }

  // MARK: Saved work

  /// Adds a saved branch, and plays it to its end. Its commands have ended long ago.
  static func replay(
    _ branch: StoredBranch, sharing relative: SharedPast?, in session: inout ClusterSession,
    progress: (Tick) -> Void = { _ in }
  ) {
    session.history.begin(branch.saved.id, sharing: relative)
    session.playhead.timeline.reopen(
      branch.saved, from: branch.start, inputs: branch.inputs, sharedInputs: branch.sharedInputs,
      sharing: relative)
    var seen = TraceID(session.timeline.world.trace.total)
    while session.timeline.now + .seconds(1) < branch.end {
      session.playhead.timeline.advance(to: session.timeline.now + .seconds(1))
      // The engine disconnects a client that never reads.
      for client in session.timeline.world.openEtcdClients {
        _ = session.playhead.takeEtcdEvents(client)
      }
      tellWatchers(in: &session)
      session.history.noteTurningPoints(in: session.playhead.timeline, after: &seen)
      progress(session.timeline.now)
    }
    session.playhead.timeline.reach(branch.end, events: branch.events)
    tellWatchers(in: &session)
  }

  /// Replays a branch if it is dormant, and comes back. Returns false if it cannot be read.
  static func wake(_ id: BranchID, in session: inout ClusterSession) -> Bool {
    guard let saved = session.timeline.dormant.first(where: { $0.id == id }) else { return true }
    guard let branch = session.readDormant(saved) else { return false }
    hold(in: &session)
    let (shown, time) = (session.timeline.branchID, session.timeline.now)
    let relative = session.timeline.parting(of: id, and: shown).map {
      SharedPast(with: shown, until: $0)
    }
    replay(branch, sharing: relative, in: &session)
    open(shown, at: time, in: &session)
    return true
  }

  /// Shows one of the branches that have been replayed.
  static func open(_ id: BranchID, at time: Tick, in session: inout ClusterSession) {
    if session.timeline.branchID != id || session.timeline.now > time {
      _ = session.playhead.timeline.switch(to: id, at: time)
    }
    tellWatchers(in: &session)
  }

  mutating func setDormant(_ branches: [Branch]) { timeline.setDormant(branches) }

  mutating func renameBranch(to name: String) { timeline.rename(timeline.branchID, to: name) }
}

/// A saved branch, ready to be played again.
struct StoredBranch: Sendable {
  let saved: Branch
  let start: World
  let inputs: [Timeline.Recorded]
  let end: Tick
  /// The number of deliveries at its end, if that is known.
  let events: UInt64?
  var sharedInputs: Int?
}

extension Playhead: CommandAccess {
  var command: RecordedCommand? {
    get { timeline.command }
    set { timeline.command = newValue }
  }

  var action: String? {
    get { timeline.action }
    set { timeline.action = newValue }
  }

  @discardableResult
  mutating func apply(_ input: Input) throws(FaultProblem) -> UInt64? { try timeline.apply(input) }
  mutating func takeAnswer(_ id: UInt64) -> APIResponse? { timeline.takeAnswer(id) }
  mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents? { timeline.takeWatchEvents(id) }
  mutating func takeEtcdEvents(_ id: UInt64) -> [EtcdClientEvent] { timeline.takeEtcdEvents(id) }

  var now: Tick { timeline.now }
  var wallClock: Timestamp { timeline.wallClock }
  var seed: UInt64 { timeline.seed }
  var serverVersion: KubernetesVersion { timeline.serverVersion }
  var unusedCommandNumber: UInt64 { timeline.unusedCommandNumber }
  var hasKubernetes: Bool { timeline.hasKubernetes }
  var etcdHosts: [String] { timeline.etcdHosts }
  var runningEtcdHosts: [String] { timeline.runningEtcdHosts }
  var etcdInitialCluster: [(name: String, peerURLs: [String])] { timeline.etcdInitialCluster }

  func etcdHeader(_ client: UInt64) -> EtcdHeader? { timeline.etcdHeader(client) }
  func machine(at address: String) -> (name: String, ip: String)? { timeline.machine(at: address) }
  func terminal(_ id: UInt64, after cursor: Int) -> TerminalUpdate {
    timeline.terminal(id, after: cursor)
  }
}
