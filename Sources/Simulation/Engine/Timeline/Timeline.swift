import Basics
import KubeAPI

/// A world with its past and its other futures: the inputs it was given, and copies of it to go
/// back to.
///
/// Any past state is the nearest keyframe before it, advanced by replay of the inputs. An input at
/// exactly a keyframe's tick comes after the keyframe. Acting in the past begins a branch; the old
/// future is kept, can be compared, and can be returned to.
public struct Timeline: Sendable {
  public struct Recorded: Sendable {
    public let at: Tick
    /// How many deliveries had happened: at one tick there may be some before and some after.
    public let events: UInt64
    public let input: Input
    public var command: RecordedCommand?
    /// The record of the input it was; none of what left no record, as a read.
    package var record = TraceID.none
  }

  /// The state shown now.
  public private(set) var world: World
  /// The command that new inputs are attributed to. Set it only while that command sends.
  public var command: RecordedCommand?
  package var branchLogs: [BranchLog]
  /// The place of the branch shown.
  private(set) var current = 0
  /// How many of the branch's inputs the shown world has seen.
  package private(set) var seen = 0
  private var nextID = 1
  public let interval: Span
  public let eventLimit: UInt64
  public let budget: HistoryBudget

  /// A keyframe is taken after `interval` of time or `eventLimit` deliveries, whichever comes
  /// first: what is between two keyframes bounds the time of a rewind, and 13,000 deliveries take
  /// 65 to 98 ms (`orrery bench timeline`). Older keyframes are thinned to fit `budget`.
  public init(
    _ world: World, interval: Span = .seconds(60), eventLimit: UInt64 = 13_000,
    budget: HistoryBudget? = nil
  ) {
    precondition(interval > .zero && eventLimit > 0, "keyframes too dense")
    self.world = world
    self.interval = interval
    self.eventLimit = eventLimit
    self.budget = budget ?? HistoryBudget(machines: world.hosts.count)
    self.world.shareReplicas()
    branchLogs = [
      BranchLog(id: 0, name: "main", parent: nil, forkedAt: world.now, from: self.world)
    ]
  }

  public var now: Tick { world.now }
  /// The first moment that can be gone back to.
  public var start: Tick { branchLog.keyframes[0].world.now }
  /// How far this branch has ever come.
  public var end: Tick { branchLog.end }
  /// All inputs of this branch, in order; those after the present are the future that `advance`
  /// replays.
  public var inputs: [Recorded] { branchLog.inputs }
  /// True while what is shown is not the newest that happened.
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

  /// Applies an input at the present. In the past that begins a branch.
  @discardableResult
  public mutating func apply(_ input: Input) throws(FaultProblem) -> UInt64? {
    let done = world.recordedInputs.endIndex
    let answer = try world.applyAtomically(input)
    if isInPast { fork() }
    let record = world.recordedInputs[done...].first?.record ?? TraceID.none
    branchLog.inputs.append(
      Recorded(at: world.now, events: world.events, input: input, command: command, record: record))
    seen = branchLog.inputs.count
    branchLog.end = world.now
    return answer
  }

  /// The present becomes the end of a new branch; what came after it stays on the old one.
  private mutating func fork() {
    let old = branchLog
    var branch = BranchLog(
      id: nextID, name: "branch \(nextID)", parent: old.id, forkedAt: world.now,
      inputs: Array(old.inputs[..<seen]),
      keyframes: old.keyframes.filter {
        $0.inputs <= seen && $0.world.events <= world.events && $0.world.now <= world.now
      })
    branch.end = world.now
    nextID += 1
    branchLogs.append(branch)
    current = branchLogs.count - 1
    limitMemory()
  }

  /// Shows another world from its beginning, as a branch on which these inputs are still to come.
  mutating func add(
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

  /// Takes the answer to a request, once it is there.
  public mutating func takeAnswer(_ id: UInt64) -> APIResponse? { world.takeAnswer(id) }

  /// Takes what a watch brought since the last time; nil once its end was told.
  public mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents? { world.takeWatchEvents(id) }

  /// Takes what came for a client outside the cluster.
  public mutating func takeEtcdEvents(_ client: UInt64) -> [EtcdClientEvent] {
    world.takeEtcdEvents(client)
  }

  // MARK: Time

  /// Lets time pass up to `deadline`, replaying recorded inputs at their moments.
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
      // Where the future is known, it has its keyframes.
      let isReplay = world.now < last.now || world.events < last.events
      _ = world.advance(to: stop, atMost: isReplay ? .max : remaining)
      takeKeyframe()
      if world.now >= deadline, (world.nextTick ?? .distantFuture) > deadline { break }
    }
    branchLog.end = max(branchLog.end, world.now)
  }

  /// Lets the next delivery happen, if it is due by `deadline`.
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

  /// Shows the world as it was at `tick`, on this branch.
  public mutating func rewind(to tick: Tick) {
    let tick = max(tick, start)
    restoreKeyframe(before: tick)
    (world, seen) = branchLog.state(at: tick)
  }

  private mutating func replay() {
    // It was accepted once; in the same state it is accepted again.
    let recorded = branchLog.inputs[seen]
    let done = world.recordedInputs.endIndex
    _ = try? world.applyAtomically(recorded.input)
    if recorded.events == .max {
      // Its place at its tick was not known before.
      let record = world.recordedInputs[done...].first?.record ?? TraceID.none
      branchLog.inputs[seen] = Recorded(
        at: world.now, events: world.events, input: recorded.input, command: recorded.command,
        record: record)
    }
    seen += 1
  }

  private mutating func takeKeyframe() {
    let last = branchLog.keyframes[branchLog.keyframes.count - 1].world
    guard
      world.now >= last.now + interval
        || world.events >= last.events + eventLimit
          && world.now >= last.now
    else { return }
    world.releaseCapacity()
    world.shareReplicas()
    branchLog.keyframes.append(Keyframe(world: world, inputs: seen))
    limitMemory()
  }

  // MARK: Branches

  /// Shows another branch, at the present moment or as near to it as that branch comes.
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

  /// Forgets a branch that is not shown. What began on it stays.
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

extension World {
  /// Lets at most `count` deliveries happen, up to `deadline`; false where that stopped it short.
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

  /// Goes on to the moment of an input: to its tick, and between the same deliveries.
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
