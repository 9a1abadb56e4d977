import Basics
import ControllerRuntime
import KubeAPI

/// Deletes objects whose owners are gone, and carries out foreground and orphaning deletion
/// (`pkg/controller/garbagecollector`).
///
/// The informers' owner indices form the dependency graph. The cache only identifies candidates:
/// before deleting an object, the controller reads it and its owners from the API server.
public struct GarbageCollectorController: Controller {
  static let foreground = "foregroundDeletion"
  static let orphan = "orphan"

  private enum Step {
    static let item = 1
    /// The base step for owner lookups: `step - owner` is the index of the owner reference.
    static let owner = 100
    static let dependent = 2
    static let finalizer = 3
    static let delete = 4
  }

  /// A candidate for deletion, with the known state of its owners.
  private struct Suspect: Sendable {
    var object: APIObject
    var unanswered = 0
    var solid: [UID] = []
    /// Owners that are gone.
    var dangling: [UID] = []
    /// Owners that are waiting for their dependents to be deleted.
    var waiting: [UID] = []
  }

  public let name = "garbage-collector-controller"
  /// `--concurrent-gc-syncs`
  public let workers = 20
  public let rateScale = (qps: 2, burst: 1)
  public let watches: [ResourceKind] = ResourceKind.essential.filter { $0 != .event }
  public let watchesDiscoveredKinds: Bool = true
  private var suspects = LookupTable<ObjectReference, Suspect>()
  private var absent: AbsentOwners = AbsentOwners()

  public init() {}

