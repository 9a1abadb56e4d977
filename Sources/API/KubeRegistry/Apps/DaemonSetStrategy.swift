import Basics
import KubeAPI

struct DaemonSetStrategy: WorkloadStrategy {
  func created(_ object: APIObject, now: Timestamp) -> APIObject {
    with(templateGeneration: max(1, templateGeneration(of: object)), object)
  }

  func prepareForUpdate(_ object: APIObject, old: APIObject, subresource: APIRequest.Subresource?)
    -> APIObject
  {
    let new: APIObject = StoredStrategy().prepareForUpdate(
      object, old: old, subresource: subresource)
    if subresource == .status { return new }
    let isChanged: Bool = DaemonSet(new).spec["template"] != DaemonSet(old).spec["template"]
    return with(templateGeneration: templateGeneration(of: old) &+ (isChanged ? 1 : 0), new)
  }

  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    let set: DaemonSet = DaemonSet(object)
    if let old { validator.immutableSelector(set.selector, DaemonSet(old).selector) }
    validator.workloadSelector(set.selector, set.template, of: .daemonSet)
    validator.nonNegative("spec", set.spec, fields: "minReadySeconds", "revisionHistoryLimit")
    validator.choice(
      "spec.updateStrategy", set.spec.field("updateStrategy"), "type",
      of: ["RollingUpdate", "OnDelete"])
    guard set.isRollingUpdate else { return }
    let unavailable: ValidationPath = "spec.updateStrategy.rollingUpdate.maxUnavailable"
    let surge: ValidationPath = "spec.updateStrategy.rollingUpdate.maxSurge"
    for (path, value) in [(unavailable, set.maxUnavailable), (surge, set.maxSurge)] {
      validator.share(path, value)
      validator.atMostHundredPercent(path, value)
    }
    if set.maxUnavailable.plainValue != 0, set.maxSurge.plainValue != 0 {
      validator.invalid(surge, set.maxSurge.json, "may not be set when maxUnavailable is non-zero")
    } else if set.maxUnavailable.plainValue == 0, set.maxSurge.plainValue == 0 {
      validator.required(unavailable, "cannot be 0 when maxSurge is 0")
    }
  }

  private func templateGeneration(of object: APIObject) -> Int {
    object.metadata.annotations[DaemonSet.generationAnnotation].flatMap { Int($0) } ?? 0
  }

  private func with(templateGeneration: Int, _ object: APIObject) -> APIObject {
    object.withMetadata {
      $0.annotations[DaemonSet.generationAnnotation] = String(templateGeneration)
    }
  }
}
