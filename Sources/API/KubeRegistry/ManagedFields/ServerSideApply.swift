import Basics
import KubeAPI

/// Server-side apply. The manager owns the fields in its configuration, and fields that it no
/// longer lists are removed. Changing another manager's field is a conflict unless forced.
package struct ServerSideApply {
  private static let lastApplied: String = "kubectl.kubernetes.io/last-applied-configuration"

  private let kind: ResourceKind
  private let manager: FieldManager
  private let force: Bool

  package init(_ request: APIRequest) {
    kind = request.kind
    force = request.options.force
    manager = FieldManager(
      request.options.fieldManager, isApplier: true,
      subresource: request.subresource?.rawValue ?? "", apiVersion: kind.apiVersion)
  }

  /// The merged object, with its new managedFields. `current` is nil if the apply creates it.
  package func apply(_ configuration: JSONValue, to current: APIObject?, at time: Timestamp)
    throws(APIStatus) -> JSONValue
  {
    let schema: FieldOutline = kind.root
    let live: JSONValue = current?.json() ?? .fields([:])
    var managed: ManagedFields = ManagedFields()
    if let current {
      managed = ManagedFields(of: current, document: live, fallback: "before-first-apply")
      if manager.subresource == "status" { managed.deriveStatus(of: current, document: live) }
    }
    let wanted: JSONValue = writable(configuration)
    var bareMetadata: FieldSet = FieldSet()
    bareMetadata.append("f:metadata", .leaf)
    let claimed: FieldSet = FieldSet(applied: wanted.ownable, schema).subtracting(bareMetadata)
    let previous: FieldSet = managed.fields(of: manager)
    managed.set(FieldSet(), of: manager, at: nil)

    let kept: FieldSet = managed.owned.union(claimed).union(bareMetadata)
    let merged: JSONValue = Self.pruned(
      Self.merged(wanted, into: live, schema), of: previous, keeping: kept, schema)
    let changed: FieldSet = FieldSet(changedFrom: live.ownable, to: merged.ownable, schema)
    // kubectl may take over fields from client-side apply. The last-applied annotation is then kept
    // up to date.
    let clientSide: String? =
      manager.name == "kubectl" ? current?.metadata.annotations[Self.lastApplied] : nil
    if !force {
      try Self.checkConflicts(changed.subtracting(unchanged(since: clientSide, in: live)), managed)
    }
    managed.release(changed.union(FieldSet(changedFrom: merged.ownable, to: live.ownable, schema)))
    managed.set(claimed, of: manager, at: time)

    var result: JSONObject = merged.objectValue ?? JSONObject()
    result[path: "metadata.managedFields"] = managed.json
    if clientSide != nil,
      var annotations: JSONObject = result[path: "metadata.annotations"]?.objectValue
    {
      annotations[Self.lastApplied] = .string(configuration.sorted.text() + "\n")
      result[path: "metadata.annotations"] = .object(annotations)
    }
    return .object(result)
  }

  /// The error for the first mistyped scalar or duplicate list key in a configuration.
  package static func mistake(in value: JSONValue, _ schema: FieldOutline) -> String? {
    switch (schema.type, value) {
    case ("integer", .string), ("integer", .bool):
      return ": expected numeric (int or float), got " + value.goKind
    case ("string", .integer), ("string", .number), ("string", .bool):
      return ": expected string, got &value.valueUnstructured{Value:\(value.text())}"
    case ("boolean", .string), ("boolean", .integer):
      return ": expected boolean, got &{\(value.stringValue ?? value.text())}"
    default: break
    }
    var last: String = ""
    for part in value.sortedParts(schema) ?? [] {
      if part.key == last { return ": duplicate entries for key " + ListType.place(ofKey: last) }
      if let found: String = mistake(in: part.value, part.name.map { schema[$0] } ?? schema.item) {
        return ListType.place(ofKey: part.key) + found
      }
      last = part.key
    }
    return nil
  }

  private func writable(_ configuration: JSONValue) -> JSONValue {
    guard manager.subresource == "status" else { return kind.withoutStatus(configuration) }
    let identity: JSONValue = .fields([
      "resourceVersion": configuration["metadata"]?["resourceVersion"],
      "uid": configuration["metadata"]?["uid"],
    ])
    return .fields(["metadata": identity, "status": configuration["status"]])
  }

  /// The fields whose live values still match the last-applied configuration.
  private func unchanged(since lastApplied: String?, in live: JSONValue) -> FieldSet {
    guard let lastApplied, let last: JSONValue = try? JSONParser.parse(lastApplied) else {
      return FieldSet()
    }
    return FieldSet(applied: last, kind.root).subtracting(
      FieldSet(changedFrom: live, to: last, kind.root))
  }

  private static func checkConflicts(_ changed: FieldSet, _ others: ManagedFields) throws(APIStatus)
  {
    var causes: [APIStatus.Cause] = []
    var lines: [String] = []
    for entry in others.entries.sorted(by: { $0.manager.text < $1.manager.text }) {
      let paths: [String] = entry.fields.intersection(changed).paths
      if !paths.isEmpty { lines.append("conflicts with \(entry.manager.text):") }
      lines += paths.map { "- " + $0 }
      causes += paths.map {
        APIStatus.Cause(
          reason: "FieldManagerConflict", message: "conflict with \(entry.manager.text)", field: $0)
      }
    }
    guard let first: APIStatus.Cause = causes.first else { return }
    let summary: String =
      causes.count == 1
      ? "1 conflict: \(first.message): \(first.field)"
      : "\(causes.count) conflicts: " + lines.joined(separator: "\n")
    throw APIStatus(
      code: 409, reason: .conflict, message: "Apply failed with " + summary, causes: causes)
  }

  /// List items follow the configuration's order. Other live items stay interleaved with them.
  private static func merged(_ wanted: JSONValue, into live: JSONValue, _ schema: FieldOutline)
    -> JSONValue
  {
    guard let old: [JSONValue.Part] = live.parts(schema), !old.isEmpty else { return wanted }
    guard wanted.goKind == live.goKind, let new: [JSONValue.Part] = wanted.parts(schema) else {
      return wanted == .null ? live : wanted
    }
    var positions: LookupTable<String, Int> = LookupTable()
    for (index, part) in old.enumerated() { positions[part.key] = index }
    var named: LookupSet<String> = LookupSet()
    for part in new { _ = named.insert(part.key) }
    var shared: ArraySlice<Int> = new.compactMap { positions[$0.key] }[...]
    var rest: ArraySlice<JSONValue.Part> = old[...]
    var result: [JSONValue.Part] = []
    for part in new {
      while rest.startIndex < shared.first ?? old.count, let other: JSONValue.Part = rest.popFirst()
      {
        if !named.contains(other.key) { result.append(other) }
      }
      guard positions.contains(part.key), let index: Int = shared.popFirst() else {
        result.append(part)
        continue
      }
      result.append(
        part.with(merged(part.value, into: old[index].value, old[index].schema(in: schema))))
    }
    return live.replacingParts(result + rest.filter { !named.contains($0.key) })
  }

  /// Removes fields that the manager applied before, unless a manager still owns them.
  private static func pruned(
    _ value: JSONValue, of previous: FieldSet, keeping kept: FieldSet, _ schema: FieldOutline
  ) -> JSONValue {
    guard !previous.children.isEmpty, let parts: [JSONValue.Part] = value.parts(schema) else {
      return value
    }
    return value.replacingParts(
      parts.compactMap { part in
        let before: FieldSet = previous[part.key]
        let after: FieldSet = kept[part.key]
        let isAbandoned: Bool =
          part.name == nil ? before.isMember && !after.isMember : !before.isEmpty && after.isEmpty
        return isAbandoned
          ? nil : part.with(pruned(part.value, of: before, keeping: after, part.schema(in: schema)))
      })
  }
}

extension JSONValue.Part {
  fileprivate func with(_ value: JSONValue) -> JSONValue.Part {
    JSONValue.Part(key: key, name: name, value: value)
  }
}

extension JSONValue {
  fileprivate func replacingParts(_ parts: [Part]) -> JSONValue {
    objectValue == nil
      ? .array(parts.map(\.value)) : .object(JSONObject(parts.map { ($0.name ?? "", $0.value) }))
  }
}
