import Basics

extension ResourceKind {
  public static let podDisruptionBudget: ResourceKind = named("poddisruptionbudgets")
}

package struct PodDisruptionBudget: ObjectView {
  package static var kind: ResourceKind { .podDisruptionBudget }
  /// The reason in an evicted pod's DisruptionTarget condition.
  package static let evictionReason: String = "EvictionByEvictionAPI"
  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var selector: LabelSelector? { spec.field("selector") }
  package var minAvailable: IntOrString? { spec.field("minAvailable") }
  package var maxUnavailable: IntOrString? { spec.field("maxUnavailable") }
  package var disruptionsAllowed: Int32 { status.field("disruptionsAllowed") }
  package var currentHealthy: Int32 { status.field("currentHealthy") }
  package var desiredHealthy: Int32 { status.field("desiredHealthy") }
  package var expectedPods: Int32 { status.field("expectedPods") }
  package var observedGeneration: Int64 { status.field("observedGeneration") }
  package var conditions: [Condition] { status.field("conditions") }
  /// The times of granted evictions whose deletion the controller has not seen yet, by pod name.
  package var disruptedPods: StringMap { status.field("disruptedPods") }

  package func covers(_ pod: Pod) -> Bool {
    pod.metadata.namespace == key.namespace && selector?.matches(pod.metadata.labels) == true
  }

  /// Whether the pod is unready and may be evicted without using up the budget.
  package func exempts(_ pod: Pod) -> Bool {
    guard !pod.isReady else { return false }
    return spec.string("unhealthyPodEvictionPolicy") == "AlwaysAllow"
      || currentHealthy >= desiredHealthy && desiredHealthy > 0
  }

  /// Why the budget allows no eviction now. The text is meant to follow the budget's name.
  package var objection: String? {
    if observedGeneration < metadata.generation { return "is still being processed by the server." }
    if disruptionsAllowed > 0 { return nil }
    let refusal: String = "does not allow evicting pods currently"
    if let condition: Condition = conditions["DisruptionAllowed"], condition.reason == "SyncFailed"
    {
      return refusal + " because it failed sync: " + condition.message
    }
    return currentHealthy > desiredHealthy
      ? refusal : "needs \(desiredHealthy) healthy pods and has \(currentHealthy) currently"
  }

  /// A copy with `disruptionsAllowed` set to `count`, and the matching condition.
  package func allowing(
    _ count: Int32, disrupted: StringMap, failure: String? = nil, now: Timestamp
  )
    -> APIObject
  {
    var condition: Condition = Condition(
      type: "DisruptionAllowed", status: count > 0 ? "True" : "False",
      reason: failure != nil ? "SyncFailed" : count > 0 ? "SufficientPods" : "InsufficientPods",
      message: failure ?? "")
    condition.observedGeneration = observedGeneration
    var conditions: [Condition] = conditions
    conditions.set(condition, now: now.truncatedToSeconds)
    return object.withFields {
      $0[path: "status.disruptionsAllowed"] = count.json
      $0[path: "status.disruptedPods"] = disrupted.json
      $0[path: "status.conditions"] = .array(
        conditions.map { .object(Condition.generic.write($0)) })
    }
  }
}

extension Pod {
  /// Evicting a pod that is pending, finished or terminating disrupts nothing.
  package var isSubjectToBudgets: Bool {
    isActive && status.phase != .pending
  }

  package var isMarkedForEviction: Bool {
    let condition: Condition? = status.conditions["DisruptionTarget"]
    return condition?.status == "True" && condition?.reason == PodDisruptionBudget.evictionReason
  }
}
