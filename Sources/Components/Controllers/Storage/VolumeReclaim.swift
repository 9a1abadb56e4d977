import Basics
import ControllerRuntime
import KubeAPI

// The binder's work on volumes: their phase, and what becomes of them when their claim is gone.
extension PersistentVolumeController {
  func sync(_ volume: PersistentVolume, _ context: inout ControllerContext) {
    guard let key: ObjectKey = volume.claim, !volume.claimUID.isNone else {
      return setPhase("Available", of: volume, because: "no claim is bound to it", &context)
    }
    let claim: PersistentVolumeClaim? = recent.view(key, context)
    guard let claim, claim.metadata.uid == volume.claimUID else {
      if volume.phase == "Released" || volume.phase == "Failed" || key.name.isEmpty
        || key.namespace.isEmpty
      {
        return release(volume, &context)
      }
      // The cache may be stale, so confirm that the claim is gone before reclaiming its volume.
      return context.call(.get(.persistentVolumeClaim, key))
    }
    guard !claim.volumeName.isEmpty, claim.volumeKey != volume.key else { return }
    if volume.provisioner != nil, volume.reclaimPolicy == "Delete" {
      return release(volume, &context)
    }
    context.decide(volume.reference, .unbinds)
    unbind(volume, &context)
  }

  func claimLookedUp(
    for key: ObjectKey, _ response: APIResponse, _ context: inout ControllerContext
  )
    -> CallOutcome
  {
    let outcome: CallOutcome = .unlessGone(response)
    if outcome == .ok, let volume: PersistentVolume = recent.view(key, context),
      !volume.claimUID.isNone, response.object?.metadata.uid != volume.claimUID
    {
      release(volume, &context)
    }
    return outcome
  }

  func setPhase(
    _ phase: String, of volume: PersistentVolume, because reason: String? = nil,
    _ context: inout ControllerContext
  ) {
    guard volume.phase != phase else { return }
    if let reason {
      context.decide(volume.reference, .changesPhase(to: phase, because: reason))
    }
    let message: String? = phase == "Failed" ? reason : nil
    let status: JSONValue = .fields([
      "lastPhaseTransitionTime": context.time.wall, "message": message, "phase": phase,
    ])
    context.call(.update(object: volume.object.withFields { $0["status"] = status }, .status))
  }

  private func release(_ volume: PersistentVolume, _ context: inout ControllerContext) {
    guard volume.phase == "Released" || volume.phase == "Failed" else {
      return setPhase("Released", of: volume, because: "its claim is gone", &context)
    }
    guard !volume.isDeleted else { return }
    if volume.reclaimPolicy == "Recycle" { recycle(volume, &context) }
    // Other volumes are deleted by their provisioner.
    if volume.reclaimPolicy == "Delete", volume.provisioner == nil, volume.csi == nil {
      delete(volume, &context)
    }
  }

  private func recycle(_ volume: PersistentVolume, _ context: inout ControllerContext) {
    guard volume.spec["hostPath"] != nil || volume.spec["nfs"] != nil else {
      return fail(
        volume, "VolumeFailedRecycle", "No recycler plugin found for the volume!", &context)
    }
    context.decide(volume.reference, .reclaims(policy: "Recycle"))
    context.event(volume.object, reason: "VolumeRecycled", message: "Volume recycled")
    unbind(volume, &context)
  }

  private func delete(_ volume: PersistentVolume, _ context: inout ControllerContext) {
    let path: String? = volume.spec.field("hostPath", "path")
    guard path?.dropLast().hasPrefix("/tmp/") == true else {
      let error: String =
        path.map { "host_path deleter only supports /tmp/.+ but received provided \($0)" }
        ?? "error getting deleter volume plugin for volume \"\(volume.key.name)\": no deletable "
        + "volume plugin matched"
      return fail(volume, "VolumeFailedDelete", error, &context)
    }
    context.decide(volume.reference, .reclaims(policy: "Delete"))
    context.call(.delete(.persistentVolume, volume.key, uid: volume.metadata.uid))
  }

  private func fail(
    _ volume: PersistentVolume, _ reason: String, _ error: String,
    _ context: inout ControllerContext
  ) {
    guard volume.phase != "Failed" else { return }
    setPhase("Failed", of: volume, because: error, &context)
    context.event(volume.object, type: "Warning", reason: reason, message: error)
  }

  /// A volume that the user reserved stays reserved for a claim of that name.
  private func unbind(_ volume: PersistentVolume, _ context: inout ControllerContext) {
    let isOurs: Bool = volume.metadata.annotations[StorageAnnotation.boundByController] != nil
    let unbound: APIObject = volume.object
      .withFields { $0[path: isOurs ? "spec.claimRef" : "spec.claimRef.uid"] = nil }
      .withMetadata { $0.annotations[StorageAnnotation.boundByController] = nil }
    context.call(.update(object: unbound))
  }
}
