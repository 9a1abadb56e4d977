import Basics
import KubeAPI

/// A controller begins to wait, for a reason that no other record tells.
package struct NewWait: ControllerDecision {
  package let reason: WaitReason
  package var telling: Telling { .atOnce }

  /// Nil for a wait that is the usual way of things, or that has a record of its own.
  init?(_ reason: WaitReason) {
    guard reason.news(about: "") != nil else { return nil }
    self.reason = reason
  }

  package func text(about subject: ObjectReference?) -> String {
    reason.news(about: subject?.key.name ?? "") ?? ""
  }
}

extension WaitReason {
  fileprivate func news(about name: String) -> String? {
    switch self {
    case .paused: "holds back any rollout of \(name): it is paused"
    case .recreate: "waits for the old pods of \(name) to stop: the strategy is Recreate"
    case .minReadySeconds(let seconds):
      "waits before it counts new pods of \(name) as available: minReadySeconds is \(seconds)"
    case .claimTerminating(let claim):
      "holds back a pod of \(name): its claim \(claim.name) is still being deleted"
    case .partition(let partition, let outdated):
      "leaves \(Wording.count(outdated, "outdated pod")) of \(name): the partition is \(partition)"
    case .onDelete(let outdated):
      "leaves \(Wording.count(outdated, "outdated pod")) of \(name): the strategy is OnDelete"
    case .noEligibleNode: "creates no pod of \(name): no node qualifies"
    case .suspended: "starts nothing for \(name): it is suspended"
    case .noParallelism: "creates no pod of \(name): its parallelism is 0"
    case .managedBy(let manager): "leaves \(name) alone: it is managed by \(manager)"
    case .impossibleSchedule(let schedule):
      "starts nothing for \(name): \"\(schedule)\" never comes"
    case .missedDeadline(let seconds):
      "skips a run of \(name): it is over \(seconds)s late (startingDeadlineSeconds)"
    case .firstConsumer:
      "leaves the claim \(name) Pending: its class binds only when a pod has a node"
    case .noMatchingVolume: "finds no volume for the claim \(name)"
    case .claimInUse(let pod): "keeps the claim \(name): the pod \(pod.name) still uses it"
    case .volumeBound(let claim): "keeps the volume \(name): it is bound to the claim \(claim.name)"
    case .unavailableAPI(let api): "keeps the namespace \(name): \(api) does not answer"
    // The usual way of things.
    case .staleCache, .ownChanges, .beingDeleted, .podsNotReady, .podTerminating, .replicaSet,
      .updateLimit, .podsRunning, .lastPod, .timeToLive, .nextRun, .selectsNoPod, .unmanagedPods,
      .tooFewHealthy, .scalingLimited, .provisioner, .attachment, .unmount, .namespaceContent,
      .dependent, .endlessToleration:
      nil
    // A decision or a warning tells these.
    case .error, .gaveUp, .emptySelector, .predecessor, .outdatedPodNotReady, .failedDaemonPod,
      .failureBackOff, .forbidden, .unknownScale, .cannotScale, .stabilizing, .noStorageClass,
      .lostVolume, .attachedElsewhere, .podRangeUsedUp, .toleration:
      nil
    }
  }
}
