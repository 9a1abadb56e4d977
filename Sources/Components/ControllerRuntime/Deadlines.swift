import Basics
import KubeAPI

// Read-only queries for the timers and deadlines of a controller process.
extension ControllerHost {
  /// Describes a pending timer; nil if the process will ignore it when it fires.
  public func purpose(of timer: TimerID) -> Deadline? {
    switch timer.tag {
    case Self.electionTag:
      return elector.retryPurpose
    case Self.electionTimeoutTag:
      guard electionCalls.contains(timer.payload) else { return nil }
      return Deadline(
        .timeout, elector.leaseReference, "times out a request for its lease", isRoutine: true)
    case Self.informerTag:
      let at = Int(timer.payload)
      guard context.informers.indices.contains(at), context.informers[at].phase == .waiting else {
        return nil
      }
      return Deadline(
        .backoff, "lists or watches \(context.informers[at].kind.plural) again after its back-off")
    case Self.queueTag:
      // Delayed keys are reported individually by `deadlines`.
      let lane = Int(timer.payload)
      guard context.lanes.indices.contains(lane), context.lanes[lane].wakeAt != nil else {
        return nil
      }
      let queue = context.lanes[lane].queue
      let key = queue.peek(1).first
      let more = queue.count > 1 ? " and \(queue.count - 1) more" : ""
      let name: String = context.lanes[lane].name
      var work: Deadline = Deadline(
        .work, key, "\(name) reconciles \(key?.text ?? "its queue")\(more)")
      work.controller = name
      return work
    case Self.periodicTag:
      let lane = Int(timer.payload >> 32)
      guard controllers.indices.contains(lane), context.lanes[lane].isStarted else { return nil }
      var periodic: Deadline? = controllers[lane].purpose(
        ofTimer: UInt32(truncatingIfNeeded: timer.payload))
      periodic?.controller = context.lanes[lane].name
      return periodic
    case Self.eventRetryTag:
      if timer.payload == Self.ownEvents { return events.purposeOfRetry() }
      let lane = Int(timer.payload)
      return context.lanes.indices.contains(lane)
        ? context.lanes[lane].events.purposeOfRetry() : nil
    case Self.baseClientTag: return base.purpose(of: timer)
    default:
      let lane = Int(timer.tag) - Int(Self.laneClientTag)
      guard context.lanes.indices.contains(lane) else { return nil }
      return context.lanes[lane].client.purpose(of: timer)
    }
  }

  /// The deadlines of the leader lease, the delayed keys and each controller.
  public func deadlines(folding: Bool, silentNodes: Set<String> = []) -> [Deadline] {
    var list = DeadlineList(folding: folding, silentNodes: silentNodes)
    if config.leaderElect, let lease = elector.deadline { list.add(lease) }
    guard isLeader else { return list.items }
    for (at, lane) in context.lanes.enumerated() where lane.isStarted {
      let first: Int = list.items.count
      for (key, due, cause) in lane.queue.delayedKeys {
        var item = controllers[at].purpose(ofDelayed: key) ?? purpose(lane, key)
        // A stale queue entry may fire before the controller's own due time, so report the later
        // one.
        item.due = max(item.due, due)
        item.subject = item.subject ?? key
        item.cause = cause
        list.add(item)
      }
      controllers[at].addDeadlines(to: &list, context)
      list.attribute(from: first, to: lane.name)
    }
    return list.items
  }

  private func purpose(_ lane: ControllerLane, _ key: ObjectReference) -> Deadline {
    let tries = lane.queue.retries(key)
    return tries > 0
      ? Deadline(.backoff, key, "\(lane.name) tries \(key.text) again (retry \(tries))")
      : Deadline(.requeue, key, "\(lane.name) reconciles \(key.text) again (requeued)")
  }
}

extension ControllerHost {
  /// The object as the shared informers have cached it; nil if none watches its kind.
  public func cached(_ reference: ObjectReference) -> CachedObject? {
    context.informers.first { $0.kind == reference.kind }.flatMap { $0.cached(reference) }
  }

  /// False while the informer of this kind lists, or backs off after an error.
  public func isWatching(_ kind: ResourceKind) -> Bool {
    context.informers.contains { $0.kind == kind && $0.phase == .watching }
  }
}
