import Basics
import KubeAPI

/// The host's state for one controller: its queue, client and keys in progress.
struct ControllerLane: Sendable {
  /// A key being reconciled.
  struct Running: Sendable {
    var cause: TraceID
    let began: Tick
    var pass: Pass
    var outstanding = 0
    /// The last decision of the pass.
    var decided: Circumstances?
    var outcome: ReconcileOutcome = .done
    var failure: String?
    /// What the API server compared when it refused one of the calls.
    var refusal: Basis.Comparison?
    /// Whether `outcome` says more than the failure does.
    var keepsOutcome: Bool = false
    /// Calls to be made one after the other, each when the ones before it have succeeded.
    var next: [(APIRequest, Int)] = []
  }

  let name: String
  let workers: Int
  let maxRetries: Int?
  var queue: WorkQueue<ObjectReference>
  var client: APIClient<ControllerCall>
  var events: EventBroadcaster
  var running = LookupTable<ObjectReference, Running>()
  /// The keys whose last reconcile has ended in a wait. No decision depends on them.
  var waits: LookupTable<ObjectReference, WaitReason> = LookupTable()
  var sightings: Sightings = Sightings()
  var isStarted = false
  /// The kinds still to sync before it starts.
  var needs: [ResourceKind]
  /// The timers for the queue's delayed keys.
  var alarm: Alarm = Alarm()
  /// When a worker will next check the queue; nil if no check is scheduled.
  var wakeAt: Tick?
  var lastDecision: Note?
  var lastDecisionAt = Tick.zero
  var reconciles: UInt64 = 0
}

extension [ControllerLane] {
  /// The first started lane with a key that is ready or delayed. Every event asks, so the lanes are
  /// read in place.
  func firstWithWork(from start: Int) -> Int? {
    withUnsafeBufferPointer { buffer in
      guard let lanes = buffer.baseAddress else { return nil }
      var lane = start
      while lane < buffer.count {
        if lanes[lane].isStarted, lanes[lane].queue.hasWork { return lane }
        lane += 1
      }
      return nil
    }
  }
}

/// A controller's interface to its host: the informers' caches, the clock, its queue, calls to the
/// API server, Events and the trace.
public struct ControllerContext: Sendable {
  public internal(set) var time: HostTime
  public internal(set) var effects = Effects()
  /// Requests to the cloud, for the owner to collect.
  public internal(set) var cloudRequests: [CloudRequest] = []
  var informers: [Informer] = []
  /// Each kind's index in `informers`; -1 if it has none.
  var informerOfKind: KindTable<Int> = KindTable(repeating: -1)
  /// The built-in resources, and the custom ones whose definitions this process has seen.
  public internal(set) var registry: ResourceRegistry = ResourceRegistry()
  /// The non-essential kinds that have an informer, sorted. Those without one have no objects.
  public internal(set) var discoveredKinds: [ResourceKind] = []
  var lanes: [ControllerLane] = []
  /// The running controller, and the key that it is reconciling.
  var lane = 0
  var key: ObjectReference?
  /// Additional causes that queued the current key since its last reconcile. Empty between
  /// reconciles.
  var coalesced: [TraceID] = []
  /// Whether decisions record the changes that have led to them.
  var recordsSightings: Bool = false
  /// The change that the running controller is being shown, if those are recorded.
  var observed: Sighting?
  /// True while a controller that stands aside is shown a change.
  var dropsEvents: Bool = false
  /// The running controller's last decision about the current key.
  var decided: Circumstances?
  /// The pass that a controller's timer is making.
  @Shared var periodicPass: Pass? = nil
  private var nextCloudID: UInt64 = 1
  private var cloudCalls = LookupTable<UInt64, (lane: Int, call: ControllerCall)>()

  init(time: HostTime) { self.time = time }

  public var now: Tick { time.monotonic }

  // MARK: Reading

  /// The cache of a kind that the host watches.
  public subscript(kind: ResourceKind) -> Store {
    _read {
      let at = informerOfKind[kind]
      precondition(
        at >= 0 || !kind.isEssential, "no controller of this host watches \(kind.plural)")
      if at >= 0 { yield informers[at].store } else { yield Store() }
    }
  }

  /// Whether the caches of all discovered kinds have had their first list.
  public var hasSyncedDiscoveredKinds: Bool {
    discoveredKinds.allSatisfy { informers[informerOfKind[$0]].hasSynced }
  }

  public func get<T: Resource>(_ key: ObjectKey, as type: T.Type = T.self) -> T? {
    self[T.kind].get(key, as: type)
  }

  /// The cached pods of a namespace that `selector` matches, in the order of their names.
  public mutating func pods(in namespace: String, matching selector: LabelSelector) -> [APIObject] {
    informers[informerOfKind[.pod]].store.objects(in: namespace, matching: selector)
  }

  /// The cached Services or disruption budgets that select a pod, in the order of their names.
  public mutating func objects(_ kind: ResourceKind, selecting pod: Pod) -> [APIObject] {
    let at = informerOfKind[kind]
    return at >= 0 ? informers[at].store.objects(selecting: pod) : []
  }

  // MARK: Queueing

  /// Adds a key to the controller's own queue.
  public mutating func enqueue(_ key: ObjectReference) {
    noteCause(of: key)
    lanes[lane].queue.add(key, cause: effects.cause)
  }

  /// Adds a key to the controller's own queue after a delay.
  public mutating func enqueue(_ key: ObjectReference, after span: Span) {
    noteCause(of: key)
    lanes[lane].queue.add(key, at: now + span, now: now, cause: effects.cause)
  }

  /// Cancels a delayed enqueue.
  public mutating func withdraw(_ key: ObjectReference) { lanes[lane].queue.withdraw(key) }

