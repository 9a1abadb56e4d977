import KubeAPI

/// The fields of an object that someone has set, as the tree that `fieldsV1` is: `f:` and a name
/// for a field, `k:` and the key values for an item of a keyed list, `v:` and the value for one of
/// a set. A leaf is an empty tree.
struct FieldSet: Sendable, Equatable {
  private(set) var tree = JSONObject()

  init() {}
  init(tree: JSONObject) { self.tree = tree }

  /// What an applied document sets. What names the object belongs to nobody.
  init(applied document: JSONObject, _ schema: FieldOutline) {
    var document = document
    document["apiVersion"] = nil
    document["kind"] = nil
    if case .object(var metadata)? = document["metadata"] {
      for name in ["name", "namespace", "managedFields"] { metadata[name] = nil }
      document["metadata"] = metadata.isEmpty ? nil : .object(metadata)
    }
    tree = Self.fields(of: document, schema)
  }

  var isEmpty: Bool { tree.isEmpty }

  private static func fields(of object: JSONObject, _ schema: FieldOutline) -> JSONObject {
    var out = JSONObject()
    for field in object.fields {
      out["f:" + field.key] = .object(child(field.value, schema[field.key]))
    }
    return out
  }

  private static func child(_ value: JSONValue, _ schema: FieldOutline) -> JSONObject {
    switch value {
    case .object(let object) where !schema.isAtomic: return fields(of: object, schema)
    case .array(let items):
      var out = JSONObject()
      switch schema.listType {
      case .atomic: break
      case .set: for item in items { out["v:" + item.text()] = .object(JSONObject()) }
      case .map(let keys):
        for case .object(let item) in items {
          var inner = fields(of: item, schema.item)
          inner["."] = .object(JSONObject())
          out[ListType.label(item, keys)] = .object(inner)
        }
      }
      return out
    default: return JSONObject()
    }
  }

  /// The fields of this set that `other` lacks.
  func subtracting(_ other: FieldSet) -> FieldSet {
    FieldSet(tree: Self.subtract(tree, other.tree))
  }

  private static func subtract(_ a: JSONObject, _ b: JSONObject) -> JSONObject {
    var out = JSONObject()
    for field in a.fields {
      guard case .object(let mine) = field.value else { continue }
      guard case .object(let theirs)? = b[field.key] else {
        out[field.key] = field.value
        continue
      }
      let rest = subtract(mine, theirs)
      if !rest.isEmpty { out[field.key] = .object(rest) }
    }
    return out
  }
}

extension ListType {
  /// The values of the keys; a protocol left out is TCP.
  static func keyValues(_ item: JSONObject, _ keys: [String]) -> JSONObject {
    var values = JSONObject()
    for key in keys { values[key] = item[key] ?? (key == "protocol" ? .string("TCP") : nil) }
    return values
  }

  static func label(_ item: JSONObject, _ keys: [String]) -> String {
    "k:" + JSONValue.object(keyValues(item, keys)).text()
  }

  /// An item by the values of its keys, as errors name it: `[name="app"]`.
  static func place(_ values: JSONObject) -> String {
    "[" + values.fields.map { $0.key + "=" + $0.value.text() }.joined(separator: ",") + "]"
  }

  /// A place in a document, as errors of an apply name it: `.spec.containers[name="app"].image`.
  static func text(of path: FieldPath, in document: JSONValue, _ root: FieldOutline) -> String {
    var text = ""
    var value: JSONValue? = document
    var schema: FieldOutline = root
    for element in path.elements {
      switch element {
      case .key(let key):
        text += "." + key
        value = value?[key]
        schema = schema[key]
      case .index(let index):
        let items = value?.arrayValue ?? []
        value = items.indices.contains(index) ? items[index] : nil
        if case .map(let keys) = schema.listType, case .object(let item)? = value {
          text += place(keyValues(item, keys))
        } else {
          text += "[\(index)]"
        }
        schema = schema.item
      }
    }
    return text
  }
}
