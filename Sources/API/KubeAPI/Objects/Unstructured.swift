import Basics

/// An object of a kind without a Swift type: typed metadata, and the rest as JSON.
public struct Unstructured: Sendable, Equatable {
  public var kind: ResourceKind
  public var resourceVersion: Int64 = 0
  @Shared public var metadata: ObjectMeta = ObjectMeta()
  /// Every field except `apiVersion`, `kind` and `metadata`. Kept sorted, so that equal objects
  /// have equal digests.
  public var fields: JSONObject = JSONObject() {
    didSet {
      fields = JSONValue.object(fields).sorted.objectValue ?? fields
      fieldBytes = JSONValue.object(fields).encoded().count
    }
  }
  private var fieldBytes: Int = "{}".utf8.count

  public init(_ kind: ResourceKind) { self.kind = kind }

  public var boxed: APIObject { APIObject(body) }

  /// Reads a document that passed the schema check.
  static func read(_ document: JSONObject, as kind: ResourceKind) -> Unstructured {
    var object: Unstructured = Unstructured(kind)
    object.metadata = ObjectMeta(json: document["metadata"] ?? .null)
    var rest: JSONObject =
      kind.isCustom ? document : Schema.named(kind.definition.schema).normal(document)
    rest.fields.removeAll { ["apiVersion", "kind", "metadata"].contains($0.key) }
    object.fields = rest
    return object
  }
}

extension Unstructured: ObjectContent {
  var header: ObjectHeader {
    ObjectHeader(kind: kind, resourceVersion: resourceVersion, metadata: $metadata)
  }
  var body: APIObject.Body { .unstructured(self) }
  var storedSize: Int { metadata.storedSize + fieldBytes }

  var document: JSONObject {
    var document: JSONObject = fields
    document["metadata"] = metadata.json
    return document
  }

  func digest(into digest: inout Digest) {
    metadata.digest(into: &digest)
    fields.digest(into: &digest)
  }
}

extension APIObject {
  public var unstructured: Unstructured? {
    guard case .unstructured(let object) = body else { return nil }
    return object
  }
}