  /// Adds a key after its back-off, as if it had failed.
  public mutating func enqueueRateLimited(_ key: ObjectReference) {
    lanes[lane].queue.addRateLimited(key, now: now, cause: effects.cause)
  }

  /// Marks the current key as failed without making a call.
  @discardableResult
  public mutating func fail(_ reason: String) -> ReconcileOutcome {
    if let key { lanes[lane].running[key]?.failure = reason }
    return .waiting(.error(reason))
  }

  /// The same, for a failure whose cause is known.
  public mutating func fail(_ error: String, because reason: WaitReason) {
    fail(error)
    conclude(.waiting(reason))
    if let key { lanes[lane].running[key]?.keepsOutcome = true }
  }

  /// Calls `timer(id)` of the controller after `span`.
  public mutating func arm(_ id: UInt32, after span: Span) {
    effects.arm(
      TimerID(tag: ControllerHost.periodicTag, payload: UInt64(lane) << 32 | UInt64(id)),
      after: span)
  }

  // MARK: Writing

  /// Makes a call for the current key.
  public mutating func call(_ request: APIRequest, step: Int = 0) {
    if let key { lanes[lane].running[key]?.outstanding += 1 }
    send(request, for: key, step: step)
  }

  /// Makes a call when all made so far for this key have succeeded.
  public mutating func then(_ request: APIRequest, step: Int = 0) {
    guard let key else { return send(request, for: nil, step: step) }
    let request = explained(request)
    lanes[lane].running[key]?.next.append((request, step))
  }

  /// Makes a call that does not belong to any key.
  public mutating func callUnkeyed(_ request: APIRequest, step: Int = 0) {
    send(request, for: nil, step: step)
  }

  /// Sends a cloud request for the current key.
  public mutating func ask(_ operation: CloudRequest.Operation, step: Int = 0) {
    let target = key ?? ObjectReference(.node, ObjectKey(name: ""))
    if let key { lanes[lane].running[key]?.outstanding += 1 }
    let id = nextCloudID
    nextCloudID += 1
    updatePass { $0.actions.append(.callsCloud) }
    cloudCalls[id] = (lane, ControllerCall(key: key, step: step, verb: .get, target: target))
    cloudRequests.append(CloudRequest(id: id, operation: operation))
  }

  /// The number of pending calls for the current key.
  public var outstanding: Int {
    key.flatMap { lanes[lane].running[$0]?.outstanding } ?? 0
  }

  private mutating func send(_ request: APIRequest, for key: ObjectReference?, step: Int) {
    let call = ControllerCall(
      key: key, step: step, verb: request.verb,
      target: ObjectReference(request.kind, request.key))
    if let action = Pass.Action(request) { updatePass { $0.actions.append(action) } }
    lanes[lane].client.call(explained(request), tag: call, now: now, into: &effects)
  }

  mutating func takeCloudCall(_ id: UInt64) -> (lane: Int, call: ControllerCall)? {
    cloudCalls.removeValue(forKey: id)
  }

  mutating func takeCloudRequests(into buffer: inout [CloudRequest]) {
    guard !cloudRequests.isEmpty else { return }
    buffer.append(contentsOf: cloudRequests)
    // Free the capacity left by a burst, or every copy of the world would retain it.
    cloudRequests.removeAll(keepingCapacity: cloudRequests.capacity <= 16)
  }

  // MARK: Events and trace

  /// Records an Event about an object.
  public mutating func event(
    _ object: APIObject, type: String = "Normal", reason: String, message: String
  ) {
    guard !dropsEvents else { return }
    let turn = lanes[lane].events.record(
      object, type: type, reason: reason, message: message, at: time, because: effects.cause)
    send(turn, of: lane)
  }

  /// Records an Event about an object known by reference only.
  public mutating func event(
    _ target: TargetReference, type: String = "Normal", reason: String, message: String
  ) {
    guard !dropsEvents else { return }
    let turn = lanes[lane].events.record(
      target, type: type, reason: reason, message: message, at: time, because: effects.cause)
    send(turn, of: lane)
  }

  /// Sends a controller's next Event request, if there is one.
  mutating func send(_ turn: EventRequest?, of lane: Int) {
    guard let turn else { return }
    let call = ControllerCall(
      key: nil, step: ControllerCall.event, verb: turn.request.verb,
      target: ObjectReference(.event, turn.request.key))
    lanes[lane].client.call(
      turn.request, tag: call, because: turn.cause, now: now, into: &effects)
  }

  /// Adds a decision to the trace; the newest is shown in the controller's view.
  public mutating func decide(
    _ subject: ObjectReference?, _ decision: ControllerDecision, _ basis: Basis? = nil
  ) {
    lanes[lane].lastDecisionAt = now
    var basis = basis
    if !coalesced.isEmpty { basis = (basis ?? Basis(lanes[lane].name)).also(coalesced) }
    var note: Note = Note(.decision, subject, .controller(lanes[lane].name, decision), basis: basis)
    if decision.telling != .afterWrite {
      decided = circumstances(of: decision, basis)
      note.circumstances = decided
      if let key { lanes[lane].running[key]?.decided = decided }
    }
    lanes[lane].lastDecision = note
    effects.note(note)
  }

  /// Adds an observation to the trace.
  public mutating func notice(
    _ subject: ObjectReference, _ decision: ControllerDecision, _ basis: Basis? = nil
  ) {
    var note = Note(.observation, subject, .controller(lanes[lane].name, decision), basis: basis)
    if recordsSightings { note.circumstances = circumstances(of: decision, basis) }
    effects.note(note)
  }
}
