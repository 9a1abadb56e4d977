import Basics
import KubeAPI
import PersistentCollections

/// A process that runs controllers: leader election, shared informers, work queues and workers
/// (kube-controller-manager, cloud-controller-manager).
///
/// Until it leads it only watches its lease. Then it lists and watches, and starts each controller
/// when the caches it reads have synced. When it loses the lease it exits.
public struct ControllerHost: Sendable {
  public struct Config: Sendable {
    /// The process's name, user suffix and lease: `kube-controller-manager`.
    public var process: String
    /// The identity in the lease: host name and a unique suffix.
    public var identity: String
    public var seed: UInt64
    /// The QPS and burst limits of each controller's client.
    public var qps = 20
    public var burst = 30
    public var election = LeaderElector.Timing()
    /// Without an election, it acts from its start, whatever its other copies do.
    public var leaderElect: Bool = true
    /// The indices of each kind's cache. A discovered kind has `ownerUID` unless it is listed.
    public var indices: [(ResourceKind, [Store.Index])] = []
    /// Whether decisions record the changes that have led to them.
    public var recordsSightings: Bool = false
    public init(process: String, identity: String, seed: UInt64) {
      self.process = process
      self.identity = identity
      self.seed = seed
    }
  }

  enum BaseCall: Sendable {
    case informer(Int, Informer.Call)
    case event
  }

  static let periodicTag: UInt8 = 5
  static let electionTag: UInt8 = 1
  static let electionTimeoutTag: UInt8 = 2
  static let informerTag: UInt8 = 3
  static let queueTag: UInt8 = 4
  static let baseClientTag: UInt8 = 6
  static let eventRetryTag: UInt8 = 7
  static let turnTag: UInt8 = 8
  static let laneClientTag: UInt8 = 16
  /// The elector, the informers and each controller use separate ranges of request IDs.
  private static let rangeBits: UInt64 = 40
  private static let firstLane: UInt64 = 2

  public let config: Config
  private let makeControllers: @Sendable () -> [any Controller]
  public internal(set) var controllers: [any Controller] = []
  /// The controllers whose kinds are not in use yet.
  private var dormant: [any Controller] = []
  /// The controllers whose `activatingObject` has not come yet.
  private var awaitingObjects: [any Controller] = []
  /// Whether one of those has ever watched a kind.
  private var isAwaited: KindTable<Bool> = KindTable(repeating: false)
  public private(set) var elector: LeaderElector
  public internal(set) var context: ControllerContext
  var base: APIClient<BaseCall>
  /// Events of the process itself. Each controller has its own broadcaster.
  var events: EventBroadcaster
  private(set) var electionCalls = LookupTable<RequestID, LeaderElector.Call>()
  private var nextElectionID: RequestID = 1
  /// The controllers that want each kind's changes.
  var interested: KindTable<[Int]> = KindTable(repeating: [])
  /// The list or watch that each custom kind's informer sent last.
  var informerRequests: KindTable<RequestID> = KindTable(repeating: 0)
  /// The non-essential built-in kinds that have had objects. The owner only appends to it.
  public var kindsInUse: [ResourceKind] = []
  /// How many entries of `kindsInUse` this process has handled.
  var kindsSeen: Int = 0
  /// The controllers that are held, or whose work the user does. They watch and queue, and begin
  /// nothing.
  public var standingAside: [String] = []
  public var turn: Turn = .anyone
  /// The timers that have run out while their controllers could not act.
  var heldTimers: [TimerID] = []
  var heldChanges: [HeldChange] = []
  private var hasStartedInformers = false
  private var isOver = false
  /// The revision at which this process took the lease.
  private var electedAt: Int64 = .max

  /// `controllers` creates fresh controllers. It is called here and on every process start.
  public init(_ config: Config, controllers: @escaping @Sendable () -> [any Controller]) {
    precondition(!config.process.isEmpty && !config.identity.isEmpty, "a process without a name")
    self.config = config
    makeControllers = controllers
    elector = LeaderElector(
      LeaderElector.Config(
        leaseName: config.process, identity: config.identity, timing: config.election))
    context = ControllerContext(
      time: HostTime(monotonic: .zero, wall: .powerOn))
    base = Self.baseClient(config)
    events = EventBroadcaster(component: config.process)
    reset()
  }

