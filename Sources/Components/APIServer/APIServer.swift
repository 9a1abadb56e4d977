import Basics
import Etcd
import KubeAPI
import MVCC
import PersistentCollections

/// A kube-apiserver: the only client of etcd, and the one door to the cluster's objects.
///
/// Stateless apart from caches: a request becomes a `Call` that goes on with each answer of etcd,
/// and many run interleaved.
public struct APIServer: Sendable {
  /// The flags a server is started with.
  public struct Configuration: Sendable {
    /// The server's name, that of its host: `master-1`.
    public var name: String
    /// `--advertise-address`.
    public var address: String
    /// `--secure-port`.
    public var port: Int32 = 6443
    /// `--max-requests-inflight`.
    public var maxRequestsInflight = 400
    /// `--max-mutating-requests-inflight`.
    public var maxMutatingRequestsInflight = 200
    /// `--request-timeout`.
    public var requestTimeout = Span.seconds(60)
    /// `--min-request-timeout`: a watch lives between this and twice this.
    public var minRequestTimeout = Span.seconds(1800)
    /// `--etcd-compaction-interval`.
    public var compactionInterval = Span.minutes(5)
    /// `--default-not-ready-toleration-seconds` and `--default-unreachable-toleration-seconds`.
    public var notReadyTolerationSeconds: Int64 = 300
    public var unreachableTolerationSeconds: Int64 = 300
    /// `--event-ttl`.
    public var eventTTL = Span.hours(1)
    /// `--service-cluster-ip-range`; kubeadm's default.
    public var serviceClusterIPRange = IPv4Range(base: 10 << 24 | 96 << 16, prefixLength: 12)
    /// `--service-node-port-range`.
    public var serviceNodePortRange: ClosedRange<Int32> = 30000...32767
    /// The key that service account tokens are signed with; one for all servers of a cluster.
    public var serviceAccountKey: UInt64 = 0

    public init(name: String, address: String) {
      self.name = name
      self.address = address
    }
  }

  public let configuration: Configuration
  /// What this server's luck is drawn from.
  let seed: UInt64
  /// How many names were drawn from each prefix, by a digest of kind, namespace and prefix.
  var drawnNames = DrawnNames()
  /// Those of the last object created. Objects that are created alike share one copy.
  var lastManagedFields: JSONValue?
  /// What identities were drawn for at the last moment at which there were any.
  var drawnUIDs: (at: Tick, subjects: [UInt64]) = (.zero, [])
  /// The built-in resources, and the custom ones whose definitions this server has seen.
  public internal(set) var registry: ResourceRegistry = ResourceRegistry()
  /// The terminating definitions for which a request of this server is under way.
  var finalizing: [String] = []
  /// Each kind's position in `caches` and `watchers`; -1 until it has a cache.
  var slots: KindTable<Int> = KindTable(repeating: -1)
  var caches = BoxedVector<WatchCache>()
  var watchers: [Watchers] = []
  /// Where each open watch is.
  var watches = PersistentMap<Client, WatchPlace>()
  /// Watches that wait for their cache's first list.
  var parkedWatches: [ParkedWatch] = []

  var calls = LookupTable<UInt64, Call>()
  /// The most calls at a time since the table was made.
  var mostCalls = 0
  var callOfClient = PersistentMap<Client, UInt64>()
  /// Writes that etcd gave no answer to; see `recognize`.
  var unanswered: [Call] = []
  /// Calls that wait for the caches, in order of arrival.
  var parked: [UInt64] = []
  var scrapes: LookupTable<UInt64, Scrape> = LookupTable()
  var nextCall: UInt64 = 1
  /// What has the whole of `--request-timeout`, and writes, which have less.
  var deadlines = [DeadlineQueue(), DeadlineQueue()]

  /// What the open requests to etcd are for.
  var asked = LookupTable<UInt64, Asked>()
  /// The same of the watches that feed the caches: apart, as they stay while the others come and go.
  var feeds = LookupTable<UInt64, Asked>()
  var nextAsked: UInt64 = 1
  var isProgressArmed = false

  var eventLease = EventLease()
  var compactor = Compactor()
  /// The result of probing each component, empty if healthy. Set before a ComponentStatus request.
  public var componentErrors: StringMap = StringMap()
  var masterLease = MasterLease()
  var policy: PolicyState = PolicyState()
  var quotaQueue: QuotaQueue = QuotaQueue()
  /// The non-essential kinds that have had an object, in the order of their first use.
  public var kindsInUse: [ResourceKind] = []
  /// Set only in a copy of the world that replays one request.
  package internal(set) var audit: RequestAudit?

