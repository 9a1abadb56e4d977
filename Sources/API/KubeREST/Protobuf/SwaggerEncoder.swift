import Basics
import KubeAPI

/// Encodes an OpenAPI v2 document in gnostic's `OpenAPIv2.proto`, the only form that client-go reads.
/// kubectl needs it to validate a `List`.
struct SwaggerEncoder {
  static let mediaType: String = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"

  private var bytes: [UInt8] = []

  static func encode(_ document: JSONValue) -> [UInt8] {
    var encoder: SwaggerEncoder = SwaggerEncoder()
    encoder.string(1, document["swagger"])
    encoder.message(2) {
      $0.string(1, document["info"]?["title"])
      $0.string(2, document["info"]?["version"])
    }
    encoder.message(8) { paths in paths.entries(2, document["paths"]) { $0.pathItem($1) } }
    encoder.message(9) { types in types.entries(1, document["definitions"]) { $0.schema($1) } }
    return encoder.bytes
  }

  private mutating func pathItem(_ item: JSONValue) {
    for (method, number) in [("get", 2), ("put", 3), ("post", 4), ("delete", 5), ("patch", 8)] {
      if let operation: JSONValue = item[method] { message(number) { $0.operation(operation) } }
    }
  }

  private mutating func operation(_ operation: JSONValue) {
    for type in operation.items("consumes") { string(7, type) }
    for parameter in operation.items("parameters") {
      // ParametersItem, Parameter, NonBodyParameter, QueryParameterSubSchema.
      message(8, 1, 2, 3) {
        $0.string(2, parameter["in"])
        $0.string(4, parameter["name"])
        $0.string(6, parameter["type"])
      }
    }
    extensions(13, of: operation)
  }

  private mutating func schema(_ schema: JSONValue) {
    string(1, schema["$ref"])
    string(2, schema["format"])
    string(4, schema["description"])
    for name in schema.items("required") { string(19, name) }
    if let values: JSONValue = schema["additionalProperties"] {
      message(21, 1) { $0.schema(values) }
    }
    if let type: JSONValue = schema["type"] { message(22) { $0.string(1, type) } }
    if let items: JSONValue = schema["items"] { message(23, 1) { $0.schema(items) } }
    if let properties: JSONValue = schema["properties"] {
      message(25) { list in list.entries(1, properties) { $0.schema($1) } }
    }
    extensions(31, of: schema)
  }

  /// Writes vendor extensions. Their values are YAML text, of which JSON is a subset.
  private mutating func extensions(_ number: Int, of value: JSONValue) {
    var object: JSONObject = value.objectValue ?? JSONObject()
    object.fields.removeAll { !$0.key.hasPrefix("x-") }
    entries(number, .object(object)) { $0.field(2, $1.encoded()) }
  }

  /// Writes a name and a message for each field of `object`.
  private mutating func entries(
    _ number: Int, _ object: JSONValue?, _ write: (inout SwaggerEncoder, JSONValue) -> Void
  ) {
    for field in object?.objectValue?.fields ?? [] {
      message(number) { entry in
        entry.string(1, .string(field.key))
        entry.message(2) { write(&$0, field.value) }
      }
    }
  }

  /// Nested messages with these field numbers; `write` fills the innermost.
  private mutating func message(_ numbers: Int..., write: (inout SwaggerEncoder) -> Void) {
    var inner: SwaggerEncoder = SwaggerEncoder()
    write(&inner)
    for number in numbers.reversed() {
      var outer: SwaggerEncoder = SwaggerEncoder()
      outer.field(number, inner.bytes)
      inner = outer
    }
    bytes += inner.bytes
  }

  private mutating func string(_ number: Int, _ value: JSONValue?) {
    if let text: String = value?.stringValue { field(number, Array(text.utf8)) }
  }

  private mutating func field(_ number: Int, _ content: [UInt8]) {
    Varint.append(UInt64(number << 3 | 2), to: &bytes)
    Varint.append(UInt64(content.count), to: &bytes)
    bytes += content
  }
}
