import Basics
import ControllerRuntime
import KubeAPI

/// The kubelet of one node: registers it and keeps its lease and status fresh, runs the pods bound
/// to it through the container runtime, and tells the API how they do.
///
/// A kubelet without work costs a timer each 10 s, for its lease. Four of the real one's loops are
/// driven by events here, with the same outcome at the same time:
/// - The node's status is computed each 10 s. Here computations that can't find anything new are left
///   out.
/// - The generic PLEG lists all containers each second. Here the runtime says what changed, and the
///   kubelet looks at it at the next of these seconds.
/// - The runtime is asked for its status each 5 s. Here the kubelet is told when it falls silent, and
///   asks from then on.
/// - Each pod is synced again after 60 to 90 s. In this model nothing can have changed unseen, so
///   that sync, which would do nothing, is left out.
///
/// Its heartbeat lies in a box, and behind it in others all the rest: in a cluster at rest nothing but
/// heartbeats changes, and copies of the world share what does not.
public struct Kubelet: Sendable {
  @Shared var heartbeat: Heartbeat
  var work: KubeletWork { _read { yield heartbeat.work } }

  public init(config: KubeletConfig) {
    heartbeat = Heartbeat(
      user: "system:node:" + config.nodeName,
      work: Shared(wrappedValue: KubeletWork(config: config)))
  }

  /// The one door. `runtime` gets the calls to send to the container runtime, in order. False where
  /// nothing but the heartbeat went on.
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

  /// The work is looked at where it lies: whoever changes it copies it first.
  private static func keepsBeating(_ event: KubeletEvent, _ step: inout Step) -> Bool {
    step.heartbeat.workBox.withPointer { step.keepsBeating(event, $0) }
  }

  /// What the kubelet was started with.
  public var config: KubeletConfig { work.config }
  /// When the lease was last renewed, on the host's monotonic clock.
  public var leaseRenewedAt: Tick? { heartbeat.leaseRenewedAt }
  /// The timer for the refresh of the first of the pods' tokens; nil while none waits for it.
  public var tokens: TimerID? { heartbeat.workBox.withPointer { $0.pointee.tokens } }

  /// What a timer in line for this kubelet is for; nil where it ignores it when it comes.
  public func purpose(of timer: TimerID) -> Deadline? { work.purpose(of: timer, heartbeat) }

  /// The topic of a routine timer that every kubelet has in line all the time; nil for any other.
  /// Needs no look at the kubelet, if it is the same that armed it.
  public static func standingTopic(of timer: TimerID) -> Deadline.Topic? {
    switch timer.tag {
    case KubeletWork.Timer.lease: .heartbeat
    case KubeletWork.Timer.nodeStatus: .status
    default: nil
    }
  }

  /// Whether the timer ends a rest from computing the node's status: routine, and known without the
  /// closer look that `purpose(of:)` takes.
  public func isStatusWake(_ timer: TimerID) -> Bool {
    timer.tag == KubeletWork.Timer.statusWake && heartbeat.seldom.isWoken
  }

  /// Whether it is a timer for the refresh of tokens, of which `tokens` is the one that counts.
  public static func isTokenTimer(_ timer: TimerID) -> Bool {
    timer.tag == KubeletWork.Timer.tokens
  }

  /// What this kubelet knows of an object; nil for kinds it does not watch, and for pods and nodes
  /// that are not its own.
  public func cached(_ reference: ObjectReference) -> CachedObject? {
    work.cached(reference)?.after(
      reference.kind == .pod ? heartbeat.podsBookmark : heartbeat.nodeBookmark)
  }

  /// The pods in the order they came, with their containers.
  public func view(at now: Tick) -> KubeletView { work.view(at: now, heartbeat) }

  /// Until when the spam filter swallows what this kubelet says about an object; nil where it lets
  /// it pass.
  public func eventsHeldUntil(about object: APIObject, at now: Tick) -> Tick? {
    work.events.heldUntil(about: object, at: now)
  }

  /// How many Events it has not got rid of, and how often it tried the first of them in vain.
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

/// One call of `Kubelet.step`: its time and its effects, and the heartbeat that it may move on.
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
