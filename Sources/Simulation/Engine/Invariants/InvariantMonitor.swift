import Basics
import Etcd
import KubeAPI
import MVCC
import PersistentCollections

/// Observes the world from outside its components and keeps the first violation of each rule.
///
/// It sees every step of every etcd member, every store change when the first member applies it,
/// and every batch of watch events that an API server sends. A violation means that the simulator
/// has a bug. The monitor reports the rule, the time and the evidence.
public struct InvariantMonitor: Sendable {
  public enum Rule: String, Sendable, CaseIterable {
    case oneLeaderPerTerm = "at most one leader a term"
    case logsMatch = "committed logs match"
    case votesKept = "a vote given is kept"
    case acknowledgedWritesSurvive = "no acknowledged write lost"
    case revisionsGrow = "revisions only grow"
    case watchesComplete = "watches without gap or repeat"
    case podsBoundOnce = "a pod bound at most once"
    case nodesNotOvercommitted = "no node overcommitted"
    case objectsWrittenByAPIServers = "every object written by an API server"
    case quotasKept = "no quota exceeded"
    case volumesOnOneNode = "a ReadWriteOnce volume on one node"
    case evictionsWithinBudget = "no eviction past a budget"
    case onePodPerOrdinal = "one pod per StatefulSet ordinal unless forced"
    case timersBounded = "no timer pending more than 64 times"
    case statusesStored = "a pod's stored status is its kubelet's"
    case deletedPodsGo = "a deleted pod without finalizers goes"

    /// Whether the rule holds only while all members have the same data.
    var needsOneStore: Bool {
      ![.oneLeaderPerTerm, .logsMatch, .votesKept, .revisionsGrow, .timersBounded].contains(self)
    }

    /// The rule's index in `allCases`.
    var place: Int {
      switch self {
      case .oneLeaderPerTerm: 0
      case .logsMatch: 1
      case .votesKept: 2
      case .acknowledgedWritesSurvive: 3
      case .revisionsGrow: 4
      case .watchesComplete: 5
      case .podsBoundOnce: 6
      case .nodesNotOvercommitted: 7
      case .objectsWrittenByAPIServers: 8
      // The others are checked only in clusters that use their kinds.
      default: Self.allCases.firstIndex(of: self) ?? 0
      }
    }
  }

  public struct Violation: Sendable, Equatable {
    public let rule: Rule
    public let at: Tick
    public let evidence: String
  }

  public private(set) var violations: [Violation] = []
  /// A component has run without leader election, so its copies may have clashed.
  var hasRivalCopies: Bool = false
  /// How many times each rule was checked. A rule that was never checked proves nothing.
  public private(set) var checks = [Int](repeating: 0, count: Rule.allCases.count)

  /// The number of deliveries at which the pending timers are counted next.
  var nextTimerCheck: UInt64 = 0

  // Raft
  var leaders = PersistentMap<UInt64, Int>()
  /// The terms of committed entries, by index. By Raft's log matching property, term and index
  /// identify an entry. 32 bits are enough, because an election takes about a second.
  var log = PersistentLog<UInt32>(startIndex: 1)
  var checkedCommit: [UInt64] = []
  var acknowledged: (index: UInt64, revision: Int64) = (0, 0)
  /// The last vote that each member sent to a candidate.
  var votes: [(term: UInt64, candidate: UInt64)] = []

  // The store
  /// The user has restored the members from different snapshots.
  var hasDivergedStores: Bool = false
  var revisions: [Int64] = []
  var incarnations: [UInt32] = []
  public private(set) var appliedRevision: Int64 = 1
  private(set) var kindRevisions: KindTable<PersistentLog<UInt32>>
  /// The base of the revisions in `kindRevisions`, which are stored as 32-bit offsets.
  private(set) var firstRevision: Int64 = 0
  var attachments: AttachmentLedger = AttachmentLedger()
  var evictions: EvictionLedger = EvictionLedger()
  /// The highest revision before a restore. Revision numbers up to it may be used twice.
  private(set) var reused: Int64 = 0
  private var nodes = PersistentMap<String, NodeCharge>()
  /// Pods that got their node without the scheduler. It is for the kubelet to reject them if they
  /// do not fit, so they are not charged.
  private var pinned = PersistentMap<ObjectKey, Bool>()
  /// The key ranges that the user wrote directly to etcd. The object rules skip them.
  public private(set) var interventions: [KeyRange] = []

  var ordinals: OrdinalLedger = OrdinalLedger()
  var quotas: QuotaLedger = QuotaLedger()
  var podSuspects: PodSuspects = PodSuspects()

  struct NodeCharge: Sendable {
    var cpuMilli: Int64 = 0
    var memory: Int64 = 0
    var pods = 0
    var allocatable: ResourceList?
    /// The scheduler may have filled the node by its earlier, larger size.
    var hasShrunk: Bool = false

