import Basics
import ControllerRuntime
import KubeAPI

// Read-only descriptions of the scheduler's pending timers and deadlines.
extension SchedulerProcess {
  /// Describes a pending timer; nil if the scheduler will ignore it when it fires.
  public func purpose(of timer: TimerID) -> Deadline? {
    switch timer.tag {
    case TimerTag.client: return client.purpose(of: timer)
    case TimerTag.eventClient: return eventClient.purpose(of: timer)
    case TimerTag.electionClient: return electionClient.purpose(of: timer)
    case TimerTag.informer:
      let index = Int(timer.payload)
      guard informers.indices.contains(index), informers[index].phase == .waiting else {
        return nil
      }
      return Deadline(
        .backoff, "lists or watches \(informers[index].kind.plural) again after its back-off")
    case TimerTag.election:
      return elector.retryPurpose
    // `deadlines` lists the pods in back-off individually.
    case TimerTag.renewDeadline, TimerTag.backoff: return nil
    case TimerTag.cycle:
      guard isLeading, queue.hasNext else { return nil }
      let next = queue.list(.active, limit: 1).first?.info.reference
      return Deadline(
        .scheduling, next, "next scheduling cycle, \(queue.activeCount) pods in activeQ")
    case TimerTag.eventRetry: return events.purposeOfRetry(timer.payload)
    case TimerTag.leadershipRetry: return leadershipEvents.purposeOfRetry()
    case TimerTag.finishSeries, TimerTag.refreshSeries:
      let isEnd = timer.tag == TimerTag.finishSeries
      return Deadline(
        .requeue, nil,
        isEnd
          ? "closes finished Event series (every 6m)"
          : "refreshes ongoing Event series (every 30m)", isRoutine: true)
    case TimerTag.volumes:
      guard let wait: VolumeWait = volumeWaits[timer.payload] else { return nil }
      return Deadline(
        .volume, wait.pod.reference,
        "binds \(wait.pod.key.text) to \(wait.node) if its claims are bound")
    case TimerTag.statusRetry:
      guard let patch = heldPatches[timer.payload] else { return nil }
      return Deadline(
        .retry, ObjectReference(.pod, patch.request.key), "writes the pod's status again")
    case TimerTag.unschedulable:
      guard queue.unschedulableCount > 0 else { return nil }
      return Deadline(
        .scheduling, "retries pods that were unschedulable for over 5m", isRoutine: true)
    default: return nil
    }
  }

  /// The deadlines of the lease, of pods in back-off, and of unschedulable pods that are retried
  /// after five minutes. Lists at most `limit` pods per queue.
  public func deadlines(limit: Int = 100) -> [Deadline] {
    var all = elector.deadline.map { [$0] } ?? []
    guard isLeading else { return all }
    for pod in queue.list(.backoff, limit: limit) + queue.list(.errorBackoff, limit: limit) {
      guard let until = pod.backoffUntil else { continue }
      var item = Deadline(
        .backoff, due: until + SchedulingQueue.window, pod.info.reference,
        "\(pod.info.key.text) leaves backoffQ (try \(pod.attempts + 1))")
      item.cause = pod.cause
      all.append(item)
    }
    for pod in queue.list(.unschedulable, limit: limit) where pod.gate == nil {
      var item = Deadline(
        .scheduling,
        due: unschedulableFlush(after: pod.timestamp + SchedulingQueue.maxInUnschedulablePods),
        pod.info.reference,
        "\(pod.info.key.text) is retried anyway "
          + "(podMaxInUnschedulablePodsDuration 5m)")
      item.cause = pod.cause
      all.append(item)
    }
    return all
  }
}

extension SchedulerProcess {
  /// The informer cache's entry for an object; nil if no informer watches its kind.
  public func cached(_ reference: ObjectReference) -> CachedObject? {
    informers.first { $0.kind == reference.kind }.flatMap { $0.cached(reference) }
  }

  /// False while its informer lists the pods, or backs off after an error.
  public var isWatchingPods: Bool { informers[InformerIndex.pods].phase == .watching }
}
