import KubeAPI

// Checks a value against an OpenAPI schema.
extension Validator {
  /// Schema keywords that are stored but not enforced.
  static let uncheckedKeywords: [String] = [
    "allOf", "anyOf", "multipleOf", "not", "oneOf", "pattern", "x-kubernetes-validations",
  ]

  /// An unchanged value passes, so that a stricter schema does not block updates of older objects.
  mutating func structural(_ path: Path, _ value: JSONValue, old: JSONValue?, _ schema: JSONValue) {
    if value == old || value == .null && schema.isTrue("nullable") { return }
    let expected: String =
      schema.isTrue("x-kubernetes-int-or-string") ? "integer,string" : schema.string("type")
    let actual: String = value.openAPIType
    let fits: Bool =
      expected.split(separator: ",").contains(actual[...])
      || expected == "number" && actual == "integer"
    guard fits || expected.isEmpty else {
      return violated(path, actual.json, "must be of type \(expected): \"\(actual)\"")
    }
    let allowed: [JSONValue] = schema.items("enum")
    if !allowed.isEmpty, !allowed.contains(value) {
      notSupported(path, value, allowed.map(\.goText))
    }
    switch value {
    case .object(let object): properties(path, object, old: old, schema)
    case .array(let items): list(path, items, schema)
    case .string(let text):
      let length: Int = text.unicodeScalars.count
      if let limit: Int = schema.limit("maxLength"), length > limit { tooLong(path, bytes: limit) }
      if let limit: Int = schema.limit("minLength"), length < limit {
        violated(path, value, "should be at least \(limit) chars long")
      }
    case .integer, .number:
      bound(
        path, value, schema["minimum"], isExclusive: schema.isTrue("exclusiveMinimum"),
        isUpper: false)
      bound(
        path, value, schema["maximum"], isExclusive: schema.isTrue("exclusiveMaximum"),
        isUpper: true)
    case .null, .bool: break
    }
  }

  private mutating func properties(
    _ path: Path, _ object: JSONObject, old: JSONValue?, _ schema: JSONValue
  ) {
    size(path, object.fields.count, of: "Properties", schema)
    for field in object.fields {
      guard let inner: JSONValue = schema.property(field.key) else { continue }
      structural(path.child(field.key), field.value, old: old?[field.key], inner)
    }
    for name in schema.strings("required") where object[name] == nil { required(path.child(name)) }
  }

  private mutating func list(_ path: Path, _ items: [JSONValue], _ schema: JSONValue) {
    size(path, items.count, of: "Items", schema)
    let isUnique: Bool = ["set", "map"].contains(schema.string("x-kubernetes-list-type"))
    let keys: [String] = schema.strings("x-kubernetes-list-map-keys")
    var seen: Set<String> = []
    for (index, item) in items.enumerated() {
      structural("\(path)[\(index)]", item, old: nil, schema["items"] ?? .null)
      guard isUnique else { continue }
      let identity: JSONValue =
        keys.isEmpty ? item : .object(JSONObject(keys.map { ($0, item[$0] ?? .null) }))
      if !seen.insert(identity.text()).inserted { duplicate("\(path)[\(index)]", identity) }
    }
  }

  private mutating func size(_ path: Path, _ count: Int, of unit: String, _ schema: JSONValue) {
    if let limit: Int = schema.limit("max" + unit), count > limit {
      tooMany(path, count, limit: limit)
    }
    if let limit: Int = schema.limit("min" + unit), count < limit {
      violated(path, .integer(Int64(count)), "should have at least \(limit) \(unit.lowercased())")
    }
  }

  private mutating func bound(
    _ path: Path, _ value: JSONValue, _ bound: JSONValue?, isExclusive: Bool, isUpper: Bool
  ) {
    guard let bound, let limit: Double = Double(bound.text()),
      let number: Double = Double(value.text()),
      number == limit ? isExclusive : (number > limit) == isUpper
    else { return }
    let relation: String =
      (isUpper ? "less than" : "greater than") + (isExclusive ? "" : " or equal to")
    violated(path, value, "should be \(relation) \(bound.text())")
  }

  private mutating func violated(_ path: Path, _ value: JSONValue, _ rule: String) {
    invalid(path, value, "\(path) in body \(rule)")
  }
}

extension JSONValue {
  /// In an object's schema: the schema of its field `name`.
  func property(_ name: String) -> JSONValue? {
    self["properties"]?[name] ?? self["additionalProperties"]
  }

  fileprivate func limit(_ keyword: String) -> Int? { self[keyword]?.integerValue.map { Int($0) } }

  fileprivate var openAPIType: String {
    switch self {
    case .bool: "boolean"
    case .integer: "integer"
    default: goKind
    }
  }
}
