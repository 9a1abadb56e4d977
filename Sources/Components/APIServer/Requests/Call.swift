import Basics
import KubeAPI
import MVCC

/// A request in progress: a small state machine that advances with each etcd response.
struct Call: Sendable {
  /// The recipient of the response.
  enum Requester: Sendable {
    case client(APIServer.Client)
    /// The server itself, over its loopback client.
    case own(OwnTask)
    /// A `deletecollection` that this deletion is part of.
    case collection(UInt64)
    /// The eviction that this update of a disruption budget is part of.
    case eviction(UInt64)
    /// The requester has given up, but the transaction in flight may still commit.
    case nobody
  }

  enum Stage: Sendable, Equatable {
    /// Waits for the caches that it needs to complete their initial lists.
    case parked
    /// GET: reads the object from etcd.
    case getting
    /// LIST: reads etcd's current revision.
    case askingRevision
    /// LIST: the cache has not reached the revision yet.
    case awaitingRevision(Int64)
    /// LIST: reads a page from etcd.
    case paging
    /// A write reads the object's current state from etcd.
    case reading
    /// A write needs an object that the caches don't have.
    case lookingUp(ResourceKind, ObjectKey)
    /// A write waits until its quotas are charged.
    case awaitingQuota
    /// An Event waits for the etcd lease that implements its TTL.
    case awaitingLease
    /// The transaction is in flight.
    case committing
    /// A `deletecollection` waits for its deletions.
    case collecting
    /// Logs, exec and metrics wait for kubelets.
    case askingKubelets
    /// An eviction reads the disruption budgets, then updates the one that covers its pod.
    case readingBudgets, chargingBudget
  }

  let id: UInt64
  var requester: Requester
  /// Boxed, because a call is copied at every stage and the request is its largest field.
  @Shared var request: APIRequest
  let cause: TraceID
  /// When the call times out with a 504.
  let deadline: Tick
  var stage = Stage.parked
  /// Nil for a trusted component.
  var authorization: AccessDecision?

  /// The latest known state of the object being written.
  var current: APIObject?
  /// True if `current` (or its absence) was read from etcd rather than from the cache.
  var isCurrentFresh = false
  /// The number of transaction attempts.
  var attempts = 0
  /// The transaction that the call is trying to commit.
  var proposal: Proposal?
  /// The latest attempt's warnings, which are sent with the response.
  var warnings: [String] = []
  var admissionWarnings: [String] = []
  /// The quotas that already count this write.
  var paidQuotas: [String] = []
  /// Objects read directly from etcd, bypassing the caches; nil for one that does not exist.
  var lookedUp: [(ObjectReference, APIObject?)] = []
  var lookups = 0
  /// The revision of a paginated list, and the key to continue after.
  var page: ContinueToken?

  /// For `deletecollection`: the objects still to delete (in reverse order), and those deleted.
  var remaining: [ObjectKey] = []
  var deleted: [APIObject] = []
  var clearance: EvictionClearance?

  var reference: ObjectReference { ObjectReference(request.kind, request.key) }
  var isMutating: Bool { request.isMutating }
  /// Whether the requester has given up.
  var isOrphan: Bool {
    if case .nobody = requester { return true }
    return false
  }
  /// The object's name in admission errors, at which point a generated name is not known yet
  /// (apiserver/pkg/admission/errors.go, extractResourceName).
  var nameInAdmission: String {
    if !request.name.isEmpty { return request.name }
    guard case .object(let body) = request.body else { return "Unknown" }
    let given = [body.metadata.name, body.metadata.generateName]
    return given.first { !$0.isEmpty } ?? "Unknown"
  }
  /// How the trace labels this update.
  var change: Note.Write {
    guard case .patch(let patch) = request.body else { return .updated }
    return patch.format == .apply ? .applied : .patched
  }
}

/// The result of one write attempt.
enum Outcome: Sendable {
  case propose(Proposal)
  /// The write would change nothing, so the server responds with this object.
  case unchanged(APIObject)
  case refuse(APIStatus)
  /// A cache that admission needs is still being filled.
  case awaitCaches
  /// The response is not an object.
  case answer(APIResponse)
  /// The write depends on an object that is not cached and must be looked up in etcd.
  case lookUp(ResourceKind, ObjectKey)
}

/// A transaction on one object.
struct Proposal: Sendable {
  enum Action: Sendable { case create, replace, remove }
  var action: Action
  /// The object to write, or the last state of the object to remove.
  var object: APIObject
  /// The revision the object must still have; 0 for a creation.
  var expected: Int64
  /// Keys to create in the same transaction, for cluster IPs and node ports. None may exist yet.
  var claims: [Claim] = []
  /// Keys to delete in the same transaction.
  var releases: [Key] = []
  /// How the trace labels the write: `created`, `updated`, `bound`, …
  var change: Note.Write
  /// Whether a second transaction removes the object. A deletion with a zero grace period first
  /// writes that to the object's metadata (registry/generic, store.go).
  var isRemovedNext = false
  /// Whether the write changes only the heartbeat times or images in a node's status.
  var isHeartbeat = false

  struct Claim: Sendable {
    var key: Key
    var value: Blob
    /// Whether the server picked the value at random. If so, it picks another on a conflict.
    var isDrawn: Bool
    /// The error to return if the client requested this value and it is taken.
    var refusal: APIStatus
  }
}