  private static func baseClient(_ config: Config) -> APIClient<BaseCall> {
    APIClient(
      user: "system:" + config.process, qps: config.qps, burst: config.burst,
      timerTag: baseClientTag, firstID: 1 << rangeBits | 1)
  }

  public var isLeader: Bool { config.leaderElect ? elector.isLeader : hasStartedInformers }

  /// The names of its controllers, also of those that have had nothing to do yet.
  public var controllerNames: [String] { (controllers + dormant + awaitingObjects).map { $0.name } }

  /// Saves memory by sharing a kind's cached objects with an API server.
  public mutating func share<Key: Comparable & Sendable>(
    _ kind: ResourceKind, with objects: PersistentMap<Key, APIObject>
  ) {
    for at in context.informers.indices
    where context.informers[at].kind == kind && context.informers[at].hasSynced {
      context.informers[at].share(with: objects)
    }
  }

  // MARK: Entry point

  /// Handles one event.
  public mutating func step(
    _ event: ClientEvent, at time: HostTime, into effects: inout Effects
  ) {
    context.time = time
    swap(&context.effects, &effects)
    defer { swap(&context.effects, &effects) }
    if case .started = event {
      restart()
      return
    }
    if isOver { return }
    if !heldChanges.isEmpty { catchUp() }
    if hasStartedInformers, kindsSeen < kindsInUse.count { discoverKindsInUse() }
    switch event {
    case .started: break
    case .timer(let timer): handle(timer)
    case .response(let id, let response): handle(id, response)
    case .watch(let id, let events): handle(id, events)
    case .watchClosed(let id, let status): closed(id, status)
    case .disconnected(let reason): disconnected(reason)
    }
    if !heldTimers.isEmpty { retryHeldTimers() }
    if isLeader { runAll() }
  }

  /// Handles a response from the cloud.
  public mutating func step(
    _ response: CloudResponse, at time: HostTime, into effects: inout Effects
  ) {
    guard !isOver, let (lane, call) = context.takeCloudCall(response.id) else { return }
    context.time = time
    swap(&context.effects, &effects)
    defer { swap(&context.effects, &effects) }
    enter(lane, call.key)
    let outcome = controllers[lane].answered(call, response.result, &context)
    settle(lane, call, outcome)
    runAll()
  }

  /// Moves the requests to the cloud made since the last call to the end of `buffer`.
  public mutating func takeCloudRequests(into buffer: inout [CloudRequest]) {
    context.takeCloudRequests(into: &buffer)
  }

  // MARK: Start and end

  private mutating func restart() {
    isOver = false
    hasStartedInformers = false
    elector = LeaderElector(elector.config)
    electionCalls.removeAll()
    base = Self.baseClient(config)
    events = EventBroadcaster(component: config.process)
    reset()
    if config.leaderElect { driveElection() } else { startInformers() }
  }

  private mutating func reset() {
    var fresh = ControllerContext(time: context.time)
    swap(&fresh.effects, &context.effects)
    fresh.recordsSightings = config.recordsSightings
    context = fresh
    interested = KindTable(repeating: [])
    informerRequests = KindTable(repeating: 0)
    kindsSeen = 0
    heldTimers = []
    heldChanges = []
    let all: [any Controller] = makeControllers()
    controllers = []
    dormant = all.filter { !$0.activatedBy.isEmpty }
    awaitingObjects = all.filter { $0.activatingObject != nil }
    for kind in awaitingObjects.flatMap({ $0.watches }) { isAwaited[kind] = true }
    for controller in all where controller.activatedBy.isEmpty && controller.activatingObject == nil
    {
      addLane(controller, needs: (controller.watches + controller.reads).filter(\.isEssential))
    }
    let used: [ResourceKind] = all.flatMap { $0.watches + $0.reads }
    let kinds: [ResourceKind] = ResourceKind.essential.filter(used.contains)
    for kind in kinds {
      let indices = config.indices.first { $0.0 == kind }?.1 ?? []
      context.informerOfKind[kind] = context.informers.count
      context.informers.append(Informer(kind, indices: indices))
    }
  }

