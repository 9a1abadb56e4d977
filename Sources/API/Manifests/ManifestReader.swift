import KubeAPI

/// One object of a manifest file.
public struct ManifestDocument: Sendable {
  public var object: APIObject
  /// Where the object begins.
  public var location: SourceLocation
  /// The object as written, for `kubectl apply`'s last-applied annotation.
  public var json: JSONValue
  /// The source positions of its fields.
  public var tree: YAMLTree
  /// Set if its kind is unknown. `object` is then an empty placeholder.
  public var refusal: ManifestProblem?
}

/// An object from a file, as written. Its kind is known, but it has not been validated.
public struct RawManifestObject: Sendable {
  public var kind: ResourceKind
  public var json: JSONValue
  public var file: String

  public init(kind: ResourceKind, json: JSONValue, file: String) {
    self.kind = kind
    self.json = json
    self.file = file
  }

  /// Empty if there is none.
  public var name: String { json["metadata"]?["name"]?.stringValue ?? "" }
  /// The namespace in the manifest; empty if there is none.
  public var namespace: String { json["metadata"]?["namespace"]?.stringValue ?? "" }
}

/// Reads YAML or JSON manifests with one or more documents, and expands `kind: List`.
public enum ManifestReader {
  public static func read(text: String, file: String) throws(ManifestProblem) -> [ManifestDocument]
  {
    try read(bytes: Array(text.utf8), file: file)
  }

  /// The objects in `bytes`. `file` is the name used in errors.
  ///
  /// - Parameter keepsUnknown: an unknown kind gives a document with a `refusal`, not an error.
  public static func read(
    bytes: [UInt8], file: String, registry: ResourceRegistry = ResourceRegistry(),
    keepsUnknown: Bool = false
  ) throws(ManifestProblem) -> [ManifestDocument] {
    var documents: [ManifestDocument] = []
    var registry: ResourceRegistry = registry
    try read(bytes, file) { (tree) throws(ManifestProblem) in
      documents.append(try document(tree, file, registry, keepsUnknown: keepsUnknown))
      registry.register(documents.suffix(1))
    }
    return documents
  }

  /// A document's objects as written, for callers that leave validation to the server, and the
  /// errors for objects of unknown kinds.
  public static func written(
    in tree: YAMLTree, file: String, registry: ResourceRegistry = ResourceRegistry()
  ) -> (objects: [RawManifestObject], unknown: [ManifestProblem]) {
    var written: [RawManifestObject] = []
    var unknown: [ManifestProblem] = []
    do throws(ManifestProblem) {
      try objects(tree, file) { tree in
        let version = tree.json["apiVersion"]?.stringValue ?? ""
        let name = tree.json["kind"]?.stringValue ?? ""
        if let kind = registry.kind(apiVersion: version, kind: name) {
          return written.append(RawManifestObject(kind: kind, json: tree.json, file: file))
        }
        do throws(ManifestProblem) { _ = try document(tree, file, registry) } catch {
          unknown.append(error)
        }
      }
    } catch {
      unknown.append(error)
    }
    return (written, unknown)
  }

  /// Calls `take` for each object of a file, in order.
  private static func read(
    _ bytes: [UInt8], _ file: String, take: (YAMLTree) throws(ManifestProblem) -> Void
  ) throws(ManifestProblem) {
    var isEmpty = true
    for tree in try trees(bytes, file: file) {
      try objects(tree, file) { (tree) throws(ManifestProblem) in
        isEmpty = false
        try take(tree)
      }
    }
    guard !isEmpty else {
      throw ManifestProblem(
        SourceLocation(file: file), "no objects found; expected at least one Kubernetes object")
    }
  }

  /// The documents of a manifest file.
  static func trees(_ bytes: [UInt8], file: String) throws(ManifestProblem) -> [YAMLTree] {
    // A JSON parser gives the better errors for a file that claims to be JSON.
    if file.hasSuffix(".json") {
      let text: [UInt8] = Array(try TextDecoding.text(bytes, file: file).utf8)
      if !text.isEmpty, let error: JSONSyntaxError = JSONStream.error(in: text) {
        throw ManifestProblem(
          SourceLocation(file: file, line: error.line, column: error.column),
          error.message.contains("max depth") ? InputLimits.tooDeep : error.message)
      }
    }
    return try YAMLTree.documents(bytes, file: file, repeatedKeys: .lastWins)
  }

  // MARK: Objects

  /// The object, or with `kind: List` the objects, of one document of `file`.
  public static func objects(
    in tree: YAMLTree, file: String, registry: ResourceRegistry = ResourceRegistry(),
    keepsUnknown: Bool = false
  ) throws(ManifestProblem) -> [ManifestDocument] {
    var documents: [ManifestDocument] = []
    var registry: ResourceRegistry = registry
    try objects(tree, file) { (tree) throws(ManifestProblem) in
      documents.append(try document(tree, file, registry, keepsUnknown: keepsUnknown))
      registry.register(documents.suffix(1))
    }
    return documents
  }

