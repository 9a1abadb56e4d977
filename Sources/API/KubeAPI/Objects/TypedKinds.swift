import Basics

extension ResourceKind {
  /// The kinds that components act on. Objects of all others are `Unstructured`.
  static let swiftTypes: KindTable<(any TypedContent.Type)?> = {
    let types: [any TypedContent.Type] = [
      Namespace.self, Node.self, Pod.self, Service.self, EndpointSlice.self, ConfigMap.self,
      Secret.self, ServiceAccount.self, Event.self, Lease.self, Deployment.self, ReplicaSet.self,
      Endpoints.self,
    ]
    var table: KindTable<(any TypedContent.Type)?> = KindTable(repeating: nil)
    for type in types { table[type.kind] = type }
    return table
  }()

  /// An object with nothing but its kind and a resource version, as in a bookmark.
  public func empty(at revision: Int64) -> APIObject {
    var content: any ObjectContent =
      if let type: any TypedContent.Type = Self.swiftTypes[self] { type.init() } else {
        Unstructured(self)
      }
    content.resourceVersion = revision
    return APIObject(content.body)
  }
}

extension Namespace: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + 100 }
}

extension Node: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int {
    metadata.storedSize + 1_200 + 200 * status.conditions.count + 90 * status.images.count
  }
}

extension Pod: TypedContent {
  static var podSpec: (property: WritableKeyPath<Pod, PodSpec>, path: String)? {
    (\Pod.spec, "spec")
  }
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int {
    let containers: Int = status.containerStatuses.count + status.initContainerStatuses.count
    return metadata.storedSize + spec.storedSize + 120 * status.conditions.count + 350 * containers
      + 200
  }
}

extension Service: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + 300 + 100 * spec.ports.count }
}

extension EndpointSlice: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + 100 + 260 * endpoints.count }
}

extension ConfigMap: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + data.storedSize + binaryData.storedSize }
}

extension Secret: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + data.storedSize }
}

extension ServiceAccount: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize }
}

extension Event: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + 450 + message.utf8.count }
}

extension Lease: TypedContent {
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + 150 }
}

extension Deployment: TypedContent {
  static var podSpec: (property: WritableKeyPath<Deployment, PodSpec>, path: String)? {
    (\Deployment.spec.template.spec, "spec.template.spec")
  }
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int {
    metadata.storedSize + 300 + spec.template.spec.storedSize + 200 * status.conditions.count
  }
}

extension ReplicaSet: TypedContent {
  static var podSpec: (property: WritableKeyPath<ReplicaSet, PodSpec>, path: String)? {
    (\ReplicaSet.spec.template.spec, "spec.template.spec")
  }
  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + 200 + spec.template.spec.storedSize }
}

extension ObjectMeta {
  var storedSize: Int {
    200 + labels.storedSize + annotations.storedSize + 150 * ownerReferences.count + 40
      * finalizers.count
  }
}

extension StringMap {
  fileprivate var storedSize: Int {
    var size: Int = 0
    for entry in entries { size += entry.key.utf8.count + entry.value.utf8.count + 6 }
    return size
  }
}

extension PodSpec {
  fileprivate var storedSize: Int {
    200 + 300 * (containers.count + initContainers.count) + 120 * volumes.count + 100
      * tolerations.count
  }
}
