import Basics
import KubeAPI

/// The manager and operation that wrote a set of fields.
package struct FieldManager: Sendable, Equatable {
  let name: String
  let isApplier: Bool
  let subresource: String
  let apiVersion: String

  package init(
    _ name: String, isApplier: Bool = false, subresource: String = "", apiVersion: String
  ) {
    self.name = name
    self.isApplier = isApplier
    self.subresource = subresource
    self.apiVersion = apiVersion
  }

  /// The API version distinguishes Update managers, but not Apply managers.
  package static func == (a: FieldManager, b: FieldManager) -> Bool { a.text == b.text }

  /// The manager as conflict errors print it.
  var text: String {
    JSONValue.string(name).text()
      + (subresource.isEmpty ? "" : " with subresource \"\(subresource)\"")
      + (isApplier ? "" : " using \(apiVersion)")
  }
}

/// `metadata.managedFields`: which manager owns which fields of an object.
package struct ManagedFields: Sendable, Equatable {
  struct Entry: Sendable, Equatable {
    let manager: FieldManager
    var fields: FieldSet
    let time: Timestamp?

    /// Ignores the time, so a write that changes only the time is not stored.
    static func == (a: Entry, b: Entry) -> Bool { a.fields == b.fields && a.manager == b.manager }
  }

  private static let updaterLimit: Int = 10
  /// The maximum number of entries kept from a client-supplied list.
  private static let entryLimit: Int = 1_000

  var entries: [Entry] = []

  package init() {}

  /// Leaves out the entries that are derived on every read.
  package init(json: JSONValue?) {
    entries = (json?.arrayValue ?? []).prefix(Self.entryLimit).map {
      let manager: FieldManager = FieldManager(
        $0.string("manager"), isApplier: $0.string("operation") == "Apply",
        subresource: $0.string("subresource"), apiVersion: $0.string("apiVersion"))
      return Entry(
        manager: manager, fields: FieldSet(json: $0["fieldsV1"] ?? .null), time: $0.field("time"))
    }
    entries.removeAll { $0.fields.isEmpty || $0.manager.isDerived }
  }

  /// Apply entries come first, then entries are sorted by time. Nil if there are none.
  package var json: JSONValue? {
    let items: [JSONValue] = sorted.map {
      .fields([
        "apiVersion": $0.manager.apiVersion, "fieldsType": "FieldsV1", "fieldsV1": $0.fields.json,
        "manager": $0.manager.name, "operation": $0.manager.isApplier ? "Apply" : "Update",
        "subresource": $0.manager.subresource.isEmpty
          ? JSONValue.null : $0.manager.subresource.json, "time": $0.time,
      ])
    }
    return items.isEmpty ? nil : .array(items)
  }

  package static func == (a: ManagedFields, b: ManagedFields) -> Bool {
    a.entries.count == b.entries.count && a.entries.allSatisfy(b.entries.contains)
  }

  private var sorted: [Entry] {
    func rank(_ entry: Entry) -> (Int, Int64, String, String) {
      (
        entry.manager.isApplier ? 0 : 1, entry.time?.microseconds ?? 0, entry.manager.name,
        entry.manager.subresource
      )
    }
    return entries.sorted { rank($0) < rank($1) }
  }

  var owned: FieldSet { entries.reduce(FieldSet()) { $0.union($1.fields) } }

  func fields(of manager: FieldManager) -> FieldSet {
    entries.first { $0.manager == manager }?.fields ?? FieldSet()
  }

  mutating func set(_ fields: FieldSet, of manager: FieldManager, at time: Timestamp?) {
    entries.removeAll { $0.manager.name == manager.name && $0.manager == manager }
    if !fields.isEmpty { entries.append(Entry(manager: manager, fields: fields, time: time)) }
  }

  /// Removes these fields from every manager.
  mutating func release(_ fields: FieldSet) {
    for index in entries.indices {
      entries[index].fields = entries[index].fields.subtracting(fields)
    }
    entries.removeAll(where: \.fields.isEmpty)
  }

  /// Records a write other than an apply. The manager takes over the changed fields, without
  /// conflicts.
  package mutating func recordUpdate(
    from old: APIObject?, to new: APIObject, by manager: FieldManager, at time: Timestamp
  ) {
    let kind: ResourceKind = new.kind
    let before: JSONValue = (old?.json() ?? kind.zeroDocument).ownable
    let after: JSONValue = old == nil ? kind.withoutStatus(new.json().ownable) : new.json().ownable
    let changed: FieldSet = FieldSet(changedFrom: before, to: after, kind.root)
    if old != nil { release(FieldSet(changedFrom: after, to: before, kind.root)) }
    guard !changed.isEmpty else { return }
    release(changed)
    set(fields(of: manager).union(changed), of: manager, at: time)
    let updaters: [Entry] = sorted.filter { !$0.manager.isApplier }
    guard updaters.count > Self.updaterLimit else { return }
    let ancient: FieldManager = FieldManager("ancient-changes", apiVersion: kind.apiVersion)
    for entry in updaters.filter({ $0.manager != ancient }).dropLast(Self.updaterLimit - 1) {
      set(FieldSet(), of: entry.manager, at: nil)
      set(fields(of: ancient).union(entry.fields), of: ancient, at: entry.time)
    }
  }
}

extension ResourceKind {
  private static let zeroPod: JSONValue = ResourceKind.pod.zeroValue

  /// The baseline for finding the fields that a create sets.
  var zeroDocument: JSONValue { self == .pod ? Self.zeroPod : zeroValue }

  private var zeroValue: JSONValue {
    .object(isCustom ? JSONObject() : Schema.named(definition.schema).normal(JSONObject()))
  }

  /// The part of the document that a write to the main resource can set.
  func withoutStatus(_ document: JSONValue) -> JSONValue {
    guard definition.subresources.contains(.status), var object: JSONObject = document.objectValue
    else { return document }
    object["status"] = nil
    return .object(object)
  }
}
