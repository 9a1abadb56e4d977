import Basics

extension APIObject {
  /// Decodes a JSON document with the API server's strict field validation.
  ///
  /// - Parameter expected: required for a custom kind. Built-in kinds are always recognized.
  public convenience init(json: JSONValue, as expected: ResourceKind? = nil) throws(DecodingProblem)
  {
    var unknown: [String]?
    try self.init(json: json, as: expected, unknown: &unknown)
  }

  /// If `unknown` is not nil, unknown fields are dropped instead of rejected, and a warning for
  /// each is appended to it.
  package convenience init(json: JSONValue, as expected: ResourceKind?, unknown: inout [String]?)
    throws(DecodingProblem)
  {
    guard case .object(let object) = json else {
      throw DecodingProblem(
        .type,
        [
          DecodingProblem.Detail(
            path: FieldPath(),
            message: "couldn't get version/kind; json parse error: json: cannot unmarshal "
              + "\(json.goKind) into Go value of type struct { APIVersion string "
              + "\"json:\\\"apiVersion,omitempty\\\"\"; Kind string "
              + "\"json:\\\"kind,omitempty\\\"\" }")
        ])
    }
    let kind = try ResourceKind(ofDocument: object, expected: expected)
    self.init(try Self.decode(object, as: kind, &unknown))
  }

  /// Decodes JSON bytes.
  public convenience init(decoding bytes: [UInt8]) throws(DecodingProblem) {
    let json: JSONValue
    do { json = try JSONParser.parse(bytes) } catch {
      throw DecodingProblem(
        .type, [DecodingProblem.Detail(path: FieldPath(), message: error.message)])
    }
    try self.init(json: json)
  }

  /// Checks a document against its schema. A custom object is pruned here, and the types of its
  /// fields are left to validation.
  private static func check(_ object: inout JSONObject, as kind: ResourceKind)
    throws(DecodingProblem)
  {
    let schema: Schema.Reference = kind.definition.schema
    guard kind.isCustom else {
      return try SchemaCheck.check(object, as: schema, ignoring: ["apiVersion", "kind"])
    }
    if let mistake: String = SchemaCheck.metadataError(in: object) {
      throw DecodingProblem(
        .type, [DecodingProblem.Detail(path: FieldPath([.key("metadata")]), message: mistake)])
    }
    var unknown: [FieldPath] = []
    object =
      Schema.Shape.named(schema).pruned(JSONValue.object(object).sorted, unknown: &unknown)
      .objectValue ?? object
    guard unknown.isEmpty else {
      throw DecodingProblem(
        .strict,
        unknown.map { DecodingProblem.Detail(path: $0, message: "unknown field \"\($0)\"") })
    }
  }

  private static func decode(
    _ object: JSONObject, as kind: ResourceKind, _ unknown: inout [String]?
  ) throws(DecodingProblem) -> Body {
    var object: JSONObject = object
    do throws(DecodingProblem) {
      do throws(DecodingProblem) { try check(&object, as: kind) } catch {
        guard error.kind == .strict, unknown != nil else { throw error }
        unknown? += error.details.map(\.message)
      }
      return try read(object, as: kind)
    } catch {
      var problem: DecodingProblem = error
      problem.objectKind = kind.kind
      problem.objectVersion = kind.version
      throw problem
    }
  }

  /// Reads a checked document, and takes the resource version out of the metadata.
  private static func read(_ object: JSONObject, as kind: ResourceKind) throws(DecodingProblem)
    -> Body
  {
    var content: any ObjectContent =
      if let type: any TypedContent.Type = ResourceKind.swiftTypes[kind] {
        type.init(document: object)
      } else {
        Unstructured.read(object, as: kind)
      }
    if let version: String = content.metadata.carried["resourceVersion"]?.stringValue {
      guard let number: Int64 = Int64(version), number >= 0 else {
        let path: FieldPath = FieldPath([.key("metadata"), .key("resourceVersion")])
        let message: String = "\(path): Invalid value: \"\(version)\": must be a whole number"
        throw DecodingProblem(.type, [DecodingProblem.Detail(path: path, message: message)])
      }
      content.resourceVersion = number
      content.metadata.carried["resourceVersion"] = nil
    }
    return content.body
  }

  /// The object as kubectl shows it: fields in alphabetical order, and no managedFields.
  public func json() -> JSONValue { json(keepsManagedFields: false) }

  /// Like `json()`, but includes the stored managedFields.
  public func storedJSON() -> JSONValue { json(keepsManagedFields: true) }

  private func json(keepsManagedFields: Bool) -> JSONValue {
    var object: JSONObject = content.document
    let version = resourceVersion
    if case .object(var metadata)? = object["metadata"] {
      if version != 0 { metadata["resourceVersion"] = .string(String(version)) }
      if !keepsManagedFields { metadata["managedFields"] = nil }
      metadata.sortFields()
      object["metadata"] = .object(metadata)
    }
    object["apiVersion"] = .string(kind.apiVersion)
    object["kind"] = .string(kind.kind)
    object.sortFields()
    return .object(object)
  }
}

extension ResourceKind {
  /// The kind that a document's `apiVersion` and `kind` name.
  init(ofDocument object: JSONObject, expected: ResourceKind?) throws(DecodingProblem) {
    func refuse(_ key: String, _ message: String) -> DecodingProblem {
      DecodingProblem(
        .unknownKind, [DecodingProblem.Detail(path: FieldPath([.key(key)]), message: message)])
    }
    let kind = object["kind"]?.stringValue ?? ""
    let version = object["apiVersion"]?.stringValue ?? ""
    if kind.isEmpty {
      throw refuse("kind", "Object 'Kind' is missing in '\(JSONValue.object(object).text())'")
    }
    if version.isEmpty {
      throw refuse(
        "apiVersion", "Object 'apiVersion' is missing in '\(JSONValue.object(object).text())'")
    }
    if let expected, expected.kind == kind, expected.apiVersion == version {
      self = expected
      return
    }
    guard let found = ResourceKind(apiVersion: version, kind: kind) else {
      throw refuse("kind", "no matches for kind \"\(kind)\" in version \"\(version)\"")
    }
    self = found
  }
}

extension JSONValue {
  /// The name of this value's type in Go's decoder errors.
  package var goKind: String {
    switch self {
    case .null: "null"
    case .bool: "bool"
    case .integer, .number: "number"
    case .string: "string"
    case .array: "array"
    case .object: "object"
    }
  }
}