  /// What other servers were told of last, lent for the length of a step; see `exchange`.
  var recent = RecentObjects()

  /// Requests in flight now, watches aside.
  public internal(set) var readsInFlight = 0
  public internal(set) var writesInFlight = 0
  /// Requests answered, and those refused with 429, since the start.
  public internal(set) var answered = 0
  public internal(set) var rejected = 0
  /// True once the system namespaces are there: `/readyz`.
  public internal(set) var isReady = false

  /// Calls in order of arrival, each as long before its time-out. Thousands are in it at any time,
  /// and each call adds one: a log, of which copies of the world share all but the ends.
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

  /// What a request to etcd is for.
  enum Asked: Sendable {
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
  }

  /// - Parameter seed: what its luck is drawn from.
  public init(_ configuration: Configuration, seed: UInt64) {
    self.configuration = configuration
    self.seed = seed
    forgetAll()
  }

  /// Swaps the objects that can be shared for others: a cluster lends them to one server after the
  /// other.
  public mutating func exchange(_ other: inout RecentObjects) { swap(&recent, &other) }

  /// Takes over the storage of another server's caches wherever they hold the same: what this one
  /// holds does not change.
  public mutating func share(with other: APIServer) {
    for index in caches.indices {
      let theirs: Int = other.slots[caches[index].kind]
      if theirs >= 0 { caches[index].share(with: other.caches[theirs]) }
    }
  }

  /// What the cache of a kind holds, by the keys of etcd.
  public func objects(_ kind: ResourceKind) -> PersistentMap<Key, APIObject> { cache(kind).objects }

  /// Gives back the room of tables that hold nothing, before a copy is made that is to last.
  public mutating func releaseCapacity() {
    calls.releaseCapacity()
    asked.releaseCapacity()
  }

  /// The one door.
  public mutating func step(_ event: Event, at time: HostTime, into effects: inout Effects) {
    if case .started = event { start(time, into: &effects) }
    if policy.kindsSeen < kindsInUse.count { startPolicyCaches(into: &effects) }
    switch event {
    case .started: break
    case .request(let connection, let id, let request):
      let client = Client(connection: connection, request: id)
      accept(client, request, time, into: &effects)
    case .cancel(let connection, let id):
      drop(Client(connection: connection, request: id))
    case .connectionClosed(let connection): drop(connection: connection)
    case .etcdResponse(let id, let response): respond(id, response, time, into: &effects)
    case .etcdWatch(let response): received(response, time, into: &effects)
    case .etcdWatchCanceled(let id, let error):
      guard case .watch(let kind) = feeds.removeValue(forKey: id) else { return }
      feedEnded(kind, error, into: &effects)
    case .kubeletResponse(let id, let node, let response):
      kubeletAnswered(id, node: node, response, time, into: &effects)
    case .etcdDisconnected: disconnected(time, into: &effects)
    case .timer(let timer): fire(timer, time, into: &effects)
    }
  }

  private mutating func respond(
    _ id: UInt64, _ response: EtcdResponse, _ time: HostTime, into effects: inout Effects
  ) {
    // An open watch keeps its number.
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

  /// A new process: memory is empty, the number sequences go on so that no late answer fits.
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
    isProgressArmed = false
    eventLease = EventLease()
    compactor = Compactor()
    masterLease = MasterLease()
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
    case TimerTag.progress: askProgress(into: &effects)
    case TimerTag.compactor: compact(into: &effects)
    case TimerTag.masterLease: reconcileMasters(time, into: &effects)
    case TimerTag.feed:
      if let kind: ResourceKind = cachedKind(at: Int(timer.payload)) { feed(kind, into: &effects) }
    case TimerTag.scrape: finishScrape(timer.payload, time, into: &effects)
    case TimerTag.retry: retry(timer.payload, time, into: &effects)
    case TimerTag.freshness: endStale(timer.payload, time, into: &effects)
    default: break
    }
  }

  /// Asks etcd, and remembers what for.
  @discardableResult
  mutating func ask(
    _ request: EtcdRequest, for purpose: Asked, into effects: inout Effects
  ) -> UInt64 {
    let id = nextAsked
    nextAsked += 1
    if case .watch = purpose { feeds[id] = purpose } else { asked[id] = purpose }
    effects.etcd(id, request)
    return id
  }

  func cache(_ kind: ResourceKind) -> WatchCache {
    let index: Int = slots[kind]
    return index >= 0 ? caches[index] : WatchCache(kind)
  }

  /// Every kind that is held in memory has had its first list.
  var areCachesReady: Bool {
    for index in caches.indices where !caches[index].isReady {
      if WatchCache.isKept(caches[index].kind) { return false }
    }
    return true
  }
}
