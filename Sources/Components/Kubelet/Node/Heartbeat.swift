import Basics
import ControllerRuntime
import KubeAPI

/// What keeps a node alive in the eyes of the cluster: its lease and its status, and the requests
/// for them.
struct Heartbeat: Sendable {
  typealias Client = APIClient<KubeletWork.Call>

  /// Requests of heartbeats have numbers of their own.
  static let firstID: RequestID = 1 << 40

  // Five words, as each renewal makes copies of the world hold them anew.

  /// How many requests there were.
  private var requests: UInt32 = 0
  /// Which of them is the call for the lease that is under way, counted from 1; 0 for none.
  private var leaseCall: UInt32 = 0
  private var pending = Client.PendingCalls()
  /// All that a renewal changes of the lease as it is kept; the rest is in `seldom`.
  private var leaseVersion: Int64 = 0
  @PackedTick var leaseRenewedAt: Tick?
  /// What a renewal that goes well leaves as it is: in a box, as all kubelets renew all the time.
  @Shared private var rest: Rest

  private struct Rest: Sendable {
    let terms: Client.Terms
    /// All that the kubelet is beside its heartbeat.
    @Shared var work: KubeletWork
    @PackedBookmark var podsBookmark: Bookmark?
    @PackedBookmark var nodeBookmark: Bookmark?
    @Shared var seldom = Seldom()

    init(_ terms: Client.Terms, _ work: Shared<KubeletWork>) {
      self.terms = terms
      _work = work
    }
  }

  /// Without a limit; its time-out is the renewal interval.
  var client: Client {
    get { Client(rest.terms, nextID: Self.firstID + UInt64(requests), pending: pending) }
    _modify {
      var client = client
      pending = Client.PendingCalls()
      defer {
        let parts = client.parts
        requests = UInt32(truncatingIfNeeded: parts.nextID - Self.firstID)
        pending = parts.pending
      }
      yield &client
    }
  }

  /// Bookmarks of its watches that their informers are not told of yet: they come about as often as
  /// the lease is renewed, and change as little.
  var podsBookmark: Bookmark? {
    get { rest.podsBookmark }
    set { rest.podsBookmark = newValue }
  }
  var nodeBookmark: Bookmark? {
    get { rest.nodeBookmark }
    set { rest.nodeBookmark = newValue }
  }
  var seldom: Seldom {
    _read { yield rest.seldom }
    _modify { yield &rest.seldom }
  }

  struct Seldom: Sendable {
    /// The lease, perhaps as an earlier renewal left it.
    fileprivate var lease: Lease?
    var leaseTry = 0
    var leaseBackoff = Span.milliseconds(100)
    @PackedTick var statusReportedAt: Tick?
    /// Added to the report frequency after a change, so that nodes don't report in step.
    var statusDelay = Span.zero
    var isStatusInFlight = false
    /// The status in which nothing but times had changed when it was last computed with everything
    /// in order: computed again in the same state, nothing has changed again.
    var unchanged: Shared<NodeStatus>?
    /// Since when nothing is to be told, while the next computation is the one for the next report.
    @PackedTick var restingSince: Tick?
    /// Something may have changed meanwhile: the status is computed each 10 s again.
    var isWoken = false
  }

  /// The lease as the API server answered last; the time in it may be that of an earlier renewal.
  var lease: Lease? {
    get {
      guard var lease = seldom.lease else { return nil }
      lease.resourceVersion = leaseVersion
      return lease
    }
    set {
      leaseVersion = newValue?.resourceVersion ?? 0
      if let newValue, let known = seldom.lease, newValue.differsInTimeOnly(from: known) { return }
      if newValue != nil || seldom.lease != nil { seldom.lease = newValue }
    }
  }
  var hasLease: Bool { seldom.lease != nil }

  var leaseCallID: RequestID? {
    get { leaseCall == 0 ? nil : Self.firstID + UInt64(leaseCall - 1) }
    set { leaseCall = newValue.map { UInt32(truncatingIfNeeded: $0 - Self.firstID) + 1 } ?? 0 }
  }

  /// The lease is renewed, and what had gone wrong before is over.
  mutating func renewed(_ lease: Lease?, at now: Tick) {
    self.lease = lease
    leaseRenewedAt = now
    if seldom.leaseTry != 0 { seldom.leaseTry = 0 }
    if seldom.leaseBackoff != .milliseconds(100) { seldom.leaseBackoff = .milliseconds(100) }
  }

