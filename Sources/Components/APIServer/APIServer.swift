import Basics
import Etcd
import KubeAPI
import MVCC
import PersistentCollections

/// A kube-apiserver: the only client of etcd, and the only way to access the cluster's objects.
///
/// It is stateless apart from caches. Each request becomes a `Call` that advances with each etcd
/// response, and many calls run interleaved.
public struct APIServer: Sendable {
  /// The flags a server is started with.
  public struct Configuration: Sendable {
    /// The server's host name, such as `master-1`.
    public var name: String
    /// `--advertise-address`.
    public var address: String
    /// Whether the cluster has a cloud, which creates volumes and labels nodes.
    public var hasCloud: Bool = true
    /// The name of the cluster's own pod network, if the real one enforces no NetworkPolicy.
    public var networkWithoutPolicies: String?
    /// Whether an image has no profile, so that its program is only assumed to work.
    public var isImageAssumed: @Sendable (String) -> Bool = { _ in false }
    /// Whether the record of a write keeps the object before and after it.
    public var recordsChanges: Bool = false
    /// `--secure-port`.
    public var port: Int32 = 6443
    /// `--max-requests-inflight`.
    public var maxRequestsInflight = 400
    /// `--max-mutating-requests-inflight`.
    public var maxMutatingRequestsInflight = 200
    /// `--request-timeout`.
    public var requestTimeout = Span.seconds(60)
    /// `--min-request-timeout`: a watch lasts between one and two times this duration.
    public var minRequestTimeout = Span.seconds(1800)
    /// `--etcd-compaction-interval`.
    public var compactionInterval = Span.minutes(5)
    /// `--default-not-ready-toleration-seconds` and `--default-unreachable-toleration-seconds`.
    public var notReadyTolerationSeconds: Int64 = 300
    public var unreachableTolerationSeconds: Int64 = 300
    /// `--event-ttl`.
    public var eventTTL = Span.hours(1)
    /// `--service-cluster-ip-range`; kubeadm's default.
    public var serviceClusterIPRange = CIDR(base: 10 << 24 | 96 << 16, prefix: 12)
    /// `--service-node-port-range`.
    public var serviceNodePortRange: ClosedRange<Int32> = 30000...32767
    /// The key that service account tokens are signed with; one for all servers of a cluster.
    public var serviceAccountKey: UInt64 = 0
    /// `--encryption-provider-config`.
    public var encryption: Encryption?
    /// Identifies this run in the server's own Lease. A server without one holds no Lease.
    public var instance: UID?

    public init(name: String, address: String) {
      self.name = name
      self.address = address
    }
  }

  public let configuration: Configuration
  /// The seed of this server's random values.
  let seed: UInt64
  /// Counts the names generated from each `generateName` prefix.
  var drawnNames = DrawnNames()
  /// The managedFields of the last object created, so that equal values can share one copy.
  var lastManagedFields: JSONValue?
  /// When a UID was last generated, and the objects that got a UID at that time.
  var drawnUIDs: (at: Tick, subjects: [UInt64]) = (.zero, [])
  /// The built-in resources, and the custom ones whose definitions this server has seen.
  public internal(set) var registry: ResourceRegistry = ResourceRegistry()
  /// The terminating definitions for which a request of this server is under way.
  var finalizing: [String] = []
  /// Each kind's position in `caches` and `watchers`; -1 until it has a cache.
  var slots: KindTable<Int> = KindTable(repeating: -1)
  var caches = BoxedVector<WatchCache>()
  var watchers: [Watchers] = []
  /// Each open watch's position in `watchers`.
  var watches = PersistentMap<Client, WatchPlace>()
  /// Watches that wait for their cache's first list.
  var parkedWatches: [ParkedWatch] = []

  var calls = LookupTable<UInt64, Call>()
  /// The peak size of `calls` since it was last reallocated.
  var mostCalls = 0
  var callOfClient = PersistentMap<Client, UInt64>()
  /// Writes that etcd did not respond to; see `recognize`.
  var unanswered: [Call] = []
  /// Calls that wait for the caches, in order of arrival.
  var parked: [UInt64] = []
  var scrapes: LookupTable<UInt64, Scrape> = LookupTable()
  var nextCall: UInt64 = 1
  /// Two timeout queues: one for the full `--request-timeout`, one for the shorter `writeTimeout`.
  var deadlines = [DeadlineQueue(), DeadlineQueue()]

  /// The purpose of each pending etcd request.
  var asked = LookupTable<UInt64, EtcdRequestPurpose>()
  /// The etcd watches that feed the caches. They are long-lived, so they have a separate table.
  var feeds = LookupTable<UInt64, EtcdRequestPurpose>()
  /// The requests that wait for etcd to accept a connection.
  var unsent: [(request: EtcdRequest, purpose: EtcdRequestPurpose)] = []
  var nextEtcdRequestID: UInt64 = 1
  var isProgressArmed = false

