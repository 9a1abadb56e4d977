import Basics
import ContainerModel
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// An input to a kubelet.
public enum KubeletEvent: Sendable {
  case client(ClientEvent)
  indirect case host(HostReport)
  indirect case call(KubeletCall)
  case runtime(CRIMessage)
  /// The runtime's socket has closed, and all calls in flight are lost.
  case runtimeConnectionLost
  /// The runtime has stopped responding but its socket is open, so calls hang.
  case runtimeSilent
  /// The kubelets' turn has come. It lasts until `endTurn`.
  case turn(reportsReadiness: Bool, stopsPods: Bool)
}

/// All of a kubelet's state and logic except its heartbeat.
struct KubeletWork: Sendable {
  /// The purpose of an API request.
  enum Call: Sendable {
    case pods(Informer.Call)
    case node(Informer.Call)
    case register, registered, reconcileNode
    case leaseGet, leaseCreate, leaseUpdate
    case nodeStatus(tryNumber: Int)
    case nodeForStatus(tryNumber: Int)
    case podStatus(UInt64, version: UInt64)
    /// With the pod's revision that the kubelet held when it asked.
    case podForStatus(UInt64, held: Int64)
    case podDelete(UInt64)
    case mirrorPod(String)
    case staticMirror(ObjectKey)
    case token(UInt64)
    case volumeObject(ObjectReference)
    case refresh(ObjectReference)
    case event
  }

  /// The purpose of a runtime call.
  enum RuntimeCall: Sendable {
    case worker(UInt64)
    /// Kills one of a worker's containers, identified by its index in the pod.
    case kill(UInt64, Int)
    case pull
    case status, list, network
    /// Stops a container of an orphaned pod.
    case orphanContainer(SandboxID)
    case orphanSandbox(SandboxID)
    case hook(LifecycleHook.Kind, ContainerID)
    indirect case serving(KubeletCall)
    case collect
  }

  /// A runtime call in flight.
  struct PendingRuntimeCall: Sendable {
    let purpose: RuntimeCall
    /// When the call times out; nil if it has no timeout.
    let deadline: Tick?
  }

  enum Timer {
    static let client: UInt8 = 1
    static let heartbeat: UInt8 = 2
    static let events: UInt8 = 3
    static let podsInformer: UInt8 = 4
    static let nodeInformer: UInt8 = 5
    static let register: UInt8 = 6
    static let lease: UInt8 = 7
    static let leaseBackoff: UInt8 = 8
    static let nodeStatus: UInt8 = 9
    static let fastStatus: UInt8 = 10
    static let relist: UInt8 = 11
    static let podSync: UInt8 = 12
    static let statusBatch: UInt8 = 13
    static let probe: UInt8 = 14
    static let mount: UInt8 = 15
    static let tokens: UInt8 = 16
    static let runtimeCheck: UInt8 = 17
    static let preStop: UInt8 = 18
    static let deadline: UInt8 = 19
    static let eventRetry: UInt8 = 20
    static let pressure: UInt8 = 40
    static let eviction: UInt8 = 41
    static let postStart: UInt8 = 21
    static let references: UInt8 = 22
    static let statusWake: UInt8 = 23
    static let podRelist: UInt8 = 24
    static let mirror: UInt8 = 25
    static let refresh: UInt8 = 30
  }

  /// Keys for random values. Each purpose has its own, so simultaneous events do not affect each
  /// other.
  enum Purpose: UInt64 {
    case leaseRenewal = 1
    case nodeStatus, statusDelay, podSync, tokenRefresh
  }

  // Boxed, so that copies of the world share the fields that a step does not change.
  @Shared private(set) var config: KubeletConfig
  /// Like the real kubelet, this one has three separately rate-limited clients: general, Events and
  /// heartbeats (unlimited). `Heartbeat` holds the last.
  @Shared var client: APIClient<Call>
  @Shared var eventClient: APIClient<Call>
  @Shared var events: EventBroadcaster
  @Shared var pods: Informer
  @Shared var nodes: Informer
  @Shared var turn: KubeletTurn
  var startedAt = Tick.zero

