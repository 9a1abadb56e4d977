import Basics
import Engine
import KubeAPI

/// A world with its history and branches: the recorded inputs, and keyframes to rewind to.
///
/// A past state is rebuilt by replaying the inputs from the nearest earlier keyframe. An input at
/// exactly a keyframe's tick comes after the keyframe. Applying an input in the past starts a new
/// branch. The old branch is kept, so the user can compare it or switch back to it.
public struct Timeline: Sendable {
  public struct Recorded: Sendable {
    public let at: Tick
    /// The number of deliveries before the input, which orders it among the deliveries of its tick.
    public let events: UInt64
    public let input: Input
    public var command: RecordedCommand?
    /// The name of the user's action that begins with this input.
    package var action: String?
    /// `World.recentFailures` just before it.
    package var failed: [Int] = []
    /// The input's trace record; `.none` if it left no record, as with a read.
    package var record = TraceID.none
  }

  /// The state shown now.
  public private(set) var world: World {
    unsafeAddress { boxedWorld.address }
    unsafeMutableAddress { boxedWorld.mutableAddress() }
  }
  private var boxedWorld: Shared<World>
  /// The command that new inputs are attributed to. Set it only while that command sends.
  public var command: RecordedCommand?
  /// The name of the action that the next input begins. Set it only while that action sends.
  public var action: String?
  package var branchLogs: [BranchLog]
  /// Saved branches that have not been replayed yet.
  package private(set) var dormant: [Branch] = []
  /// The index of the current branch.
  private(set) var current = 0
  /// How many of the branch's inputs have been applied to `world`.
  package private(set) var seen = 0
  private var nextID = 1
  public let interval: Span
  public let eventLimit: UInt64
  public let budget: HistoryBudget

  /// A keyframe is taken after `interval` or after `eventLimit` deliveries, whichever comes first.
  /// This bounds the cost of a rewind: 13,000 deliveries take 65 to 98 ms (`orrery bench
  /// timeline`). Older keyframes are thinned to fit `budget`.
  public init(
    _ world: World, interval: Span = .seconds(60), eventLimit: UInt64 = 13_000,
    budget: HistoryBudget? = nil
  ) {
    precondition(interval > .zero && eventLimit > 0, "keyframes too dense")
    var world = world
    world.shareReplicas()
    boxedWorld = Shared(wrappedValue: world)
    self.interval = interval
    self.eventLimit = eventLimit
    self.budget = budget ?? HistoryBudget(machines: world.hosts.count)
    branchLogs = [BranchLog(id: 0, name: "main", parent: nil, forkedAt: world.now, from: world)]
  }

  public var now: Tick { world.now }
  /// The earliest time that can be rewound to.
  public var start: Tick { branchLog.keyframes[0].world.now }
  package var lastRecordAtStart: TraceID { TraceID(branchLog.keyframes[0].world.trace.total) }
  /// The latest time that this branch has reached.
  public var end: Tick { branchLog.end }
  /// All inputs of this branch, in order. `advance` replays those after the present.
  public var inputs: [Recorded] { branchLog.inputs }
  /// Whether the timeline is rewound to before the end of the branch.
  public var isInPast: Bool { world.now < branchLog.end || seen < branchLog.inputs.count }
  /// The cluster that this branch started with.
  public var initialSpec: ClusterSpec { branchLog.keyframes[0].world.spec }
  /// The world at the end of this branch, even while the past is shown.
  public var latestWorld: World { isInPast ? world(of: branchID, at: end) ?? world : world }
  public var keyframeCount: Int { branchLog.keyframes.count }

  package var branchLog: BranchLog {
    _read { yield branchLogs[current] }
    _modify { yield &branchLogs[current] }
  }

