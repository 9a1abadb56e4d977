import KubeAPI

/// The functions that a template may call: Go's own, and two of kubectl's.
enum GoTemplateFunction: String {
  case and, or, not, len, index, print, println, printf
  case eq, ne, lt, le, gt, ge
  case exists, base64decode

  private typealias Problem = GoTemplate.Problem

  /// `and` stops at the first false value, and `or` at the first true one.
  func isSettled(by arguments: [JSONValue]) -> Bool {
    guard self == .and || self == .or, let last = arguments.last else { return false }
    return last.isTrue == (self == .or)
  }

  func call(_ arguments: [JSONValue]) throws(GoTemplate.Problem) -> JSONValue {
    switch self {
    case .and, .or:
      guard let last = arguments.last else { throw wrongCount("at least 1", arguments) }
      return last
    case .not: return .bool(!(try only(arguments)).isTrue)
    case .len: return .integer(try length(of: try only(arguments)))
    case .index:
      guard let value = arguments.first else { throw wrongCount("at least 1", arguments) }
      return try item(of: value, arguments.dropFirst())
    case .print: return .string(GoFormat.print(arguments))
    case .println: return .string(arguments.map(\.goText).joined(separator: " ") + "\n")
    case .printf:
      guard case .string(let format)? = arguments.first else {
        throw wrongCount("at least 1", arguments)
      }
      return .string(GoFormat.printf(format, Array(arguments.dropFirst())))
    case .eq, .ne, .lt, .le, .gt, .ge: return .bool(try compare(arguments))
    case .exists:
      var value = arguments.first ?? .null
      for key in arguments.dropFirst() {
        guard let below = try? item(of: value, [key]), below != .null else { return .bool(false) }
        value = below
      }
      return .bool(true)
    case .base64decode:
      let text = try only(arguments).stringValue ?? ""
      guard let bytes = Base64.decode(text) else {
        let place = Base64.firstBadByte(text) ?? 0
        throw failed("base64 decode failed: illegal base64 data at input byte \(place)")
      }
      return .string(String(decoding: bytes, as: UTF8.self))
    }
  }

  private func failed(_ why: String) -> GoTemplate.Problem {
    Problem(message: "error calling \(rawValue): \(why)")
  }

  private func wrongCount(_ wanted: String, _ arguments: [JSONValue]) -> GoTemplate.Problem {
    Problem(
      message: "wrong number of args for \(rawValue): want \(wanted) got \(arguments.count)")
  }

  private func only(_ arguments: [JSONValue]) throws(GoTemplate.Problem) -> JSONValue {
    guard arguments.count == 1 else { throw wrongCount("1", arguments) }
    return arguments[0]
  }

  private func length(of value: JSONValue) throws(GoTemplate.Problem) -> Int64 {
    switch value {
    case .string(let text): return Int64(text.utf8.count)
    case .array(let items): return Int64(items.count)
    case .object(let object): return Int64(object.fields.count)
    case .null: throw failed("len of nil pointer")
    default: throw failed("len of type \(value.goType)")
    }
  }

  private func item(
    of value: JSONValue, _ keys: ArraySlice<JSONValue>
  ) throws(GoTemplate.Problem) -> JSONValue {
    var value = value
    for key in keys {
      switch (value, key) {
      case (.object(let object), .string(let name)): value = object[name] ?? .null
      case (.object, .null): throw failed("value is nil; should be of type string")
      case (.object, _): throw failed("value has type \(key.goType); should be string")
      case (.array(let items), .integer(let place)):
        guard items.indices.contains(Int(place)) else {
          throw failed("index out of range: \(place)")
        }
        value = items[Int(place)]
      case (.array, .null): throw failed("cannot index slice/array with nil")
      case (.array, _): throw failed("cannot index slice/array with type \(key.goType)")
      case (.null, _): throw failed("index of untyped nil")
      default: throw failed("can't index item of type \(value.goType)")
      }
    }
    return value
  }

  // MARK: Comparisons

