import Basics
import ControllerRuntime
import KubeAPI

/// Works out how many evictions each PodDisruptionBudget allows (`pkg/controller/disruption`).
struct DisruptionController: Controller {
  let name: String = "disruption-controller"
  let eventSource: String = "controllermanager"
  let workers: Int = 1
  let watches: [ResourceKind] = [.pod, .podDisruptionBudget]
  let reads: [ResourceKind] = [.deployment, .replicaSet, .replicationController, .statefulSet]
  let activatedBy: [ResourceKind] = [.podDisruptionBudget]
  /// How long a granted eviction counts against the budget if the pod is not deleted.
  private static let deletionTimeout: Span = .minutes(2)
  private var recent: RecentWrites = RecentWrites()

  private struct UnknownScale: Error {
    let pod: ObjectKey
    let message: String
  }

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    recent.observe(delta)
    guard let pod: Pod = delta.object.pod else { return context.enqueue(delta.object.reference) }
    let old: Pod? = if case .updated(let old, _) = delta { old.pod } else { nil }
    let covering = context.objects(.podDisruptionBudget, selecting: pod)
    var affected = covering
    if let old, old.metadata.labels != pod.metadata.labels {
      let before = context.objects(.podDisruptionBudget, selecting: old)
      affected += before.filter { budget in !covering.contains { $0 === budget } }
      affected.sort { $0.key < $1.key }
    }
    for budget in affected { context.enqueue(budget.reference) }
    if covering.count > 1 {
      context.event(
        delta.object, type: "Warning", reason: "MultiplePodDisruptionBudgets",
        message: "Pod \"\(pod.key.namespace)\"/\"\(pod.key.name)\" matches multiple "
          + "PodDisruptionBudgets.  Chose \"\(covering[0].key.name)\" arbitrarily.")
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    context.withdraw(key)
    guard let budget: PodDisruptionBudget = recent.view(key.key, context) else { return .done }
    let selected = budget.selector.map { context.pods(in: key.key.namespace, matching: $0) }
    let pods: [Pod] = selected?.compactMap(\.pod) ?? []
    if pods.isEmpty {
      context.event(budget.object, reason: "NoPods", message: "No matching pods found")
    }
    do throws(UnknownScale) {
      return update(budget, pods, expected: try expectedPods(budget, pods, &context), &context)
    } catch {
      context.event(
        budget.object, type: "Warning", reason: "CalculateExpectedPodCountFailed",
        message: "Failed to calculate the number of expected pods: " + error.message)
      let closed: APIObject = budget.allowing(
        0, disrupted: budget.disruptedPods, failure: error.message, now: context.time.wall)
      if closed !== budget.object { context.call(.update(object: closed, .status)) }
      return .waiting(.unknownScale(pod: error.pod, error: error.message))
    }
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    recent.record(call, response, context)
    return .unlessGone(response)
  }

  private func update(
    _ budget: PodDisruptionBudget, _ pods: [Pod], expected: Int, _ context: inout ControllerContext
  ) -> ReconcileOutcome {
    let desired: Int =
      budget.maxUnavailable?.scaled(of: expected, roundUp: true).map { max(0, expected - $0) }
      ?? budget.minAvailable?.scaled(of: expected, roundUp: true) ?? 0
    let staying: [Pod] = pods.filter { $0.metadata.deletionTimestamp == nil }
    let disrupted: StringMap = pendingEvictions(budget, staying, &context)
    let healthy: Int = staying.count { $0.isReady && disrupted[$0.metadata.name] == nil }
    let allowed: Int = expected > 0 ? max(0, healthy - desired) : 0
    let counted: APIObject = budget.object.withFields {
      $0[path: "status.currentHealthy"] = Int32(clamping: healthy).json
      $0[path: "status.desiredHealthy"] = Int32(clamping: desired).json
      $0[path: "status.expectedPods"] = Int32(clamping: expected).json
      $0[path: "status.observedGeneration"] = budget.metadata.generation.json
    }
    let updated: APIObject = PodDisruptionBudget(counted).allowing(
      Int32(clamping: allowed), disrupted: disrupted, now: context.time.wall)
    let count =
      expected > 0
      ? Basis.Count(healthy, .healthyPods, wanted: desired, .atLeast, selector: budget.selector)
      : Basis.Count(expected, .expectedPods, wanted: 1, .atLeast)
    context.compare(.count(count))
    if updated !== budget.object {
      if healthy != budget.currentHealthy || desired != budget.desiredHealthy {
        context.decide(budget.reference, .allowsEvictions(allowed, count), Basis("trySync"))
      }
      context.call(.update(object: updated, .status))
    }
    if allowed > 0 { return .done }
    if pods.isEmpty { return .waiting(.selectsNoPod) }
    let isUnmanaged = expected == 0 && pods.contains { $0.metadata.controller == nil }
    return .waiting(
      isUnmanaged ? .unmanagedPods : .tooFewHealthy(healthy: healthy, needed: desired))
  }

