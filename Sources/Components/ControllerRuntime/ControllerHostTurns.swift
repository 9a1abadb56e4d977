import Basics
import KubeAPI

// In a cluster that takes turns, a controller watches and queues until its turn has come.
extension ControllerHost {
  /// Which of the controllers may act.
  public enum Turn: Sendable, Equatable {
    case anyone
    case only(String)
    case nobody
  }

  /// A change that a controller has yet to observe.
  struct HeldChange: Sendable {
    let lane: Int
    let delta: Delta
    let source: Sighting.Source
    let cause: TraceID
    /// Whether the controller stood aside, and did not merely wait for its turn.
    let wasAside: Bool
  }

  /// Makes the controller whose turn it is look at its work.
  public static let turnTimer: TimerID = TimerID(tag: turnTag)

  public var controllersAwaitingTurn: [String] {
    guard isLeader else { return [] }
    let held = heldTimers.map(Self.lane(ofPeriodic:)) + heldChanges.map(\.lane)
    return context.lanes.indices.filter { lane in
      !standsAside(lane) && (held.contains(lane) || canTakeKey(lane))
    }.map { context.lanes[$0].name }
  }

  /// The controllers that are about to work on a change that is more than a status.
  public var controllersYetToReact: [String] {
    guard isLeader else { return [] }
    return context.lanes.indices.filter { lane in
      let own = context.lanes[lane]
      let isHeld = heldChanges.contains { $0.lane == lane && ObjectChange($0.delta).isNews }
      let isQueued = canTakeKey(lane) && own.sightings.hasNews
      let isRunning = own.running.sortedKeys.contains {
        own.running[$0]?.pass.sightings.contains(where: \.change.isNews) == true
      }
      return !standsAside(lane) && (isHeld || isQueued || isRunning)
    }.map { context.lanes[$0].name }
  }

  /// The kinds whose changes a controller is shown.
  public func kinds(watchedBy controller: String) -> [ResourceKind] {
    guard let own = controllers.first(where: { $0.name == controller }) else { return [] }
    return own.watches + (own.watchesDiscoveredKinds ? context.discoveredKinds : [])
  }

  /// Nil for a request of the informers or the elector.
  public func controller(calling request: RequestID) -> String? {
    lane(calling: request).map { context.lanes[$0].name }
  }

  func mayAct(_ lane: Int) -> Bool {
    switch turn {
    case .anyone: !standsAside(lane)
    case .only(let name): context.lanes[lane].name == name && !standsAside(lane)
    case .nobody: false
    }
  }

  /// Returns false if the controller may observe the change now.
  mutating func hold(_ delta: Delta, from source: Sighting.Source, for lane: Int) -> Bool {
    guard controllers[lane].decidesWhileObserving,
      !mayAct(lane) || heldChanges.contains(where: { $0.lane == lane })
    else { return false }
    heldChanges.append(
      HeldChange(
        lane: lane, delta: delta, source: source, cause: context.effects.cause,
        wasAside: standsAside(lane)))
    return true
  }

  /// Shows a released controller what it has missed, before it can act on its old plans.
  mutating func catchUp() {
    guard let last = heldChanges.last, last.wasAside, mayAct(last.lane) else { return }
    let cause: TraceID = context.effects.cause
    showHeldChanges()
    context.effects.because(cause)
  }

  mutating func takeTurn() {
    showHeldChanges()
    retryHeldTimers()
    for lane in context.lanes.indices where mayAct(lane) && canTakeKey(lane) { run(lane) }
  }

  private mutating func showHeldChanges() {
    let due = heldChanges.filter { mayAct($0.lane) }
    heldChanges = heldChanges.filter { !mayAct($0.lane) }
    for change in due {
      context.effects.because(change.cause)
      show(change.delta, from: change.source, to: change.lane)
    }
  }

  private func canTakeKey(_ lane: Int) -> Bool {
    context.lanes[lane].isStarted && context.lanes[lane].queue.count > 0
      && context.lanes[lane].running.count < context.lanes[lane].workers
  }
}