  /// The host IP fields, shared by every pod's status.
  let hostIPs: Carried
  /// The latest results of `resourceStatus`.
  var resourceStatuses: [(resources: ResourceRequirements, fields: Carried)] = []

  var node = NodeState()
  /// Nil until somebody looks inside the node.
  var nodeFiles: Shared<NodeFiles>?
  var components: ComponentState = ComponentState()
  @Shared var staticPods: StaticPodState = StaticPodState()
  /// A static pod or a mirror pod has changed in this step.
  var areStaticPodsStale: Bool = false
  @Shared var pressure: NodePressure = NodePressure()

  /// Boxed, so that changing one worker does not copy the others.
  var workers = PersistentMap<UInt64, Shared<PodWorker>>()
  var numbers = LookupTable<UID, UInt64>()
  var nextNumber: UInt64 = 1
  /// The total requests of the pods that count against the node.
  @Shared var used = PodRequests()
  var usedPods: Int64 = 0
  /// The pods to inspect in the next relist.
  var relist: [(number: UInt64, cause: TraceID)] = []
  var isRelistArmed = false
  var isStatusBatchArmed = false
  var isRefreshArmed: Bool = false
  /// Responses to API servers that have not been sent yet.
  var replies: [(KubeletCall, KubeletResponse)] = []

  var runtimeCalls = LookupTable<UInt64, PendingRuntimeCall>()
  var nextRuntimeCall: UInt64 = 1
  @Shared var runtime = RuntimeState()
  var containerOwners = LookupTable<ContainerID, UInt64>()
  var orphans = LookupTable<SandboxID, Int>()
  var images = PersistentMap<String, ImageInfo>()
  /// The last image name that was found valid.
  var checkedImage: String?
  @Shared var pulls = PullQueue()
  @Shared var objects = ObjectCache()
  /// When the next service account token refresh is due.
  var tokenWake: Tick?
  /// The timer for `tokenWake`; nil if no refresh is scheduled.
  var tokens: TimerID?
  var tokenTimers: UInt64 = 0

  init(config: KubeletConfig) {
    self.config = config
    turn = KubeletTurn(permit: config.takesTurns ? .nothing : .everything)
    hostIPs = Self.hostIPs(config.nodeIP)
    let user = "system:node:" + config.nodeName
    client = APIClient(
      user: user, qps: config.kubeAPIQPS, burst: config.kubeAPIBurst, timerTag: Timer.client,
      firstID: 1)
    eventClient = APIClient(
      user: user, qps: config.eventRecordQPS, burst: config.eventBurst, timerTag: Timer.events,
      firstID: 2 << 40)
    events = EventBroadcaster(component: "kubelet", host: config.nodeName)
    pods = Informer(.pod, fieldSelector: .nodeName(config.nodeName))
    nodes = Informer(.node, fieldSelector: .name(config.nodeName))
  }

  func draws(_ purpose: Purpose, _ now: Tick) -> Draws { Self.draws($config, purpose, now) }

  static func draws(_ config: Shared<KubeletConfig>, _ purpose: Purpose, _ now: Tick) -> Draws {
    Draws(config.wrappedValue.seed, purpose.rawValue, now.microseconds)
  }

  /// Random values keyed by pod, purpose and the current time.
  func draws(_ purpose: Purpose, _ pod: UID, _ now: Tick) -> Draws {
    Draws(config.seed ^ pod.low, purpose.rawValue, now.microseconds)
  }

  mutating func handle(_ event: KubeletEvent, _ step: inout Step) {
    switch event {
    case .client(let event): handle(event, &step)
    case .host(let report): hostChanged(report, &step)
    case .runtime(.response(let response)): handle(response, &step)
    case .runtime(.event(let event)): handle(event, &step)
    case .call(let incoming): serve(incoming, &step)
    case .runtimeConnectionLost: runtimeLost(&step)
    case .runtimeSilent: markRuntimeUnresponsive(&step)
    case .turn(let reportsReadiness, let stopsPods):
      takeTurn(reportsReadiness: reportsReadiness, stopsPods: stopsPods, &step)
    }
    while areStaticPodsStale { reconcileStaticPods(&step) }
  }