  private mutating func addLane(_ controller: any Controller, needs: [ResourceKind]) {
    let at: Int = controllers.count
    controllers.append(controller)
    for kind in controller.watches { interested[kind].append(at) }
    let delays = controller.retryDelays
    let scale = controller.rateScale
    context.lanes.append(
      ControllerLane(
        name: controller.name, workers: controller.workers, maxRetries: controller.maxRetries,
        queue: WorkQueue(base: delays.base, ceiling: delays.ceiling),
        client: APIClient(
          user: base.user, qps: config.qps * scale.qps, burst: config.burst * scale.burst,
          timerTag: Self.laneClientTag + UInt8(at),
          firstID: (Self.firstLane + UInt64(at)) << Self.rangeBits | 1),
        events: EventBroadcaster(component: controller.eventSource), needs: needs))
  }

  /// Wakes the dormant controllers of a kind whose informer is about to start.
  mutating func activateControllers(of kind: ResourceKind) {
    for controller in dormant where controller.activatedBy.contains(kind) {
      activate(controller, alsoNeeding: [kind])
    }
    dormant.removeAll { $0.activatedBy.contains(kind) }
  }

  /// Wakes the controllers that have been waiting for one of these objects.
  private mutating func activateControllers(for deltas: [Delta], of kind: ResourceKind) {
    for at in awaitingObjects.indices.reversed() where awaitingObjects[at].watches.contains(kind) {
      guard let isActivating = awaitingObjects[at].activatingObject,
        deltas.contains(where: { isActivating($0.object) })
      else { continue }
      let controller = awaitingObjects.remove(at: at)
      activate(controller, alsoNeeding: [])
    }
  }

  private mutating func activate(_ controller: any Controller, alsoNeeding kinds: [ResourceKind]) {
    let lane: Int = controllers.count
    let unsynced: [ResourceKind] = (controller.watches + controller.reads).filter {
      context.informerOfKind[$0] >= 0 && !context.informers[context.informerOfKind[$0]].hasSynced
    }
    addLane(controller, needs: unsynced + kinds)
    enter(lane, nil)
    let discovered: [ResourceKind] = context.discoveredKinds.filter {
      controller.watchesDiscoveredKinds && !controller.watches.contains($0)
    }
    for other in discovered { interested[other].append(lane) }
    for watched in controller.watches + discovered {
      for (_, object) in context[watched].objects {
        show(.added(object), from: object.resourceVersion > electedAt ? .watch : .start, to: lane)
      }
    }
    guard context.lanes[lane].needs.isEmpty else { return }
    context.lanes[lane].isStarted = true
    controllers[lane].start(&context)
  }

  private mutating func exit(_ reason: String) {
    isOver = true
    context.effects.note(
      Note(
        .leadership, elector.leaseReference,
        .leadershipLost(identity: config.identity, error: reason),
        basis: elector.lossBasis(at: context.now)))
    elector.resign()
    context.effects.exit(code: 1, reason: reason)
  }

  // MARK: Leader election

  private mutating func driveElection() {
    if elector.hasLost(at: context.now) { return exit("leaderelection lost") }
    if let (request, call) = elector.tick(context.time, seed: config.seed) {
      sendElection(request, call)
    }
    // `nextDue` may be in the past while a call is pending. If so, check again in a second.
    var wait = elector.nextDue - context.now
    if wait <= .zero { wait = .seconds(1) }
    if elector.isLeader {
      wait = min(wait, max(elector.renewDeadline(at: context.now), .milliseconds(1)))
    }
    context.effects.arm(TimerID(tag: Self.electionTag), after: wait)
  }

  /// The elector has its own client, so that a backlog cannot delay a renewal. Its timeout is half
  /// the renew deadline.
  private mutating func sendElection(_ request: APIRequest, _ call: LeaderElector.Call) {
    let id = nextElectionID
    nextElectionID += 1
    electionCalls[id] = call
    var request = request
    request.user = base.user
    context.effects.request(id, request)
    context.effects.arm(
      TimerID(tag: Self.electionTimeoutTag, payload: id),
      after: elector.config.timing.renewDeadline / 2)
  }

