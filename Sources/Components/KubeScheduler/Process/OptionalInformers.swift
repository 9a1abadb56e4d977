import Basics
import ControllerRuntime
import KubeAPI

// Informers for the kinds that many clusters never use. Each starts once its kind has had an object.
extension SchedulerProcess {
  mutating func startOptionalInformers(at time: HostTime, into effects: inout Effects) {
    kindsSeen = kindsInUse.count
    var wanted: [ResourceKind] = [.podDisruptionBudget, .statefulSet, .replicationController]
    if kindsInUse.contains(.persistentVolumeClaim) { wanted += StorageTable.kinds }
    for kind in wanted where kindsInUse.contains(kind) {
      if !informers.contains(where: { $0.kind == kind }) { informers.append(Informer(kind)) }
    }
    isAwaitingLists = !informers.allSatisfy(\.hasSynced)
    startInformers(at: time, into: &effects)
  }

  func cachedObjects(_ kind: ResourceKind) -> Store {
    informers.first { $0.kind == kind }?.store ?? Store()
  }

  var disruptionBudgets: [DisruptionBudget] {
    cachedObjects(.podDisruptionBudget).objects.values.map(PodDisruptionBudget.init).map {
      DisruptionBudget(
        namespace: $0.key.namespace, selector: $0.selector,
        disruptionsAllowed: Int($0.disruptionsAllowed),
        disruptedPods: $0.disruptedPods.entries.map(\.key))
    }
  }

  mutating func applyOptional(_ delta: Delta, now: Tick, cause: TraceID) {
    let object: APIObject = delta.object
    let current: APIObject? = if case .deleted = delta { nil } else { object }
    switch object.kind {
    case .podDisruptionBudget: break
    case .statefulSet, .replicationController:
      let key: OwnerTable.Key = OwnerTable.Key(
        apiVersion: object.kind.apiVersion, kind: object.kind.kind, namespace: object.key.namespace,
        name: object.key.name)
      let selector: LabelSelector? = current?.fields[path: "spec.selector"].map {
        object.kind == .statefulSet
          ? LabelSelector(json: $0) : LabelSelector(matchLabels: StringMap(json: $0))
      }
      cache.owners.setController(key, selector)
    default:
      cache.storage[object.kind, object.key] = current
      // Deleting a VolumeAttachment can make a pod schedulable. For other kinds, adding or updating
      // can.
      if (current == nil) == (object.kind == .volumeAttachment) {
        queue.move(.storageChanged(object), now: now, cause: cause)
      }
    }
  }
}
