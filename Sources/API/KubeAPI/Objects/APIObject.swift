import Basics

/// An immutable API object, shared by reference between the store, watch events, caches and
/// informers. A new revision is a new instance that shares the unchanged parts.
public final class APIObject: BlobContent, @unchecked Sendable {
  /// Four machine words in size. Frequently written kinds have their own cases; a new kind needs
  /// none.
  public enum Body: Sendable, Equatable {
    case namespace(Namespace)
    case node(Node)
    case pod(Pod)
    case service(Service)
    indirect case endpointSlice(EndpointSlice)
    case event(Event)
    case lease(Lease)
    case deployment(Deployment)
    case replicaSet(ReplicaSet)
    /// Any other kind that has a Swift type.
    indirect case typed(TypedBody)
    /// A kind that no component acts on, or a custom resource.
    indirect case unstructured(Unstructured)
  }

  public let body: Body

  public init(_ body: Body) { self.body = body }

  /// A constant-time estimate of the encoded size, for etcd's space quota and request limit. It is
  /// exact for ConfigMap and Secret data, and uses typical sizes for the rest.
  public override var byteCount: Int {
    switch body {
    case .pod(let x): x.storedSize
    case .node(let x): x.storedSize
    case .lease(let x): x.storedSize
    case .event(let x): x.storedSize
    default: content.storedSize
    }
  }

  /// Compact JSON without the resource version, which is the etcd revision of the key.
  public override func encoded() -> [UInt8] { at(resourceVersion: 0).storedJSON().encoded() }

  /// The object at the resource version that this write gave it.
  public override func written(at revision: Int64) -> BlobContent { at(resourceVersion: revision) }

  /// Adds the whole object to the digest, including its status.
  public override func digest(into digest: inout Digest) {
    digest.combine(Int(truncatingIfNeeded: kind.seed))
    digest.combine(UInt64(bitPattern: resourceVersion))
    switch body {
    case .pod(let x): x.digest(into: &digest)
    case .node(let x): x.digest(into: &digest)
    case .lease(let x): x.digest(into: &digest)
    default: content.digest(into: &digest)
    }
  }

  @inline(__always) var header: ObjectHeader {
    switch body {
    case .namespace(let x): x.header
    case .node(let x): x.header
    case .pod(let x): x.header
    case .service(let x): x.header
    case .endpointSlice(let x): x.header
    case .event(let x): x.header
    case .lease(let x): x.header
    case .deployment(let x): x.header
    case .replicaSet(let x): x.header
    case .typed(let x): x.content.header
    case .unstructured(let x): x.header
    }
  }

  /// The body as an existential. This allocates, so frequent operations avoid it.
  var content: any ObjectContent {
    switch body {
    case .namespace(let x): x
    case .node(let x): x
    case .pod(let x): x
    case .service(let x): x
    case .endpointSlice(let x): x
    case .event(let x): x
    case .lease(let x): x
    case .deployment(let x): x
    case .replicaSet(let x): x
    case .typed(let x): x.content
    case .unstructured(let x): x
    }
  }

  public var kind: ResourceKind { header.kind }
  public var resourceVersion: Int64 { header.resourceVersion }
  public var metadata: ObjectMeta {
    _read {
      let box: Shared<ObjectMeta> = header.metadata
      yield box.wrappedValue
    }
  }
  public var key: ObjectKey {
    header.metadata.withPointer {
      ObjectKey(namespace: $0.pointee.namespace, name: $0.pointee.name)
    }
  }
  public var reference: ObjectReference { ObjectReference(kind, key) }

  /// A copy with metadata modified by `change`; everything else is shared.
  public func withMetadata(_ change: (inout ObjectMeta) -> Void) -> APIObject {
    var copy: any ObjectContent = content
    change(&copy.metadata)
    return APIObject(copy.body)
  }

  /// A copy with another resource version; everything else is shared.
  public func at(resourceVersion: Int64) -> APIObject {
    if resourceVersion == self.resourceVersion { return self }
    func changed<Content: ObjectContent>(_ content: Content) -> APIObject {
      var copy: Content = content
      copy.resourceVersion = resourceVersion
      return APIObject(copy.body)
    }
    return switch body {
    case .pod(let x): changed(x)
    case .node(let x): changed(x)
    case .lease(let x): changed(x)
    case .event(let x): changed(x)
    default: changed(content)
    }
  }

  /// The object as a `T`; nil if it is of another kind.
  public func cast<T: Resource>(to type: T.Type = T.self) -> T? { T.extract(body) }
}

extension APIObject {
  public var namespace: Namespace? { Namespace.extract(body) }
  public var node: Node? { Node.extract(body) }
  public var pod: Pod? { Pod.extract(body) }
  public var service: Service? { Service.extract(body) }
  public var endpointSlice: EndpointSlice? { EndpointSlice.extract(body) }
  public var configMap: ConfigMap? { ConfigMap.extract(body) }
  public var secret: Secret? { Secret.extract(body) }
  public var serviceAccount: ServiceAccount? { ServiceAccount.extract(body) }
  public var event: Event? { Event.extract(body) }
  public var lease: Lease? { Lease.extract(body) }
  public var deployment: Deployment? { Deployment.extract(body) }
  public var replicaSet: ReplicaSet? { ReplicaSet.extract(body) }
}