    mutating func resize(to new: ResourceList?) {
      defer { allocatable = new }
      guard let old = allocatable, let new else { return }
      let hasFewerSlots = (new["pods"]?.value ?? .max) < (old["pods"]?.value ?? 0)
      if hasFewerSlots || new.cpuMilli < old.cpuMilli || new.memoryBytes < old.memoryBytes {
        hasShrunk = true
      }
    }
  }

  // API watches that cover a whole kind
  struct WatchKey: Comparable, Sendable {
    let connection: ConnectionID
    let request: UInt64

    static func < (a: WatchKey, b: WatchKey) -> Bool {
      (a.connection, a.request) < (b.connection, b.request)
    }
  }
  struct WatchState: Sendable {
    let kind: ResourceKind
    let isWhole: Bool
    /// The last revision sent. Bookmarks are checked but not stored, because thousands of idle
    /// watches get one each minute.
    var sent: Int64
  }
  var watches = PersistentMap<WatchKey, WatchState>()
  /// Each watch's client and API server, stored separately because only a breach needs them.
  var watchers = PersistentMap<WatchKey, String>()

  init() {
    kindRevisions = KindTable(repeating: PersistentLog())
  }

  mutating func prepare(members: Int) {
    checkedCommit = Array(repeating: 0, count: members)
    revisions = Array(repeating: 0, count: members)
    incarnations = Array(repeating: 0, count: members)
    votes = Array(repeating: (0, 0), count: members)
  }

  /// A member of a replaced cluster is at this revision. It may still acknowledge writes.
  mutating func observeReplaced(revision: Int64) { reused = max(reused, revision) }

  mutating func addMember() {
    checkedCommit.append(0)
    revisions.append(0)
    incarnations.append(0)
    votes.append((0, 0))
  }

  /// Removes a member. The indexes of later members decrease by one.
  mutating func removeMember(_ member: Int) {
    checkedCommit.remove(at: member)
    revisions.remove(at: member)
    incarnations.remove(at: member)
    votes.remove(at: member)
    for (term, leader) in leaders where leader >= member {
      leaders[term] = leader == member ? -1 : leader - 1
    }
  }

  /// Resets the monitor after a snapshot restore, which starts a new cluster and history.
  mutating func restored(_ store: Store, index: UInt64, at now: Tick) {
    hasDivergedStores = false
    leaders = PersistentMap()
    log = PersistentLog(startIndex: Int(index) + 1)
    checkedCommit = checkedCommit.map { _ in 0 }
    revisions = revisions.map { _ in 0 }
    votes = votes.map { _ in (0, 0) }
    acknowledged = (0, 0)
    reused = max(reused, appliedRevision)
    appliedRevision = store.revision
    firstRevision = store.revision
    kindRevisions = KindTable(repeating: PersistentLog())
    nodes = PersistentMap()
    pinned = PersistentMap()
    (attachments, evictions) = (AttachmentLedger(), EvictionLedger())
    for kind in [
      ResourceKind.node, .pod, .persistentVolume, .volumeAttachment, .podDisruptionBudget,
    ] {
      let request = RangeRequest(prefix: Key(kind.registryPrefix), serializable: true)
      for kv in (try? store.range(request))?.kvs ?? [] {
        guard let object = StoredObject.object(in: kv.value) else { continue }
        applyVolumeOrBudget(old: nil, new: object, at: now)
        if let node = object.node {
          nodes[node.metadata.name] = NodeCharge(allocatable: node.status.allocatable)
        } else if let pod = object.pod, Self.isCharged(pod) {
          // A snapshot does not say who bound a pod, so only running pods are sure to fit.
          if pod.status.phase != .running { pinned[pod.key] = true }
          charge(pod, sign: 1, at: now)
        }
      }
    }
  }

  mutating func breach(_ rule: Rule, at now: Tick, _ evidence: String) {
    if hasDivergedStores, rule.needsOneStore { return }
    guard !violations.contains(where: { $0.rule == rule }) else { return }
    violations.append(Violation(rule: rule, at: now, evidence: evidence))
  }

  mutating func count(_ rule: Rule) { checks[rule.place] += 1 }

  // MARK: The store

  /// Checks new revisions once, when the first member applies them.
  mutating func apply(_ store: Store, at now: Tick) {
    var position = store.firstPosition(atOrAfter: appliedRevision + 1)
    while position < store.history.endIndex {
      apply(store.history[position], at: now)
      position += 1
    }
    appliedRevision = store.revision
  }

