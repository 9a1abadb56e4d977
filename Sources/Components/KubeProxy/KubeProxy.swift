import Basics
import ControllerRuntime
import KubeAPI

/// kube-proxy on one node, in iptables mode: turns services and endpoint slices into rules.
///
/// Syncs are at least 1 s apart, and each rewrites only the services that changed; everything is
/// rewritten once an hour. The rules live in the kernel, so they survive an outage of the control
/// plane or of this process. Not modelled: topology hints and zones, session affinity, source
/// ranges, health-check node ports.
///
/// An idle proxy receives only watch bookmarks. The rest of its state is boxed separately from
/// them, so that copies of the world can keep sharing it.
public struct KubeProxy: Sendable {
  public struct Config: Sendable {
    public var nodeName: String
    public var seed: UInt64
    public var minSyncPeriod = Span.seconds(1)
    public var fullSyncPeriod = Span.hours(1)
    public var clientQPS = 5
    public var clientBurst = 10
    /// It changes its rules only when `turnTimer` says so.
    public var takesTurns: Bool = false
    public init(nodeName: String, seed: UInt64) {
      self.nodeName = nodeName
      self.seed = seed
    }

  }

  struct Bookmarks: Sendable {
    @PackedBookmark var services: Bookmark?
    @PackedBookmark var slices: Bookmark?
  }

  private struct State: Sendable {
    var bookmarks = Bookmarks()
    @Shared var work: KubeProxyWork
  }

  @Shared private var state: State

  var bookmarks: Bookmarks { state.bookmarks }
  var work: KubeProxyWork { _read { yield state.work } }

  /// `rules` are the rules that the previous process left in the kernel.
  public init(config: Config, rules: RuleTable? = nil) {
    state = State(work: KubeProxyWork(config: config, rules: rules))
  }

  /// Handles one event.
  public mutating func step(_ event: ClientEvent, at time: HostTime, into effects: inout Effects) {
    if case .watch(let id, let events) = event,
      let bookmark = Bookmark(events, at: time.monotonic)
    {
      switch state.$work.withPointer({ $0.pointee.$client.wrappedValue.watch(id)?.tag }) {
      case .services?: state.bookmarks.services = bookmark
      case .slices?: state.bookmarks.slices = bookmark
      case .event?, nil: break
      }
      return
    }
    if bookmarks.services != nil || bookmarks.slices != nil {
      let bookmarks = bookmarks
      state.work.take(bookmarks)
      state.bookmarks = Bookmarks()
    }
    state.work.step(event, at: time, into: &effects)
  }

  /// Makes it carry out the sync that it has held back.
  public static let turnTimer: TimerID = TimerID(tag: KubeProxyWork.Timer.turn)

  public var awaitsTurn: Bool { work.awaitsTurn }
  /// Whether it has heard of a change that its rules do not have yet.
  public var isBehind: Bool { work.awaitsTurn || work.isSyncArmed }

  public var config: Config { work.config }
  /// The node's rules as of the last sync. They outlive the process: pass them to the next one.
  public var rules: RuleTable { work.rules }

  /// Picks the backend for a new connection from this node to `frontend`; see `RuleTable.route`.
  public func route(
    to frontend: Frontend, isNodeAddress: Bool = false, using prng: inout PRNG
  ) -> Backend? {
    work.route(to: frontend, isNodeAddress: isNodeAddress, using: &prng)
  }

  /// A snapshot of the proxy for the dashboard.
  public func view(at now: Tick) -> KubeProxyView { work.view(at: now) }

  /// Describes a pending timer; nil if the proxy will ignore it when it fires.
  public func purpose(of timer: TimerID) -> Deadline? { work.purpose(of: timer) }

  /// The topic of a routine timer that every proxy always has pending; nil for any other timer.
  public static func standingTopic(of timer: TimerID) -> Deadline.Topic? {
    timer.tag == KubeProxyWork.Timer.fullSync ? .sync : nil
  }

  /// The informer cache's entry for an object; nil if the proxy does not watch its kind.
  public func cached(_ reference: ObjectReference) -> CachedObject? {
    work.services.cached(reference)?.after(bookmarks.services)
      ?? work.slices.cached(reference)?.after(bookmarks.slices)
  }
}

extension KubeProxy: Digestible {
  public func digest(into digest: inout Digest) {
    var work = work
    work.take(bookmarks)
    work.digest(into: &digest)
  }
}