  /// The granted evictions that have not timed out.
  private func pendingEvictions(
    _ budget: PodDisruptionBudget, _ pods: [Pod], _ context: inout ControllerContext
  ) -> StringMap {
    let granted: StringMap = budget.disruptedPods
    var pending: StringMap = StringMap()
    for pod in pods {
      guard let text: String = granted[pod.metadata.name],
        let time: Timestamp = Timestamp(rfc3339: text)
      else { continue }
      let left: Span = time + Self.deletionTimeout - context.time.wall
      if left > .zero {
        pending[pod.metadata.name] = text
        context.enqueue(budget.reference, after: min(left, Self.deletionTimeout))
      } else {
        context.event(
          pod.boxed, type: "Warning", reason: "NotDeleted",
          message: "Pod was expected by PDB \(budget.key.text) to be deleted but it wasn't")
      }
    }
    return pending
  }

  /// Percentages and `maxUnavailable` refer to the replica counts of the pods' controllers.
  private func expectedPods(
    _ budget: PodDisruptionBudget, _ pods: [Pod], _ context: inout ControllerContext
  ) throws(UnknownScale) -> Int {
    if case .integer? = budget.minAvailable { return pods.count }
    if budget.minAvailable == nil, budget.maxUnavailable == nil { return 0 }
    var seen: LookupSet<UID> = LookupSet()
    var total: Int = 0
    for pod in pods {
      guard let uid: UID = pod.metadata.controller?.uid, seen.insert(uid) else { continue }
      guard var owner: APIObject = controller(of: pod.metadata, context) else {
        throw UnknownScale(
          pod: pod.key, message: "found no controllers for pod \"\(pod.metadata.name)\"")
      }
      if let parent: APIObject = controller(of: owner.metadata, context), parent.kind == .deployment
      {
        guard seen.insert(parent.metadata.uid) else { continue }
        owner = parent
      }
      guard owner.kind.definition.subresources.contains(.scale) else {
        throw UnknownScale(
          pod: pod.key,
          message: "\(owner.kind.groupResource) does not implement the scale subresource")
      }
      let path: String =
        owner.kind.definition.entry["scale"]?.string("specReplicasPath") ?? "spec.replicas"
      let typed: Int32? = owner.deployment?.spec.replicas ?? owner.replicaSet?.spec.replicas
      total += Int(typed ?? Int32(json: owner.fields[path: path] ?? .null))
    }
    if pods.contains(where: { $0.metadata.controller == nil }) {
      context.event(
        budget.object, type: "Warning", reason: "UnmanagedPods",
        message:
          "Pods selected by this PodDisruptionBudget (selector: \(budget.selector?.text ?? "")) "
          + "were found to be unmanaged. As a result, the status of the PDB cannot be calculated "
          + "correctly, which may result in undefined behavior. To account for these pods please set "
          + "\".spec.minAvailable\" field of the PDB to an integer value.")
    }
    return total
  }

  private func controller(of metadata: ObjectMeta, _ context: ControllerContext) -> APIObject? {
    guard let owner: OwnerReference = metadata.controller,
      let kind: ResourceKind = context.registry.kind(
        apiVersion: owner.apiVersion, kind: owner.kind),
      !kind.isEssential || reads.contains(kind)
    else { return nil }
    let found: APIObject? = context[kind][
      ObjectKey(namespace: metadata.namespace, name: owner.name)]
    return found?.metadata.uid == owner.uid ? found : nil
  }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? {
    Deadline(.timeout, key, "\(name) recounts the pods of budget \(key.name)")
  }

  func digest(into digest: inout Digest) {
    recent.digest(into: &digest)
  }
}
