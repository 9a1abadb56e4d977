import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

// The words for the reasons that the controllers give. "It" is the object that waits.
extension ControllerWait: ObstacleWords {
  package var short: String {
    switch reason {
    case .error(let error): Complaint.refusal(in: error)
    case .paused: "the rollout is paused"
    case .noEligibleNode: "no node suits its pods"
    case .outdatedPodNotReady(let pod): "the outdated \(pod.name) must be ready to be replaced"
    case .claimInUse(let pod): "\(pod.name) still uses it"
    case .volumeBound(let claim): "it is still bound to \(claim.text)"
    case .unknownScale(let pod, _): "its budget selects \(pod.name), which has no replica count"
    default: long
    }
  }

  package var long: String {
    let name = subject.key.name
    return switch reason {
    case .staleCache: "the cache of \(controller) has yet to show its last write"
    case .ownChanges: "\(controller) waits to see the changes that it has asked for"
    case .error(let error): "\(controller) fails to reconcile \(subject.text): \(error)"
    case .gaveUp(let retries, let error):
      "\(controller) has given up on \(subject.text) after \(retries) retries: \(error)"
    case .beingDeleted: "it is being deleted, so \(controller) leaves its pods alone"

    case .podsNotReady(let count): "it waits for \(counted(count, "pod")) to become ready"
    case .minReadySeconds(let seconds):
      "a pod must be ready for \(seconds)s before it counts as available (minReadySeconds)"
    case .podTerminating(let pod): "its pod \(pod.name) is still terminating"
    case .paused: "the deployment is paused"
    case .emptySelector: "its selector is empty, and would select every pod"
    case .replicaSet(let set): "it waits for the ReplicaSet \(set.name) to reach its size"
    case .recreate: "the strategy Recreate starts no new pod until the old ones are gone"
    case .predecessor(let pod): "\(name) changes no other pod until \(pod.name) is ready"
    case .outdatedPodNotReady(let pod):
      "pod \(pod.name) has an old template, and is not replaced until it is ready"
    case .claimTerminating(let claim):
      "a new pod needs the claim \(claim.name), and the old one is not gone yet"
    case .partition(let partition, let outdated):
      "the partition \(partition) of \(name) keeps \(counted(outdated, "pod")) on the old template"
    case .onDelete(let outdated):
      "the update strategy OnDelete of \(name) keeps \(counted(outdated, "pod")) on the old template"
    case .noEligibleNode:
      "no node matches its nodeSelector and affinity and has only taints that it tolerates"
    case .updateLimit(let nodes, let isSurge):
      "\(name) updates no more nodes while it waits for \(counted(nodes, "node")) "
        + "(\(isSurge ? "maxSurge" : "maxUnavailable"))"
    case .failedDaemonPod(let node):
      "its pod on \(node) has failed, and is replaced after a back-off"

    case .suspended: "it is suspended"
    case .noParallelism: "its parallelism is 0"
    case .managedBy(let manager): "it is managed by \(manager)"
    case .podsRunning(let count): "it has \(counted(count, "pod")) still running"
    case .failureBackOff(let failures):
      "its next pod starts after a back-off, since \(counted(failures, "pod")) failed in a row"
    case .lastPod(let pod): "the Job \(name) stays active while its pod \(pod.name) is terminating"
    case .timeToLive(let span):
      "it is deleted \(span.brief) after it has finished (ttlSecondsAfterFinished)"
    case .nextRun(let schedule): "no run is due (schedule \"\(schedule)\")"
    case .impossibleSchedule(let schedule): "the schedule \"\(schedule)\" of \(name) never comes"
    case .missedDeadline(let seconds):
      "\(name) skips each run that it cannot start within \(seconds)s (startingDeadlineSeconds)"
    case .forbidden(let job):
      "the concurrencyPolicy Forbid of \(name) holds back its runs while the Job \(job.name) is active"

    case .selectsNoPod: "its selector matches no pod, so it protects nothing"
    case .unknownScale(let pod, let error):
      "the budget \(name) selects the pod \(pod.name), whose owner has no replica count, "
        + "so it cannot be computed (\(error))"
    case .unmanagedPods:
      "the budget \(name) selects only pods without a controller, so it cannot be computed"
    case .tooFewHealthy(let healthy, let needed):
      "it needs \(needed) healthy pods and has \(healthy) currently"

    case .cannotScale(_, let message), .scalingLimited(_, let message): message
    case .stabilizing: "an earlier recommendation is still in the stabilization window"

    case .firstConsumer: claimWords(.awaitsConsumer)
    case .noMatchingVolume: claimWords(.noVolume(missingClass: nil))
    case .noStorageClass(let missing): claimWords(.noVolume(missingClass: missing))
    case .provisioner(let provisioner): "claim \(name) waits for a volume from \(provisioner)"
    case .lostVolume(let volume): claimWords(.lostVolume(volume))
    case .attachment(let node): "the volume \(name) is being attached to \(node)"
    case .unmount(let node): "the volume \(name) is detached when \(node) has unmounted it"
    case .attachedElsewhere(let node): "the volume \(name) is still attached to \(node)"

    case .podRangeUsedUp(let range, let maskSize, let blocks):
      "\(name) has no podCIDR: the cluster's pod range \(range) is used up, since it holds a "
        + "/\(maskSize) for only \(counted(blocks, "node"))"
    case .claimInUse(let pod): "the claim is still used by pod \(pod.name)"
    case .volumeBound(let claim): "the volume is still bound to claim \(claim.text)"
    case .namespaceContent: "the namespace is not empty yet"
    case .unavailableAPI(let api):
      "the APIService \(api) is not available, so nobody knows whether the namespace is empty"
    case .dependent(let object):
      "the \(subject.kind.singular) \(name) is deleted after its \(object.kind.singular) \(object.key.name)"
    case .toleration(let node, let seconds):
      "the pod tolerates the taint on \(node) for now (tolerationSeconds \(seconds))"
    case .endlessToleration(let node):
      "the pod \(name) tolerates the taint on \(node) without tolerationSeconds, so it is never evicted"
    }
  }

