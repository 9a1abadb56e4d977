/// Runs one pod on each eligible node.
package struct DaemonSet: WorkloadView {
  package static var kind: ResourceKind { .daemonSet }
  /// Counts the changes to the pod template.
  package static let generationAnnotation: String = "deprecated.daemonset.template.generation"

  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var maxSurge: IntOrString { spec.field("updateStrategy", "rollingUpdate", "maxSurge") }
  package var maxUnavailable: IntOrString {
    spec.field("updateStrategy", "rollingUpdate", "maxUnavailable")
  }
}

/// Runs numbered pods that keep their names and volumes.
package struct StatefulSet: WorkloadView {
  package static var kind: ResourceKind { .statefulSet }

  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var replicas: Int32 { spec.field("replicas") }
  package var isOrdered: Bool { spec.string("podManagementPolicy") != "Parallel" }
  package var partition: Int32? { spec.field("updateStrategy", "rollingUpdate", "partition") }
  package var claimTemplates: [JSONValue] { spec.items("volumeClaimTemplates") }

  package var ordinals: Range<Int> {
    let start: Int32 = spec.field("ordinals", "start")
    return Int(start)..<Int(start) + max(0, Int(replicas))
  }

  package func podKey(_ ordinal: Int) -> ObjectKey {
    ObjectKey(namespace: key.namespace, name: "\(key.name)-\(ordinal)")
  }

  /// Nil if no pod of this set can have the name.
  package func ordinal(ofPod name: String) -> Int? {
    guard let ordinal: Int = Int(name.dropFirst(key.name.count + 1)), ordinal >= 0,
      podKey(ordinal).name == name
    else { return nil }
    return ordinal
  }

  /// The PersistentVolumeClaims of a pod, one for each claim template.
  package func claims(ofPod pod: String) -> [APIObject] {
    claimTemplates.map { template in
      var metadata: ObjectMeta = template.field("metadata")
      metadata.name += "-" + pod
      metadata.namespace = key.namespace
      metadata.carried = Carried()
      metadata.labels.merge(selector?.matchLabels ?? StringMap())
      return APIObject.make(
        .persistentVolumeClaim, metadata, JSONObject([("spec", template["spec"] ?? .null)]))
    }
  }

  /// A volume for each of the pod's claims, followed by those of `others` with other names.
  package func volumes(ofPod pod: String, adding others: [Volume]) -> [Volume] {
    var volumes: [Volume] = []
    for template in claimTemplates {
      var volume: Volume = Volume()
      volume.name = template.field("metadata", "name")
      volume.carried["persistentVolumeClaim"] = .fields(["claimName": "\(volume.name)-\(pod)"])
      if !volumes.contains(volume) { volumes.append(volume) }
    }
    return volumes + others.filter { other in !volumes.contains { $0.name == other.name } }
  }
}

/// One version of the pod template of a DaemonSet or StatefulSet.
package struct ControllerRevision: ObjectView {
  package static var kind: ResourceKind { .controllerRevision }
  /// The pod label that says which revision the pod was made from.
  package static let podLabel: String = "controller-revision-hash"

  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var number: Int64 { object.fields["revision"]?.integerValue ?? 0 }
  /// The strategic merge patch that restores this version.
  package var data: JSONValue { object.fields["data"] ?? .null }
  package var template: PodTemplateSpec { PodTemplateSpec(stored: data.field("spec", "template")) }

  /// The data of a revision that holds the workload's present template.
  package static func data(of workload: Workload) -> JSONValue {
    var template: JSONObject = workload.spec["template"]?.objectValue ?? JSONObject()
    template[path: "$patch"] = .string("replace")
    return .fields(["spec": JSONValue.fields(["template": JSONValue.object(template)])])
  }
}

extension APIObject {
  /// A ReplicaSet, or a ReplicationController converted to one: only their selectors differ.
  package var asReplicaSet: ReplicaSet? {
    if let replicaSet { return replicaSet }
    guard kind == .replicationController, let workload else { return nil }
    var set: ReplicaSet = ReplicaSet()
    set.metadata = metadata
    set.resourceVersion = resourceVersion
    set.spec.replicas = workload.spec.field("replicas")
    set.spec.minReadySeconds = workload.spec.field("minReadySeconds")
    set.spec.selector = workload.selector
    set.spec.template = workload.template
    set.status = ReplicaSetStatus(json: workload.status)
    return set
  }
}
