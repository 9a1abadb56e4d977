import Basics
import ControllerRuntime
import KubeAPI

/// The kubelet of one node. It registers the node, renews its lease, updates its status, runs its
/// pods through the container runtime and reports their status.
///
/// An idle kubelet costs one lease timer every 10 s. Four polling loops of the real kubelet are
/// event-driven here, with the same results and timing:
/// - Node status, computed every 10 s: computations that cannot find a change are skipped.
/// - The generic PLEG's relist, every second: the runtime reports changes for the next relist.
/// - The runtime status check, every 5 s: polling starts only when the runtime stops responding.
/// - The pod resync, every 60 to 90 s: omitted, because no change goes unnoticed in this model.
///
/// In an idle cluster only heartbeats change. The rest of the state is boxed separately from the
/// heartbeat, so that copies of the world can keep sharing it.
public struct Kubelet: Sendable {
  @Shared var heartbeat: Heartbeat
  var work: KubeletWork { _read { yield heartbeat.work } }

  public init(config: KubeletConfig) {
    heartbeat = Heartbeat(
      user: "system:node:" + config.nodeName,
      work: Shared(wrappedValue: KubeletWork(config: config)))
  }

  /// Handles one event, and appends the calls for the container runtime to `runtime`, in order.
  /// Returns false if only the heartbeat changed.
  @discardableResult
  public mutating func step(
    _ event: KubeletEvent, at time: HostTime, into effects: inout Effects,
    runtime: inout [CRIRequest]
  ) -> Bool {
    // The heartbeat and the buffers are moved into the step, not copied.
    var step = Step(time: time, heartbeat: $heartbeat)
    $heartbeat = Heartbeat.none
    swap(&step.effects, &effects)
    swap(&step.runtime, &runtime)
    let isDone = Self.keepsBeating(event, &step)
    if !isDone {
      var work = step.heartbeat.takeWork()
      work.wrappedValue.takeBookmarks(&step.heartbeat)
      work.wrappedValue.handle(event, &step)
      work.withPointer { step.wakeIfNeeded($0) }
      step.heartbeat.putBack(work)
    }
    swap(&step.effects, &effects)
    swap(&step.runtime, &runtime)
    $heartbeat = step.$heartbeat
    return !isDone
  }

  /// Tries the heartbeat fast path. It reads `KubeletWork` in place, to avoid a copy.
  private static func keepsBeating(_ event: KubeletEvent, _ step: inout Step) -> Bool {
    step.heartbeat.workBox.withPointer { step.keepsBeating(event, $0) }
  }

  public var config: KubeletConfig { work.config }
  /// Whether it has created its Node, or found it.
  public var isRegistered: Bool { work.node.isRegistered }
  /// The timer for the next service account token refresh; nil if no refresh is scheduled.
  public var tokens: TimerID? { heartbeat.workBox.withPointer { $0.pointee.tokens } }

  /// Describes a pending timer; nil if the kubelet will ignore it when it fires.
  public func purpose(of timer: TimerID) -> Deadline? { work.purpose(of: timer, heartbeat) }

  /// The topic of a routine timer that every kubelet always has pending; nil for any other timer.
  /// It reads no state, so it is only valid if the kubelet has not restarted since it armed the
  /// timer.
  public static func standingTopic(of timer: TimerID) -> Deadline.Topic? {
    switch timer.tag {
    case KubeletWork.Timer.lease: .heartbeat
    case KubeletWork.Timer.nodeStatus: .status
    default: nil
    }
  }

  /// Whether the timer resumes the periodic node status computation. This check is cheaper than
  /// `purpose(of:)`.
  public func isStatusWake(_ timer: TimerID) -> Bool {
    timer.tag == KubeletWork.Timer.statusWake && heartbeat.rarelyChanged.isWoken
  }

  /// Whether this is a token refresh timer. All but the one in `tokens` are obsolete.
  public static func isTokenTimer(_ timer: TimerID) -> Bool {
    timer.tag == KubeletWork.Timer.tokens
  }

  /// The kubelet's cached copy of an object; nil for kinds it does not watch, and for other nodes
  /// and their pods.
  public func cached(_ reference: ObjectReference) -> CachedObject? {
    work.cached(reference)?.after(
      reference.kind == .pod ? heartbeat.podsBookmark : heartbeat.nodeBookmark)
  }

  /// A snapshot for display, with the pods in order of arrival.
  public func view(at now: Tick) -> KubeletView { work.view(at: now, heartbeat) }

  /// When the spam filter stops dropping this kubelet's Events about an object; nil if it is not
  /// dropping them.
  public func eventsHeldUntil(about object: APIObject, at now: Tick) -> Tick? {
    let subject = object.pod?.staticUID.map { uid in object.withMetadata { $0.uid = uid } }
    return work.events.heldUntil(about: subject ?? object, at: now)
  }

  /// The number of undelivered Events, and the failed attempts to send the first of them.
  public var heldEvents: (count: Int, failures: Int) {
    (work.events.count, work.events.failures)
  }
}

extension Kubelet: Digestible {
  public func digest(into digest: inout Digest) {
    var (work, heartbeat) = (work, heartbeat)
    work.takeBookmarks(&heartbeat)
    work.digest(heartbeat, into: &digest)
  }
}

/// The context of one `Kubelet.step` call: the time, the effects and the mutable heartbeat.
struct Step: Sendable {
  let time: HostTime
  @Shared var heartbeat: Heartbeat
  var effects = Effects()
  var runtime: [CRIRequest] = []

  init(time: HostTime, heartbeat: Shared<Heartbeat>) {
    self.time = time
    _heartbeat = heartbeat
  }

  var now: Tick { time.monotonic }
  var wall: Timestamp { time.wall }
}
