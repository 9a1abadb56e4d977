/// What every typed object has: `Pod`, `Node`, `Lease` and so on.
public protocol Resource: Sendable, Equatable {
  static var kind: ResourceKind { get }
  init()
  /// The etcd revision of the last write; 0 before the first.
  var resourceVersion: Int64 { get set }
  var metadata: ObjectMeta { get set }
  /// The object inside `body` when it is of this kind.
  static func extract(_ body: APIObject.Body) -> Self?
  /// This object as the body of an `APIObject`.
  var body: APIObject.Body { get }
}

extension Resource {
  public var key: ObjectKey { ObjectKey(namespace: metadata.namespace, name: metadata.name) }
  public var reference: ObjectReference { ObjectReference(Self.kind, key) }
  /// This value as an `APIObject`, to be sent or stored.
  public var boxed: APIObject { APIObject(body) }

  public init(name: String, namespace: String = "") {
    self.init()
    metadata.name = name
    metadata.namespace = namespace
  }
}
