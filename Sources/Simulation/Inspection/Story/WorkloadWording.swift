import Basics
import ControllerRuntime
import Controllers
import KubeAPI

// The words for decisions about workloads and their storage. NEXT gives a step's time, so the length of
// a wait is never in the action.
extension ControllerWording {
  func words(for decision: WorkloadDecision) -> Words {
    switch decision {
    case .deletes(let cause): Words("delete", Slot(), because: clause(cause))
    case .createdRevision(let number): Words("save", "the pod template as revision \(number)")
    case .restoresRevision(let number):
      Words("make", "\(name) revision \(number)", because: Clause("its template is back"))
    case .createdDaemonPod: Words("create", Slot())
    case .createdClaim: Words("create", Slot(noun: "claim"))
    case .setsClaimOwner(let owner?):
      Words("mark", Slot(noun: "claim", after: " for deletion with " + owner))
    case .setsClaimOwner(nil): Words("mark", Slot(noun: "claim", after: " to be retained"))
    case .restoresIdentity: Words("restore", Slot("the labels that identify "))
    case .awaitsReady(let pod):
      Words("wait", "for \(pod) to be \(awaitedState)", because: Clause("it goes in order"))
    case .awaitsTermination(let pod):
      Words("wait", "until \(pod) is gone", because: Clause("it is still Terminating"))
    case .backsOff(let failures, _, _):
      Words(
        "delay", "the next pod of " + name,
        because: Clause("it backs off after \(counted(failures, "failed pod"))"))
    case .completesJob(let succeeded, _):
      Words("mark", object + " Complete", because: Clause("\(counted(succeeded, "pod")) succeeded"))
    case .failsJob(let reason): Words("mark", object + " Failed", because: Clause(reason))
    case .createdJob(let schedule): Words("create", "\(object) on schedule \"\(schedule)\"")
    case .postponesRun(let job):
      Words(
        "postpone", object,
        because: Clause("job \(job) has not finished (concurrencyPolicy Forbid)"))
    }
  }

  /// With `minReadySeconds`, a StatefulSet also waits for a pod that is ready.
  private var awaitedState: String {
    let set: StatefulSet? = reconciled?.view()
    return set?.minReadySeconds == 0 ? "ready" : "available"
  }

  private func clause(_ cause: WorkloadDecision.DeletionCause) -> Clause {
    switch cause {
    case .outdated: Clause(one: "its template is outdated", several: "their template is outdated")
    case .finished(let phase):
      Clause(one: "it has " + phase.lowercased(), several: "they have " + phase.lowercased())
    case .duplicate(let node):
      Clause(one: "\(node) has another one", several: "each shares its node with another")
    case .nodeIneligible(let node):
      Clause(
        one: "it should no longer run on " + node,
        several: "they should no longer run on their nodes")
    case .jobSuspended: Clause("the job is suspended")
    case .jobEnding(let reason): Clause("the job is ending (\(reason))")
    case .surplusIndex: Clause("the completion index is taken or out of range")
    case .replacedByNextRun: Clause("the next run is due (concurrencyPolicy Replace)")
    case .expired(let ttl): Clause("the \(ttl.brief) of ttlSecondsAfterFinished have passed")
    }
  }

  func words(for decision: AutoscalerDecision) -> Words {
    switch decision {
    case .scales(let target, let from, let to, _):
      let reason = comparison.flatMap { Clause($0) }
      return Words("scale", "\(target) from \(from) to \(to)", because: reason)
    case .holds(_, let current, let wanted, let span, let evidence):
      return Words(
        "put", "off scaling \(scaledName) \(wanted > current ? "up" : "down")",
        because: Clause("it waits \(span.brief) (\(evidence))"))
    case .fails(let cause): return Words("fail", "to scale " + scaledName, because: Clause(cause))
    }
  }

  private var scaledName: String {
    let scaler: HorizontalPodAutoscaler? = reconciled?.view()
    return scaler?.targetName ?? name
  }

  func words(for decision: StorageDecision) -> Words? {
    let noun = subject?.kind == .persistentVolumeClaim ? "claim" : "volume"
    let object = "\(noun) \(name)"
    return switch decision {
    case .unbinds: Words("unbind", object, because: Clause("its claim is bound to another volume"))
    case .assignsDefaultClass(let name):
      Words("give", Slot(noun: noun, after: " the default class " + name))
    case .changesPhase(_, let phase, let reason):
      Words("mark", "\(object) \(phase)", because: Clause(reason))
    case .reclaims(let policy):
      Words(
        policy == "Delete" ? "delete" : "recycle", Slot(noun: noun),
        because: Clause("the claim is gone and the policy is " + policy))
    case .provisioned(let size, let zone):
      Words("provision", "\(size) for \(object)" + (zone.map { " in " + $0 } ?? ""))
    case .expanded(let old, let new):
      Words("expand", Slot(noun: noun, after: " from \(old) to \(new)"))
    case .awaitsDetach(let holder, let node):
      Words(
        "fail", "to attach a volume to " + node,
        because: Clause("it is attached to \(holder) (Multi-Attach)"))
    case .attaches(let node, _):
      Words("attach", "a volume to " + node, because: Clause("a pod there needs it"))
    case .detaches(let node, .unmounted):
      Words("detach", "a volume from " + node, because: Clause("no pod there uses it"))
    case .detaches(let node, .outOfService):
      Words("force-detach", "a volume from " + node, because: Clause("the node is out of service"))
    case .detaches(let node, .timedOut(let wait)):
      Words(
        "force-detach", "a volume from " + node,
        because: Clause("no unmount was confirmed in " + wait.brief))
    case .createsClaim(let pod): Words("create", "\(object) for an ephemeral volume of pod \(pod)")
    // A binding has a kind of its own, and the others are no steps.
    case .binds, .requestsVolume, .attached, .detached, .liftsProtection: nil
    }
  }

  /// For the waits that `NewWait` records.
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
    default: nil
    }
  }
}
