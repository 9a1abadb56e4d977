import Basics

/// The fields common to all kinds.
struct ObjectHeader {
  let kind: ResourceKind
  let resourceVersion: Int64
  let metadata: Shared<ObjectMeta>
}

/// What `APIObject` needs from a body, typed or not.
protocol ObjectContent: Sendable {
  var header: ObjectHeader { get }
  var resourceVersion: Int64 { get set }
  var metadata: ObjectMeta { get set }
  var body: APIObject.Body { get }
  /// An estimate of the encoded size, in bytes.
  var storedSize: Int { get }
  /// Every field except `apiVersion`, `kind` and the resource version.
  var document: JSONObject { get }
  func digest(into digest: inout Digest)
}

/// A kind with a Swift type. `ResourceKind.swiftTypes` lists them.
protocol TypedContent: ObjectContent, Resource, APIStruct {
  /// The location of the kind's pod spec, in Swift and in JSON.
  static var podSpec: (property: WritableKeyPath<Self, PodSpec>, path: String)? { get }
}

// `serviceAccount` is the deprecated alias of a pod spec's `serviceAccountName`. The server keeps one
// value and shows it under both names.
extension TypedContent {
  static var podSpec: (property: WritableKeyPath<Self, PodSpec>, path: String)? { nil }

  /// Reads a document that passed the schema check.
  init(document: JSONObject) {
    self.init()
    Self.table.read(document, into: &self)
    guard let spec: WritableKeyPath<Self, PodSpec> = Self.podSpec?.property,
      let alias: String = self[keyPath: spec].carried["serviceAccount"]?.stringValue
    else { return }
    if self[keyPath: spec].serviceAccountName.isEmpty {
      self[keyPath: spec].serviceAccountName = alias
    }
    self[keyPath: spec].carried["serviceAccount"] = nil
  }

  var document: JSONObject {
    var object: JSONObject = Self.table.write(self)
    if let path: String = Self.podSpec?.path,
      let name: JSONValue = object[path: path + ".serviceAccountName"]
    {
      object[path: path + ".serviceAccount"] = name
    }
    return object
  }

  @inline(__always) func header(with metadata: Shared<ObjectMeta>) -> ObjectHeader {
    ObjectHeader(kind: Self.kind, resourceVersion: resourceVersion, metadata: metadata)
  }

  fileprivate func equals(_ other: any TypedContent) -> Bool { self == other as? Self }
}

/// The body of a typed kind that has no case of its own. `APIObject.cast` reads it.
public struct TypedBody: Sendable, Equatable {
  let content: any TypedContent

  public static func == (a: TypedBody, b: TypedBody) -> Bool { a.content.equals(b.content) }
}

extension APIObject.Body {
  func unboxed<Content: TypedContent>() -> Content? {
    guard case .typed(let box) = self else { return nil }
    return box.content as? Content
  }
}