  /// In the place of work that is lent out.
  private static let noWork = Shared(
    wrappedValue: KubeletWork(config: KubeletConfig(nodeName: "", seed: 0)))
  /// In the place of a heartbeat that is lent to a step.
  static let none = Shared(wrappedValue: Heartbeat(user: "", work: noWork))

  var work: KubeletWork { _read { yield rest.work } }
  /// The work where it lies, to be looked at.
  var workBox: Shared<KubeletWork> { rest.$work }

  /// Lends out the work, to be changed where it lies.
  mutating func takeWork() -> Shared<KubeletWork> {
    var taken = Self.noWork
    swap(&taken, &rest.$work)
    return taken
  }

  mutating func putBack(_ work: Shared<KubeletWork>) { rest.$work = work }

  init(user: String, work: Shared<KubeletWork>) {
    let client = Client(
      user: user, qps: 0, burst: 0, timerTag: KubeletWork.Timer.heartbeat, firstID: Self.firstID)
    _rest = Shared(wrappedValue: Rest(client.parts.terms, work))
  }
}

extension Step {
  /// The heartbeats' client, and where what it does goes.
  mutating func heartbeatClient<Result>(
    _ body: (inout APIClient<KubeletWork.Call>, inout Effects) -> Result
  ) -> Result {
    var effects = Effects()
    swap(&effects, &self.effects)
    defer { swap(&effects, &self.effects) }
    return body(&heartbeat.client, &effects)
  }

  @discardableResult
  mutating func call(_ request: APIRequest, tag: KubeletWork.Call) -> RequestID {
    let now = now
    return heartbeatClient { $0.call(request, tag: tag, now: now, into: &$1) }
  }
}

extension Step {
  /// Handles what moves the heartbeat on and leaves all else as it is: a renewal, its answer, its
  /// time-out after the answer, the computation of a status that stays the same, a bookmark. False,
  /// and nothing is done, where it may be more than that.
  ///
  /// `work` is looked at where it lies, field by field: a method called on it would be handed a copy.
  mutating func keepsBeating(_ event: KubeletEvent, _ work: UnsafePointer<KubeletWork>) -> Bool {
    guard case .client(let event) = event else { return false }
    let config = work.pointee.$config
    switch event {
    case .timer(let timer):
      switch timer.tag {
      case KubeletWork.Timer.lease:
        guard heartbeat.leaseCallID == nil, heartbeat.hasLease else { return false }
        if heartbeat.seldom.leaseTry != 0 { heartbeat.seldom.leaseTry = 0 }
        renewLease(config, of: work.pointee.node.object)
        armLease(config)
        return true
      case KubeletWork.Timer.heartbeat:
        return timer.payload != 0 && heartbeat.client.watch(timer.payload) == nil
      case KubeletWork.Timer.nodeStatus:
        guard hasNothingToTell(work), !isStatusOverdue(config, at: now) else { return false }
        restUntilReport(config)
        return true
      default: return false
      }
    case .response(let id, .object(let object)):
      guard id >= Heartbeat.firstID, heartbeat.leaseRenewedAt != nil,
        case .leaseUpdate? = heartbeat.client.watch(id)?.tag
      else { return false }
      _ = heartbeat.client.answered(id)
      heartbeat.leaseCallID = nil
      renewed(object)
      return true
    case .watch(let id, let events):
      guard let bookmark = Bookmark(events, at: now) else { return false }
      switch work.pointee.$client.wrappedValue.watch(id)?.tag {
      case .pods?: heartbeat.podsBookmark = bookmark
      case .node?: heartbeat.nodeBookmark = bookmark
      default: break
      }
      return true
    default: return false
    }
  }
}

extension RuntimeState {
  /// Nothing that a node's status is computed from is about to change.
  var isSettled: Bool { hasStatus && lostAt == nil && isNetworkReady && !imagesChanged }
}

extension KubeletWork {
  /// Hands bookmarks over to their informers.
  mutating func takeBookmarks(_ heartbeat: inout Heartbeat) {
    guard heartbeat.podsBookmark != nil || heartbeat.nodeBookmark != nil else { return }
    pods.take(heartbeat.podsBookmark)
    nodes.take(heartbeat.nodeBookmark)
    heartbeat.podsBookmark = nil
    heartbeat.nodeBookmark = nil
  }
}
