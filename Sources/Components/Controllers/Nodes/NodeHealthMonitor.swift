import Basics
import ControllerRuntime
import KubeAPI

/// Detects nodes whose heartbeats have stopped.
extension NodeLifecycleController {
  /// `monitorNodeHealth`: checks every node.
  mutating func monitor(_ context: inout ControllerContext) {
    for at in zones.indices {
      zones[at].ready = 0
      zones[at].notReady = 0
    }
    let nodes = context[.node].objects
    // Leases are named after their nodes and both are sorted, so iterate over them together.
    // Looking up each lease would dominate a pass over thousands of nodes.
    let first = Self.leaseKey(of: "")
    var leases = context[.lease].objects.range(from: first).makeIterator()
    var next = leases.next()
    var isAnyFreed = false
    for (_, object) in nodes {
      guard let node = object.node else { continue }
      let name = node.metadata.name
      if known.insert(name), register(node, &context) { isAnyFreed = true }
      while let (key, _) = next, key.namespace == first.namespace, key.name < name {
        next = leases.next()
      }
      var lease: Lease?
      if let (key, object) = next, key.name == name, key.namespace == first.namespace {
        lease = object.lease
      }
      examine(node, lease, counts: true, &context)
    }
    let now = context.now
    context.compare(longestSilence(among: nodes.compactMap { $0.value.node }, at: now))
    if known.count != nodes.count { forgetRemoved(&context) }
    handleDisruption(&context)
    // If a taint was just removed, defer tainting so that watchers see the removal.
    if isAnyFreed { armTainting(after: .zero, &context) } else { taint(&context) }
  }

  /// Among the nodes that have reported, and are not marked as silent yet.
  private func longestSilence(among nodes: [Node], at now: Tick) -> Basis.Comparison? {
    let reporting = nodes.filter { $0.readiness != .unreported && $0.readiness != .unknown }
    guard let oldest = reporting.compactMap({ health[$0.metadata.name]?.probedAt }).min() else {
      return nil
    }
    return .time(Basis.Patience(.heartbeats, limit: config.gracePeriod, elapsed: now - oldest))
  }

  /// Registers a node that is new to this process and removes its NoExecute taints. A new leader
  /// therefore taints each failed node again at its zone's rate, which restarts the pods'
  /// toleration timers. Returns true if there was a taint to remove.
  mutating func register(_ node: Node, _ context: inout ControllerContext) -> Bool {
    let name = node.metadata.name
    knownNames.append(name)
    context.event(
      target(node), reason: "RegisteredNode",
      message: "Node \(name) event: Registered Node \(name) in Controller")
    guard let zone = zoneOfNode[name] else { return false }
    return markReachable(node, zone, &context)
  }

  mutating func forgetRemoved(_ context: inout ControllerContext) {
    let nodes = context[.node].objects
    let gone = knownNames.filter { !nodes.contains(ObjectKey(name: $0)) }
    for name in gone {
      known.remove(name)
      health.remove(name)
      toRetry.remove(name)
      if let zone = zoneOfNode.removeValue(forKey: name) { zones[zone].queue.remove(name) }
      var target = TargetReference()
      target.apiVersion = "v1"
      target.kind = "Node"
      target.name = name
      context.event(
        target, reason: "RemovingNode",
        message: "Node \(name) event: Removing Node \(name) from Controller")
    }
    knownNames.removeAll { gone.contains($0) }
  }

  /// Checks one node's heartbeat and conditions, and counts it in its zone (`tryUpdateNodeHealth`).
  mutating func examine(
    _ node: Node, _ lease: Lease?, counts: Bool, _ context: inout ControllerContext
  ) {
    let name = node.metadata.name
    let observed = node.status.conditions["Ready"]
    noteHeartbeat(node, observed, lease, context)
    guard let known = health[name] else { return }
    let grace = observed == nil ? config.startupGracePeriod : config.gracePeriod
    let silence = context.now - known.probedAt
    var current = observed
    // Upstream tests `>`, but its passes take time, so the tenth pass after a heartbeat runs just
    // after the grace period ends. Passes take no time here, so `>=` makes the same pass decide.
    if silence >= grace {
      var copy = node
      setUnknown(&copy, context.time.wall.truncatedToSeconds)
      current = copy.status.conditions["Ready"]
      if current != observed {
        let lag = renewalLag(of: name, context)
        let wait = Basis.Patience(.heartbeats, limit: grace, elapsed: silence)
        context.decide(
          node.reference, .marksUnknown(wait, clockLag: lag),
          unknownBasis(name, silence, grace, isFirst: observed == nil, context)
        )
        // The pods are marked not ready only after this update succeeds.
        context.callUnkeyed(.update(copy, .status), step: Step.health)
        if counts { count(node, current) }
        return
      }
    }
    if counts { count(node, current) }
    guard let current else { return }
    updateTaints(node, current, &context)
    if NodeReadiness(current).isReady {
      toRetry.remove(name)
    } else if toRetry.contains(name) {
      markPodsNotReady(name, &context)
    }
  }