  package var claims: [Claim] {
    switch reason {
    case .outdatedPodNotReady(let pod): [.not(.ready(ObjectReference(.pod, pod)))]
    default: [.heldUp(subject)]
    }
  }

  package var advice: Advice? {
    let updateAll = #""updateStrategy":{"rollingUpdate":{"partition":0}}"#
    return switch reason {
    case .paused: "Resume it with \(subject.kubectl("rollout", "resume"))"
    case .suspended: "Set spec.suspend to false with \(subject.patchSpec(#""suspend":false"#))"
    case .outdatedPodNotReady(let pod):
      "If it cannot become ready, delete it with \(ObjectReference(.pod, pod).kubectl("delete"))"
    case .partition: "To update the other pods too, run \(subject.patchSpec(updateAll))"
    case .onDelete: "Delete each old pod, and its replacement gets the new template"
    case .gaveUp: "Remove the cause, and change the object so that its controller tries again"
    case .noParallelism: "Raise it"
    case .managedBy: "Run that controller"
    case .impossibleSchedule: "Correct the schedule"
    case .missedDeadline: "Raise startingDeadlineSeconds, or remove it"
    case .unknownScale, .unmanagedPods:
      "Narrow the budget's selector, or give it a minAvailable that is a whole number"
    case .unavailableAPI(let api):
      "Repair its Service, or run \(ObjectReference(.apiService, ObjectKey(name: api)).kubectl("delete"))"
    case .volumeBound: "Delete that claim"
    case .endlessToleration: "Give the toleration a key and tolerationSeconds, or delete the pod"
    case .staleCache, .ownChanges, .error, .beingDeleted, .podsNotReady, .minReadySeconds,
      .podTerminating, .emptySelector, .replicaSet, .recreate, .predecessor, .claimTerminating,
      .noEligibleNode, .updateLimit, .failedDaemonPod, .podsRunning, .failureBackOff, .lastPod,
      .timeToLive, .nextRun, .forbidden, .selectsNoPod, .tooFewHealthy, .cannotScale,
      .scalingLimited, .stabilizing, .firstConsumer, .noMatchingVolume, .noStorageClass,
      .provisioner, .lostVolume, .attachment, .unmount, .attachedElsewhere, .claimInUse,
      .namespaceContent, .dependent, .toleration, .podRangeUsedUp:
      nil
    }
  }

  private func claimWords(_ problem: Obstacle.Storage.Problem) -> String {
    Obstacle.claim(subject.key, problem).long
  }
}

extension ControllerWait {
  /// Whether the spec itself asks for this wait. That is no fault, but it may be a surprise.
  package var isIntended: Bool {
    switch reason {
    case .paused, .partition, .onDelete, .forbidden, .missedDeadline, .impossibleSchedule: true
    default: false
    }
  }

  /// Whether it adds something to an obstacle that lies behind it.
  var isTelling: Bool {
    switch reason {
    case .recreate, .predecessor, .claimTerminating, .updateLimit, .lastPod, .dependent,
      .endlessToleration, .failureBackOff:
      true
    default: isIntended
    }
  }

  /// The last error of a reconcile that has failed.
  package var error: String? {
    switch reason {
    case .error(let error), .gaveUp(_, let error): error
    default: nil
    }
  }
}