  /// Applies an input at the present. If the timeline is rewound, this starts a new branch.
  @discardableResult
  public mutating func apply(_ input: Input) throws(FaultProblem) -> UInt64? {
    let done = world.recordedInputs.endIndex
    let failed = world.recentFailures
    let answer = try world.applyAtomically(input)
    if isInPast { fork(named: "branch \(nextID)") }
    let record = world.recordedInputs[done...].first?.record ?? TraceID.none
    branchLog.inputs.append(
      Recorded(
        at: world.now, events: world.events, input: input, command: command, action: action.take(),
        failed: failed,
        record: record))
    seen = branchLog.inputs.count
    branchLog.end = world.now
    return answer
  }

  /// Goes on from the moment shown on a new branch, which takes over the current one's name.
  package mutating func undoFuture(named name: String) {
    branchLog.undone = name
    fork(named: branchLog.name)
  }

  /// Makes the current branch, which was undone, an ordinary one again. The branch that took its
  /// name gets another, or goes if nothing was done on it.
  package mutating func revive(keeping kept: Set<BranchID>) {
    assert(branchLog.undone != nil, "only what is undone can come back")
    branchLog.undone = nil
    let name = branchLog.name
    for index in dormant.indices where dormant[index].name == name {
      dormant[index].ownName = "branch \(dormant[index].id)"
    }
    let parents = Set(branches.compactMap(\.parent))
    for log in branchLogs where log.id != branchID && log.undone == nil && log.name == name {
      let own = log.inputs.dropFirst(log.sharedInputs ?? 0)
      let isNeeded = kept.contains(log.id) || parents.contains(log.id)
      if isNeeded || own.contains(where: \.input.isChange) {
        rename(log.id, to: "branch \(log.id)")
      } else {
        forget(log.id)
      }
    }
  }

  /// Starts a new branch that ends at the present. Later inputs stay on the old branch.
  private mutating func fork(named name: String) {
    let old = branchLog
    var branch = BranchLog(
      id: nextID, name: name, parent: old.id, forkedAt: world.now,
      inputs: Array(old.inputs[..<seen]),
      keyframes: old.keyframes.filter {
        $0.inputs <= seen && $0.world.events <= world.events && $0.usableFrom <= world.now
      })
    branch.end = world.now
    branch.sharedInputs = seen
    nextID += 1
    branchLogs.append(branch)
    current = branchLogs.count - 1
    // The new branch shares all its keyframes, so thinning can wait for the next one.
  }

  /// Adds and switches to a branch that starts from `start` and will replay `inputs`.
  package mutating func add(
    _ start: World, _ inputs: [Recorded], name: String, until end: Tick
  ) -> BranchID {
    var branch = BranchLog(
      id: nextID, name: name, parent: branchLog.id, forkedAt: start.now, inputs: inputs,
      keyframes: [Keyframe(world: start, inputs: 0)])
    branch.end = end
    nextID += 1
    branchLogs.append(branch)
    current = branchLogs.count - 1
    world = start
    seen = 0
    limitMemory()
    return branch.id
  }

  /// Switches to a branch that was saved earlier. Advancing then replays its inputs.
  ///
  /// - Parameter relative: its keyframes are reused, as far as it had the same inputs.
  package mutating func reopen(
    _ saved: Branch, from start: World, inputs: [Recorded], sharedInputs: Int? = nil,
    sharing relative: SharedPast?
  ) {
    let origin = branchLogs.first { $0.id == relative?.branch }
    let until = relative?.until ?? .zero
    let common = zip(origin?.inputs ?? [], inputs).prefix {
      $0.at < until && $0.at == $1.at && $0.events == $1.events
    }.count
    let divergence = min(until, inputs.dropFirst(common).first?.at ?? until)
    let shared = (origin?.keyframes ?? []).filter {
      $0.usableFrom < divergence && $0.inputs <= common
    }
    let keyframes = shared.isEmpty ? [Keyframe(world: start, inputs: 0)] : shared
    let last = keyframes[keyframes.count - 1]
    var log = BranchLog(
      id: saved.id, name: saved.ownName, parent: saved.parent, forkedAt: saved.forkedAt,
      inputs: Array((origin?.inputs ?? [])[..<last.inputs] + inputs[last.inputs...]),
      keyframes: keyframes)
    log.undone = saved.undone
    log.sharedInputs = sharedInputs
    // A new timeline starts with an empty branch, which the first saved one replaces.
    branchLogs.removeAll { $0.id == saved.id }
    dormant.removeAll { $0.id == saved.id }
    branchLogs.append(log)
    current = branchLogs.count - 1
    nextID = max(nextID, saved.id + 1)
    (world, seen) = (last.world, last.inputs)
    branchLog.end = world.now
  }

