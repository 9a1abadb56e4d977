import KubeAPI

extension JSONValue {
  struct Part {
    /// Its key in a field set.
    let key: String
    /// Nil for a list item.
    let name: String?
    let value: JSONValue

    func schema(in parent: FieldOutline) -> FieldOutline {
      switch value {
      case .object, .array: name.map { parent[$0] } ?? parent.item
      // A scalar has no parts, so its schema is never read.
      default: parent
      }
    }
  }

  /// The fields or items that can be owned separately; nil if the value is owned as a whole.
  func parts(_ schema: FieldOutline) -> [Part]? {
    switch self {
    case .object(let object) where !schema.isAtomic:
      object.fields.map { Part(key: "f:" + $0.key, name: $0.key, value: $0.value) }
    case .array(let items) where schema.listType != .atomic:
      items.map { Part(key: schema.listType.key(of: $0), name: nil, value: $0) }
    default: nil
    }
  }

  func sortedParts(_ schema: FieldOutline) -> [Part]? { parts(schema)?.sorted { $0.key < $1.key } }

  /// This object without identifying and server-set fields, which no manager can own.
  var ownable: JSONValue {
    var object: JSONObject = objectValue ?? JSONObject()
    var metadata: JSONObject = object["metadata"]?.objectValue ?? JSONObject()
    metadata.fields.removeAll { !Self.ownableMetadata.contains($0.key) }
    object.fields.removeAll { $0.key == "apiVersion" || $0.key == "kind" }
    object["metadata"] = .object(metadata)
    return .object(object)
  }

  private static let ownableMetadata: [String] = [
    "annotations", "finalizers", "generateName", "labels", "ownerReferences",
  ]
}

extension FieldSet {
  /// The paths that are added or changed in `new`. Swap the arguments to find removed paths.
  init(changedFrom old: JSONValue?, to new: JSONValue, _ schema: FieldOutline) {
    guard let parts: [JSONValue.Part] = new.sortedParts(schema) else {
      self.init(isMember: old != new)
      return
    }
    self.init(isMember: old == nil)
    var before: ArraySlice<JSONValue.Part> = (old?.sortedParts(schema) ?? [])[...]
    for part in parts {
      before = before.drop { $0.key < part.key }
      let previous: JSONValue? = before.first?.key == part.key ? before.first?.value : nil
      if previous != part.value {
        append(part.key, FieldSet(changedFrom: previous, to: part.value, part.schema(in: schema)))
      }
    }
  }

  /// The fields that an apply configuration owns: its leaves and list items, but not their parent
  /// structs.
  init(applied value: JSONValue, _ schema: FieldOutline) {
    let parts: [JSONValue.Part]? = value.sortedParts(schema)
    self.init(isMember: parts == nil || value.objectValue?.isEmpty == true)
    for part in parts ?? [] {
      var fields: FieldSet = FieldSet(applied: part.value, part.schema(in: schema))
      if part.name == nil { fields.isMember = true }
      append(part.key, fields)
    }
  }
}
