import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// Maintains each ReplicaSet's desired number of pods (`pkg/controller/replicaset`). A second
/// instance handles ReplicationControllers by converting them, as the real controller does.
public struct ReplicaSetController: Controller {
  /// The state of a sync, from its first call until its status write.
  private struct Work: Sendable {
    var object: APIObject
    var set: ReplicaSet
    /// The status as counted before anything was created or deleted.
    var status: ReplicaSetStatus
    var have: Int
    var failure: String?

    var count: Basis.Count {
      Basis.Count(have, .pods, wanted: Int(set.wanted), selector: set.spec.selector)
    }
  }

  /// `BurstReplicas`: the most pods created or deleted in one go.
  static let burstReplicas = 500

  public let name: String
  public let workers = 5
  let kind: ResourceKind
  public var watches: [ResourceKind] { [.pod, kind] }
  public var activatedBy: [ResourceKind] { kind.isEssential ? [] : [kind] }
  private var pods: PodControl = PodControl()
  private var work = LookupTable<ObjectReference, Work>()
  /// Pods without a controller: the few that a replica set might adopt.
  private var orphans = PersistentMap<ObjectKey, Bool>()

  public init(kind: ResourceKind = .replicaSet) {
    self.kind = kind
    name = kind == .replicaSet ? "replicaset-controller" : "replication-controller"
  }

