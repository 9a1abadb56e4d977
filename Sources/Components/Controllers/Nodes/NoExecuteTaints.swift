import Basics
import ControllerRuntime
import KubeAPI

/// Decides which nodes get NoExecute taints, and applies them at each zone's rate limit.
extension NodeLifecycleController {
  /// `processTaintBaseEviction`: a node that is not ready joins its zone's queue; one that is
  /// ready loses the taints.
  mutating func updateTaints(
    _ node: Node, _ ready: Condition, _ context: inout ControllerContext
  ) {
    let name = node.metadata.name
    guard let zone = zoneOfNode[name] else { return }
    let readiness = NodeReadiness(ready)
    if readiness.isReady {
      markReachable(node, zone, &context)
      return
    }
    let wanted = readiness == .notReady ? Taint.notReady : Taint.unreachable
    let other = readiness == .notReady ? Taint.unreachable : Taint.notReady
    if hasNoExecute(node, other) {
      // The node already has the other taint, so swap it without rate limiting.
      changes[name] = .add(wanted)
      context.enqueue(node.reference)
      return
    }
    if case .add? = changes[name] { return }
    if !hasNoExecute(node, wanted) { zones[zone].queue.remove(name) }
    zones[zone].queue.add(name)
  }

  /// Clears the node's NoExecute taints. Returns true if it had one, or a change was pending.
  @discardableResult
  mutating func markReachable(
    _ node: Node, _ zone: Int, _ context: inout ControllerContext
  ) -> Bool {
    let name = node.metadata.name
    zones[zone].queue.remove(name)
    let isTainted = hasNoExecute(node, Taint.unreachable) || hasNoExecute(node, Taint.notReady)
    guard isTainted || changes[name] != nil else { return false }
    changes[name] = .clear
    context.enqueue(node.reference)
    return true
  }

  func hasNoExecute(_ node: Node, _ key: String) -> Bool {
    node.spec.taints.contains { $0.effect == "NoExecute" && $0.key == key }
  }

  /// `doNoExecuteTaintingPass`: taints as many nodes as the zones' rate limits allow.
  mutating func taint(_ context: inout ControllerContext) {
    var next: Tick?
    for zone in zones.indices {
      while let name = zones[zone].queue.take(now: context.now) {
        guard let node = context.get(ObjectKey(name: name), as: Node.self),
          let ready = health[name]?.ready ?? node.status.conditions["Ready"]
        else { continue }
        let posted = NodeReadiness(node.status.conditions["Ready"] ?? ready)
        if posted.isReady { continue }
        changes[name] = .add(posted == .notReady ? Taint.notReady : Taint.unreachable)
        context.enqueue(node.reference)
      }
      if let due = zones[zone].queue.nextDue(now: context.now) { next = min(next ?? due, due) }
    }
    if let next { armTainting(after: next - context.now, &context) }
  }

  /// The real loop polls every 100 ms (`NodeEvictionPeriod`). This one runs only if there may be
  /// work.
  mutating func armTainting(after span: Span, _ context: inout ControllerContext) {
    guard !isTaintingArmed else { return }
    isTaintingArmed = true
    context.arm(Timer.tainting, after: max(span, .milliseconds(100)))
  }
}
