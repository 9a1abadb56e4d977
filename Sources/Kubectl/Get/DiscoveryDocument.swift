import KubeAPI

/// The API's lists of its own groups, versions and resources.
enum DiscoveryDocument {
  /// Nil unless `path` is `api[/VERSION]` or `apis[/GROUP[/VERSION]]` and is served.
  static func at(_ path: [String], kinds: [ResourceKind]) -> JSONValue? {
    let name: String = path.dropFirst().joined(separator: "/")
    switch (path.first, path.count) {
    case ("api", 1): return document("APIVersions", [("versions", .array([.string("v1")]))])
    case ("apis", 1):
      let groups: [JSONValue] = Set(kinds.map(\.group)).sorted().compactMap { group($0, kinds) }.map
      { .object(JSONObject($0)) }
      return document("APIGroupList", [("groups", .array(groups))])
    case ("apis", 2): return group(name, kinds).map { document("APIGroup", $0) }
    case ("api", 2), ("apis", 3):
      let resources: [JSONValue] = kinds.filter { $0.apiVersion == name }.map(resource)
      guard !resources.isEmpty else { return nil }
      return document(
        "APIResourceList", [("groupVersion", .string(name)), ("resources", .array(resources))])
    default: return nil
    }
  }

  private static func document(_ kind: String, _ fields: [(String, JSONValue)]) -> JSONValue {
    .object(JSONObject([("kind", .string(kind)), ("apiVersion", .string("v1"))] + fields))
  }

  private static func group(_ name: String, _ kinds: [ResourceKind]) -> [(String, JSONValue)]? {
    let served: [String] = kinds.filter { $0.group == name }.map(\.apiVersion)
    guard !name.isEmpty, let preferred: String = served.first else { return nil }
    func version(_ full: String) -> JSONValue {
      .object(
        JSONObject([
          ("groupVersion", .string(full)),
          ("version", .string(String(full.dropFirst(name.count + 1)))),
        ]))
    }
    return [
      ("name", .string(name)), ("versions", .array(Set(served).sorted().map(version))),
      ("preferredVersion", version(preferred)),
    ]
  }

  private static func resource(_ kind: ResourceKind) -> JSONValue {
    .object(
      JSONObject([
        ("name", .string(kind.plural)), ("singularName", .string(kind.singular)),
        ("namespaced", .bool(kind.isNamespaced)), ("kind", .string(kind.kind)),
      ]))
  }
}