  /// Puts these saved branches in the place of all but the current one.
  package mutating func setDormant(_ branches: [Branch]) {
    assert(branches.allSatisfy { $0.id != branchID }, "the branch that is shown is awake")
    branchLogs = [branchLog]
    current = 0
    dormant = branches
    nextID = branches.reduce(nextID) { max($0, $1.id + 1) }
  }

  /// Replays the remaining inputs, and stops at `tick` after the given number of deliveries.
  package mutating func reach(_ tick: Tick, events: UInt64?) {
    while seen < branchLog.inputs.count {
      world.advance(to: branchLog.inputs[seen])
      replay()
    }
    world.reach(tick, events: events)
    branchLog.end = max(branchLog.end, world.now)
  }

  /// A timeline whose present is `world`, which the inputs produced from `start`.
  package init(from start: World, inputs: [Recorded], to world: World) {
    self.init(start)
    self.world = world
    seen = inputs.count
    branchLog.inputs = inputs
    branchLog.end = world.now
    branchLog.keyframes.append(Keyframe(world: world, inputs: seen))
  }

  /// Takes the response to a request; nil until it arrives.
  public mutating func takeAnswer(_ id: UInt64) -> APIResponse? { world.takeAnswer(id) }

  /// Takes a watch's new events; nil once its end has been reported.
  public mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents? { world.takeWatchEvents(id) }

  /// Takes the events queued for an external etcd client.
  public mutating func takeEtcdEvents(_ client: UInt64) -> [EtcdClientEvent] {
    world.takeEtcdEvents(client)
  }

  // MARK: Time

  /// Advances to `deadline`, replaying recorded inputs at their original times.
  public mutating func advance(to deadline: Tick) {
    while true {
      if seen < branchLog.inputs.count, branchLog.inputs[seen].at <= deadline {
        world.advance(to: branchLog.inputs[seen])
        replay()
        continue
      }
      let last = branchLog.keyframes[branchLog.keyframes.count - 1].world
      let dueAt = last.now + interval
      let dueAfter = last.events + eventLimit
      let stop = min(deadline, max(dueAt, world.now))
      let remaining = dueAfter > world.events ? dueAfter - world.events : 1
      // A replayed stretch already has its keyframes.
      let isReplay = world.now < last.now || world.events < last.events
      _ = world.advance(to: stop, atMost: isReplay ? .max : remaining)
      takeKeyframe()
      if world.now >= deadline, (world.nextTick ?? .distantFuture) > deadline { break }
    }
    branchLog.end = max(branchLog.end, world.now)
  }

  /// Performs the next delivery if it is due by `deadline`.
  @discardableResult
  public mutating func step(through deadline: Tick = .distantFuture) -> Bool {
    if seen < branchLog.inputs.count {
      let input = branchLog.inputs[seen]
      if world.events >= input.events || (world.nextTick ?? .distantFuture) > input.at {
        guard input.at <= deadline else { return false }
        world.advance(to: input)
        replay()
        return true
      }
    }
    let happened = world.step(through: deadline)
    takeKeyframe()
    branchLog.end = max(branchLog.end, world.now)
    return happened
  }