  private static func objects(
    _ tree: YAMLTree, _ file: String, take: (YAMLTree) throws(ManifestProblem) -> Void
  ) throws(ManifestProblem) {
    guard case .object = tree.json else {
      throw ManifestProblem(
        SourceLocation(file: file, tree.place),
        "expected a Kubernetes object, a mapping with apiVersion and kind, found "
          + kindName(tree.json))
    }
    try Kustomization.check(tree, file: file)
    guard tree.json["apiVersion"] != .string("orrery/v1") else {
      throw ManifestProblem(
        SourceLocation(file: file, tree.place),
        "expected a manifest; a scenario must be the only file given")
    }
    if let kind = tree.json["kind"]?.stringValue, kind.hasSuffix("List"),
      let items = tree["items"], case .array = items.json
    {
      for var item in items.items {
        // The items of a typed list, such as a PodList, do not repeat their kind.
        if kind != "List", case .object(var fields) = item.json, fields["kind"] == nil {
          fields["kind"] = .string(String(kind.dropLast("List".count)))
          fields["apiVersion"] = tree.json["apiVersion"]
          item.json = .object(fields)
        }
        try objects(item, file, take: take)
      }
    } else {
      try take(tree)
    }
  }

  private static func document(
    _ tree: YAMLTree, _ file: String, _ registry: ResourceRegistry, keepsUnknown: Bool = false
  ) throws(ManifestProblem) -> ManifestDocument {
    let (version, name): (String, String) = (
      tree.json.string("apiVersion"), tree.json.string("kind")
    )
    do throws(ManifestProblem) {
      return try document(tree, file, as: registry.kind(apiVersion: version, kind: name))
    } catch {
      guard keepsUnknown, error.kind == .unknownKind else { throw error }
      let kind: ResourceKind = ResourceKind(
        custom: name, apiVersion: version, plural: "", isNamespaced: false)
      return ManifestDocument(
        object: kind.empty(at: 0), location: error.location, json: .null, tree: tree, refusal: error
      )
    }
  }

  static func document(_ tree: YAMLTree, _ file: String, as kind: ResourceKind?)
    throws(ManifestProblem) -> ManifestDocument
  {
    try InputLimits.checkReplicas(tree, file: file)
    let location = SourceLocation(file: file, tree.place)
    let object: APIObject
    do { object = try APIObject(json: tree.json, as: kind) } catch {
      throw problem(error, tree, file)
    }
    return ManifestDocument(object: object, location: location, json: tree.json, tree: tree)
  }

  private static func kindName(_ json: JSONValue) -> String {
    switch json {
    case .null: "nothing"
    case .bool, .integer, .number: "\(json.text())"
    case .string(let text): "the text \"\(text.prefix(40))\""
    case .array: "a sequence"
    case .object: "a mapping"
    }
  }

  private static func problem(
    _ problem: DecodingProblem, _ tree: YAMLTree, _ file: String
  ) -> ManifestProblem {
    let location = SourceLocation(
      file: file, tree.place(of: problem.path, ofValue: problem.kind == .type))
    let kind = tree.json["kind"]?.stringValue ?? ""
    let version = tree.json["apiVersion"]?.stringValue ?? ""
    if problem.kind == .unknownKind, !kind.isEmpty, !version.isEmpty {
      let metadata = tree.json["metadata"]
      var found = ManifestProblem(
        location,
        "resource mapping not found for name: \"\(metadata?["name"]?.stringValue ?? "")\" "
          + "namespace: \"\(metadata?["namespace"]?.stringValue ?? "")\" from \"\(file)\": "
          + problem.message, decoding: problem, kind: .unknownKind)
      found.objectKind = kind
      if let served: ResourceKind = ResourceRegistry().kinds.first(where: { $0.kind == kind }) {
        found.hint = "; \(kind) is in apiVersion \(served.apiVersion)"
      }
      return found
    }
    if problem.kind == .unknownKind {
      // The API's message repeats the whole document, so name the missing field instead.
      let missing = kind.isEmpty ? "Kind" : "apiVersion"
      return ManifestProblem(location, "Object '\(missing)' is missing", decoding: problem)
    }
    return ManifestProblem(location, problem.reason, decoding: problem)
  }
}

extension ResourceRegistry {
  /// Adds the CustomResourceDefinitions among `documents`, so that later documents can use them.
  public mutating func register(_ documents: some Sequence<ManifestDocument>) {
    for document in documents { register(document.object) }
  }
}