  private mutating func electionAnswered(_ call: LeaderElector.Call, _ response: APIResponse) {
    let (next, outcome) = elector.answered(call, response, context.time)
    if let (request, call) = next { sendElection(request, call) }
    switch outcome {
    case .nothing: break
    case .newLeader(let holder):
      if !holder.isEmpty && holder != config.identity {
        context.effects.note(
          .observation, elector.leaseReference,
          .leaderObserved(identity: config.identity, holder: holder))
      }
    case .startedLeading:
      context.effects.note(
        Note(
          .leadership, elector.leaseReference, .leaderElected(identity: config.identity),
          basis: elector.basis(process: config.process)))
      if let object = response.object {
        electedAt = object.resourceVersion
        send(
          events.record(
            object, reason: "LeaderElection", message: "\(config.identity) became leader",
            at: context.time, because: context.effects.cause))
      }
      startInformers()
    case .stoppedLeading: exit("leaderelection lost")
    }
  }

  // MARK: Informers

  private mutating func startInformers() {
    guard !hasStartedInformers else { return }
    hasStartedInformers = true
    for at in context.informers.indices {
      guard let (request, call) = context.informers[at].nextRequest() else { continue }
      sendInformer(at, request, call)
    }
  }

  mutating func sendInformer(_ at: Int, _ request: APIRequest, _ call: Informer.Call) {
    let id: RequestID = base.call(
      request, tag: .informer(at, call), now: context.now, into: &context.effects)
    if request.kind.isCustom { informerRequests[request.kind] = id }
  }

  private mutating func follow(_ at: Int, _ next: Informer.Next) {
    switch next {
    case .nothing: break
    case .send(let request, let call): sendInformer(at, request, call)
    case .retry(let span):
      context.effects.arm(TimerID(tag: Self.informerTag, payload: UInt64(at)), after: span)
    }
  }

  mutating func deliver(
    _ kind: ResourceKind, _ deltas: [Delta], from source: Sighting.Source = .watch
  ) {
    let mayHold: Bool = turn != .anyone || !heldChanges.isEmpty || !standingAside.isEmpty
    for delta in deltas {
      if kind == .customResourceDefinition { definitionChanged(delta) }
      for lane in interested[kind] {
        if mayHold, hold(delta, from: source, for: lane) { continue }
        show(delta, from: source, to: lane)
      }
    }
    if isAwaited[kind] { activateControllers(for: deltas, of: kind) }
  }

  mutating func show(_ delta: Delta, from source: Sighting.Source, to lane: Int) {
    enter(lane, nil)
    if config.recordsSightings { context.observed = Sighting(ObjectChange(delta), from: source) }
    context.dropsEvents = standsAside(lane)
    controllers[lane].observe(delta, &context)
    context.dropsEvents = false
    if config.recordsSightings { context.observed = nil }
    if case .deleted(let object) = delta { context.lanes[lane].forgetWait(on: object.reference) }
  }

  private mutating func baseAnswered(_ call: BaseCall, _ response: APIResponse) {
    guard case .informer(let at, let informerCall) = call else {
      return ownEventAnswered(response)
    }
    let wasSynced = context.informers[at].hasSynced
    let (deltas, next) = context.informers[at].answered(
      informerCall, response, now: context.now, seed: config.seed)
    follow(at, next)
    let cause: TraceID = context.effects.cause
    let kind: ResourceKind = context.informers[at].kind
    if wasSynced || kind.isEssential {
      deliver(kind, deltas, from: wasSynced ? .relist : .start)
    } else {
      // A real informer would have seen these objects on its watch, so trace each to its write.
      for delta in deltas {
        let revision: Int64 = delta.object.resourceVersion
        context.effects.because(
          revision > electedAt ? TraceID(writeOf: revision, otherwise: cause) : cause)
        deliver(kind, [delta], from: revision > electedAt ? .watch : .start)
      }
    }
    if !wasSynced && context.informers[at].hasSynced { synced(context.informers[at].kind) }
  }

