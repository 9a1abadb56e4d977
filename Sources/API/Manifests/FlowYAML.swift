import KubeAPI

extension JSONValue {
  /// This value as YAML on one line, with the fields in their order.
  ///
  /// It is the value's JSON wherever YAML allows that. Do not put `text()` into a YAML file: JSON
  /// leaves characters unescaped that YAML refuses, or reads as line breaks.
  package var flowYAML: String {
    var writer = FlowWriter()
    writer.write(self)
    return writer.text
  }
}

extension String {
  /// This text as a double-quoted YAML scalar on one line.
  package var quotedYAML: String { JSONValue.string(self).flowYAML }
}

/// What YAML allows in a file (YAML 1.1 §5.1 and §10.2).
enum YAMLLimits {
  /// A reader looks only this far for a key's colon, so a longer key must be announced with `?`.
  static let implicitKeyBytes: Int = 1024

  /// Whether a scalar stands for itself. YAML forbids the others, or reads them as white space.
  static func isPrintable(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    // The line and paragraph separators, and the byte order mark.
    case 0x2028, 0x2029, 0xFEFF: false
    case 0x20...0x7E, 0xA0...0xD7FF, 0xE000...0xFFFD, 0x10000...0x10FFFF: true
    default: false
    }
  }
}

private struct FlowWriter {
  var text: String = ""

  mutating func write(_ value: JSONValue) {
    switch value {
    case .null, .bool, .integer, .number: text += value.text()
    case .string(let string): text += Self.quoted(string)
    case .array(let items):
      text += "["
      for (index, item) in items.enumerated() {
        if index > 0 { text += "," }
        write(item)
      }
      text += "]"
    case .object(let object):
      text += "{"
      for (index, field) in object.fields.enumerated() {
        if index > 0 { text += "," }
        write(key: field.key)
        write(field.value)
      }
      text += "}"
    }
  }

  private mutating func write(key: String) {
    let written = Self.quoted(key)
    if written.utf8.count >= YAMLLimits.implicitKeyBytes { text += "? " }
    text += written + ":"
  }

  private static func quoted(_ string: String) -> String {
    let json = JSONValue.string(string).text()
    // JSON has escaped every ASCII character that needs it.
    if json.utf8.allSatisfy(UTF8.isASCII) { return json }
    var escaped = ""
    for scalar in json.unicodeScalars {
      if YAMLLimits.isPrintable(scalar) {
        escaped.unicodeScalars.append(scalar)
      } else {
        let hex = String(scalar.value, radix: 16)
        escaped += "\\u" + String(repeating: "0", count: 4 - hex.count) + hex
      }
    }
    return escaped
  }
}
