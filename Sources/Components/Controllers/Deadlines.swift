import Basics
import ControllerRuntime
import KubeAPI

// Describes the controllers' timers and deadlines for display.

extension ControllerManager {
  /// Describes a pending timer; nil if the process will ignore it when it fires.
  public func purpose(of timer: TimerID) -> Deadline? { host.purpose(of: timer) }
  /// The deadlines that the process tracks without a dedicated timer. With `folding`, each topic
  /// keeps only its earliest routine deadline.
  ///
  /// - Parameter silentNodes: nodes whose heartbeats will not arrive, which the controllers may not
  ///   know yet.
  public func deadlines(folding: Bool, silentNodes: Set<String> = []) -> [Deadline] {
    host.deadlines(folding: folding, silentNodes: silentNodes)
  }
}

extension CloudControllerManager {
  /// Describes a pending timer; nil if the process will ignore it when it fires.
  public func purpose(of timer: TimerID) -> Deadline? { host.purpose(of: timer) }
  /// The deadlines that the process tracks without a dedicated timer. With `folding`, each topic
  /// keeps only its earliest routine deadline.
  public func deadlines(folding: Bool) -> [Deadline] { host.deadlines(folding: folding) }
}

extension TaintEvictionController {
  public func purpose(ofDelayed key: ObjectReference) -> Deadline? {
    guard let plan = plans[key.key], plan.tries == 0 else { return nil }
    return Deadline(
      .toleration, due: plan.dueAt, key,
      "\(name) deletes \(key.text) from \(plan.node) (tolerationSeconds "
        + "\(plan.tolerated.wholeSeconds))")
  }
}

extension NodeLifecycleController {
  public func purpose(ofTimer id: UInt32) -> Deadline? {
    if id == Timer.monitor {
      return Deadline(
        .poll, "\(name) checks every node (node-monitor-period \(config.monitorPeriod.brief))",
        isRoutine: true)
    }
    guard zones.contains(where: { !$0.queue.waiting.isEmpty }) else { return nil }
    return Deadline(.taint, "\(name) checks the next node queued for a NoExecute taint")
  }

  /// Adds when each node will be marked Unknown if it sends no heartbeat, and when each zone's rate
  /// limit allows the next taint.
  public func addDeadlines(to list: inout DeadlineList, _ context: ControllerContext) {
    let entries = health.entries
    for at in entries.indices where entries[at].standing != .unknown {
      let probedAt = health.probedAt(at)
      let isNew = entries[at].standing == .unheard
      let due = probedAt + (isNew ? config.startupGracePeriod : config.gracePeriod)
      // A lease is renewed every 10 s and checked every 5 s, so a longer silence is not routine.
      let isRoutine =
        context.now - probedAt < .seconds(20) && !list.silentNodes.contains(entries[at].name)
      list.add(.grace, due: due, isRoutine: isRoutine) {
        let name = entries[at].name
        let flag = isNew ? "node-startup-grace-period" : "node-monitor-grace-period"
        let grace = (due - probedAt).brief
        return Deadline(
          .grace, due: due, ObjectReference(.node, ObjectKey(name: name)),
          "\(self.name) marks \(name) Unknown unless a heartbeat comes (\(flag) \(grace))",
          isRoutine: isRoutine)
      }
    }
    for zone in zones {
      guard let due = zone.queue.nextDue(now: context.now), let node = zone.queue.waiting.first
      else { continue }
      let key = ObjectKey(name: node)
      // A node that got its zone label while queued stays in its old zone's queue, even if Ready.
      let isReady = context.get(key, as: Node.self)?.isReady == true
      let action = isReady ? "spares \(node), which is Ready again" : "may taint \(node) NoExecute"
      let place = zone.name.isEmpty ? "" : " of zone \(zone.name)"
      list.add(
        Deadline(
          .taint, due: due, ObjectReference(.node, key),
          "\(self.name) \(action) (node-eviction-rate\(place))"))
    }
  }

}

extension ControllerManager {
  /// The object as the shared informers have cached it; nil if none watches its kind.
  public func cached(_ reference: ObjectReference) -> CachedObject? { host.cached(reference) }

  /// False while its informer lists the pods, or backs off after an error.
  public var isWatchingPods: Bool { host.isWatching(.pod) }
}

extension CloudControllerManager {
  /// The object as the shared informers have cached it; nil if none watches its kind.
  public func cached(_ reference: ObjectReference) -> CachedObject? { host.cached(reference) }
}
