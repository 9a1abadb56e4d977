import APIServer
import KubeAPI
import MVCC

extension World {
  /// The resources that the cluster serves, including the CustomResourceDefinitions in etcd.
  public var registry: ResourceRegistry {
    guard activatedKinds.contains(.customResourceDefinition) else { return ResourceRegistry() }
    return ResourceRegistry(definitions: objects(.customResourceDefinition))
  }

  /// The kinds that may have objects, apart from the IPAddresses of services.
  public var kindsInUse: [ResourceKind] {
    ResourceKind.essential + activatedKinds.sorted() + registry.customKinds
  }

  /// Watches on resources that never had an object carry nothing, so they are not simulated. Once a
  /// kind is activated, the controller manager lists and watches it over the network like any other.
  mutating func activateKind(of object: APIObject) {
    var kind: ResourceKind = object.kind
    // The first claim may be one that a controller has to create for an ephemeral volume.
    if let pod: Pod = object.pod, pod.status.conditions.isEmpty, !pod.claims.isEmpty {
      kind = .persistentVolumeClaim
    }
    guard !kind.isEssential, !kind.isCustom, !activatedKinds.contains(kind),
      !APIServer.manages(object), !DefaultPolicy.contains(object)
    else { return }
    activatedKinds.append(kind)
    // A dummy timer wakes the controller managers now, as an event on an open watch would.
    for id in processIDs(.controllerManager) + processIDs(.cloudControllerManager)
    where processes[id].isRunning {
      arm(id, 0, after: .milliseconds(2), cause: .none)
    }
  }

  /// The default roles and bindings activate nothing until one of them is changed or deleted.
  mutating func activateKind(ofDeleted object: APIObject) {
    let kind: ResourceKind = object.kind
    guard !kind.isEssential, DefaultPolicy.kinds.contains(kind), !activatedKinds.contains(kind)
    else { return }
    activatedKinds.append(kind)
  }

  /// A snapshot may come from another cluster, with kinds that this one has not used.
  mutating func activateKinds(in store: MVCC.Store) {
    let everything: RangeRequest = RangeRequest(prefix: StoredObject.registry, serializable: true)
    for kv in (try? store.range(everything))?.kvs ?? [] {
      if let object: APIObject = StoredObject.object(in: kv.value) { activateKind(of: object) }
    }
  }
}
