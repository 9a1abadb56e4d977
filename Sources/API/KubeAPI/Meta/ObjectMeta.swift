import Basics

/// `metav1.ObjectMeta` without the resource version, which the object itself holds.
public struct ObjectMeta: Sendable, Equatable {
  /// The most bytes that the keys and values of an object's annotations may have together.
  package static let annotationLimit: Int = 256 << 10

  public var name = ""
  public var generateName = ""
  public var namespace = ""
  public var uid = UID.none
  public var generation: Int64 = 0
  @PackedTime public var creationTimestamp: Timestamp?
  @PackedTime public var deletionTimestamp: Timestamp?
  public var deletionGracePeriodSeconds: Int64?
  public var labels = StringMap()
  public var annotations = StringMap()
  public var ownerReferences: [OwnerReference] = []
  public var finalizers: [String] = []
  /// `managedFields` and the other fields that are kept as JSON.
  public var carried = Carried()

  public init() {}
  public init(name: String, namespace: String = "") {
    self.name = name
    self.namespace = namespace
  }

  var key: ObjectKey { ObjectKey(namespace: namespace, name: name) }

  /// The stored entries. Clients also see derived ones: see `servedJSON`.
  package var managedFields: JSONValue? {
    get { carried["managedFields"] }
    set { carried["managedFields"] = newValue }
  }

  /// The owner with `controller: true`.
  public var controller: OwnerReference? { ownerReferences.first { $0.controller == true } }
}

public struct OwnerReference: Sendable, Equatable {
  public var apiVersion = ""
  public var kind = ""
  public var name = ""
  public var uid = UID.none
  public var controller: Bool?
  public var blockOwnerDeletion: Bool?
  public init() {}
  public init(
    apiVersion: String, kind: String, name: String, uid: UID, controller: Bool? = nil,
    blockOwnerDeletion: Bool? = nil
  ) {
    self.apiVersion = apiVersion
    self.kind = kind
    self.name = name
    self.uid = uid
    self.controller = controller
    self.blockOwnerDeletion = blockOwnerDeletion
  }
}

/// The namespace and name, which identify an object within its kind.
public struct ObjectKey: Hashable, Comparable, Sendable {
  public var namespace: String
  public var name: String

  public init(namespace: String = "", name: String) {
    self.namespace = namespace
    self.name = name
  }

  public static func < (a: ObjectKey, b: ObjectKey) -> Bool {
    a.namespace == b.namespace ? a.name < b.name : a.namespace < b.namespace
  }

  /// `namespace/name`, or the name alone for a kind without namespaces.
  public var text: String { namespace.isEmpty ? name : namespace + "/" + name }
}

/// Identifies an object by kind and key. Traces and events use it.
public struct ObjectReference: Hashable, Comparable, Sendable {
  public var kind: ResourceKind
  public var key: ObjectKey

  public init(_ kind: ResourceKind, _ key: ObjectKey) {
    self.kind = kind
    self.key = key
  }

  public static func < (a: ObjectReference, b: ObjectReference) -> Bool {
    a.kind == b.kind ? a.key < b.key : a.kind < b.kind
  }

  /// `pod/default/web-1`.
  public var text: String { kind.singular + "/" + key.text }
}