  /// How far the lease's renewTime is behind the last accepted one, as when the node's clock was
  /// set back; nil if it is not behind. Only a later renewTime counts as a heartbeat.
  private func renewalLag(of name: String, _ context: ControllerContext) -> Span? {
    let key = Self.leaseKey(of: name)
    guard let counted = health[name]?.renewTime,
      let newest = context.get(key, as: Lease.self)?.spec.renewTime, newest < counted
    else { return nil }
    return counted - newest
  }

  /// The evidence for marking a node Unknown: the last renewal seen, and the grace period.
  private func unknownBasis(
    _ name: String, _ silence: Span, _ grace: Span, isFirst: Bool, _ context: ControllerContext
  ) -> Basis {
    let key = Self.leaseKey(of: name)
    let lease = context[.lease].objects[key]
    let reference = ObjectReference(.lease, key)
    let usual = NodeLifecycleConfig()
    return Basis(
      "monitorNodeHealth",
      inputs: [
        Basis.Input(
          "spec.renewTime", lease?.lease?.spec.renewTime.map(Basis.Value.time) ?? .text("never"),
          of: reference,
          revision: lease?.resourceVersion ?? 0, .cache),
        Basis.Input(
          "the renewTime that counted last",
          health[name]?.renewTime.map(Basis.Value.time) ?? .text("none"),
          .memory),
        Basis.Input("now - lastProbe", .span(silence), .clock),
      ],
      parameters: [
        isFirst
          ? Basis.Parameter(
            "node-startup-grace-period", .span(grace),
            isDefault: grace == usual.startupGracePeriod)
          : Basis.Parameter(
            "node-monitor-grace-period", .span(grace), isDefault: grace == usual.gracePeriod)
      ],
      absence: Basis.Absence(
        "heartbeats of \(name)", from: "kubelet@\(name)", silence: silence, last: reference,
        lastRevision: lease?.resourceVersion ?? 0))
  }

  static func leaseKey(of node: String) -> ObjectKey {
    ObjectKey(namespace: "kube-node-lease", name: node)
  }

  private mutating func noteHeartbeat(
    _ node: Node, _ observed: Condition?, _ lease: Lease?, _ context: ControllerContext
  ) {
    let name = node.metadata.name
    var counted: Timestamp?
    if let known = health[name] {
      counted = known.renewTime
      // A Ready condition that appears or disappears counts as a heartbeat. One that stays absent
      // does not.
      let isNewHeartbeat =
        observed == nil || known.ready == nil
        ? observed != nil || known.ready != nil
        : observed?.lastHeartbeatTime != known.ready?.lastHeartbeatTime
      if isNewHeartbeat { health.beat(name, at: context.now) }
      if known.ready != observed { health.set(name, ready: observed) }
    } else {
      // Measure from the node's creation if it has never posted a status, otherwise from now.
      var probedAt = context.now
      if observed == nil, let born = node.metadata.creationTimestamp {
        probedAt = context.now - max(.zero, context.time.wall - born)
      }
      health.insert(name, Health(probedAt: probedAt, ready: Shared(wrappedValue: observed)))
    }
    guard let renewTime = lease?.spec.renewTime else { return }
    if let counted, counted >= renewTime { return }
    health.beat(name, at: context.now, renewTime: renewTime)
  }

  /// Sets the kubelet's conditions to Unknown. NetworkUnavailable is not one of them, so it stays.
  func setUnknown(_ node: inout Node, _ now: Timestamp) {
    for type in ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"] {
      if let at = node.status.conditions.firstIndex(where: { $0.type == type }) {
        guard node.status.conditions[at].status != "Unknown" else { continue }
        node.status.conditions[at].status = "Unknown"
        node.status.conditions[at].reason = "NodeStatusUnknown"
        node.status.conditions[at].message = "Kubelet stopped posting node status."
        node.status.conditions[at].lastTransitionTime = now
      } else {
        var condition = Condition(
          type: type, status: "Unknown", reason: "NodeStatusNeverUpdated",
          message: "Kubelet never posted node status.")
        condition.lastHeartbeatTime = node.metadata.creationTimestamp
        condition.lastTransitionTime = now
        node.status.conditions.append(condition)
      }
    }
  }

  mutating func count(_ node: Node, _ ready: Condition?) {
    guard let zone = zoneOfNode[node.metadata.name],
      node.metadata.labels["node.kubernetes.io/exclude-disruption"] == nil
    else { return }
    if NodeReadiness(ready).isReady { zones[zone].ready += 1 } else { zones[zone].notReady += 1 }
  }

  mutating func healthAnswered(
    _ target: ObjectReference, _ response: APIResponse, _ context: inout ControllerContext
  ) {
    guard let node = response.object?.node else {
      if response.refusal?.isConflict == true {
        context.callUnkeyed(.get(.node, target.key), step: Step.freshNode)
      }
      return
    }
    let before = health[target.name]?.ready
    health.set(target.name, ready: node.status.conditions["Ready"])
    if let ready = node.status.conditions["Ready"] { updateTaints(node, ready, &context) }
    if NodeReadiness(before).isReady {
      context.event(
        self.target(node), reason: "NodeNotReady",
        message: "Node \(target.name) status is now: NodeNotReady")
      markPodsNotReady(target.name, &context)
    }
    armTainting(after: .zero, &context)
  }
}
