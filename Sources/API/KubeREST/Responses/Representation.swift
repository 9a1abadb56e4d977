import Basics
import KubeAPI
import KubeRegistry
import Manifests

/// The form in which a client wants objects: whole, as metadata or as a table, in JSON or YAML.
struct Representation: Sendable {
  /// The values of `includeObject`.
  private enum Extent: String {
    case nothing = "None"
    case metadata = "Metadata"
    case whole = "Object"
  }

  private(set) var isTable: Bool = false
  /// A watch sends a table's columns with its first event only.
  var omitsColumns: Bool = false
  private var extent: Extent = .whole
  private var metaVersion: String = "meta.k8s.io/v1"
  private var isYAML: Bool = false
  private var isPretty: Bool = false

  init() {}

  init(_ accepted: [MediaType], _ url: RequestURL) throws(APIStatus) {
    guard let type: MediaType = accepted.first(where: Self.isServed) else {
      throw APIStatus(
        code: 406, reason: .notAcceptable,
        message: "only the following media types are accepted: application/json, application/yaml")
    }
    isYAML = type.name == MediaType.yaml
    isPretty = url.flag("pretty")
    guard let form: String = type["as"], let version: String = type["v"] else { return }
    metaVersion = "meta.k8s.io/" + version
    isTable = form == "Table"
    extent = .metadata
    guard isTable, let wanted: String = url["includeObject"] else { return }
    guard let included: Extent = Extent(rawValue: wanted) else {
      throw .badRequest(
        "Unable to convert to Table as requested: includeObject: Invalid value: \"\(wanted)\": "
          + "must be 'Metadata', 'Object', 'None', or empty")
    }
    extent = included
  }

  private static func isServed(_ type: MediaType) -> Bool {
    guard type.allowsJSON || type.name == MediaType.yaml else { return false }
    guard let form: String = type["as"] else { return true }
    return ["Table", "PartialObjectMetadata", "PartialObjectMetadataList"].contains(form)
      && type["g"] == "meta.k8s.io" && ["v1", "v1beta1"].contains(type["v"])
  }

  func response(_ json: JSONValue, status: Int = 200) -> RESTResponse {
    if isYAML {
      return RESTResponse(status: status, type: MediaType.yaml, body: Array(json.yaml.utf8))
    }
    return RESTResponse(
      status: status, body: isPretty ? json.encoded(pretty: true, indent: 2) : json.line)
  }

  func document(_ object: APIObject, isBookmark: Bool = false, now: Timestamp) -> JSONValue {
    guard isTable else { return item(object) }
    let table: PrintedTable = PrintedTable(object.kind, isBookmark ? [] : [object], now: now)
    return head(object.kind, object.resourceVersion).adding([
      "rows": JSONValue.array(table.rows.map { row($0, object) })
    ])
  }

  func list(
    _ objects: [APIObject], of kind: ResourceKind, at revision: Int64, continueToken: String,
    now: Timestamp, encoder: ListEncoder
  ) -> RESTResponse {
    let cells: [[String]] = isTable ? PrintedTable(kind, objects, now: now).rows : []
    @Sendable func entry(_ index: Int) -> JSONValue {
      isTable ? row(cells[index], objects[index]) : item(objects[index], namesKind: kind.isCustom)
    }
    func list(_ entries: [JSONValue]) -> JSONValue {
      head(kind, revision, continueToken).adding([
        isTable ? "rows" : "items": JSONValue.array(entries)
      ])
    }
    if isYAML || isPretty { return response(list(objects.indices.map(entry))) }
    return RESTResponse(body: encoder.line(of: list([]), count: objects.count, entry: entry))
  }

  /// A Scale, which is not an `APIObject`.
  func document(scale: JSONValue, now: Timestamp) -> JSONValue {
    guard isTable else { return scale }
    let counts: [JSONValue] = ["spec", "status"].map { scale[$0]?["replicas"] ?? .integer(0) }
    let created: Timestamp = scale.field("metadata", "creationTimestamp")
    let age: JSONValue = (now - created).humanDuration.json
    let row: JSONValue = .fields([
      "cells": [scale["metadata"]?["name"] ?? .null] + counts + [age],
      "object": partial(scale["metadata"] ?? .null),
    ])
    let columns: [JSONValue] =
      [Self.column("Name")] + ["Desired", "Available"].map { Self.column($0, type: "integer") } + [
        Self.column("Age")
      ]
    return .fields([
      "kind": "Table", "apiVersion": metaVersion, "columnDefinitions": columns, "rows": [row],
    ])
  }

  private func head(_ kind: ResourceKind, _ revision: Int64, _ continueToken: String = "")
    -> JSONValue
  {
    let metadata: JSONValue = .fields([
      "resourceVersion": String(revision), "continue": continueToken.nonEmpty,
      "remainingItemCount": ContinueToken(text: continueToken)?.remaining.map(Int64.init),
    ])
    guard isTable else {
      return .fields([
        "kind": extent == .whole ? kind.listKindName : "PartialObjectMetadataList",
        "apiVersion": extent == .whole ? kind.apiVersion : metaVersion, "metadata": metadata,
      ])
    }
    let columns: [JSONValue]? =
      omitsColumns
      ? nil : PrintedTable.columns(of: kind).map { Self.column($0.name, isWide: $0.isWide) }
    return .fields([
      "kind": "Table", "apiVersion": metaVersion, "metadata": metadata,
      "columnDefinitions": columns,
    ])
  }

  private static func column(_ name: String, type: String = "string", isWide: Bool = false)
    -> JSONValue
  {
    .fields([
      "name": name, "type": type, "format": name == "Name" ? "name" : "", "description": "",
      "priority": Int64(isWide ? 1 : 0),
    ])
  }

  private func row(_ cells: [String], _ object: APIObject) -> JSONValue {
    .fields(["cells": cells, "object": item(object)])
  }

  private func item(_ object: APIObject, namesKind: Bool = true) -> JSONValue {
    switch extent {
    case .nothing: return .null
    case .metadata:
      return partial(
        object.metadata.json.adding(["resourceVersion": String(object.resourceVersion)]))
    case .whole:
      var document: JSONObject = object.servedJSON()
      if !namesKind { document.fields.removeAll { $0.key == "kind" || $0.key == "apiVersion" } }
      return .object(document)
    }
  }

  private func partial(_ metadata: JSONValue) -> JSONValue {
    .fields(["kind": "PartialObjectMetadata", "apiVersion": metaVersion, "metadata": metadata])
  }
}

extension ResourceKind {
  var listKindName: String { definition.entry["listKind"]?.stringValue ?? kind + "List" }
}
