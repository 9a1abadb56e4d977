import Basics
import KubeAPI

struct ReplicaSetStrategy: TypedStrategy {
  typealias Object = ReplicaSet

  var replicas: WritableKeyPath<ReplicaSet, Int32?>? { \ReplicaSet.spec.replicas }

  func applyDefaults(_ replicaSet: inout ReplicaSet) -> Bool { replicaSet.applyDefaults() }

  func created(_ object: ReplicaSet, now: Timestamp) -> ReplicaSet? {
    var replicaSet: ReplicaSet = object
    replicaSet.status = ReplicaSetStatus()
    return replicaSet
  }

  func updated(_ object: ReplicaSet, old: ReplicaSet, subresource: APIRequest.Subresource?)
    -> ReplicaSet?
  {
    var replicaSet: ReplicaSet = object
    if subresource == .status {
      replicaSet.$spec = old.$spec
      replicaSet.metadata.generation = old.metadata.generation
      return replicaSet
    }
    replicaSet.status = old.status
    replicaSet.setGeneration(after: old, isSpecChange: replicaSet.$spec != old.$spec)
    return replicaSet
  }

  func checkCreate(_ replicaSet: ReplicaSet, _ validator: inout Validator) {
    validator.replicaSet(replicaSet)
  }

  func checkUpdate(_ replicaSet: ReplicaSet, old: ReplicaSet, _ validator: inout Validator) {
    validator.replicaSetUpdate(replicaSet, old)
  }

  func warnings(about replicaSet: ReplicaSet, old: ReplicaSet?) -> [String] {
    replicaSet.templateWarnings(replicaSet.spec.template, old)
  }

  func cells(_ replicaSet: ReplicaSet, age: String, now: Timestamp) -> [String] {
    [
      replicaSet.metadata.name, String(replicaSet.spec.replicas ?? 0),
      String(replicaSet.status.replicas),
      String(replicaSet.status.readyReplicas), age,
    ] + Cell.template(replicaSet.spec.template, replicaSet.spec.selector)
  }
}
