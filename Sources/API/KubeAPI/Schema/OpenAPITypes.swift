// Converts the OpenAPI schemas of custom resources.
extension Schema {
  package static let preserveUnknownFields: String = "x-kubernetes-preserve-unknown-fields"

  /// The fields that every object has.
  static let typeMeta: [Field] = ["apiVersion", "kind"].map {
    Field($0, .scalar(.string, goName: nil))
  }

  static func structure(openAPI schema: JSONValue, isResource: Bool) -> Struct {
    let implied: [Field] =
      isResource ? typeMeta + [Field("metadata", .named(.builtIn("ObjectMeta")))] : []
    let required: [String] = schema.strings("required")
    var fields: [Field] = implied
    for property in schema["properties"]?.objectValue?.fields ?? []
    where !implied.contains(where: { $0.name == property.key }) {
      fields.append(
        Field(
          property.key, shape(openAPI: property.value), isRequired: required.contains(property.key),
          listType: listType(openAPI: property.value),
          values: property.value.items("enum").map(\.goText)))
    }
    return Struct(
      name: "Object", fields: fields.sorted { $0.name < $1.name },
      preservesUnknownFields: schema.isTrue(preserveUnknownFields)
        || schema.isTrue("additionalProperties"))
  }

  private static func shape(openAPI schema: JSONValue) -> Shape {
    switch schema.string("type") {
    case "string": return .scalar(.string, goName: nil)
    case "integer": return .scalar(.int64, goName: nil)
    case "number": return .scalar(.float64, goName: nil)
    case "boolean": return .scalar(.bool, goName: nil)
    case "array":
      return .list(
        schema.isTrue(preserveUnknownFields) ? .any : shape(openAPI: schema["items"] ?? .null))
    case "object":
      if let values: JSONValue = schema["additionalProperties"], values.objectValue != nil {
        return .map(shape(openAPI: values), goName: nil)
      }
      return .named(
        schema.isTrue("x-kubernetes-embedded-resource") ? .resource(schema) : .openAPI(schema))
    default:
      return schema.isTrue("x-kubernetes-int-or-string") ? .scalar(.intOrString, goName: nil) : .any
    }
  }

  private static func listType(openAPI schema: JSONValue) -> ListType? {
    switch schema.string("x-kubernetes-list-type") {
    case "set": .set
    case "map": .map(schema.strings("x-kubernetes-list-map-keys"))
    default: schema.string("x-kubernetes-map-type") == "atomic" ? .atomic : nil
    }
  }
}

extension Schema.Shape {
  /// `value` without undeclared fields, whose paths are added to `unknown`. Values of the wrong
  /// type are left for validation to report.
  package func pruned(
    _ value: JSONValue, at path: FieldPath = FieldPath(), unknown: inout [FieldPath]
  ) -> JSONValue {
    switch (self, value) {
    case (.pointer(let inner), _): return inner.pruned(value, at: path, unknown: &unknown)
    case (.list(let inner), .array(let items)):
      return .array(
        items.indices.map { inner.pruned(items[$0], at: path + .index($0), unknown: &unknown) })
    case (.map, .object(let object)), (.named, .object(let object)):
      let type: Schema.Struct? = structure
      let undeclared: Schema.Shape? = type?.preservesUnknownFields == true ? .any : items
      var kept: [(String, JSONValue)] = []
      for field in object.fields {
        let place: FieldPath = path + .key(field.key)
        if let shape: Schema.Shape = type?.field(field.key)?.shape ?? undeclared {
          kept.append((field.key, shape.pruned(field.value, at: place, unknown: &unknown)))
        } else {
          unknown.append(place)
        }
      }
      return .object(JSONObject(kept))
    default: return value
    }
  }
}
