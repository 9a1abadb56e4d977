import Basics

/// Checks a document against the schema, with the order and messages of the API server's strict
/// decoder (`sigs.k8s.io/json`). It reports the first type error, or else all unknown and duplicate
/// fields.
struct SchemaCheck {
  private var strict: [DecodingProblem.Detail] = []
  private var wrongType: DecodingProblem.Detail?
  private var path = FieldPath()
  /// The innermost struct and the field path to it, which Go's error messages include.
  private var structName = ""
  /// Whether the value is being checked on its own, outside any struct.
  private var isAlone = false
  /// The decoder's limit on the number of strict errors.
  private static let maximumStrictErrors = 100

  /// Checks `object` against the type `name`, skipping the top-level fields in `ignoring`.
  static func check(
    _ object: JSONObject, as name: Schema.Reference, ignoring: [String] = []
  ) throws(DecodingProblem) {
    var check = SchemaCheck()
    check.fields(of: object, Schema.named(name), ignoring: ignoring)
    if let wrong = check.wrongType { throw DecodingProblem(.type, [wrong]) }
    if !check.strict.isEmpty { throw DecodingProblem(.strict, check.strict) }
  }

  /// The error from decoding an object's metadata, or nil.
  static func metadataError(in object: JSONObject) -> String? {
    var check = SchemaCheck()
    check.structName = "metadataOnlyObject"
    check.path.elements = [.key("metadata")]
    check.value(object["metadata"] ?? .null, .named(.builtIn("ObjectMeta")))
    return check.wrongType?.message
  }

  /// The error from decoding a single scalar on its own, or nil.
  static func mistake(
    _ value: JSONValue, _ scalar: Schema.Scalar, _ shape: Schema.Shape
  ) -> String? {
    var check = SchemaCheck()
    check.isAlone = true
    check.scalar(value, scalar, shape)
    return check.wrongType?.message
  }

  private mutating func fields(
    of object: JSONObject, _ type: Schema.Struct, ignoring: [String] = []
  ) {
    let outer = structName
    let outerMaps: Int = inMap
    inMap = 0
    defer { inMap = outerMaps }
    // kubectl sorts keys, so the server sees them in sorted order.
    var last: String?
    for field in object.fields.sorted(by: { $0.key < $1.key }) {
      structName = type.name
      path.elements.append(.key(field.key))
      if field.key == last {
        note("duplicate field \"\(path)\"")
      } else if ignoring.contains(field.key) {
        // The caller has already decoded this field.
      } else if let known = type.field(field.key) {
        value(field.value, known.shape)
      } else {
        note("unknown field \"\(path)\"")
      }
      last = field.key
      path.elements.removeLast()
    }
    structName = outer
  }

  private mutating func note(_ message: String) {
    guard strict.count < Self.maximumStrictErrors else { return }
    strict.append(DecodingProblem.Detail(path: path, message: message))
  }

  private mutating func value(_ value: JSONValue, _ shape: Schema.Shape) {
    if case .null = value { return }
    switch shape {
    case .pointer(let inner):
      self.value(value, inner)
    case .named(let name):
      guard case .object(let object) = value else { return refuse(value, shape) }
      fields(of: object, Schema.named(name))
    case .list(let inner):
      guard case .array(let items) = value else { return refuse(value, shape) }
      for (index, item) in items.enumerated() {
        path.elements.append(.index(index))
        self.value(item, inner)
        path.elements.removeLast()
      }
    case .map(let inner, _):
      guard case .object(let object) = value else { return refuse(value, shape) }
      map(object, inner)
    case .scalar(let scalar, _):
      self.scalar(value, scalar, shape)
    }
  }

  private mutating func map(_ object: JSONObject, _ inner: Schema.Shape) {
    var last: String?
    for field in object.fields.sorted(by: { $0.key < $1.key }) {
      path.elements.append(.key(field.key))
      if field.key == last {
        note("duplicate field \"\(path)\"")
      } else {
        inMap += 1
        value(field.value, inner)
        inMap -= 1
      }
      last = field.key
      path.elements.removeLast()
    }
  }

  /// The number of map keys at the end of the path. Go's messages omit them.
  private var inMap = 0

  private mutating func scalar(
    _ value: JSONValue, _ scalar: Schema.Scalar, _ shape: Schema.Shape
  ) {
    switch (scalar, value) {
    case (.any, _), (.string, .string), (.bool, .bool), (.int64, .integer): break
    case (.float64, .integer), (.float64, .number): break
    case (.int32, .integer(let number)):
      if Int32(exactly: number) == nil { refuse(value, shape) }
    case (.quantity, _): quantity(value)
    case (.time, _), (.microTime, _): time(value, micro: scalar == .microTime)
    case (.intOrString, .string): break
    case (.intOrString, .integer(let number)) where Int32(exactly: number) != nil: break
    // IntOrString uses the standard decoder for its value, so the error includes the field path.
    case (.intOrString, _): refuse(value, .scalar(.int32, goName: nil))
    case (.bytes, .string(let text)):
      if let bad = Base64.firstBadByte(text) {
        fail("illegal base64 data at input byte \(bad)")
      }
    default: refuse(value, shape)
    }
  }

  private mutating func quantity(_ value: JSONValue) {
    let text: String
    switch value {
    case .string(let string): text = string
    case .integer(let number): text = String(number)
    case .number(let number): text = number
    default:
      text = value.text()
    }
    do { _ = try Quantity(parsing: text) } catch { fail(error.message) }
  }

  private mutating func time(_ value: JSONValue, micro: Bool) {
    guard case .string(let text) = value else {
      return refuse(value, .scalar(.string, goName: nil))
    }
    guard Timestamp(rfc3339: text) == nil else { return }
    let layout = micro ? "2006-01-02T15:04:05.000000Z07:00" : "2006-01-02T15:04:05Z07:00"
    fail("parsing time \"\(text)\" as \"\(layout)\": cannot parse \"\(text)\" as \"2006\"")
  }

  private mutating func refuse(_ value: JSONValue, _ shape: Schema.Shape) {
    var place = path
    if inMap > 0 { place.elements.removeLast(inMap) }
    var name = Self.goName(of: value)
    // Go prints the number itself only if the target type is numeric.
    if name.hasPrefix("number"), !shape.isNumber { name = "number" }
    let target = isAlone ? "value" : "struct field \(structName).\(place.keys)"
    fail("json: cannot unmarshal \(name) into Go \(target) of type \(shape.goType)")
  }

  private mutating func fail(_ message: String) {
    // Go's decoder keeps the first error and continues.
    if wrongType == nil { wrongType = DecodingProblem.Detail(path: path, message: message) }
  }

  private static func goName(of value: JSONValue) -> String {
    switch value {
    case .null: "null"
    case .bool: "bool"
    case .integer(let number): "number \(number)"
    case .number(let text): "number \(text)"
    case .string: "string"
    case .array: "array"
    case .object: "object"
    }
  }
}

extension Schema.Shape {
  fileprivate var isNumber: Bool {
    switch self {
    case .scalar(.int32, _), .scalar(.int64, _): true
    default: false
    }
  }
}

extension APIObject {
  /// The error that kubectl gets from decoding only a document's metadata, or nil
  /// (cli-runtime/pkg/resource/metadata_decoder.go).
  public static func metadataError(in document: JSONValue) -> String? {
    guard case .object(let object) = document else { return nil }
    return SchemaCheck.metadataError(in: object)
  }
}