  private mutating func handle(_ event: ClientEvent, _ step: inout Step) {
    switch event {
    case .started: start(&step)
    case .timer(let timer): handle(timer, &step)
    case .response(let id, let response):
      guard let pending = answered(id, &step) else { return }
      handle(pending.tag, response, &step)
    case .watch(let id, let events):
      switch client.watch(id)?.tag {
      case .pods?: podsChanged(pods.received(events, now: step.now), &step)
      case .node?: nodeChanged(nodes.received(events, now: step.now), &step)
      default: break
      }
    case .watchClosed(let id, let status):
      switch client.answered(id)?.tag {
      case .pods?:
        follow(_pods.wrappedValue.closed(status, now: step.now, seed: config.seed), .pods, &step)
      case .node?:
        follow(_nodes.wrappedValue.closed(status, now: step.now, seed: config.seed), .node, &step)
      default: break
      }
    case .disconnected(let reason): disconnected(reason, &step)
    }
  }

  private mutating func answered(
    _ id: RequestID, _ step: inout Step
  ) -> APIClient<Call>.Pending? {
    switch id >> 40 {
    case 0: client.answered(id)
    case Heartbeat.firstID >> 40: step.heartbeat.client.answered(id)
    default: eventClient.answered(id)
    }
  }

  private mutating func start(_ step: inout Step) {
    startedAt = step.now
    recordNodeEvent("Starting", "Starting kubelet.", &step)
    recordNodeEvent(
      "NodeAllocatableEnforced", "Updated Node Allocatable limit across pods", &step)
    call(.status, .status, &step)
    call(.list, .list, &step)
    if !config.podCIDR.isEmpty { setNetwork(config.podCIDR, &step) }
    if let (request, informerCall) = nodes.nextRequest() {
      client.call(request, tag: .node(informerCall), now: step.now, into: &step.effects)
    }
    armRegistration(&step)
    armNodeStatus(&step)
  }

  private mutating func handle(_ timer: TimerID, _ step: inout Step) {
    switch timer.tag {
    case Timer.client: timedOut(client.timer(timer, now: step.now, into: &step.effects), &step)
    case Timer.heartbeat:
      let now = step.now
      timedOut(step.heartbeatClient { $0.timer(timer, now: now, into: &$1) }, &step)
    case Timer.events:
      timedOut(eventClient.timer(timer, now: step.now, into: &step.effects), &step)
    case Timer.podsInformer: follow(pods.retry(), .pods, &step)
    case Timer.nodeInformer: follow(nodes.retry(), .node, &step)
    case Timer.register: register(&step)
    case Timer.lease: leaseDue(&step)
    case Timer.leaseBackoff: leaseRetryDue(&step)
    case Timer.nodeStatus: nodeStatusDue(&step)
    case Timer.statusWake: statusWakeDue(&step)
    case Timer.fastStatus: fastStatusDue(&step)
    case Timer.relist: relistDue(&step)
    case Timer.podRelist: podRelistDue(timer.payload, &step)
    case Timer.podSync: podSyncDue(timer.payload, &step)
    case Timer.statusBatch: statusBatchDue(&step)
    case Timer.pressure: pressureCheckDue(timer.payload, &step)
    case Timer.eviction: evictionDue(&step)
    case Timer.probe: probeDue(timer.payload, &step)
    case Timer.mount: mountDue(timer.payload, &step)
    case Timer.references: referencesDue(timer.payload, &step)
    case Timer.tokens: tokensDue(timer, &step)
    case Timer.runtimeCheck: checkRuntime(&step)
    case Timer.preStop: preStopDue(timer.payload, &step)
    case Timer.postStart:
      hookAnswered(.postStart, ContainerID(rawValue: timer.payload), .done, &step)
    case Timer.mirror: mirrorRetryDue(&step)
    case Timer.refresh: refreshDue(&step)
    case Timer.deadline: deadlineDue(timer.payload, &step)
    case Timer.eventRetry: send(events.retry(), &step)
    default: preconditionFailure("no such timer: \(timer.tag)")
    }
  }

