import APIServer
import Basics
import KubeAPI
import KubeRegistry

/// Completes a `Preload` with what API servers and controllers would have added: UIDs, addresses,
/// bindings and revisions. The controllers then find their pods up to date, and replace none.
struct PreloadedObjects {
  private(set) var objects: [APIObject] = []
  private(set) var nodePorts: [(port: Int32, service: ObjectKey)] = []
  private let preload: Preload
  private let time: Timestamp
  private var positions: LookupTable<ObjectReference, Int> = LookupTable()
  /// For each workload that has pods, their controller and the labels that it expects.
  private var adoptions: LookupTable<ObjectReference, (OwnerReference, StringMap)> = LookupTable()
  private var addressCount: UInt32 = 0

  init(_ spec: ClusterSpec) {
    preload = spec.preload
    time = spec.startTime
  }

  @discardableResult
  mutating func add(_ object: APIObject) -> APIObject {
    let namespace = object.key.namespace
    if !namespace.isEmpty, self[ObjectReference(.namespace, ObjectKey(name: namespace))] == nil {
      add(Namespace(name: namespace).boxed)
    }
    let created = Preload.created(object, at: time)
    positions[created.reference] = objects.count
    objects.append(created)
    return created
  }

  mutating func addPreload() {
    for object in preload.objects where object.kind == .namespace { add(object) }
    for object in preload.objects where object.kind != .namespace {
      add(object.defaulted().service.map { allocated($0).boxed } ?? object)
    }
    for object in preload.objects where object.kind == .persistentVolumeClaim {
      bind(object.reference)
    }
    for group in preload.pods { add(group) }
  }

  private subscript(reference: ObjectReference) -> APIObject? {
    positions[reference].map { objects[$0] }
  }

  private mutating func allocated(_ original: Service) -> Service {
    var service = original
    guard service.spec.type != "ExternalName", service.spec.clusterIP != "None" else {
      return service
    }
    // Above the band for fixed addresses, such as that of the DNS Service.
    addressCount += 1
    service.spec.clusterIP = IPv4.text(0x0A60_0100 + addressCount)
    service.spec.clusterIPs = [service.spec.clusterIP]
    objects.append(
      APIServer.ipAddress(of: service, uid: Preload.uid(of: service.spec.clusterIP), at: time))
    for index in service.spec.ports.indices where service.spec.allocatesNodePorts {
      service.spec.ports[index].nodePort = nextPort(for: service.key)
    }
    if service.spec.needsHealthCheck {
      service.spec.healthCheckNodePort = nextPort(for: service.key)
    }
    return service
  }

  /// Counts down, because people choose the low ports.
  private mutating func nextPort(for service: ObjectKey) -> Int32 {
    let port = Int32(32_767 - nodePorts.count % 32_767)
    nodePorts.append((port, service))
    return port
  }

  private mutating func bind(_ reference: ObjectReference) {
    guard let position = positions[reference],
      let claim: PersistentVolumeClaim = objects[position].view(),
      let other = positions[ObjectReference(.persistentVolume, claim.volumeKey)]
    else { return }
    let volume = objects[other].fields
    objects[other] = objects[other].withFields {
      $0[path: "spec.claimRef"] = claim.claimRef.json
      $0[path: "status.phase"] = .string("Bound")
    }
    objects[position] = claim.object.withFields {
      $0[path: "status.phase"] = .string("Bound")
      $0[path: "status.accessModes"] = volume[path: "spec.accessModes"]
      $0[path: "status.capacity"] = volume[path: "spec.capacity"]
    }.withMetadata { $0.annotations[StorageAnnotation.bindCompleted] = "yes" }
  }

  private mutating func add(_ group: Preload.Pods) {
    var pod = group.template
    if let reference = group.workload, let workload = self[reference]?.workload {
      let (controller, labels) = adoptions[reference] ?? adoption(by: workload, pod.metadata.labels)
      adoptions[reference] = (controller, labels)
      pod.metadata.ownerReferences = [controller]
      pod.metadata.generateName = controller.name + "-"
      pod.metadata.labels.merge(labels)
      if reference.kind == .job { pod.metadata.finalizers = ["batch.kubernetes.io/job-tracking"] }
    } else if var owner = group.owner {
      // The garbage collector keeps an object whose owner is of an unknown kind.
      (owner.uid, owner.controller) = (Preload.uid(of: owner.kind + "/" + owner.name), true)
      pod.metadata.ownerReferences = [owner]
    }
    pod = pod.boxed.defaulted().pod ?? pod
    for place in group.places {
      pod.metadata.name = place.pod
      pod.spec.nodeName = place.node
      add(pod.boxed)
    }
  }

  /// Adds the workload's revision, under the hash that its first pod carries.
  private mutating func adoption(by workload: Workload, _ carried: StringMap)
    -> (OwnerReference, StringMap)
  {
    let name = workload.key.name
    var labels = workload.selector?.matchLabels ?? StringMap()
    var metadata = ObjectMeta(name: "", namespace: workload.key.namespace)
    metadata.labels = workload.template.metadata.labels
    metadata.ownerReferences = [Self.controller(workload.object)]
    if let deployment = workload.object.deployment {
      let hash = carried[PodTemplateSpec.hashLabel] ?? "first"
      labels[PodTemplateSpec.hashLabel] = hash
      metadata.labels[PodTemplateSpec.hashLabel] = hash
      metadata.name = "\(name)-\(hash)"
      metadata.annotations[DeploymentAnnotation.revision] = "1"
      var set = ReplicaSet()
      set.metadata = metadata
      set.spec.replicas = deployment.spec.replicas
      set.spec.minReadySeconds = deployment.spec.minReadySeconds
      set.spec.selector = deployment.spec.selector
      set.spec.selector?.matchLabels = labels
      set.spec.template = deployment.spec.template
      set.spec.template.metadata.labels = metadata.labels
      return (Self.controller(add(set.boxed)), labels)
    }
    if workload.object.kind == .daemonSet || workload.object.kind == .statefulSet {
      let hash = String(carried[ControllerRevision.podLabel]?.split(separator: "-").last ?? "first")
      metadata.name = "\(name)-\(hash)"
      metadata.labels[ControllerRevision.podLabel] = hash
      labels[ControllerRevision.podLabel] =
        workload.object.kind == .daemonSet ? hash : metadata.name
      let data = ControllerRevision.data(of: workload)
      add(
        .make(
          .controllerRevision, metadata, JSONObject([("data", data), ("revision", .integer(1))])))
    }
    return (Self.controller(workload.object), labels)
  }

  private static func controller(_ object: APIObject) -> OwnerReference {
    OwnerReference(
      apiVersion: object.kind.apiVersion, kind: object.kind.kind, name: object.key.name,
      uid: object.metadata.uid, controller: true, blockOwnerDeletion: true)
  }
}