  private func compare(_ arguments: [JSONValue]) throws(GoTemplate.Problem) -> Bool {
    guard let first = arguments.first else { throw wrongCount("at least 1", arguments) }
    guard arguments.count > 1 else { throw failed("missing argument for comparison") }
    if self == .eq {
      // True if the first argument equals any of the others.
      for other in arguments.dropFirst() where try isEqual(first, other) { return true }
      return false
    }
    guard arguments.count == 2 else { throw wrongCount("2", arguments) }
    let second = arguments[1]
    if self == .ne { return try !isEqual(first, second) }
    let isLess = try isLess(first, second)
    switch self {
    case .lt: return isLess
    case .ge: return !isLess
    case .le: return try isLess ? true : isEqual(first, second)
    default: return try isLess ? false : !isEqual(first, second)
    }
  }

  private func isEqual(_ a: JSONValue, _ b: JSONValue) throws(GoTemplate.Problem) -> Bool {
    for value in [a, b] {
      switch value {
      case .array, .object: throw failed("non-comparable type \(value.goText): \(value.goType)")
      default: break
      }
    }
    if a == .null || b == .null { return a == b }
    guard a.goType == b.goType || a.isInteger && b.isInteger else {
      throw failed("incompatible types for comparison")
    }
    return a == b
  }

  private func isLess(_ a: JSONValue, _ b: JSONValue) throws(GoTemplate.Problem) -> Bool {
    switch (a, b) {
    case (.integer(let a), .integer(let b)): return a < b
    case (.number(let a), .number(let b)): return (Double(a) ?? 0) < (Double(b) ?? 0)
    case (.string(let a), .string(let b)): return a < b
    case (.bool, .bool): throw failed("invalid type for comparison")
    default: throw failed("incompatible types for comparison")
    }
  }
}

extension JSONValue {
  fileprivate var isInteger: Bool { integerValue != nil }
}

/// The part of Go's `fmt` that templates use.
private enum GoFormat {
  /// Adds a space between two values if neither is a string.
  static func print(_ values: [JSONValue]) -> String {
    var out = ""
    for (index, value) in values.enumerated() {
      let isText = value.stringValue != nil || (index > 0 && values[index - 1].stringValue != nil)
      if index > 0, !isText { out += " " }
      out += value.goText
    }
    return out
  }

  static func printf(_ format: String, _ values: [JSONValue]) -> String {
    var out = ""
    var rest = values[...]
    var text = format[...]
    while let percent = text.firstIndex(of: "%") {
      out += text[..<percent]
      text = text[text.index(after: percent)...]
      let flags = text.prefix { "-+ 0#".contains($0) }
      text = text.dropFirst(flags.count)
      let width = text.prefix(while: \.isNumber)
      text = text.dropFirst(width.count)
      // As in Go, an oversized width consumes the rest of the format.
      guard (Int(width) ?? 0) <= 1_000_000, let verb = text.popFirst() else {
        out += "%!(NOVERB)"
        text = ""
        break
      }
      if verb == "%" {
        out += "%"
        continue
      }
      guard let value = rest.popFirst() else {
        out += "%!\(verb)(MISSING)"
        continue
      }
      let shown = show(value, verb)
      let gap = max(0, (Int(width) ?? 0) - shown.count)
      let isNumber = value.integerValue != nil
      if flags.contains("-") {
        out += shown + String(repeating: " ", count: gap)
      } else {
        out += String(repeating: flags.contains("0") && isNumber ? "0" : " ", count: gap) + shown
      }
    }
    out += text
    guard !rest.isEmpty else { return out }
    return out + "%!(EXTRA "
      + rest.map { $0.goType + "=" + $0.goText }.joined(separator: ", ") + ")"
  }

  private static func show(_ value: JSONValue, _ verb: Character) -> String {
    switch (verb, value) {
    case ("v", _), ("s", .string), ("d", .integer), ("t", .bool), ("f", .number), ("g", .number),
      ("s", .array), ("s", .object):
      return value.goText
    case ("q", .string): return value.text()
    case ("x", .integer(let number)): return String(number, radix: 16)
    default: return "%!\(verb)(\(value.goType)=\(value.goText))"
    }
  }
}
