import Basics
import ControllerRuntime
import KubeAPI

/// A pod that is being preempted.
struct Victim: Sendable {
  var info: PodInfo
  var preemptor: PodInfo
  var node: String
}

/// A pod status patch in flight, kept for retries.
struct StatusPatch: Sendable {
  /// The maximum number of attempts (`retry.DefaultBackoff`).
  static let maxTries = 4

  var request: APIRequest
  /// The victim that the patch marks; nil if it reports on a pending pod.
  var victim: Victim?
  var tries = 0

  /// The retry delay: 10 ms, multiplied by five for each retry, plus up to 10 % jitter.
  func wait(seed: UInt64, number: UInt64) -> Span {
    var wait: UInt64 = 10_000
    for _ in 1..<tries { wait *= 5 }
    var draws = Draws(seed, number, UInt64(tries))
    return Span(microseconds: Int64(wait + draws.below(wait / 10)))
  }

  /// Whether the error is transient (`util.Retriable`).
  static func isWorthAnotherTry(_ status: APIStatus) -> Bool {
    status.code == 500 || status.code == 503 || status.isConflict
      || status.isTransport && status.message.hasSuffix("connection refused")
  }
}

/// The scheduler's writes to pod status (`util.PatchPodStatus`).
extension SchedulerProcess {
  /// Writes PodScheduled=False and the nominated node, if they differ from the current status.
  mutating func patchStatus(
    _ info: PodInfo, reason: String, message: String, nomination: String?, at time: HostTime,
    into effects: inout Effects
  ) {
    var fields: [(String, JSONValue)] = []
    let condition = Condition(
      type: "PodScheduled", status: "False", reason: reason, message: message)
    if let conditions = Self.conditions(condition, of: info.pod, at: time) {
      fields.append(("conditions", conditions))
    }
    if let nomination, nomination != info.nominatedNodeName {
      fields.append(("nominatedNodeName", nomination.isEmpty ? .null : .string(nomination)))
    }
    if fields.isEmpty { return }
    patch(info, status: JSONObject(fields), at: time, into: &effects)
  }

  /// The patch that sets a pod condition (`podutil.UpdatePodCondition`). The transition time
  /// changes only if the condition's status does. Nil if the pod already has the condition.
  static func conditions(_ new: Condition, of pod: Pod, at time: HostTime) -> JSONValue? {
    let old = pod.status.conditions[new.type]
    if let old, old.status == new.status, old.reason == new.reason, old.message == new.message {
      return nil
    }
    var fields: [(String, JSONValue)] = [
      ("type", .string(new.type)), ("status", .string(new.status)),
      ("reason", .string(new.reason)), ("message", .string(new.message)), ("lastProbeTime", .null),
    ]
    if old?.status != new.status {
      fields.append(("lastTransitionTime", .string(time.wall.rfc3339)))
    }
    let generation = pod.metadata.generation
    if generation > 0 { fields.append(("observedGeneration", .integer(generation))) }
    return .array([.object(JSONObject(fields))])
  }

  /// Patches a pod's status. If `victim` is set, deletes it once the patch succeeds.
  mutating func patch(
    _ info: PodInfo, status: JSONObject, marking victim: Victim? = nil, at time: HostTime,
    into effects: inout Effects
  ) {
    var request = APIRequest(.patch, .pod, namespace: info.namespace, name: info.key.name)
    request.subresource = .status
    let document = JSONObject([("status", .object(status))])
    request.body = .patch(Patch(.strategicMerge, .object(document)))
    sendStatus(StatusPatch(request: request, victim: victim), at: time, into: &effects)
  }

  private mutating func sendStatus(
    _ patch: StatusPatch, at time: HostTime, into effects: inout Effects
  ) {
    var patch = patch
    patch.tries += 1
    client.call(patch.request, tag: .setStatus(patch), now: time.monotonic, into: &effects)
  }

  mutating func statusAnswered(
    _ patch: StatusPatch, _ response: APIResponse, at time: HostTime, into effects: inout Effects
  ) {
    if case .status(let status) = response, patch.tries < StatusPatch.maxTries,
      StatusPatch.isWorthAnotherTry(status)
    {
      heldPatchCount += 1
      heldPatches[heldPatchCount] = patch
      effects.arm(
        TimerID(tag: TimerTag.statusRetry, payload: heldPatchCount),
        after: patch.wait(seed: seed, number: heldPatchCount))
    } else if let victim = patch.victim {
      // Only a victim's patch needs a follow-up. A pending pod's status is rewritten on its next
      // failure.
      victimMarked(victim, response, at: time, into: &effects)
    }
  }

  mutating func retryStatus(_ number: UInt64, at time: HostTime, into effects: inout Effects) {
    guard let patch = heldPatches.removeValue(forKey: number) else { return }
    sendStatus(patch, at: time, into: &effects)
  }
}
