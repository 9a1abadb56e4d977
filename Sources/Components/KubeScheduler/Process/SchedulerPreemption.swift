import Basics
import ControllerRuntime
import KubeAPI

/// The victims of one preemption that are not terminating yet.
struct Preemption: Sendable {
  var preemptor: UID
  var victims: [UID]
}

/// Executes a preemption: marks each victim, deletes it, and gates the preemptor until all victims
/// are terminating (`framework/preemption/executor.go`).
extension SchedulerProcess {
  mutating func evict(
    _ victims: [PodInfo], for preemptor: PodInfo, on node: String, basis: Basis, at time: HostTime,
    into effects: inout Effects
  ) {
    let living = victims.filter { !$0.isTerminating }
    if living.isEmpty { return }
    effects.note(
      Note(
        .decision, preemptor.reference, .preempting(victims: living.map(\.key), node: node),
        basis: basis))
    preemptions.append(Preemption(preemptor: preemptor.uid, victims: living.map(\.uid)))
    queue.beginPreemption(preemptor.uid)
    clearNominations(below: preemptor, on: node, at: time, into: &effects)
    let condition = Condition(
      type: "DisruptionTarget", status: "True", reason: "PreemptionByScheduler",
      message: "\(Self.schedulerName): preempting to accommodate a higher priority pod")
    for info in living {
      let victim = Victim(info: info, preemptor: preemptor, node: node)
      if let conditions = Self.conditions(condition, of: info.pod, at: time) {
        patch(
          info, status: JSONObject([("conditions", conditions)]), marking: victim, at: time,
          into: &effects)
      } else {
        delete(victim, at: time, into: &effects)
      }
    }
  }

  /// Clears the nominations of lower-priority pods to the same node.
  private mutating func clearNominations(
    below preemptor: PodInfo, on node: String, at time: HostTime, into effects: inout Effects
  ) {
    for pod in nominator.pods(on: node)
    where pod.priority < preemptor.priority && !pod.nominatedNodeName.isEmpty {
      patch(pod, status: JSONObject([("nominatedNodeName", .null)]), at: time, into: &effects)
    }
  }

  mutating func victimMarked(
    _ victim: Victim, _ response: APIResponse, at time: HostTime, into effects: inout Effects
  ) {
    if case .status(let status) = response, status.code == 0 || status.code >= 300 {
      victimRefused(victim, status, into: &effects)
    } else {
      delete(victim, at: time, into: &effects)
    }
  }

  private mutating func delete(
    _ victim: Victim, at time: HostTime, into effects: inout Effects
  ) {
    let info = victim.info
    var request = APIRequest(.delete, .pod, namespace: info.namespace, name: info.key.name)
    request.options.preconditionUID = info.uid
    client.call(request, tag: .deleteVictim(victim), now: time.monotonic, into: &effects)
  }

  mutating func victimDeleted(
    _ victim: Victim, _ response: APIResponse, at time: HostTime, into effects: inout Effects
  ) {
    if case .status(let status) = response, status.code == 0 || status.code >= 300 {
      victimRefused(victim, status, into: &effects)
      return
    }
    victimIsTerminating(victim.info.uid)
    record(
      victim.info, related: victim.preemptor, type: "Normal", reason: "Preempted",
      action: "Preempting",
      message: "Preempted by pod \(victim.preemptor.uid.text) on node \(victim.node)", at: time,
      into: &effects)
  }

  /// NotFound counts as a successful deletion. Any other failure requeues the preemptor.
  private mutating func victimRefused(
    _ victim: Victim, _ status: APIStatus, into effects: inout Effects
  ) {
    victimIsTerminating(victim.info.uid)
    if status.isNotFound { return }
    effects.note(.failure, victim.info.reference, .preemptionFailed(error: status.message))
    finish(victim.preemptor.uid)
    queue.activate(victim.preemptor.uid, cause: effects.cause)
  }

  /// Records that a pod is deleted or terminating, and ungates preemptors that have no victims
  /// left.
  mutating func victimIsTerminating(_ uid: UID) {
    if preemptions.isEmpty { return }
    for index in preemptions.indices { preemptions[index].victims.removeAll { $0 == uid } }
    for preemption in preemptions where preemption.victims.isEmpty {
      queue.endPreemption(preemption.preemptor)
    }
    preemptions.removeAll { $0.victims.isEmpty }
  }

  private mutating func finish(_ preemptor: UID) {
    preemptions.removeAll { $0.preemptor == preemptor }
    queue.endPreemption(preemptor)
  }
}
