import Basics
import ContainerModel
import ControllerRuntime
import KubeAPI
import PersistentCollections

// Hands a pod's ConfigMaps, Secrets and metadata to its containers, and keeps the mounted ones fresh.
extension KubeletWork {
  /// The kubelet's `syncFrequency`.
  private static let refreshPeriod: Span = .minutes(1)

  func setup(of worker: PodWorker, _ at: Int) -> ContainerSetup {
    let variables: [ObjectReference] = VolumeNeeds.references(of: worker.spec(at)).map {
      reference($0, worker.key.namespace)
    }
    return ContainerSetup(
      worker.allocatedPod, container: at, objects: referencedObjects(of: worker, and: variables),
      podIP: worker.ip, nodeIP: config.nodeIP)
  }

  private func referencedObjects(of worker: PodWorker, and others: [ObjectReference] = [])
    -> [APIObject]
  {
    let storage: [ObjectReference] = worker.volumes.claims.flatMap {
      [
        ObjectReference(.persistentVolumeClaim, $0.claim),
        ObjectReference(.persistentVolume, ObjectKey(name: $0.persistentVolume)),
      ]
    }
    let mounted = worker.volumes.mounts.filter { !$0.volume.isEmpty }
    return (mounted.map { reference($0, worker.key.namespace) } + storage + others).compactMap {
      objects.entries[$0]?.object
    }
  }

  /// Leaves out the root certificate in the token's volume, which every pod has.
  private func mountedObjects(of worker: PodWorker) -> [ObjectReference] {
    guard worker.component == nil, worker.state != .terminated else { return [] }
    return worker.volumes.mounts.filter {
      !$0.volume.isEmpty && ($0.name != "kube-root-ca.crt" || $0.keys.isEmpty)
    }
    .map { reference($0, worker.key.namespace) }
  }

  /// CoreDNS is left out, so that an empty cluster makes no requests for it.
  private func refreshedObjects(of worker: PodWorker) -> [ObjectReference] {
    worker.volumes.mounts.isEmpty || worker.key.isSystemComponent ? [] : mountedObjects(of: worker)
  }

  mutating func armRefresh(for worker: PodWorker, _ step: inout Step) {
    guard !isRefreshArmed, !refreshedObjects(of: worker).isEmpty else { return }
    isRefreshArmed = true
    step.effects.arm(TimerID(tag: Timer.refresh), after: Self.refreshPeriod)
  }

  mutating func refreshDue(_ step: inout Step) {
    isRefreshArmed = false
    var asked: LookupSet<ObjectReference> = LookupSet()
    for box in workers.values {
      armRefresh(for: box.wrappedValue, &step)
      for object in refreshedObjects(of: box.wrappedValue) where asked.insert(object) {
        var get: APIRequest = APIRequest(
          .get, object.kind, namespace: object.key.namespace, name: object.key.name)
        get.options.resourceVersion = 0
        client.call(get, tag: .refresh(object), now: step.now, into: &step.effects)
      }
    }
  }

  /// The files of an optional object go when it does. Those of a required one stay.
  mutating func refreshAnswered(
    _ reference: ObjectReference, _ response: APIResponse, _ step: inout Step
  ) {
    guard response.object != nil || response.refusal?.isObjectNotFound == true else { return }
    let old = objects.entries[reference]?.object
    objects.entries[reference] = ObjectCache.Entry(object: response.object, fetchedAt: step.now)
    let change = Self.changeOfContent(from: old, to: response.object)
    for box in workers.values where mountedObjects(of: box.wrappedValue).contains(reference) {
      if let change, box.wrappedValue.shows(change) {
        box.wrappedValue.note(.updatedVolume(reference), saw: change, into: &step.effects)
      }
      updateContainers(of: box.wrappedValue, &step)
    }
  }

  private static func changeOfContent(from old: APIObject?, to new: APIObject?) -> ObjectChange? {
    guard old?.resourceVersion != new?.resourceVersion else { return nil }
    let isSame = ["data", "binaryData"].allSatisfy { old?.json()[$0] == new?.json()[$0] }
    guard !isSame else { return nil }
    return new.map { ObjectChange(from: old, to: $0) } ?? old.map(ObjectChange.init(removing:))
  }

  /// Passes on new labels and annotations if a container can see them.
  mutating func metadataChanged(from old: ObjectMeta, _ worker: PodWorker, _ step: inout Step) {
    let annotations: [StringMap.Entry] =
      old.annotations.entries + worker.pod.metadata.annotations.entries
    guard
      annotations.contains(where: { Behavior.isAnnotation($0.key) })
        || worker.pod.spec.volumes.contains(where: {
          $0.carried["downwardAPI"] != nil
            || $0.carried["projected"] != nil && $0.name != worker.volumes.tokenVolume
        })
    else { return }
    updateContainers(of: worker, &step)
  }

  mutating func updateContainers(of worker: PodWorker, _ step: inout Step) {
    guard worker.isMounted,
      let id: ContainerID = worker.containers.first(where: { $0.state == .running })?.id
    else { return }
    call(.inspect(.update(id, worker.allocatedPod, referencedObjects(of: worker))), .collect, &step)
  }
}

extension PodWorker {
  /// Whether a running container's files change. A `subPath` is never updated, and the files of a
  /// required object outlast it.
  fileprivate func shows(_ change: ObjectChange) -> Bool {
    let source = change.object.reference
    let own = volumes.mounts.filter { $0.kind == source.kind && $0.name == source.key.name }
    let names = own.filter { mount in
      let hasChangedKey = mount.keys.isEmpty || mount.keys.contains(where: change.changesData)
      return hasChangedKey && (change.after != nil || mount.isOptional)
    }.map(\.volume)
    return isMounted
      && containers.indices.contains { at in
        containers[at].state == .running
          && (spec(at).carried["volumeMounts"]?.arrayValue ?? []).contains {
            names.contains($0.string("name")) && $0["subPath"] == nil
          }
      }
  }
}

extension ObjectChange {
  /// For a ConfigMap or a Secret.
  fileprivate func changesData(at key: String) -> Bool {
    ["data", "binaryData"].contains { before?.json()[$0]?[key] != after?.json()[$0]?[key] }
  }
}
