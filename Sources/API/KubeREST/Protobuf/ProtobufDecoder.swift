import Basics
import KubeAPI

/// Turns a Kubernetes protobuf body into the equivalent JSON, by the schema's field numbers.
struct ProtobufDecoder {
  private static let magic: [UInt8] = Array("k8s\0".utf8)
  private static let maximumDepth: Int = 64
  /// The seconds of the years 1 to 9999, which RFC 3339 can express.
  private static let validSeconds: ClosedRange<Int64> = -62_135_596_800...253_402_300_799

  private var depth: Int = 0

  /// Unwraps the `runtime.Unknown` envelope. If its kind is not `type`, only the type name is
  /// decoded.
  static func object(_ body: [UInt8], as type: Schema.Struct) throws(ProtobufProblem) -> JSONValue {
    guard body.starts(with: magic) else {
      throw ProtobufProblem(
        message:
          "provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]")
    }
    let envelope: WireMessage = try WireMessage(body.dropFirst(magic.count))
    let typeMeta: WireMessage = try envelope.message(1)
    let apiVersion: String = try typeMeta.string(1)
    let kind: String = try typeMeta.string(2)
    let head: JSONValue = .fields(["apiVersion": apiVersion, "kind": kind])
    guard kind.isEmpty || kind == type.name else { return head }
    return head.adding(contentsOf: try ProtobufDecoder().structure(envelope.message(2), type))
  }

  private func structure(_ message: WireMessage, _ type: Schema.Struct) throws(ProtobufProblem)
    -> JSONValue
  {
    guard depth < Self.maximumDepth else { throw ProtobufProblem(message: "exceeded max depth") }
    var inner: ProtobufDecoder = self
    inner.depth += 1
    var fields: [(String, JSONValue)] = []
    for field in type.fields {
      var holder: WireMessage = message
      for number in field.protobufPath.dropLast() { holder = try holder.message(number) }
      let value: JSONValue = try inner.value(holder.all(field.protobufPath.last ?? 0), field.shape)
      // Go writes every field that is not a pointer, even when it is unset.
      if !field.shape.isEmpty(value) { fields.append((field.name, value)) }
    }
    return .object(JSONObject(fields))
  }

  /// - Parameter occurrences: all values on the wire with one field number.
  private func value(_ occurrences: [WireMessage.Value], _ shape: Schema.Shape)
    throws(ProtobufProblem) -> JSONValue
  {
    guard let last: WireMessage.Value = occurrences.last else { return .null }
    switch shape {
    case .pointer(let pointee): return try value(occurrences, pointee)
    case .named(let name): return try structure(WireMessage(last.data()), Schema.named(name))
    case .scalar(.any, let goName): return try untyped(WireMessage(last.data()), goName)
    case .scalar(let scalar, _): return try Self.scalar(last, scalar)
    case .list(let item):
      var items: [JSONValue] = []
      for occurrence in occurrences {
        switch (occurrence, item) {
        case (.bytes(var packed), .scalar(.int32, _)), (.bytes(var packed), .scalar(.int64, _)):
          while !packed.isEmpty {
            items.append(try value([.varint(WireMessage.varint(&packed))], item))
          }
        default: items.append(try value([occurrence], item))
        }
      }
      return .array(items)
    case .map(let item, _):
      var entries: LookupTable<String, JSONValue> = LookupTable()
      for occurrence in occurrences {
        let entry: WireMessage = try WireMessage(occurrence.data())
        var values: [WireMessage.Value] = entry.all(2)
        // A map cannot hold a repeated field, so a message wraps the list.
        if case .list = item { values = try entry.message(2).all(1) }
        entries[try entry.string(1)] = try value(values, item)
      }
      return .object(JSONObject(entries.sortedKeys.map { ($0, entries[$0] ?? .null) }))
    }
  }

  /// Embedded JSON, or one of the unions in a CustomResourceDefinition's schema.
  private func untyped(_ message: WireMessage, _ goName: String?) throws(ProtobufProblem)
    -> JSONValue
  {
    let schema: Schema.Shape = .named(.builtIn("JSONSchemaProps"))
    let second: [WireMessage.Value] = message.all(2)
    switch goName {
    case "v1.JSONSchemaPropsOrBool":
      return try second.isEmpty ? .bool(message.integer(1) != 0) : value(second, schema)
    case "v1.JSONSchemaPropsOrArray":
      return try second.isEmpty ? value(message.all(1), schema) : value(second, .list(schema))
    case "v1.JSONSchemaPropsOrStringArray":
      return try second.isEmpty
        ? value(message.all(1), schema) : value(second, .list(.scalar(.string, goName: nil)))
    default:
      let raw: [UInt8] = Array(try message.data(1))
      do { return raw.isEmpty ? .null : try JSONParser.parse(raw) } catch {
        throw ProtobufProblem(message: error.message)
      }
    }
  }

  private static func scalar(_ value: WireMessage.Value, _ type: Schema.Scalar)
    throws(ProtobufProblem) -> JSONValue
  {
    switch type {
    case .string, .any: return .string(String(decoding: try value.data(), as: UTF8.self))
    case .bytes: return .string(Base64.encode(try value.data()))
    case .bool: return .bool(try value.integer() != 0)
    case .int32: return Int32(truncatingIfNeeded: try value.integer()).json
    case .int64: return .integer(try value.integer())
    case .float64:
      let number: Double = try value.double()
      guard number.isFinite else { throw ProtobufProblem(message: "unsupported value: \(number)") }
      return Int64(exactly: number).map(JSONValue.integer) ?? .number(String(number))
    case .quantity: return .string(try WireMessage(value.data()).string(1).nonEmpty ?? "0")
    case .intOrString:
      let union: WireMessage = try WireMessage(value.data())
      return try union.integer(1) == 0 ? .integer(union.integer(2)) : .string(union.string(3))
    case .time, .microTime:
      let time: WireMessage = try WireMessage(value.data())
      if time.isEmpty { return .null }
      let seconds: Int64 = try time.integer(1)
      let nanoseconds: Int64 = try time.integer(2)
      guard validSeconds.contains(seconds), (0..<1_000_000_000).contains(nanoseconds) else {
        throw ProtobufProblem(message: "timestamp out of range")
      }
      let stamp: Timestamp = Timestamp(microseconds: seconds * 1_000_000 + nanoseconds / 1_000)
      return .string(type == .time ? stamp.rfc3339 : stamp.rfc3339Micro)
    }
  }
}