  // MARK: Changes

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta {
    case .added(let object):
      let metadata = object.metadata
      if metadata.deletionTimestamp != nil && !metadata.finalizers.isEmpty {
        startDeleting(object, metadata, &context)
      }
      if !metadata.ownerReferences.isEmpty && isSuspicious(metadata, context) {
        context.enqueue(object.reference)
      }
      if let resource: CustomResource = CustomResource(object) {
        recheckDependents(of: resource.storage, &context)
      }
    case .updated(let old, let new): updated(old.metadata, new, &context)
    case .deleted(let object): deleted(object, &context)
    }
  }

  /// Rechecks the dependents of a newly discovered kind, whose owners could not be looked up
  /// before.
  private func recheckDependents(of ownerKind: ResourceKind, _ context: inout ControllerContext) {
    for kind in watches + context.discoveredKinds {
      for (_, object) in context[kind].objects
      where object.metadata.ownerReferences.contains(where: { $0.kind == ownerKind.kind }) {
        context.enqueue(object.reference)
      }
    }
  }

  private func updated(
    _ old: ObjectMeta, _ object: APIObject, _ context: inout ControllerContext
  ) {
    let new = object.metadata
    if new.deletionTimestamp != nil && !new.finalizers.isEmpty
      && (old.deletionTimestamp == nil || old.finalizers != new.finalizers)
    {
      startDeleting(object, new, &context)
    }
    guard old.ownerReferences != new.ownerReferences else { return }
    if !new.ownerReferences.isEmpty && isSuspicious(new, context) {
      context.enqueue(object.reference)
    }
    // An owner may be waiting for the removal of this reference.
    unblock(old.ownerReferences, new.namespace, &context)
  }

  private mutating func deleted(_ object: APIObject, _ context: inout ControllerContext) {
    let metadata = object.metadata
    absent.insert(metadata.uid, at: object.reference)
    for reference in dependents(of: metadata.uid, context) { context.enqueue(reference) }
    unblock(metadata.ownerReferences, metadata.namespace, &context)
  }

  private func startDeleting(
    _ object: APIObject, _ metadata: ObjectMeta, _ context: inout ControllerContext
  ) {
    let isForeground = metadata.finalizers.contains(Self.foreground)
    guard isForeground || metadata.finalizers.contains(Self.orphan) else { return }
    if isForeground {
      for reference in dependents(of: metadata.uid, context) { context.enqueue(reference) }
    }
    context.enqueue(object.reference)
  }

  private func unblock(
    _ owners: [OwnerReference], _ namespace: String, _ context: inout ControllerContext
  ) {
    for owner in owners {
      guard let cached = cachedOwner(owner, namespace, context) else { continue }
      let metadata = cached.metadata
      guard metadata.deletionTimestamp != nil, metadata.finalizers.contains(Self.foreground)
      else { continue }
      context.enqueue(cached.reference)
    }
  }

  /// Whether any owner is missing from the cache, or is waiting for its dependents to be deleted.
  private func isSuspicious(_ metadata: ObjectMeta, _ context: ControllerContext) -> Bool {
    metadata.ownerReferences.contains { owner in
      guard context.registry.kind(apiVersion: owner.apiVersion, kind: owner.kind) != nil else {
        return absent.contains(owner, in: metadata.namespace)
      }
      guard let cached = cachedOwner(owner, metadata.namespace, context) else { return true }
      let its = cached.metadata
      return its.deletionTimestamp != nil && its.finalizers.contains(Self.foreground)
    }
  }

  private func isNamespaced(_ owner: OwnerReference, _ context: ControllerContext) -> Bool {
    context.registry.kind(apiVersion: owner.apiVersion, kind: owner.kind)?.isNamespaced == true
  }

  private func cachedOwner(
    _ owner: OwnerReference, _ namespace: String, _ context: ControllerContext
  ) -> APIObject? {
    guard let reference = reference(owner, namespace, context), reference.kind != .event,
      let object = context[reference.kind][reference.key], object.metadata.uid == owner.uid
    else { return nil }
    return object
  }

  private func reference(_ owner: OwnerReference, _ namespace: String, _ context: ControllerContext)
    -> ObjectReference?
  {
    context.registry.kind(apiVersion: owner.apiVersion, kind: owner.kind).map { kind in
      ObjectReference(
        kind, ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: owner.name))
    }
  }

  private func dependents(of uid: UID, _ context: ControllerContext) -> [ObjectReference] {
    var found: [ObjectReference] = []
    for kind in context.discoveredKinds.isEmpty ? watches : watches + context.discoveredKinds {
      for key in context[kind].keys(ownedBy: uid) { found.append(ObjectReference(kind, key)) }
    }
    return found
  }

  // MARK: Sync

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let object = context[key.kind][key.key] else { return .done }
    let metadata = object.metadata
    if metadata.deletionTimestamp != nil {
      // A kind that is still being listed may have dependents.
      guard context.hasSyncedDiscoveredKinds else {
        context.enqueue(key, after: .seconds(1))
        return .waiting(.staleCache)
      }
      if metadata.finalizers.contains(Self.orphan) {
        orphanDependents(object, metadata, &context)
        return .done
      }
      if metadata.finalizers.contains(Self.foreground) {
        return waitForDependents(object, metadata, &context)
      }
      return .done
    }
    guard isSuspicious(metadata, context) else { return .done }
    warnOfOwnerInOtherNamespace(object, &context)
    // A cluster-scoped object that names a namespaced owner is never collected
    // (`namespacedOwnerOfClusterScopedObjectErr`).
    let hasNamespacedOwner = metadata.ownerReferences.contains { isNamespaced($0, context) }
    if metadata.namespace.isEmpty, hasNamespacedOwner { return .done }
    context.call(.get(object.kind, key.key), step: Step.item)
    return .done
  }

  /// `reportInvalidNamespaceOwnerRef`. An owner that exists nowhere gives no Event.
  private func warnOfOwnerInOtherNamespace(_ object: APIObject, _ context: inout ControllerContext)
  {
    let namespace = object.key.namespace
    let misplaced = object.metadata.ownerReferences.first {
      exists($0, outside: namespace, context)
    }
    guard let owner = misplaced else { return }
    context.event(
      object, type: "Warning", reason: "OwnerRefInvalidNamespace",
      message: "ownerRef [\(owner.apiVersion)/\(owner.kind), namespace: \(namespace), "
        + "name: \(owner.name), uid: \(owner.uid.text)] does not exist in namespace \"\(namespace)\""
    )
  }

  private func exists(
    _ owner: OwnerReference, outside namespace: String, _ context: ControllerContext
  ) -> Bool {
    guard let kind = reference(owner, namespace, context)?.kind, kind.isNamespaced, kind != .event
    else { return false }
    return context[.namespace].objects.contains { other, _ in
      let candidate = context[kind][ObjectKey(namespace: other.name, name: owner.name)]
      return other.name != namespace && candidate?.metadata.uid == owner.uid
    }
  }

  /// `attemptToOrphan`: removes the owner reference from each dependent, then the owner's
  /// finalizer.
  private func orphanDependents(
    _ object: APIObject, _ metadata: ObjectMeta, _ context: inout ControllerContext
  ) {
    var count = 0
    for reference in dependents(of: metadata.uid, context) {
      guard let dependent = context[reference.kind][reference.key] else { continue }
      let freed = dependent.withMetadata { $0.ownerReferences.removeAll { $0.uid == metadata.uid } }
      context.call(.update(object: freed), step: Step.dependent)
      count += 1
    }
    context.decide(
      object.reference, .orphans(dependents: count))
    context.then(
      .update(object: without(Self.orphan, object)), step: Step.finalizer)
  }

  /// `processDeletingDependentsItem`: removes the owner's finalizer once no dependent blocks it.
  private func waitForDependents(
    _ object: APIObject, _ metadata: ObjectMeta, _ context: inout ControllerContext
  ) -> ReconcileOutcome {
    var blocking: [ObjectReference] = []
    for reference in dependents(of: metadata.uid, context) {
      guard let dependent = context[reference.kind][reference.key]?.metadata else { continue }
      let blocks = dependent.ownerReferences.contains {
        $0.uid == metadata.uid && $0.blockOwnerDeletion == true
      }
      if blocks { blocking.append(reference) }
      if dependent.deletionTimestamp == nil { context.enqueue(reference) }
    }
    if let first = blocking.first {
      context.notice(object.reference, .awaitsDependents(blocking.count))
      return .waiting(.dependent(first))
    }
    context.decide(object.reference, .finishesDeletion)
    context.call(.update(object: without(Self.foreground, object)), step: Step.finalizer)
    return .done
  }

  private func without(_ finalizer: String, _ object: APIObject) -> APIObject {
    object.withMetadata { $0.finalizers.removeAll { $0 == finalizer } }
  }

  // MARK: Answers

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key = call.key else { return .ok }
    switch call.step {
    case Step.item: return examine(key, response, &context)
    case Step.owner...: return ownerAnswered(key, call.step - Step.owner, response, &context)
    case Step.dependent, Step.delete:
      // A conflict means that the object was recreated under the same name.
      if call.verb == .delete, response.refusal?.isConflict == true { return .ok }
      return .unlessGone(response)
    default: return .unlessGone(response)
    }
  }

  /// `attemptToDeleteItem`: takes the live object, and looks up each owner not known to be deleted.
  private mutating func examine(
    _ key: ObjectReference, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let object = response.object else { return .unlessGone(response) }
    let metadata = object.metadata
    guard metadata.uid == context[key.kind][key.key]?.metadata.uid ?? metadata.uid,
      metadata.deletionTimestamp == nil || metadata.finalizers.contains(Self.foreground)
    else { return .ok }
    var suspect = Suspect(object: object)
    for (position, owner) in metadata.ownerReferences.enumerated() {
      if absent.contains(owner, in: metadata.namespace) {
        suspect.dangling.append(owner.uid)
      } else if let reference = reference(owner, metadata.namespace, context) {
        suspect.unanswered += 1
        context.call(.get(reference.kind, reference.key), step: Step.owner + position)
      } else {
        // The owner's kind is unknown, so keep the object to be safe.
        suspect.solid.append(owner.uid)
      }
    }
    suspects[key] = suspect
    if suspect.unanswered == 0 { judge(key, &context) }
    return .ok
  }

  private mutating func ownerAnswered(
    _ key: ObjectReference, _ position: Int, _ response: APIResponse,
    _ context: inout ControllerContext
  ) -> CallOutcome {
    guard var suspect = suspects[key] else { return .ok }
    let owners = suspect.object.metadata.ownerReferences
    guard owners.indices.contains(position) else { return .ok }
    let uid = owners[position].uid
    suspect.unanswered -= 1
    if let owner = response.object?.metadata, owner.uid == uid {
      let isWaiting =
        owner.deletionTimestamp != nil && owner.finalizers.contains(Self.foreground)
      if isWaiting { suspect.waiting.append(uid) } else { suspect.solid.append(uid) }
    } else if response.object != nil || response.refusal?.isObjectNotFound == true {
      suspect.dangling.append(uid)
      if let place = reference(owners[position], key.key.namespace, context) {
        absent.insert(uid, at: place)
      }
    } else {
      suspects.removeValue(forKey: key)
      return .usual(response)
    }
    suspects[key] = suspect
    if suspect.unanswered == 0 { judge(key, &context) }
    return .ok
  }

  private mutating func judge(_ key: ObjectReference, _ context: inout ControllerContext) {
    guard let suspect = suspects.removeValue(forKey: key) else { return }
    let gone = suspect.dangling + suspect.waiting
    guard !gone.isEmpty else { return }
    let metadata = suspect.object.metadata
    if !suspect.solid.isEmpty {
      context.decide(
        key, .dropsMissingOwners)
      let kept = suspect.object.withMetadata {
        $0.ownerReferences.removeAll { gone.contains($0.uid) }
      }
      context.call(.update(object: kept), step: Step.dependent)
      return
    }
    let dependents = dependents(of: metadata.uid, context)
    let policy: String
    if !suspect.waiting.isEmpty && !dependents.isEmpty {
      policy = "Foreground"
      // If a dependent waits for its own dependents, they may all be waiting in a circle.
      let mayBeCircle = dependents.compactMap { context[$0.kind][$0.key]?.metadata }.contains {
        $0.deletionTimestamp != nil && $0.finalizers.contains(Self.foreground)
      }
      if mayBeCircle, metadata.ownerReferences.contains(where: { $0.blockOwnerDeletion == true }) {
        let unblocked = suspect.object.withMetadata {
          for index in $0.ownerReferences.indices {
            $0.ownerReferences[index].blockOwnerDeletion = false
          }
        }
        context.call(.update(object: unblocked), step: Step.dependent)
      }
    } else if metadata.finalizers.contains(Self.orphan) {
      policy = "Orphan"
    } else {
      policy = metadata.finalizers.contains(Self.foreground) ? "Foreground" : "Background"
    }
    let owner = metadata.ownerReferences.first { gone.contains($0.uid) }
    let owned = owner.map { "\($0.kind) \($0.name)" } ?? "its owner"
    let isGone = suspect.waiting.isEmpty
    let ownersPolicy = isGone ? "Background" : "Foreground"
    context.decide(key, .deletes(.ownerDeleted(owned, isGone: isGone, policy: ownersPolicy)))
    var request = APIRequest.delete(key.kind, key.key, uid: metadata.uid)
    request.options.propagationPolicy = policy
    context.call(request, step: Step.delete)
  }

  public mutating func finished(
    _ key: ObjectReference, failed: Bool, _ context: inout ControllerContext
  ) {
    suspects.removeValue(forKey: key)
  }

  public func digest(into digest: inout Digest) {
    digest.combine(table: suspects) {
      $0.combine($1.unanswered)
      $0.combine(keys: $1.solid)
      $0.combine(keys: $1.dangling)
      $0.combine(keys: $1.waiting)
    }
    absent.digest(into: &digest)
  }
}