  private mutating func apply(_ event: MVCC.Event, at now: Tick) {
    let old = event.previous.flatMap { StoredObject.object(in: $0.value) }
    let new = event.kv.isTombstone ? nil : StoredObject.object(in: event.kv.value)
    guard let kind = (new ?? old)?.kind else { return }
    let isIntervention = interventions.contains { $0.contains(event.kv.key) }
    // A value that cannot be decoded causes no watch event.
    if new != nil || event.kv.isTombstone {
      kindRevisions[kind].append(UInt32(clamping: event.kv.modRevision - firstRevision))
    }
    if kindRevisions[kind].count > 40_000 {
      let end = kindRevisions[kind].endIndex
      kindRevisions[kind].dropPrefix(before: end - 20_000)
    }
    switch kind {
    case .pod: applyPod(old: old?.pod, new: new?.pod, isIntervention: isIntervention, at: now)
    case .node:
      guard let name = (new ?? old)?.metadata.name else { return }
      // Most Node writes are heartbeats, which change nothing here.
      let allocatable = new?.node?.status.allocatable
      if let known = nodes[name], known.allocatable == allocatable { return }
      nodes[name, default: NodeCharge()].resize(to: allocatable)
    default: if !kind.isEssential { applyVolumeOrBudget(old: old, new: new, at: now) }
    }
  }

  private mutating func applyPod(old: Pod?, new: Pod?, isIntervention: Bool, at now: Tick) {
    if !isIntervention, let old, let new, old.metadata.uid == new.metadata.uid,
      old.spec.nodeName != new.spec.nodeName || old.spec.nodeName.isEmpty
    {
      count(.podsBoundOnce)
      if !old.spec.nodeName.isEmpty {
        breach(
          .podsBoundOnce, at: now,
          "\(new.reference.text) moved from \(old.spec.nodeName) to \(new.spec.nodeName)")
      }
    }
    if !evictions.isEmpty { checkEviction(old: old, new: new, at: now) }
    let isNewlyCharged = new.map(Self.isCharged) ?? false
    let wasCharged = old.map(Self.isCharged) ?? false
    // A direct write may change anything, including the node and the requests.
    if isNewlyCharged != wasCharged || isIntervention {
      if let old, wasCharged { charge(old, sign: -1, at: now) }
      if let new, isNewlyCharged {
        if old == nil || isIntervention { pinned[new.key] = true }
        charge(new, sign: 1, at: now)
      }
    }
    if let old, new == nil, !pinned.isEmpty { pinned[old.key] = nil }
  }

  /// Notes the user's requests that excuse a pod from a rule.
  mutating func observe(userRequest request: APIRequest, in store: Store?) {
    ordinals.observe(userRequest: request)
    guard request.subresource == .binding || request.kind.kind == "Binding" else { return }
    var key: ObjectKey = request.key
    if key.name.isEmpty, case .object(let binding) = request.body { key.name = binding.key.name }
    let path: String = World.storageKey(of: ObjectReference(.pod, key))
    if store?.get(Key(path))?.value.storedObject?.pod?.spec.nodeName == "" { pinned[key] = true }
  }

  private static func isCharged(_ pod: Pod) -> Bool {
    !pod.spec.nodeName.isEmpty && !pod.key.isSystemComponent && !pod.isFinished
  }

  private mutating func charge(_ pod: Pod, sign: Int64, at now: Tick) {
    guard pinned[pod.key] == nil else { return }
    var cpu: Int64 = 0
    var memory: Int64 = 0
    for container in pod.spec.containers {
      cpu += container.resources.requests.cpuMilli
      memory += container.resources.requests.memoryBytes
    }
    let name = pod.spec.nodeName
    var node = nodes[name] ?? NodeCharge()
    node.cpuMilli += sign * cpu
    node.memory += sign * memory
    node.pods += Int(sign)
    nodes[name] = node
    guard sign > 0, !node.hasShrunk, !hasRivalCopies, let allocatable = node.allocatable else {
      return
    }
    count(.nodesNotOvercommitted)
    let podLimit = allocatable["pods"]?.value ?? .max
    if node.cpuMilli > allocatable.cpuMilli || node.memory > allocatable.memoryBytes
      || Int64(node.pods) > podLimit
    {
      breach(
        .nodesNotOvercommitted, at: now,
        "\(pod.reference.text) makes \(name) hold \(node.pods) pods, \(node.cpuMilli)m cpu and "
          + "\(node.memory) bytes of \(allocatable.cpuMilli)m and \(allocatable.memoryBytes)")
    }
  }

  /// Records a write that the user sent directly to etcd. This is allowed, but the rules about
  /// objects under `/registry` skip the written keys from then on.
  mutating func observeIntervention(_ request: EtcdRequest) {
    for range in request.writtenRanges where range.overlaps(KeyRange(prefix: StoredObject.registry))
    {
      if interventions.contains(range) { continue }
      // With too many ranges, exempt the whole registry.
      if interventions.count < 64 {
        interventions.append(range)
      } else {
        interventions = [KeyRange(prefix: StoredObject.registry)]
      }
    }
  }

  /// A write reached an etcd member from a process of this role.
  mutating func observeWrite(from role: Process.Role, at now: Tick) {
    count(.objectsWrittenByAPIServers)
    if role != .apiServer {
      breach(.objectsWrittenByAPIServers, at: now, "\(role.name) wrote to etcd")
    }
  }
}
