extension JSONValue {
  /// This value as JSON bytes, in its current field order.
  /// - Parameter pretty: whether to indent by `indent` spaces, as `kubectl -o json` does.
  public func encoded(pretty: Bool = false, indent: Int = 4) -> [UInt8] {
    var writer = JSONWriter(indent: pretty ? indent : nil)
    writer.write(self)
    return writer.bytes
  }

  /// Adds this value as compact JSON to a longer text.
  public func encode(into bytes: inout [UInt8]) {
    var writer = JSONWriter(indent: nil)
    swap(&writer.bytes, &bytes)
    writer.write(self)
    swap(&writer.bytes, &bytes)
  }

  /// This value as JSON text.
  public func text(pretty: Bool = false) -> String {
    String(decoding: encoded(pretty: pretty), as: UTF8.self)
  }

  /// This value with the fields of every object in it sorted by key.
  public var sorted: JSONValue {
    switch self {
    case .array(let items): return .array(items.map(\.sorted))
    case .object(var object):
      for index in object.fields.indices {
        object.fields[index].value = object.fields[index].value.sorted
      }
      object.sortFields()
      return .object(object)
    default: return self
    }
  }
}

extension JSONObject {
  /// Sorts the fields bytewise by key, as Go does.
  package mutating func sortFields() {
    for index in fields.indices.dropFirst() where fields[index].key < fields[index - 1].key {
      fields.sort { $0.key < $1.key }
      return
    }
  }
}

/// Writes JSON with the escapes of Go's encoder, except its HTML escapes.
struct JSONWriter {
  var bytes: [UInt8] = []
  /// Spaces per indentation level, or nil for compact output.
  let indent: Int?
  private var level = 0

  init(indent: Int?) { self.indent = indent }

  mutating func write(_ value: JSONValue) {
    switch value {
    case .null: put("null")
    case .bool(let flag): put(flag ? "true" : "false")
    case .integer(let number): put(String(number))
    case .number(let text): put(text)
    case .string(let text): write(string: text)
    case .array(let items):
      bracket("[", "]", count: items.count) { writer, index in writer.write(items[index]) }
    case .object(let object):
      bracket("{", "}", count: object.fields.count) { writer, index in
        writer.write(string: object.fields[index].key)
        writer.put(mark: ":")
        if writer.indent != nil { writer.put(mark: " ") }
        writer.write(object.fields[index].value)
      }
    }
  }

  private mutating func bracket(
    _ open: Unicode.Scalar, _ close: Unicode.Scalar, count: Int,
    _ item: (inout JSONWriter, Int) -> Void
  ) {
    put(mark: open)
    level += 1
    for index in 0..<count {
      if index > 0 { put(mark: ",") }
      newLine()
      item(&self, index)
    }
    level -= 1
    if count > 0 { newLine() }
    put(mark: close)
  }

  private mutating func newLine() {
    guard let indent else { return }
    bytes.append(0x0A)
    for _ in 0..<indent * level { bytes.append(0x20) }
  }

  private mutating func put(_ text: String) { bytes.append(contentsOf: text.utf8) }

  private mutating func put(mark: Unicode.Scalar) { bytes.append(UInt8(ascii: mark)) }

  private mutating func write(string text: String) {
    bytes.append(0x22)
    defer { bytes.append(0x22) }
    let isWritten: Bool? = text.utf8.withContiguousStorageIfAvailable { utf8 in
      let isPlain = utf8.allSatisfy { $0 >= 0x20 && $0 != 0x22 && $0 != 0x5C && $0 != 0x7F }
      if isPlain { bytes.append(contentsOf: utf8) }
      return isPlain
    }
    if isWritten == true { return }
    for byte in text.utf8 {
      switch byte {
      case 0x22: put("\\\"")
      case 0x5C: put("\\\\")
      case 0x08: put("\\b")
      case 0x0C: put("\\f")
      case 0x0A: put("\\n")
      case 0x0D: put("\\r")
      case 0x09: put("\\t")
      case 0..<0x20, 0x7F:
        let hex = String(byte, radix: 16)
        put("\\u00" + (hex.count < 2 ? "0" : "") + hex)
      default: bytes.append(byte)
      }
    }
  }
}
