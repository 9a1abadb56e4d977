/// The versions of the resource that a CustomResourceDefinition declares.
public struct CustomResource: Sendable {
  /// The definition's name: `crontabs.stable.example.com`.
  public var name: String { storage.groupResource }
  /// The version that objects are written to etcd in.
  public let storage: ResourceKind
  /// The served versions, the preferred one first.
  public let served: [ResourceKind]
  /// The definition is being deleted, and its objects with it.
  public let isTerminating: Bool

  /// Nil if `definition` is not a usable CustomResourceDefinition, or names a built-in resource.
  public init?(_ definition: APIObject) {
    guard definition.kind == .customResourceDefinition,
      let spec: JSONValue = definition.unstructured?.fields["spec"],
      let stored: JSONValue = spec.items("versions").first(where: { $0.isTrue("storage") })
    else { return nil }
    storage = Self.kind(spec, version: stored)
    served = spec.items("versions").filter { $0.isTrue("served") }
      .map { Self.kind(spec, version: $0) }
      .sorted { Self.rank($0.version) < Self.rank($1.version) }
    isTerminating = definition.metadata.deletionTimestamp != nil
    let name: String = definition.key.name
    guard name == storage.groupResource, storage.group.contains("."),
      !ResourceDefinition.builtIn.contains(where: { $0.groupResource == name })
    else { return nil }
  }

  private static func kind(_ spec: JSONValue, version: JSONValue) -> ResourceKind {
    var entry: JSONObject = spec["names"]?.objectValue ?? JSONObject()
    let subresources: [JSONObject.Field] = version["subresources"]?.objectValue?.fields ?? []
    entry["subresources"] = .array(subresources.map { .string($0.key) })
    entry["deprecation"] = deprecation(of: version, spec)?.json
    entry["scale"] = version["subresources"]?["scale"]
    entry["openAPIV3Schema"] = version["schema"]?["openAPIV3Schema"]
    entry["selectableFields"] = .array(
      version.items("selectableFields").map { .string(String($0.string("jsonPath").dropFirst())) })
    let columns: [JSONValue] = version.items("additionalPrinterColumns").map(column)
    entry["columns"] = .array([.string("Name")] + (columns.isEmpty ? [.string("Age")] : columns))
    return ResourceKind(
      custom: entry, apiVersion: spec.string("group") + "/" + version.string("name"),
      isNamespaced: spec.string("scope") == "Namespaced")
  }

  private static func deprecation(of version: JSONValue, _ spec: JSONValue) -> String? {
    guard version.isTrue("deprecated") else { return nil }
    func title(_ name: String) -> String {
      "\(spec.string("group"))/\(name) \(spec["names"]?.string("kind") ?? "")"
    }
    let name: String = version.string("name")
    let successor: String? = spec.items("versions")
      .filter { $0.isTrue("served") && !$0.isTrue("deprecated") }.map { $0.string("name") }
      .filter { rank($0) < rank(name) }.min { rank($0) < rank($1) }
    return version["deprecationWarning"]?.stringValue
      ?? "\(title(name)) is deprecated" + (successor.map { "; use " + title($0) } ?? "")
  }

  private static func column(_ column: JSONValue) -> JSONValue {
    let format: String = column.string("type") == "date" ? "age" : "first"
    let mark: String = column["priority"] == nil ? "" : "*"
    return .array([
      .string(column.string("name") + mark), .string("{\(format) \(column.string("jsonPath"))}"),
    ])
  }

  /// Orders versions as Kubernetes does: v2, v1, v1beta2, v1beta1, v1alpha1, then others by name.
  package static func rank(_ version: String) -> (Int, Int, Int, String) {
    let numbers: [Int] = version.split { !$0.isNumber }.compactMap { Int($0) }
    let major: Int = numbers.first ?? 0
    let minor: Int = numbers.last ?? 0
    let stages: [String] = ["v\(major)", "v\(major)beta\(minor)", "v\(major)alpha\(minor)"]
    guard let stage: Int = stages.firstIndex(of: version) else {
      return (stages.count, 0, 0, version)
    }
    return (stage, -major, -minor, version)
  }
}

extension ResourceKind {
  /// A custom kind known only by its names, as in a recording or an etcd key. It accepts any field.
  /// An API server replaces it with the kind that it serves under these names.
  public init(custom kind: String, apiVersion: String, plural: String, isNamespaced: Bool) {
    self.init(
      custom: JSONObject([("kind", .string(kind)), ("plural", .string(plural))]),
      apiVersion: apiVersion, isNamespaced: isNamespaced)
  }

  fileprivate init(custom entry: JSONObject, apiVersion: String, isNamespaced: Bool) {
    var entry: JSONObject = entry
    let group: Substring = apiVersion.prefix { $0 != "/" }
    let traits: [String] =
      ["generation", "conditionalUpdate"] + (isNamespaced ? ["namespaced"] : [])
    entry["apiVersion"] = .string(apiVersion)
    entry["storage"] = .string("\(group)/\(entry["plural"]?.stringValue ?? "")")
    entry["traits"] = traits.json
    if entry["openAPIV3Schema"] == nil {
      entry["openAPIV3Schema"] = .object(JSONObject([(Schema.preserveUnknownFields, .bool(true))]))
    }
    self.init(.custom(ResourceDefinition(.object(entry))))
  }
}
