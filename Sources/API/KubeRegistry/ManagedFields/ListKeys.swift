import KubeAPI

extension ListType {
  /// The values of an item's key fields. A missing `protocol` counts as TCP.
  static func keyValues(_ item: JSONObject, _ keys: [String]) -> JSONObject {
    var values = JSONObject()
    for key in keys.sorted() {
      values[key] = item[key] ?? (key == "protocol" ? .string("TCP") : nil)
    }
    return values
  }

  /// An item's key in a field set.
  func key(of item: JSONValue) -> String {
    guard case .map(let keys) = self else { return "v:" + item.text() }
    return "k:" + JSONValue.object(Self.keyValues(item.objectValue ?? JSONObject(), keys)).text()
  }

  /// A field set's key as errors name it: `.spec`, `[name="app"]`, `[="value"]`.
  static func place(ofKey key: String) -> String {
    let rest: String = String(key.unicodeScalars.dropFirst(2))
    if key.utf8.starts(with: "f:".utf8) { return "." + rest }
    guard key.hasPrefix("k:"), case .object(let values)? = try? JSONParser.parse(rest) else {
      return "[=\(rest)]"
    }
    return place(values)
  }

  /// Formats an item's key values for errors: `[name="app"]`.
  static func place(_ values: JSONObject) -> String {
    "[" + values.fields.map { $0.key + "=" + $0.value.text() }.joined(separator: ",") + "]"
  }

  /// Formats a path for apply errors: `.spec.containers[name="app"].image`.
  package static func text(of path: FieldPath, in document: JSONValue, _ root: FieldOutline)
    -> String
  {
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
