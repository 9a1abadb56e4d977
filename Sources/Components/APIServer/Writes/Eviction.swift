import Basics
import Etcd
import KubeAPI
import MVCC

/// The reason why an eviction may proceed without checking the disruption budgets again.
indirect enum EvictionClearance: Sendable, Equatable {
  /// No budget applies to the pod at this revision.
  case exempt(revision: Int64)
  /// A budget was charged for this pod.
  case charged(UID)
}

// `pods/eviction` takes up to three writes: it charges the pod's disruption budget, gives the pod the
// DisruptionTarget condition, and deletes it. Concurrent evictions conflict on the first.
extension APIServer {
  /// Reads the namespace's budgets if the eviction depends on them. False if it can go ahead.
  mutating func awaitsBudgets(_ call: Call, into effects: inout Effects) -> Bool {
    guard call.request.verb == .create, let pod: Pod = call.current?.pod, pod.isSubjectToBudgets,
      call.clearance != .exempt(revision: pod.resourceVersion),
      call.clearance != .charged(pod.metadata.uid)
    else { return false }
    if call.isCurrentFresh {
      calls[call.id]?.stage = .readingBudgets
      let prefix: Key = StorageKey.prefix(.podDisruptionBudget, namespace: pod.metadata.namespace)
      ask(.range(RangeRequest(prefix: prefix)), for: .call(call.id), into: &effects)
    } else {
      readCurrent(call.id, into: &effects)
    }
    return true
  }

  mutating func checkBudgets(
    _ call: Call, _ found: RangeResponse, _ time: HostTime, into effects: inout Effects
  ) {
    guard let pod: Pod = call.current?.pod else { return }
    let budgets: [PodDisruptionBudget] = found.kvs.compactMap {
      $0.object?.view(as: PodDisruptionBudget.self)
    }.filter { $0.covers(pod) }
    guard budgets.count <= 1 else {
      return finish(call.id, .status(.overlappingBudgets), into: &effects)
    }
    guard let budget: PodDisruptionBudget = budgets.first, !budget.exempts(pod) else {
      calls[call.id]?.clearance = .exempt(revision: pod.resourceVersion)
      return attempt(call.id, time, into: &effects)
    }
    if let refusal: APIStatus = .refusal(by: budget) {
      return finish(call.id, .status(refusal), into: &effects)
    }
    var disrupted: StringMap = budget.disruptedPods
    disrupted[pod.metadata.name] = time.wall.rfc3339
    var request: APIRequest = APIRequest(
      .update, .podDisruptionBudget, namespace: budget.key.namespace, name: budget.key.name)
    request.subresource = .status
    request.user = Self.loopbackUser
    request.options.dryRun = call.request.options.dryRun
    request.body = .object(
      budget.allowing(budget.disruptionsAllowed - 1, disrupted: disrupted, now: time.wall))
    calls[call.id]?.stage = .chargingBudget
    route(begin(.eviction(call.id), request, time, into: &effects), time, into: &effects)
  }

  mutating func budgetCharged(_ id: UInt64, _ response: APIResponse, into effects: inout Effects) {
    guard let pod: APIObject = calls[id]?.current else { return }
    if case .status(let status) = response {
      guard status.isConflict || status.isNotFound else {
        return finish(id, response, into: &effects)
      }
    } else {
      calls[id]?.clearance = .charged(pod.metadata.uid)
    }
    readCurrent(id, into: &effects)
  }

  /// The eviction's next write to the pod.
  mutating func eviction(_ call: Call, _ time: HostTime) -> Outcome {
    let outcome: Outcome = deletion(call, time)
    guard case .propose = outcome, var pod: Pod = call.current?.pod, !pod.isMarkedForEviction else {
      return outcome
    }
    pod.status.conditions.set(
      Condition(
        type: "DisruptionTarget", status: "True", reason: PodDisruptionBudget.evictionReason,
        message: "Eviction API: evicting"), now: time.wall.truncatedToSeconds)
    return .propose(
      Proposal(action: .replace, object: pod.boxed, expected: pod.resourceVersion, change: .updated)
    )
  }

  /// Goes on to the deletion once the condition is written.
  mutating func markedForEviction(
    _ id: UInt64, _ pod: APIObject, _ time: HostTime, into effects: inout Effects
  ) {
    calls.modify(id) { call in
      call.current = pod
      call.isCurrentFresh = true
      if case .exempt? = call.clearance { call.clearance = .exempt(revision: pod.resourceVersion) }
      if call.request.options.preconditionResourceVersion != nil {
        call.request.options.preconditionResourceVersion = pod.resourceVersion
      }
    }
    attempt(id, time, into: &effects)
  }
}

extension APIStatus {
  fileprivate static let overlappingBudgets: APIStatus = APIStatus(
    code: 500, reason: .unknown,
    message: "This pod has more than one PodDisruptionBudget, which the eviction subresource does "
      + "not support.")

  fileprivate static func refusal(by budget: PodDisruptionBudget) -> APIStatus? {
    guard let objection: String = budget.objection else { return nil }
    let detail: String = "The disruption budget \(budget.key.name) \(objection)"
    var refusal = APIStatus(
      code: 429, reason: .tooManyRequests,
      message: "Cannot evict pod as it would violate the pod's disruption budget.",
      causes: [Cause(reason: "DisruptionBudget", message: detail, field: "")],
      retryAfterSeconds: budget.observedGeneration < budget.metadata.generation ? 10 : 0)
    guard budget.observedGeneration >= budget.metadata.generation else { return refusal }
    // A budget that could not be worked out keeps its old figures.
    guard budget.conditions["DisruptionAllowed"]?.reason != "SyncFailed" else { return refusal }
    guard budget.expectedPods > 0 else {
      refusal.comparison = .count(
        Basis.Count(Int(budget.expectedPods), .expectedPods, wanted: 1, .atLeast))
      return refusal
    }
    // Each eviction is taken from the allowance at once, and the pods are counted again later.
    let healthy = Basis.Count(
      Int(budget.currentHealthy), .healthyPods, wanted: Int(budget.desiredHealthy), .atLeast,
      selector: budget.selector)
    let allowance = Basis.Count(
      Int(budget.disruptionsAllowed), .allowedEvictions, wanted: 1, .atLeast)
    refusal.comparison = .count(healthy.counted <= healthy.wanted ? healthy : allowance)
    return refusal
  }
}
