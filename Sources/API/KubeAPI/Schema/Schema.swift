/// The API's types: field names, JSON shapes, Go types, merge rules and protobuf numbers. Strict
/// decoding, pruning, patches, server-side apply and `kubectl explain` all read it.
package enum Schema {
  package final class Struct: Sendable {
    package let name: String
    /// Sorted by name.
    package let fields: [Field]
    /// Fields that it does not declare are kept.
    let preservesUnknownFields: Bool

    init(name: String, fields: [Field], preservesUnknownFields: Bool = false) {
      self.name = name
      self.fields = fields
      self.preservesUnknownFields = preservesUnknownFields
    }

    package func field(_ name: String) -> Field? { fields.first { $0.name == name } }
  }

  package final class Field: Sendable {
    package let name: String
    package let shape: Shape
    /// Whether the field is written even if empty: it has no `omitempty`, or it is a struct.
    let isAlwaysWritten: Bool
    /// Whether the API's OpenAPI documents require it.
    package let isRequired: Bool
    /// How a strategic merge patch merges this list; nil replaces it.
    package let mergeKey: MergeKey?
    package let retainsKeys: Bool
    /// How server-side apply merges this list or object; nil for the default.
    package let listType: ListType?
    /// The protobuf field number, after those of the inlined messages that contain the field.
    package let protobufPath: [Int]
    /// The values that a custom resource's field allows. Built-in fields have them by Go type.
    let values: [String]

    init(
      _ name: String, _ shape: Shape, isAlwaysWritten: Bool = false, isRequired: Bool = false,
      mergeKey: MergeKey? = nil, retainsKeys: Bool = false, listType: ListType? = nil,
      protobufPath: [Int] = [], values: [String] = []
    ) {
      self.name = name
      self.shape = shape
      self.isAlwaysWritten = isAlwaysWritten
      self.isRequired = isRequired
      self.mergeKey = mergeKey
      self.retainsKeys = retainsKeys
      self.listType = listType
      self.protobufPath = protobufPath
      self.values = values
    }
  }

  package enum MergeKey: Sendable, Equatable {
    /// A list of structs, merged by this field.
    case field(String)
    /// A list of scalars, merged as a set.
    case value
  }

  package indirect enum Shape: Sendable {
    /// A Go pointer, so an empty value differs from an absent one.
    case pointer(Shape)
    case list(Shape)
    case map(Shape, goName: String?)
    case scalar(Scalar, goName: String?)
    case named(Reference)

    static let any: Shape = .scalar(.any, goName: nil)
  }

  package enum Scalar: String, Sendable {
    case string, int32, int64, float64, bool, quantity, time, microTime, intOrString, bytes, any
  }

  /// Where to find a struct. OpenAPI schemas are converted one level at a time, when needed.
  package enum Reference: Sendable {
    case builtIn(String)
    case openAPI(JSONValue)
    /// An OpenAPI schema that implicitly has `apiVersion`, `kind` and `metadata`.
    case resource(JSONValue)

    /// The type's name, without a package.
    var name: String {
      guard case .builtIn(let name) = self else { return "Object" }
      return Schema.named(name).name
    }
  }

  package static func named(_ reference: Reference) -> Struct {
    switch reference {
    case .builtIn(let name): named(name)
    case .openAPI(let schema): structure(openAPI: schema, isResource: false)
    case .resource(let schema): structure(openAPI: schema, isResource: true)
    }
  }
}

/// How server-side apply merges a list: as one value, as a set, or by the keys of its items.
public enum ListType: Sendable, Equatable {
  case atomic
  case set
  case map([String])
}

extension Schema.Shape {
  /// The Go type as `encoding/json` prints it in an error.
  var goType: String {
    switch self {
    case .pointer(let inner): return inner.goType
    case .list(let inner):
      if case .pointer(let pointee) = inner { return "[]*" + pointee.goType }
      return "[]" + inner.goType
    case .map(let inner, let goName): return goName ?? "map[string]" + inner.goType
    case .named(let name): return "v1." + name.name
    case .scalar(let scalar, let goName):
      if let goName { return goName }
      switch scalar {
      case .quantity: return "resource.Quantity"
      case .time: return "v1.Time"
      case .microTime: return "v1.MicroTime"
      case .intOrString: return "intstr.IntOrString"
      case .bytes: return "[]uint8"
      case .any: return "interface {}"
      default: return scalar.rawValue
      }
    }
  }

  /// The struct that this shape is or points to, if any.
  var structure: Schema.Struct? {
    switch self {
    case .pointer(let inner): return inner.structure
    case .named(let name): return Schema.named(name)
    default: return nil
    }
  }

  /// The name of the built-in struct at the end of pointers, lists and maps.
  package var leafType: String? {
    switch self {
    case .pointer(let inner), .list(let inner), .map(let inner, _): return inner.leafType
    case .named(.builtIn(let name)): return name
    case .named, .scalar: return nil
    }
  }

  /// The shape of a list's or map's items.
  var items: Schema.Shape? {
    switch self {
    case .pointer(let inner): return inner.items
    case .list(let inner), .map(let inner, _): return inner
    default: return nil
    }
  }
}
