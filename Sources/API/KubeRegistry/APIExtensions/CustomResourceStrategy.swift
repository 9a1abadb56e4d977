import KubeAPI

/// Prunes, defaults and validates custom objects by the OpenAPI schema of their definition.
struct CustomResourceStrategy: UnstructuredStrategy {
  /// Nested defaults can multiply. Defaulting stops at this many bytes, more than etcd accepts.
  private static let defaultsLimit: Int = 2 << 20

  func defaultedFields(of object: Unstructured) -> JSONObject {
    var unknown: [FieldPath] = []
    var budget: Int = Self.defaultsLimit
    let complete: JSONValue = Self.withDefaults(
      .object(object.fields), object.openAPISchema, &budget)
    let shape: Schema.Shape = .named(object.kind.definition.schema)
    var fields: JSONObject = shape.pruned(complete, unknown: &unknown).objectValue ?? object.fields
    for key in ["apiVersion", "kind", "metadata"] { fields[key] = nil }
    return fields
  }

  func check(_ object: Unstructured, old: Unstructured?, _ validator: inout Validator) {
    validator.structural(
      validator.root, object.boxed.json(), old: old?.boxed.json(), object.openAPISchema)
  }

  func warnings(_ object: APIObject, old: APIObject?) -> [String] { [] }

  private static func withDefaults(_ value: JSONValue, _ schema: JSONValue, _ budget: inout Int)
    -> JSONValue
  {
    guard budget > 0 else { return value }
    if case .array(let items) = value {
      return .array(items.map { withDefaults($0, schema["items"] ?? .null, &budget) })
    }
    guard case .object(var object) = value else { return value }
    object.fields.removeAll {
      $0.value == .null && schema.property($0.key)?.isTrue("nullable") == false
    }
    for property in schema["properties"]?.objectValue?.fields ?? []
    where object[property.key] == nil {
      object[property.key] = property.value["default"]
      budget -= property.value["default"]?.encoded().count ?? 0
    }
    for (index, field) in object.fields.enumerated() {
      guard let inner: JSONValue = schema.property(field.key) else { continue }
      object.fields[index].value = withDefaults(field.value, inner, &budget)
    }
    return .object(object)
  }
}

extension Unstructured {
  fileprivate var openAPISchema: JSONValue { kind.definition.entry["openAPIV3Schema"] ?? .null }
}

extension APIObject {
  /// The object in another version of its kind. A custom object is pruned and defaulted by that
  /// version's schema.
  public func converted(to target: ResourceKind) -> APIObject {
    if target.definition.versionOf != nil { return inVersion(target) }
    guard target.isCustom, var object: Unstructured = unstructured, object.kind == target else {
      return self
    }
    object.kind = target
    return object.boxed.defaulted()
  }
}
