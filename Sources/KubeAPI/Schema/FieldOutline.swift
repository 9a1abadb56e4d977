/// What the schema says of a field, for people to read: its name, its type, and what it takes.
public struct FieldOutline: Sendable {
  public let name: String
  /// Whether an object has to have it.
  public let isRequired: Bool
  private let shape: Schema.Shape

  fileprivate init(_ name: String, _ shape: Schema.Shape) {
    self.name = name
    self.shape = shape
    isRequired = false
  }

  fileprivate init(_ field: Schema.Field) {
    name = field.name
    shape = field.shape
    isRequired = field.isRequired
  }

  /// The values it takes, where it does not take any.
  public var values: [String] {
    var inner = shape
    while case .pointer(let pointee) = inner { inner = pointee }
    guard case .scalar(.string, let goName?) = inner else { return [] }
    return Schema.values(of: goName) ?? []
  }

  /// The type as the API's OpenAPI documents name it: `integer`, `[]Container`, `map[string]string`.
  public var type: String { shape.outline }

  /// The fields below it: those of the struct that it is, or that it is a list or a map of.
  public var fields: [FieldOutline] {
    guard let name = shape.leafType else { return [] }
    return Schema.named(name).fields.map(FieldOutline.init)
  }
}

extension ResourceKind {
  /// The fields of its objects, in the order of their names.
  public var outline: [FieldOutline] {
    // The schema has no rows for the two that every kind has.
    let own = ["apiVersion", "kind"].map { FieldOutline($0, .scalar(.string, goName: nil)) }
    let rest = Schema.named(kind).fields.map(FieldOutline.init)
    return (own + rest).sorted { $0.name < $1.name }
  }
}

extension Schema.Shape {
  fileprivate var outline: String {
    switch self {
    case .pointer(let inner): return inner.outline
    case .list(let inner): return "[]" + inner.outline
    case .map(let inner, _): return "map[string]" + inner.outline
    case .named(let name): return name
    case .scalar(let scalar, _): return scalar.outline
    }
  }
}

extension Schema.Scalar {
  fileprivate var outline: String {
    switch self {
    case .string, .bytes, .time, .microTime: "string"
    case .int32, .int64: "integer"
    case .bool: "boolean"
    case .quantity: "Quantity"
    case .intOrString: "IntOrString"
    // Only who manages which fields is written in a form that has no type.
    case .any: "FieldsV1"
    }
  }
}
