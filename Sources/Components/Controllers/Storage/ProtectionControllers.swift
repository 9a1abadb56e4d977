import Basics
import ControllerRuntime
import KubeAPI

/// Keeps a deleted claim until no scheduled pod uses it (`pkg/controller/volume/pvcprotection`).
struct ClaimProtectionController: Controller {
  let name: String = "pvc-protection-controller"
  let workers: Int = 1
  let watches: [ResourceKind] = [.pod, .persistentVolumeClaim]
  let activatedBy: [ResourceKind] = [.persistentVolumeClaim]

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    if delta.object.kind != .pod { return context.enqueue(delta.object.reference) }
    let pod: Pod? = if case .updated(let old, _) = delta { old.pod } else { delta.object.pod }
    for use in pod?.claims ?? []
    where context[.persistentVolumeClaim][use.key]?.metadata.deletionTimestamp != nil {
      context.enqueue(use.reference)
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let claim: PersistentVolumeClaim = context.view(key.key) else { return .done }
    claim.ensureProtection(&context)
    guard claim.isHeld else { return .done }
    if let user = context[.pod].objects.values.first(where: { $0.pod?.holds(key.key) == true }) {
      return .waiting(.claimInUse(by: user.key))
    }
    // The cache may lack a new pod.
    context.call(APIRequest(.list, .pod, namespace: key.key.namespace))
    return .done
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    if case .list(let pods, _, _) = response, let key: ObjectKey = call.key?.key,
      !pods.contains(where: { $0.pod?.holds(key) == true })
    {
      context.view(key, as: PersistentVolumeClaim.self)?.liftProtection(&context)
    }
    return .unlessGone(response)
  }

  func condition(forRemoving finalizer: String) -> String? {
    finalizer == PersistentVolumeClaim.protection ? "no pod uses the claim" : nil
  }

  // It keeps no state.
  func digest(into digest: inout Digest) {}
}

/// Keeps a deleted volume while it is bound (`pkg/controller/volume/pvprotection`).
struct VolumeProtectionController: Controller {
  let name: String = "pv-protection-controller"
  let workers: Int = 1
  let watches: [ResourceKind] = [.persistentVolume]
  var activatedBy: [ResourceKind] { watches }

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    context.enqueue(delta.object.reference)
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let volume: PersistentVolume = context.view(key.key) else { return .done }
    volume.ensureProtection(&context)
    guard volume.phase == "Bound" else {
      volume.liftProtection(&context)
      return .done
    }
    guard volume.isHeld, let claim = volume.claim else { return .done }
    return .waiting(.volumeBound(to: claim))
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .unlessGone(response) }

  func condition(forRemoving finalizer: String) -> String? {
    finalizer == PersistentVolume.protection ? "no claim is bound to the volume" : nil
  }

  // It keeps no state.
  func digest(into digest: inout Digest) {}
}

extension StorageView {
  fileprivate var isHeld: Bool { isDeleted && metadata.finalizers.contains(Self.protection) }

  fileprivate func ensureProtection(_ context: inout ControllerContext) {
    guard !isDeleted, !metadata.finalizers.contains(Self.protection) else { return }
    context.call(.update(object: object.withMetadata { $0.finalizers.append(Self.protection) }))
  }

  fileprivate func liftProtection(_ context: inout ControllerContext) {
    guard isHeld else { return }
    context.decide(reference, .liftsProtection)
    context.call(.update(object: object.removingFinalizer(Self.protection)))
  }
}