  /// `World.skipToRecord`, for a copy that is never rewound. It takes no keyframes.
  package mutating func skipToRecord(
    through deadline: Tick, wake: Tick = .distantFuture, atMost count: Int
  ) -> Bool {
    guard seen == branchLog.inputs.count else { return step(through: deadline) }
    defer { branchLog.end = max(branchLog.end, world.now) }
    return world.skipToRecord(through: deadline, wake: wake, atMost: count)
  }

  /// Shows the world as it was at `tick`, on this branch.
  public mutating func rewind(to tick: Tick) {
    let tick = max(tick, start)
    restoreKeyframe(before: tick)
    (world, seen) = branchLog.state(at: tick)
  }

  /// Shows the world as it was just before one of this branch's inputs.
  package mutating func rewind(toBeforeInput index: Int) {
    guard inputs.indices.contains(index) else { return }
    world = Rerun(self, beforeInput: index).world
    seen = index
  }

  private mutating func replay() {
    // The input cannot fail: it was accepted before in the same state.
    let recorded = branchLog.inputs[seen]
    let done = world.recordedInputs.endIndex
    _ = try? world.applyAtomically(recorded.input)
    if recorded.events == .max || recorded.record == .none {
      // An input from a file or another topology gets its record and event count when first played.
      let record = world.recordedInputs[done...].first?.record ?? TraceID.none
      branchLog.inputs[seen] = Recorded(
        at: world.now, events: world.events, input: recorded.input, command: recorded.command,
        action: recorded.action, failed: recorded.failed, record: record)
    }
    seen += 1
  }

  private mutating func takeKeyframe() {
    let last = branchLog.keyframes[branchLog.keyframes.count - 1]
    guard
      world.now >= last.world.now + interval
        || world.events >= last.world.events + eventLimit && world.now >= last.world.now
    else { return }
    world.releaseCapacity()
    world.shareReplicas()
    branchLog.keyframes.append(Keyframe(world: world, inputs: seen))
    limitMemory()
  }

  // MARK: Branches

  /// Switches to another branch, at the current time or the nearest time that the branch covers.
  public mutating func `switch`(to id: BranchID, at tick: Tick? = nil) -> Bool {
    guard let place = branchLogs.firstIndex(where: { $0.id == id }) else { return false }
    let wanted = tick ?? now
    current = place
    let end = branchLog.end
    (world, seen) = branchLog.state(at: min(max(wanted, start), end))
    return true
  }

  /// Names a branch; an empty name is refused.
  @discardableResult
  public mutating func rename(_ id: BranchID, to name: String) -> Bool {
    guard !name.isEmpty, let place = branchLogs.firstIndex(where: { $0.id == id }) else {
      return false
    }
    branchLogs[place].name = name
    return true
  }

  /// Deletes a branch other than the current one. Branches that forked from it are kept.
  @discardableResult
  public mutating func forget(_ id: BranchID) -> Bool {
    guard branchLogs[current].id != id, let place = branchLogs.firstIndex(where: { $0.id == id })
    else {
      return false
    }
    branchLogs.remove(at: place)
    if place < current { current -= 1 }
    return true
  }
}

/// Another branch that has the same history up to a time.
package struct SharedPast: Sendable {
  package let branch: BranchID
  package let until: Tick

  package init(with branch: BranchID, until: Tick) {
    self.branch = branch
    self.until = until
  }
}

extension World {
  /// Performs at most `count` deliveries, up to `deadline`. Returns false if it stopped early
  /// because of `count`.
  package mutating func advance(to deadline: Tick, atMost count: UInt64) -> Bool {
    if count == .max {
      advance(to: deadline)
      return true
    }
    let last = events &+ count
    while events < last {
      guard step(through: deadline) else { return true }
    }
    return false
  }

  /// Advances to an input's exact position: its tick and its delivery count.
  package mutating func advance(to input: Timeline.Recorded) {
    reach(input.at, events: input.events)
  }
}

extension Timeline.Recorded {
  public init(at: Tick, events: UInt64, input: Input, command: RecordedCommand?) {
    self.at = at
    self.events = events
    self.input = input
    self.command = command
  }
}
