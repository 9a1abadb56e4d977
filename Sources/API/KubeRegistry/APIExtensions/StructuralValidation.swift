import KubeAPI
import Patterns

// Checks a value against an OpenAPI schema.
extension Validator {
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
    combinations(path, value, schema)
    switch value {
    case .object(let object): properties(path, object, old: old, schema)
    case .array(let items): list(path, items, schema)
    case .string(let text):
      let length: Int = text.unicodeScalars.count
      if let limit: Int = schema.limit("maxLength"), length > limit { tooLong(path, bytes: limit) }
      if let limit: Int = schema.limit("minLength"), length < limit {
        violated(path, value, "should be at least \(limit) chars long")
      }
      if let pattern: String = schema["pattern"]?.stringValue,
        (try? Pattern(go: pattern))?.occurs(in: text) == false
      {
        violated(path, value, "should match '\(pattern)'")
      }
      if !text.hasFormat(schema.string("format")) {
        violated(path, value, "must be of type \(schema.string("format")): \(value.text())")
      }
    case .integer, .number:
      if let factor: JSONValue = schema["multipleOf"], !value.isMultiple(of: factor) {
        violated(path, value, "should be a multiple of \(factor.text())")
      }
      bound(
        path, value, schema["minimum"], isExclusive: schema.isTrue("exclusiveMinimum"),
        isUpper: false)
      bound(
        path, value, schema["maximum"], isExclusive: schema.isTrue("exclusiveMaximum"),
        isUpper: true)
    case .null, .bool: break
    }
  }

  /// `allOf`, `anyOf`, `oneOf` and `not`.
  private mutating func combinations(_ path: Path, _ value: JSONValue, _ schema: JSONValue) {
    for keyword in ["allOf", "anyOf", "oneOf", "not"] {
      guard let operand: JSONValue = schema[keyword], operand != .array([]) else { continue }
      let results: [Validator] = (operand.arrayValue ?? [operand]).map { branch in
        var trial: Validator = Validator(root: root)
        trial.structural(path, value, old: nil, branch)
        return trial
      }
      let valid: Int = results.count { $0.causes.isEmpty }
      let rule: String
      switch keyword {
      case "allOf" where valid < results.count: rule = "validate all the schemas (allOf)"
      case "anyOf" where valid == 0: rule = "validate at least one schema (anyOf)"
      case "oneOf" where valid != 1:
        let found: String = valid == 0 ? "none valid" : "\(valid) valid alternatives"
        rule = "validate one and only one schema (oneOf). Found " + found
      case "not" where valid > 0: rule = "not validate the schema (not)"
      default: continue
      }
      invalid("<nil>", "".json, "\"\(path)\" must \(rule)")
      for trial in results.prefix(keyword == "allOf" ? .max : valid == 0 ? 1 : 0) { merge(trial) }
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

  fileprivate func isMultiple(of factor: JSONValue) -> Bool {
    if let whole: Int64 = integerValue, let divisor: Int64 = factor.integerValue {
      return whole.isMultiple(of: divisor)
    }
    let quotient: Double = (Double(text()) ?? 0) / (Double(factor.text()) ?? 1)
    return abs(quotient - quotient.rounded()) < 1e-9
  }

  fileprivate var openAPIType: String {
    switch self {
    case .bool: "boolean"
    case .integer: "integer"
    default: goKind
    }
  }
}
