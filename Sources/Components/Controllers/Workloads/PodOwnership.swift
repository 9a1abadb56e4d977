import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

extension Delta {
  /// The object before the change; nil if it was added.
  var previous: APIObject? {
    switch self {
    case .added: nil
    case .updated(let old, _), .deleted(let old): old
    }
  }

  /// The object after the change; nil if it was deleted.
  var remaining: APIObject? {
    if case .deleted = self { nil } else { object }
  }
}

extension ControllerContext {
  /// The cached controlling owner of this kind, if its UID matches the owner reference.
  func controller(of metadata: ObjectMeta, _ kind: ResourceKind) -> APIObject? {
    guard let reference: OwnerReference = metadata.controller, reference.kind == kind.kind,
      let owner: APIObject =
        self[kind][ObjectKey(namespace: metadata.namespace, name: reference.name)]
    else { return nil }
    return owner.metadata.uid == reference.uid ? owner : nil
  }

  /// The cached objects of a kind that `owner` controls.
  func dependents(_ kind: ResourceKind, of owner: APIObject) -> [APIObject] {
    let uid: UID = owner.metadata.uid
    return self[kind].owned(by: uid).values.filter { $0.metadata.isControlled(by: uid) }
  }

  func workloads(_ kind: ResourceKind, selecting pod: Pod) -> [ObjectReference] {
    var found: [ObjectReference] = []
    self[kind].forEach(inNamespace: pod.metadata.namespace) { object in
      guard let selector: LabelSelector = object.workload?.selector, !selector.isEmpty,
        selector.matches(pod.metadata.labels)
      else { return }
      found.append(object.reference)
    }
    return found
  }

  mutating func adopt(_ orphan: APIObject, by owner: APIObject) {
    decide(orphan.reference, .adopts(owner: owner.key.name))
    let adopted: APIObject = orphan.withMetadata {
      $0.ownerReferences.append(.controller(of: owner))
    }
    call(.update(object: adopted), step: WorkloadStep.ownership)
  }

  mutating func release(_ pod: Pod, from owner: APIObject) {
    var released: Pod = pod
    released.metadata.ownerReferences.removeAll { $0.uid == owner.metadata.uid }
    decide(pod.reference, .releases(owner: owner.key.name))
    call(.update(released), step: WorkloadStep.ownership)
  }
}

/// Adopts the orphans that a workload selects, and releases the pods that it no longer selects.
///
/// It searches only for a new workload, or after a change of labels or owners.
struct PodOwnership: Sendable {
  let kind: ResourceKind
  private var unsettled: LookupSet<ObjectKey> = LookupSet()

  init(_ kind: ResourceKind) { self.kind = kind }

  mutating func observeOwner(_ delta: Delta) {
    if delta.remaining == nil {
      unsettled.remove(delta.object.key)
    } else if delta.previous?.metadata.uid != delta.object.metadata.uid {
      unsettled.insert(delta.object.key)
    }
  }

  /// Returns the workloads that controlled the pod before the change or do so after it.
  mutating func observePod(_ delta: Delta, _ context: inout ControllerContext) -> [APIObject] {
    guard let pod: Pod = delta.object.pod else { return [] }
    let owner: APIObject? = context.controller(of: pod.metadata, kind)
    let old: Pod? = delta.previous?.pod
    var owners: [APIObject] = owner.map { [$0] } ?? []
    if let old {
      if old.$metadata.isIdentical(to: pod.$metadata) { return owners }
      if old.metadata.labels == pod.metadata.labels,
        old.metadata.ownerReferences == pod.metadata.ownerReferences
      {
        return owners
      }
      if let owner { unsettled.insert(owner.key) }
      if let before: APIObject = context.controller(of: old.metadata, kind), before !== owner {
        owners.append(before)
      }
    }
    guard pod.metadata.controller == nil else { return owners }
    for candidate in context.workloads(kind, selecting: pod) {
      unsettled.insert(candidate.key)
      context.enqueue(candidate)
    }
    return owners
  }

  /// Returns false if it made calls. Their results bring the workload back to the queue.
  mutating func settle(
    _ owner: Workload, _ context: inout ControllerContext,
    accepts: (String) -> Bool = { _ in true }
  ) -> Bool {
    guard unsettled.contains(owner.key), owner.metadata.deletionTimestamp == nil,
      let selector: LabelSelector = owner.selector
    else { return true }
    let uid: UID = owner.metadata.uid
    let namespace: String = owner.key.namespace
    let strays = context.dependents(.pod, of: owner.object).filter {
      $0.key.namespace == namespace && !selector.matches($0.metadata.labels)
    }
    let candidates = context.pods(in: namespace, matching: selector) + strays
    for object in candidates.sorted(by: { $0.key < $1.key }) {
      guard let pod: Pod = object.pod, pod.metadata.deletionTimestamp == nil else { continue }
      let controller: UID? = pod.metadata.controller?.uid
      guard controller == nil || controller == uid else { continue }
      let matches: Bool = selector.matches(pod.metadata.labels) && accepts(pod.metadata.name)
      if controller == nil, matches { context.adopt(object, by: owner.object) }
      if controller == uid, !matches { context.release(pod, from: owner.object) }
    }
    if context.outstanding == 0 { unsettled.remove(owner.key) }
    return context.outstanding == 0
  }

  func digest(into digest: inout Digest) {
    digest.combine(keys: unsettled.sorted)
  }
}