  var eventLease = EventLease()
  var compactor = Compactor()
  /// The result of its own health checks. Set before a request for them.
  public var healthReply: APIStatus?
  /// The result of probing each component, empty if healthy. Set before a ComponentStatus request.
  public var componentErrors: StringMap = StringMap()
  var masterLease = MasterLease()
  var identity: IdentityLease = IdentityLease()
  var policy: PolicyState = PolicyState()
  var quotaQueue: QuotaQueue = QuotaQueue()
  /// The non-essential kinds that have had an object, in the order of their first use.
  public var kindsInUse: [ResourceKind] = []
  /// Some server of the cluster has had keys, so values from etcd have to be opened.
  public var mayBeEncrypted: Bool = false
  /// The objects that are not stored with the first provider, which even an unchanged update rewrites.
  var staleValues: LookupSet<ObjectReference> = LookupSet()
  /// Set only in a copy of the world that replays one request.
  package internal(set) var audit: RequestAudit?

  /// Recently deleted objects, shared between servers. Only set during a step; see `exchange`.
  var recent = RecentObjects()

  /// The requests in flight, excluding watches.
  public internal(set) var readsInFlight = 0
  public internal(set) var writesInFlight = 0
  /// Requests answered, and those refused with 429, since the start.
  public internal(set) var answered = 0
  public internal(set) var rejected = 0
  /// `/readyz`: true once the system namespaces exist.
  public internal(set) var isReady = false

  /// Calls with the same timeout, in order of arrival. It holds thousands and every call appends to
  /// it, so it is a persistent log that copies of the world mostly share.
  struct DeadlineQueue: Sendable {
    var calls = PersistentLog<(call: UInt64, at: Tick)>()
    var isArmed = false
  }

  struct WatchPlace: Sendable {
    var kind: ResourceKind
    var slot: Int
  }

  struct ParkedWatch: Sendable {
    var client: Client
    var request: APIRequest
    var cause: TraceID
    /// Set for a request of any verb that waits for the RBAC caches.
    var authorizationDeadline: Tick?
  }

  /// The purpose of an etcd request.
  enum EtcdRequestPurpose: Sendable {
    case call(UInt64)
    case list(ResourceKind, revision: Int64)
    case watch(ResourceKind)
    case defaults(ResourceKind)
    case quota
    case eventLease
    case compactor
    case masterLease
  }

  enum TimerTag {
    static let deadline: UInt8 = 1
    static let second: UInt8 = 2
    static let progress: UInt8 = 3
    static let compactor: UInt8 = 4
    static let masterLease: UInt8 = 5
    static let feed: UInt8 = 6
    static let retry: UInt8 = 7
    static let freshness: UInt8 = 8
    static let scrape: UInt8 = 20
    static let identity: UInt8 = 30
    static let shutdown: UInt8 = 31
  }

  public init(_ configuration: Configuration, seed: UInt64) {
    self.configuration = configuration
    self.seed = seed
    forgetAll()
  }

  /// Swaps `recent` with `other`. The cluster uses this to lend one instance to each server in
  /// turn.
  public mutating func exchange(_ other: inout RecentObjects) { swap(&recent, &other) }

  /// Saves memory by sharing equal cache contents with another server. The contents do not change.
  public mutating func share(with other: APIServer) {
    for index in caches.indices {
      let theirs: Int = other.slots[caches[index].kind]
      if theirs >= 0 { caches[index].share(with: other.caches[theirs]) }
    }
  }

  /// The cached objects of a kind, by etcd key.
  public func objects(_ kind: ResourceKind) -> PersistentMap<Key, APIObject> { cache(kind).objects }

  /// Frees the capacity of empty tables. Call it before making a long-lived copy.
  public mutating func releaseCapacity() {
    calls.releaseCapacity()
    asked.releaseCapacity()
  }

  /// Handles one event. This is the server's only entry point.
  public mutating func step(_ event: Event, at time: HostTime, into effects: inout Effects) {
    if case .started = event { start(time, into: &effects) }
    if policy.kindsSeen < kindsInUse.count { startPolicyCaches(into: &effects) }
    switch event {
    case .started: break
    case .terminate: beginShutdown(into: &effects)
    case .request(let connection, let id, let request):
      let client = Client(connection: connection, request: id)
      accept(client, request, time, into: &effects)
    case .cancel(let connection, let id):
      drop(Client(connection: connection, request: id))
    case .connectionClosed(let connection): drop(connection: connection)
    case .etcdResponse(let id, let response): respond(id, opened(response), time, into: &effects)
    case .etcdWatch(let response): received(opened(response), time, into: &effects)
    case .etcdWatchCanceled(let id, let error):
      guard case .watch(let kind) = feeds.removeValue(forKey: id) else { return }
      feedEnded(kind, error, into: &effects)
    case .kubeletResponse(let id, let node, let response):
      kubeletAnswered(id, node: node, response, time, into: &effects)
    case .etcdDisconnected(let loss): disconnected(loss, time, into: &effects)
    case .etcdRefused(let id, let request): refused(id, request, time, into: &effects)
    case .timer(let timer): fire(timer, time, into: &effects)
    }
  }