  private mutating func timedOut(
    _ lost: (RequestID, APIClient<Call>.Pending)?, _ step: inout Step
  ) {
    guard let lost else { return }
    handle(lost.1.tag, .status(.transport("context deadline exceeded")), &step)
  }

  /// The error in a response; nil on success.
  func isFailure(_ response: APIResponse) -> APIStatus? {
    if case .status(let status) = response, status.code != 200 { return status }
    return nil
  }

  private mutating func handle(_ call: Call, _ response: APIResponse, _ step: inout Step) {
    switch call {
    case .pods(let call):
      let seen = pods.resourceVersion
      let (deltas, next) = _pods.wrappedValue.answered(
        call, response, now: step.now, seed: config.seed)
      if case .list = response { takeRestoredPods(upTo: max(seen, pods.resourceVersion), &step) }
      podsChanged(deltas, &step)
      follow(next, .pods, &step)
    case .node(let call):
      let seen = nodes.resourceVersion
      let (deltas, next) = _nodes.wrappedValue.answered(
        call, response, now: step.now, seed: config.seed)
      if case .list = response { takeRestoredNode(upTo: max(seen, nodes.resourceVersion)) }
      nodeChanged(deltas, &step)
      follow(next, .node, &step)
      startPodsInformer(&step)
    case .register, .registered, .reconcileNode: registrationAnswered(call, response, &step)
    case .leaseGet, .leaseCreate, .leaseUpdate: leaseAnswered(call, response, &step)
    case .nodeStatus(let number): nodeStatusAnswered(number, response, &step)
    case .nodeForStatus(let number): nodeForStatusAnswered(number, response, &step)
    case .podStatus(let number, let version):
      podStatusAnswered(number, version, response, &step)
    case .podForStatus(let number, let held): podForStatusAnswered(number, held, response, &step)
    case .mirrorPod(let name): mirrorPodAnswered(name, response, &step)
    case .staticMirror(let key): staticMirrorAnswered(key, response, &step)
    case .podDelete(let number): podDeleteAnswered(number, response, &step)
    case .token(let number): tokenAnswered(number, response, &step)
    case .volumeObject(let reference): volumeObjectAnswered(reference, response, &step)
    case .refresh(let object): refreshAnswered(object, response, &step)
    case .event: eventAnswered(response, &step)
    }
  }

  /// Pods are watched once the node is known, as in the real kubelet.
  private mutating func startPodsInformer(_ step: inout Step) {
    guard nodes.hasSynced, let (request, call) = pods.nextRequest() else { return }
    client.call(request, tag: .pods(call), now: step.now, into: &step.effects)
  }

  enum Watched { case pods, node }

  private mutating func follow(_ next: Informer.Next, _ watched: Watched, _ step: inout Step) {
    switch next {
    case .nothing: break
    case .send(let request, let call):
      client.call(
        request, tag: watched == .pods ? .pods(call) : .node(call), now: step.now,
        into: &step.effects)
    case .retry(let span):
      let tag = watched == .pods ? Timer.podsInformer : Timer.nodeInformer
      step.effects.arm(TimerID(tag: tag), after: span)
    }
  }

  /// Fails all requests in flight. Running pods are unaffected, and the kubelet continues with its
  /// cached state.
  mutating func disconnected(_ reason: String, _ step: inout Step) {
    let lost = client.takeLost() + step.heartbeat.client.takeLost() + eventClient.takeLost()
    for (_, pending) in lost {
      switch pending.tag {
      case .pods:
        follow(_pods.wrappedValue.disconnected(now: step.now, seed: config.seed), .pods, &step)
      case .node:
        follow(_nodes.wrappedValue.disconnected(now: step.now, seed: config.seed), .node, &step)
      default: handle(pending.tag, .status(.transport(reason)), &step)
      }
    }
  }
}