  private mutating func synced(_ kind: ResourceKind) {
    for lane in context.lanes.indices where !context.lanes[lane].isStarted {
      context.lanes[lane].needs.removeAll { $0 == kind }
      guard context.lanes[lane].needs.isEmpty else { continue }
      context.lanes[lane].isStarted = true
      enter(lane, nil)
      controllers[lane].start(&context)
    }
  }

  // MARK: Events

  static func lane(ofPeriodic timer: TimerID) -> Int { Int(timer.payload >> 32) }

  func lane(calling request: RequestID) -> Int? {
    let lane = Int(request >> Self.rangeBits) - Int(Self.firstLane)
    return context.lanes.indices.contains(lane) ? lane : nil
  }

  mutating func handle(_ timer: TimerID) {
    switch timer.tag {
    case Self.electionTag: driveElection()
    case Self.electionTimeoutTag:
      guard electionCalls.removeValue(forKey: timer.payload) != nil else { return }
      context.effects.cancel(timer.payload)
      elector.lostCall()
    case Self.informerTag:
      let at = Int(timer.payload)
      follow(at, context.informers[at].retry())
    case Self.queueTag:
      let lane = Int(timer.payload)
      context.lanes[lane].alarm.ring(at: context.now)
      context.lanes[lane].queue.promote(at: context.now)
      if let wakeAt = context.lanes[lane].wakeAt, wakeAt <= context.now {
        context.lanes[lane].wakeAt = nil
        if context.lanes[lane].isStarted, mayAct(lane) { run(lane) }
      }
    case Self.periodicTag:
      let lane = Self.lane(ofPeriodic: timer)
      guard lane < controllers.count else { return }
      guard mayAct(lane) else { return heldTimers.append(timer) }
      runPeriodicPass(UInt32(truncatingIfNeeded: timer.payload), of: lane)
    case Self.turnTag: takeTurn()
    case Self.eventRetryTag: retryEvent(timer)
    case Self.baseClientTag:
      _ = base.timer(timer, now: context.now, into: &context.effects)
    default:
      let lane = Int(timer.tag) - Int(Self.laneClientTag)
      guard context.lanes.indices.contains(lane) else { return }
      _ = context.lanes[lane].client.timer(timer, now: context.now, into: &context.effects)
    }
  }

  private mutating func handle(_ id: RequestID, _ response: APIResponse) {
    // client-go only logs warnings, and returns the response.
    if case .warned(_, let answer) = response { return handle(id, answer) }
    let range = id >> Self.rangeBits
    switch range {
    case 0:
      guard let call = electionCalls.removeValue(forKey: id) else { return }
      electionAnswered(call, response)
    case 1:
      guard let pending = base.answered(id) else { return }
      baseAnswered(pending.tag, response)
    default:
      guard let lane = lane(calling: id), let pending = context.lanes[lane].client.answered(id)
      else { return }
      controllerAnswered(lane, pending.tag, response)
    }
  }

  private mutating func handle(_ id: RequestID, _ events: [WatchEvent]) {
    guard let pending = base.watch(id), case .informer(let at, _) = pending.tag else { return }
    let deltas = context.informers[at].received(events, now: context.now)
    if !deltas.isEmpty { deliver(context.informers[at].kind, deltas) }
  }

  private mutating func closed(_ id: RequestID, _ status: APIStatus?) {
    guard let pending = base.answered(id), case .informer(let at, _) = pending.tag else { return }
    follow(at, context.informers[at].closed(status, now: context.now, seed: config.seed))
  }

  private mutating func disconnected(_ reason: String) {
    electionCalls.removeAll()
    elector.lostCall()
    for (_, pending) in base.takeLost() {
      guard case .informer(let at, _) = pending.tag else {
        baseAnswered(pending.tag, .status(.transport(reason)))
        continue
      }
      follow(at, context.informers[at].disconnected(now: context.now, seed: config.seed))
    }
    for lane in context.lanes.indices {
      for (_, pending) in context.lanes[lane].client.takeLost() {
        controllerAnswered(lane, pending.tag, .status(.transport(reason)))
      }
    }
  }
}