  private mutating func respond(
    _ id: UInt64, _ response: EtcdResponse, _ time: HostTime, into effects: inout Effects
  ) {
    // The request stays pending while the watch is open.
    if case .watchCreated = response {
      if case .watch(let kind)? = feeds[id] { caches[slots[kind]].isWatching = true }
      return
    }
    guard let purpose = asked.removeValue(forKey: id) ?? feeds.removeValue(forKey: id) else {
      return
    }
    if case .failure(let error) = response {
      answered(purpose, .failure(error), time, into: &effects)
    } else {
      answered(purpose, .success(response), time, into: &effects)
    }
  }

  /// Starts with empty memory. Request IDs keep counting, so a late response matches no new
  /// request.
  private mutating func start(_ time: HostTime, into effects: inout Effects) {
    forgetAll()
    for kind in ResourceKind.essential where WatchCache.isKept(kind) {
      listFeed(kind, into: &effects)
    }
    effects.arm(TimerID(tag: TimerTag.second), after: .seconds(1))
    effects.arm(TimerID(tag: TimerTag.compactor), after: configuration.compactionInterval)
  }

  private mutating func forgetAll() {
    registry = ResourceRegistry()
    finalizing = []
    slots = KindTable(repeating: -1)
    caches = BoxedVector()
    watchers = []
    for kind in ResourceKind.essential { addCache(kind) }
    watches = PersistentMap()
    parkedWatches = []
    calls = LookupTable()
    scrapes = LookupTable()
    unanswered = []
    callOfClient = PersistentMap()
    parked = []
    deadlines = [DeadlineQueue(), DeadlineQueue()]
    asked = LookupTable()
    feeds = LookupTable()
    unsent = []
    isProgressArmed = false
    eventLease = EventLease()
    compactor = Compactor()
    masterLease = MasterLease()
    identity = IdentityLease()
    policy = PolicyState()
    quotaQueue = QuotaQueue()
    readsInFlight = 0
    writesInFlight = 0
    isReady = false
  }

  private mutating func fire(_ timer: TimerID, _ time: HostTime, into effects: inout Effects) {
    switch timer.tag {
    case TimerTag.deadline: endOverdue(Int(timer.payload), time, into: &effects)
    case TimerTag.second:
      everySecond(time, into: &effects)
      ensureDefaults(time, into: &effects)
      endUnauthorized(time, into: &effects)
      retryUncounted(time, into: &effects)
      keepCachesCurrent(time, into: &effects)
      redial(time, into: &effects)
    case TimerTag.progress: askProgress(into: &effects)
    case TimerTag.compactor: compact(into: &effects)
    case TimerTag.masterLease: reconcileMasters(time, into: &effects)
    case TimerTag.identity: renewIdentity(time, into: &effects)
    case TimerTag.shutdown: finishShutdown(into: &effects)
    case TimerTag.feed:
      if let kind: ResourceKind = cachedKind(at: Int(timer.payload)) { feed(kind, into: &effects) }
    case TimerTag.scrape: finishScrape(timer.payload, time, into: &effects)
    case TimerTag.retry: retry(timer.payload, time, into: &effects)
    case TimerTag.freshness: endStale(timer.payload, time, into: &effects)
    default: break
    }
  }

  /// Sends a request to etcd and records its purpose.
  @discardableResult
  mutating func ask(
    _ request: EtcdRequest, for purpose: EtcdRequestPurpose, into effects: inout Effects
  ) -> UInt64 {
    let id = nextEtcdRequestID
    nextEtcdRequestID += 1
    if case .watch = purpose { feeds[id] = purpose } else { asked[id] = purpose }
    effects.etcd(id, request)
    return id
  }

  func cache(_ kind: ResourceKind) -> WatchCache {
    let index: Int = slots[kind]
    return index >= 0 ? caches[index] : WatchCache(kind)
  }

  /// Whether every always-cached kind has completed its initial list.
  var areCachesReady: Bool {
    for index in caches.indices where !caches[index].isReady {
      if WatchCache.isKept(caches[index].kind) { return false }
    }
    return true
  }
}
