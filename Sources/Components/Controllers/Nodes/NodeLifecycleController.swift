import Basics
import ControllerRuntime
import KubeAPI

/// Detects nodes whose heartbeats have stopped, updates their conditions and their pods' readiness,
/// and taints them (`pkg/controller/nodelifecycle`).
///
/// It uses only its own clock, and measures from when it saw a heartbeat change.
public struct NodeLifecycleController: Controller {
  enum Step {
    static let health = 1
    static let freshNode = 2
    static let taints = 3
    static let podStatus = 4
  }

  enum Timer {
    static let monitor: UInt32 = 1
    static let tainting: UInt32 = 2
  }

  /// What is known of a node's heartbeat.
  struct Health: Sendable {
    /// When the last heartbeat was seen.
    let probedAt: Tick
    /// The last seen Ready condition. Boxed, because it stays the same across heartbeats.
    @Shared private(set) var ready: Condition?
    /// The last seen lease renewal time.
    let renewTime: Timestamp?

    init(probedAt: Tick, ready: Shared<Condition?>, renewTime: Timestamp? = nil) {
      self.probedAt = probedAt
      _ready = ready
      self.renewTime = renewTime
    }

    enum Standing: Sendable {
      /// No condition was posted yet.
      case unheard
      case posted, unknown

      init(_ ready: Condition?) {
        switch NodeReadiness(ready) {
        case .unreported: self = .unheard
        case .unknown: self = .unknown
        case .ready, .notReady, .other: self = .posted
        }
      }
    }
  }

  /// A change of a node's NoExecute taints that is yet to be written.
  enum TaintChange: Sendable {
    case add(String)
    case clear
  }

  public let name = "node-lifecycle-controller"
  public let eventSource = "node-controller"
  public let workers = 8
  public let watches: [ResourceKind] = [.node, .pod]
  public let reads: [ResourceKind] = [.lease]
  public let config: NodeLifecycleConfig
  var health = NodeHealthTable()
  var known = LookupSet<String>()
  var knownNames: [String] = []
  var zones: [NodeZone] = []
  var zoneOfNode = LookupTable<String, Int>()
  var changes = LookupTable<String, TaintChange>()
  /// Nodes where marking the pods failed.
  var toRetry = LookupSet<String>()
  var isTaintingArmed = false

  public init(_ config: NodeLifecycleConfig = NodeLifecycleConfig()) { self.config = config }

  /// The state of each zone, for display.
  public var zoneStates: [ZoneView] {
    zones.map {
      ZoneView(
        name: $0.name, state: $0.state, waiting: $0.queue.waiting, notReady: $0.notReady,
        size: $0.size, isHeldBack: $0.queue.interval == nil)
    }
  }

  // MARK: Changes

  public mutating func start(_ context: inout ControllerContext) {
    context.arm(Timer.monitor, after: .zero)
  }

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta {
    case .added(let object):
      if let node = object.node { return noticeNode(node, &context) }
      if let pod = object.pod { noticePod(pod, &context) }
    case .updated(let old, let new):
      if let node = new.node { return noticeNode(node, &context) }
      guard let pod = new.pod, old.pod?.spec.nodeName != pod.spec.nodeName else { return }
      noticePod(pod, &context)
    case .deleted(let object):
      if case .node = object.body { changes.removeValue(forKey: object.metadata.name) }
    }
  }

  mutating func noticeNode(_ node: Node, _ context: inout ControllerContext) {
    let zone = NodeZone.name(of: node.metadata.labels)
    let at = zones.firstIndex { $0.name == zone }
    if at == nil {
      zones.append(
        NodeZone(
          name: zone, queue: ZoneTaintQueue(interval: config.evictionInterval, now: context.now)))
    }
    // Write only if the zone changed, so that heartbeats do not copy this large table.
    let place = at ?? zones.count - 1
    if zoneOfNode[node.metadata.name] != place { zoneOfNode[node.metadata.name] = place }
    if needsWrite(node) { context.enqueue(node.reference) }
  }

  // MARK: The monitor

  public mutating func timer(_ id: UInt32, _ context: inout ControllerContext) {
    switch id {
    case Timer.monitor:
      context.arm(Timer.monitor, after: config.monitorPeriod)
      monitor(&context)
    default:
      isTaintingArmed = false
      taint(&context)
    }
  }

  func target(_ node: Node) -> TargetReference {
    var target = TargetReference()
    target.apiVersion = "v1"
    target.kind = "Node"
    target.name = node.metadata.name
    target.uid = node.metadata.uid
    return target
  }

  // MARK: Keys: taints, labels, single pods

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    if key.kind == .pod {
      guard let pod = context.get(key.key, as: Pod.self), isToBeMarked(pod) else { return .done }
      context.call(.update(notReady(pod, context.time.wall), .status), step: Step.podStatus)
      return .done
    }
    guard let node = context.get(key.key, as: Node.self) else { return .done }
    var copy = node
    copy.spec.taints = wantedTaints(node, context.time.wall.truncatedToSeconds)
    for (label, value) in labelFixes(node) { copy.metadata.labels[label] = value }
    guard copy.spec.taints != node.spec.taints || copy.metadata.labels != node.metadata.labels
    else {
      changes.removeValue(forKey: key.name)
      return .done
    }
    tellTaints(node, copy, &context)
    context.call(.patch(node: node, to: copy), step: Step.taints)
    return .done
  }

  // MARK: Answers

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    switch call.step {
    case Step.health: healthAnswered(call.target, response, &context)
    case Step.freshNode:
      // The node was updated concurrently, so evaluate its current state again.
      if let node = response.object?.node {
        let lease = context.get(Self.leaseKey(of: node.metadata.name), as: Lease.self)
        examine(node, lease, counts: false, &context)
      }
    case Step.taints:
      // Another change may have been decided while this one was written.
      if let node = response.object?.node, isMade(changes[call.target.name], on: node) {
        changes.removeValue(forKey: call.target.name)
      }
      return .unlessGone(response)
    case Step.podStatus: return podAnswered(call, response, &context)
    default: break
    }
    return .ok
  }

  public func digest(into digest: inout Digest) {
    for zone in zones {
      digest.combine(zone.name)
      digest.combine(zone.state.rawValue)
      for node in zone.queue.waiting { digest.combine(node) }
    }
    for name in knownNames { digest.combine(health[name]?.probedAt ?? .zero) }
  }
}