  // MARK: Changes

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta {
    case .added(let object):
      if let pod = object.pod { return added(pod, &context) }
      context.enqueue(object.reference)
    case .updated(let old, let new):
      if let before = old.pod, let after = new.pod { return updated(before, after, &context) }
      context.enqueue(new.reference)
    case .deleted(let object):
      if let pod = object.pod {
        orphans[pod.key] = nil
        return deleted(pod, &context)
      }
      pods.expectations.delete(object.key)
      context.enqueue(object.reference)
    }
  }

  private mutating func added(_ pod: Pod, _ context: inout ControllerContext) {
    guard pod.metadata.deletionTimestamp == nil else { return deleted(pod, &context) }
    if let owner = owner(of: pod, context) {
      pods.expectations.creationObserved(owner.key)
      context.enqueue(owner)
    } else if pod.metadata.controller == nil {
      orphans[pod.key] = true
      enqueueMatching(pod, &context)
    }
  }

  private mutating func updated(_ old: Pod, _ new: Pod, _ context: inout ControllerContext) {
    if new.metadata.deletionTimestamp != nil && old.metadata.deletionTimestamp == nil {
      return deleted(new, &context)
    }
    let hasNewOwner = old.metadata.controller != new.metadata.controller
    if hasNewOwner, let before = owner(of: old, context) { context.enqueue(before) }
    if new.metadata.controller == nil {
      orphans[new.key] = true
      if hasNewOwner || old.metadata.labels != new.metadata.labels {
        enqueueMatching(new, &context)
      }
      return
    }
    if hasNewOwner { orphans[new.key] = nil }
    // Skip the sync for a change that affects no count, such as a binding or a new IP.
    let isReady = new.isReady
    guard
      hasNewOwner || old.isReady != isReady || old.isFinished != new.isFinished
        || old.metadata.deletionTimestamp != new.metadata.deletionTimestamp
        || old.metadata.labels != new.metadata.labels || old.readySince != new.readySince
    else { return }
    guard let owner = owner(of: new, context) else { return }
    context.enqueue(owner)
    // No event marks the end of `minReadySeconds`, so schedule a sync for then.
    guard isReady, !old.isReady, let set = context[kind][owner.key]?.asReplicaSet,
      set.spec.minReadySeconds > 0
    else { return }
    context.enqueue(owner, after: .seconds(Int(set.spec.minReadySeconds) + 1))
  }

  private mutating func deleted(_ pod: Pod, _ context: inout ControllerContext) {
    guard let owner = owner(of: pod, context) else { return }
    pods.expectations.deletionObserved(owner.key, pod: pod.key)
    context.enqueue(owner)
  }

  /// The cached ReplicaSet that controls the pod, if its UID matches the owner reference.
  private func owner(of pod: Pod, _ context: ControllerContext) -> ObjectReference? {
    context.controller(of: pod.metadata, kind)?.reference
  }

  private func enqueueMatching(_ pod: Pod, _ context: inout ControllerContext) {
    for reference in context.workloads(kind, selecting: pod) { context.enqueue(reference) }
  }

  // MARK: Sync

  public mutating func reconcile(
    _ key: ObjectReference, _ context: inout ControllerContext
  ) -> ReconcileOutcome {
    guard let object = context[kind][key.key], let set = object.asReplicaSet else {
      pods.expectations.delete(key.key)
      return .done
    }
    let needsSync = pods.expectations.isSatisfied(key.key, now: context.now)
    let (active, terminating) = claim(set, object, &context)
    let status = count(set, active, terminating, context.time.wall)
    let want = Int(set.spec.replicas ?? 1)
    let item = Work(object: object, set: set, status: status, have: active.count)
    context.compare(.count(item.count))
    let isDeleted = set.metadata.deletionTimestamp != nil
    guard needsSync, !isDeleted, active.count != want else {
      updateStatus(item, &context)
      if isDeleted { return .waiting(.beingDeleted) }
      if active.count != want { return .waiting(.ownChanges) }
      return ReconcileOutcome(
        pods: Int32(want), ready: status.readyReplicas, available: status.availableReplicas,
        minReadySeconds: set.spec.minReadySeconds)
    }
    if active.count < want {
      let pod: Pod = Pod(from: set.spec.template, controller: object)
      let count: Int = min(want - active.count, Self.burstReplicas)
      pods.start(
        for: object, creating: Array(repeating: pod, count: count), counting: item.count,
        basis: basis(item), &context)
    } else {
      delete(min(active.count - want, Self.burstReplicas), of: active, item, &context)
    }
    work[key] = item
    return .waiting(.ownChanges)
  }

  /// The set's active and terminating pods. Adopts matching orphans and releases pods that no
  /// longer match (`PodControllerRefManager`).
  private mutating func claim(
    _ set: ReplicaSet, _ owner: APIObject, _ context: inout ControllerContext
  ) -> (active: [Pod], terminating: Int) {
    guard let selector = set.spec.selector else { return ([], 0) }
    var active: [Pod] = []
    var released: [Pod] = []
    var terminating = 0
    let owned = context[.pod].owned(by: set.metadata.uid)
    active.reserveCapacity(owned.count)
    owned.forEach { _, object in
      guard let pod = object.pod, pod.metadata.isControlled(by: set.metadata.uid) else {
        return true
      }
      let matches = selector.matches(pod.metadata.labels)
      if pod.isActive {
        if matches { active.append(pod) } else { released.append(pod) }
      } else if matches && pod.metadata.deletionTimestamp != nil && !pod.isFinished {
        terminating += 1
      }
      return true
    }
    guard set.metadata.deletionTimestamp == nil else { return (active, terminating) }
    for pod in released { context.release(pod, from: owner) }
    adopt(owner, selector, &active, &context)
    return (active, terminating)
  }

  private mutating func adopt(
    _ set: APIObject, _ selector: LabelSelector, _ active: inout [Pod],
    _ context: inout ControllerContext
  ) {
    guard !orphans.isEmpty else { return }
    let namespace = set.metadata.namespace
    for (key, _) in orphans.range(from: ObjectKey(namespace: namespace, name: "")) {
      guard key.namespace == namespace else { break }
      guard let pod = context.get(key, as: Pod.self), pod.metadata.controller == nil,
        pod.isActive, selector.matches(pod.metadata.labels)
      else { continue }
      context.adopt(pod.boxed, by: set)
      active.append(pod)
    }
  }

  private func count(
    _ set: ReplicaSet, _ active: [Pod], _ terminating: Int, _ now: Timestamp
  ) -> ReplicaSetStatus {
    var status = set.status
    var labelled: Int32 = 0
    var ready: Int32 = 0
    var available: Int32 = 0
    let labels = set.spec.template.metadata.labels
    for pod in active {
      if labels.isSubset(of: pod.metadata.labels) { labelled += 1 }
      guard pod.isReady else { continue }
      ready += 1
      if pod.isAvailable(minReadySeconds: set.spec.minReadySeconds, now: now) { available += 1 }
    }
    status.replicas = Int32(active.count)
    status.fullyLabeledReplicas = labelled
    status.readyReplicas = ready
    status.availableReplicas = available
    if kind == .replicaSet { status.terminatingReplicas = Int32(terminating) }
    return status
  }

  private func basis(_ item: Work) -> Basis {
    Basis(
      "manageReplicas",
      inputs: [
        Basis.Input(
          "spec.replicas", .count(Int(item.set.spec.replicas ?? 1)), of: item.object.reference),
        Basis.Input("active pods", .count(item.have), .cache),
      ],
      parameters: [Basis.Parameter("burstReplicas", .count(Self.burstReplicas))])
  }

  // MARK: Deleting

  private mutating func delete(
    _ count: Int, of active: [Pod], _ item: Work, _ context: inout ControllerContext
  ) {
    let set = item.set
    let doomed = PodDeletionOrder(now: context.time.wall).choose(
      count, of: active, related: related(to: set, context))
    let deletions = doomed.map { PodDeletion($0, .deletesReplica(item.count)) }
    pods.start(
      for: item.object, deleting: deletions, counting: item.count, basis: basis(item), &context)
  }

  /// The pods of all ReplicaSets with the same controller (`getIndirectlyRelatedPods`). Empty if
  /// the set has no controller.
  private func related(to set: ReplicaSet, _ context: ControllerContext) -> [Pod] {
    guard let owner = set.metadata.controller else { return [] }
    var pods: [Pod] = []
    context[kind].owned(by: owner.uid).forEach { _, sibling in
      context[.pod].owned(by: sibling.metadata.uid).forEach { _, object in
        if let pod = object.pod { pods.append(pod) }
        return true
      }
      return true
    }
    return pods
  }

  // MARK: Answers

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard PodControl.made(call), var item: Work = call.key.flatMap({ work[$0] }) else {
      return call.step == WorkloadStep.ownership ? .unlessGone(response) : .usual(response)
    }
    if call.verb == .create, let pod: APIObject = response.object {
      context.decide(pod.reference, .createsReplica(item.count), basis(item))
    }
    guard let result: PodControl.Result = pods.answered(call, response, &context) else {
      return .ok
    }
    item.failure = result.failure
    updateStatus(item, &context)
    return result.outcome
  }

  // MARK: Status

  private func updateStatus(_ item: Work, _ context: inout ControllerContext) {
    let set = item.set
    var status = item.status
    setFailure(item, &status, context.time.wall)
    planAvailability(item, &context)
    status.observedGeneration = set.metadata.generation
    guard status != set.status else { return }
    var copy = set
    copy.status = status
    let updated: APIObject =
      kind == .replicaSet ? copy.boxed : item.object.withFields { $0["status"] = status.json }
    // If a batch failed, the key is requeued as soon as this call completes.
    context.call(.update(object: updated, .status), step: WorkloadStep.status)
  }

  private func setFailure(_ item: Work, _ status: inout ReplicaSetStatus, _ now: Timestamp) {
    guard let failure = item.failure else {
      status.conditions.removeAll { $0.type == "ReplicaFailure" }
      return
    }
    guard status.conditions["ReplicaFailure"] == nil else { return }
    let want = Int(item.set.spec.replicas ?? 1)
    status.conditions.set(
      Condition(
        type: "ReplicaFailure", status: "True",
        reason: item.have < want ? "FailedCreate" : "FailedDelete", message: failure), now: now)
  }

  /// Schedules a sync for when ready pods become available, because no event signals that.
  private func planAvailability(_ item: Work, _ context: inout ControllerContext) {
    let seconds = item.set.spec.minReadySeconds
    guard seconds > 0, item.status.readyReplicas != item.status.availableReplicas else { return }
    var soonest: Span?
    context[.pod].owned(by: item.set.metadata.uid).forEach { _, object in
      guard let since = object.pod?.readySince else { return true }
      let wait = since + .seconds(Int(seconds)) - context.time.wall
      if wait >= .zero { soonest = min(soonest ?? wait, wait) }
      return true
    }
    let key = item.object.reference
    context.enqueue(key, after: (soonest ?? .seconds(Int(seconds))) + .milliseconds(1))
  }

  public mutating func finished(
    _ key: ObjectReference, failed: Bool, _ context: inout ControllerContext
  ) {
    work.removeValue(forKey: key)
  }

  public func digest(into digest: inout Digest) {
    pods.digest(into: &digest)
    digest.combine(table: work) { $0.combine($1.have) }
    digest.combine(map: orphans)
  }
}
