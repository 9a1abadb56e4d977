import Basics
import KubeAPI

struct PersistentVolumeStrategy: ExtendedStrategy {
  func created(_ object: APIObject, now: Timestamp) -> APIObject {
    object.withFields { $0[path: "status.lastPhaseTransitionTime"] = now.json }
  }

  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    let volume: PersistentVolume = PersistentVolume(object)
    validator.accessModes("spec.accessModes", volume.accessModes, ifEmpty: "")
    let capacity: ResourceList = volume.spec.field("capacity")
    if capacity.isEmpty { validator.required("spec.capacity") }
    if capacity.entries.map(\.name) != ["storage"] {
      validator.notSupported("spec.capacity", volume.spec["capacity"] ?? .null, ["storage"])
    }
    for entry in capacity.entries { validator.size("spec.capacity[\(entry.name)]", entry.quantity) }
    if let terms: [NodeSelectorTerm] = volume.nodeAffinity {
      validator.nodeTerms("spec.nodeAffinity.required.nodeSelectorTerms", terms)
    } else if volume.spec["nodeAffinity"] != nil {
      validator.required("spec.nodeAffinity.required", "must specify required node constraints")
    }
    checkSource(of: volume, &validator)
    validator.className("spec", volume.spec)
    guard let old: PersistentVolume = old?.view() else { return }
    if volume.sources != old.sources {
      validator.forbidden(
        "spec.persistentvolumesource", "spec.persistentvolumesource is immutable after creation")
    }
    validator.immutable("volumeMode", volume.volumeMode, old.volumeMode)
    if old.nodeAffinity != nil {
      validator.immutable("nodeAffinity", volume.spec["nodeAffinity"], old.spec["nodeAffinity"])
    }
  }

  private func checkSource(of volume: PersistentVolume, _ validator: inout Validator) {
    validator.volumeSources("spec", volume.sources)
    if volume.spec["local"] != nil, volume.spec["nodeAffinity"] == nil {
      validator.required("spec.nodeAffinity", "Local volume requires node affinity")
    }
    if volume.spec["hostPath"]?.string("path") == "/", volume.reclaimPolicy == "Recycle" {
      validator.forbidden(
        "spec.persistentVolumeReclaimPolicy", "may not be 'recycle' for a hostPath mount of '/'")
    }
  }

  func extraWarnings(_ object: APIObject, old: APIObject?) -> [String] {
    guard PersistentVolume(object).reclaimPolicy == "Recycle" else { return [] }
    return [
      "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the "
        + "recommended approach is to use dynamic provisioning."
    ]
  }
}
