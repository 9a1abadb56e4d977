import Basics

extension WaitReason {
  /// Whether it is a decision of its own when a controller begins to wait for this.
  package var isNews: Bool { DecisionWording(about: nil).words(for: self) != nil }
}

extension DecisionWording {
  /// Nil for a wait that is the usual way of things, or that has a record of its own.
  func words(for wait: WaitReason) -> Words? {
    switch wait {
    case .paused: Words("hold", "back any rollout of " + name, because: Clause("it is paused"))
    case .recreate:
      Words(
        "wait", "for the old pods of \(name) to stop", because: Clause("the strategy is Recreate"))
    case .minReadySeconds(let seconds):
      Words(
        "wait", "before it counts pods of \(name) as available",
        because: Clause("minReadySeconds is \(seconds)"))
    case .claimTerminating(let claim):
      Words(
        "hold", "back a pod of " + name,
        because: Clause("its claim \(claim.name) is still being deleted"))
    case .partition(let partition, let outdated):
      Words(
        "leave", "\(counted(outdated, "outdated pod")) of \(name)",
        because: Clause("the partition is \(partition)"))
    case .onDelete(let outdated):
      Words(
        "leave", "\(counted(outdated, "outdated pod")) of \(name)",
        because: Clause("the strategy is OnDelete"))
    case .noEligibleNode: Words("create", "no pod of " + name, because: Clause("no node qualifies"))
    case .suspended: Words("start", "nothing for " + name, because: Clause("it is suspended"))
    case .noParallelism:
      Words("create", "no pod of " + name, because: Clause("its parallelism is 0"))
    case .managedBy(let manager):
      Words("leave", name + " alone", because: Clause("it is managed by \(manager)"))
    case .impossibleSchedule(let schedule):
      Words("start", "nothing for " + name, because: Clause("\"\(schedule)\" never comes"))
    case .missedDeadline(let seconds):
      Words(
        "skip", "a run of " + name,
        because: Clause("it is over \(seconds)s late (startingDeadlineSeconds)"))
    case .firstConsumer:
      Words(
        "leave", Slot(noun: "claim", after: " Pending"),
        because: Clause("the class binds only when the scheduler picks a node"))
    case .noMatchingVolume: Words("find", "no volume for the claim " + name)
    case .claimInUse(let pod):
      Words("keep", "the claim " + name, because: Clause("the pod \(pod.name) still uses it"))
    case .volumeBound(let claim):
      Words("keep", "the volume " + name, because: Clause("it is bound to the claim " + claim.name))
    case .unavailableAPI(let api):
      Words("keep", "the namespace " + name, because: Clause("\(api) does not answer"))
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
