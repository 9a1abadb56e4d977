// Reads the fields of an object, taking an absent or mistyped field as empty.
extension JSONValue {
  package func string(_ key: String) -> String { self[key]?.stringValue ?? "" }
  package func strings(_ key: String) -> [String] { items(key).compactMap(\.stringValue) }
  package func items(_ key: String) -> [JSONValue] { self[key]?.arrayValue ?? [] }
  package func isTrue(_ key: String) -> Bool { self[key] == .bool(true) }
}

extension JSONObject {
  /// The value at a dotted path such as `spec.replicas`. Setting it creates the objects above it.
  package subscript(path path: String) -> JSONValue? {
    get {
      path.split(separator: ".").reduce(JSONValue.object(self) as JSONValue?) { $0?[String($1)] }
    }
    set {
      let parts: [String] = path.split(separator: ".", maxSplits: 1).map(String.init)
      guard let key: String = parts.first else { return }
      if parts.count == 1 {
        self[key] = newValue
      } else {
        var inner: JSONObject = self[key]?.objectValue ?? JSONObject()
        inner[path: parts[1]] = newValue
        self[key] = .object(inner)
      }
      sortFields()
    }
  }
}
