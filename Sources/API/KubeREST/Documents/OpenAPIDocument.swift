import KubeAPI

/// An OpenAPI document with only the parts that clients read: each kind's schema, and each path's
/// kind, patch types and parameters.
struct OpenAPIDocument {
  enum Version { case v2, v3 }

  private let version: Version
  private var schemas: OpenAPISchemas
  private var paths: [(String, JSONValue)] = []

  init(_ version: Version, _ kinds: [ResourceKind]) {
    self.version = version
    schemas = OpenAPISchemas(version)
    for kind in kinds {
      let schema: JSONValue = schemas.add(kind)
      addPath(
        kind, name: "", schema,
        [("get", "list"), ("post", "create"), ("delete", "deletecollection")])
      addPath(
        kind, name: "{name}", schema,
        [("get", "get"), ("put", "update"), ("delete", "delete"), ("patch", "patch")])
    }
  }

  var json: JSONValue {
    let info: JSONValue = .fields(["title": "Kubernetes", "version": ServerVersion.gitVersion])
    let paths: JSONValue = .object(JSONObject(self.paths))
    return switch version {
    case .v2:
      .fields(["swagger": "2.0", "info": info, "paths": paths, "definitions": schemas.json])
    case .v3:
      .fields([
        "openapi": "3.0.0", "info": info, "paths": paths,
        "components": JSONValue.fields(["schemas": schemas.json]),
      ])
    }
  }

  private mutating func addPath(
    _ kind: ResourceKind, name: String, _ schema: JSONValue,
    _ methods: [(name: String, verb: String)]
  ) {
    let operations: [(String, JSONValue)] = methods.filter { kind.verbNames.contains($0.verb) }.map
    {
      ($0.name, operation($0.name, verb: $0.verb, kind, schema))
    }
    guard !operations.isEmpty else { return }
    let variables: [String] =
      (name.isEmpty ? [] : ["name"]) + (kind.isNamespaced ? ["namespace"] : [])
    let parameters: [JSONValue] = variables.map {
      parameter($0, in: "path").adding(["required": true])
    }
    let item: JSONValue = JSONValue.object(JSONObject(operations)).adding([
      "parameters": parameters.nonEmpty
    ])
    paths.append((APIRequest(.get, kind, namespace: "{namespace}", name: name).path, item))
  }

  private func operation(_ method: String, verb: String, _ kind: ResourceKind, _ schema: JSONValue)
    -> JSONValue
  {
    let hasBody: Bool = method != "get" && method != "delete"
    let names: [String] =
      hasBody ? ["dryRun", "fieldManager", "fieldValidation"] : method == "get" ? [] : ["dryRun"]
    let parameters: [JSONValue] = names.map { parameter($0, in: "query") }
    let operation: JSONValue = .fields([
      "parameters": parameters.nonEmpty,
      "responses": JSONValue.fields(["200": JSONValue.fields(["description": "OK"])]),
      "x-kubernetes-action": hasBody ? method : verb,
      "x-kubernetes-group-version-kind": kind.groupVersionKind,
    ])
    guard hasBody else { return operation }
    let types: [String] = method == "patch" ? kind.patchTypes.map(\.name) : ["*/*"]
    if version == .v2 { return operation.adding(["consumes": types]) }
    let media: JSONValue = .fields(["schema": method == "patch" ? JSONValue.null : schema])
    let content: JSONValue = .object(JSONObject(types.map { ($0, media) }))
    return operation.adding([
      "requestBody": JSONValue.fields(["content": content, "required": true])
    ])
  }

  private func parameter(_ name: String, in place: String) -> JSONValue {
    let type: JSONValue = .fields(["type": "string"])
    return JSONValue.fields(["name": name, "in": place]).adding(
      contentsOf: version == .v2 ? type : .fields(["schema": type]))
  }
}
