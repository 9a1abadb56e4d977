import Basics

/// The annotation `orrery/behavior`, which states what a container does.
public struct Behavior: Sendable, Equatable {
  public struct Problem: Error {
    public let message: String
  }

  /// Applies to a pod's regular containers. `orrery/behavior.NAME` applies to one container.
  public static let annotation: String = "orrery/behavior"

  public private(set) var startup: Span?
  public private(set) var runFor: Span?
  public private(set) var exitCode: Int32?
  public private(set) var ports: [Int32]?
  /// `ports: any`: it answers on every port and path, whatever its image's profile says.
  public private(set) var acceptsAnyPort: Bool = false
  public private(set) var cpuMilli: Int64?
  public private(set) var memoryBytes: Int64?
  public private(set) var diskBytes: Int64?
  public private(set) var logs: [String] = []

  /// Whether the behavior replaces the container's command. Usage and log settings alone do not.
  public var replacesCommand: Bool {
    startup != nil || runFor != nil || exitCode != nil || ports != nil || acceptsAnyPort
  }

  public static func isAnnotation(_ key: String) -> Bool {
    key.hasPrefix(annotation) && (key == annotation || key.hasPrefix(annotation + "."))
  }

  /// Reads a flat mapping of scalars and lists, written as YAML or JSON.
  public init(_ text: String) throws(Problem) {
    var reader: Reader = Reader(rest: text[...])
    reader.skip(" \t\n")
    let isBraced: Bool = reader.take("{")
    while true {
      reader.skip(" \t\n,")
      if isBraced ? reader.take("}") : reader.rest.isEmpty { break }
      let key: String = try reader.scalar(until: ":,}\n")
      guard reader.take(":") else {
        throw Problem(message: "expected a mapping such as {runFor: 30s, exitCode: 1}")
      }
      try set(key, reader.values(isBraced: isBraced))
    }
    reader.skip(" \t\n")
    guard reader.rest.isEmpty else { throw Problem(message: "expected nothing after }") }
  }

  private mutating func set(_ key: String, _ values: [String]) throws(Problem) {
    let text: String = values.count == 1 ? values[0] : ""
    func expected(_ what: String) -> Problem { Problem(message: "\(key): expected \(what)") }
    func duration() throws(Problem) -> Span {
      guard let span: Span = try? Span(input: text) else {
        throw expected("a duration such as 30s, of at most a year")
      }
      return span
    }
    func quantity(like example: String) throws(Problem) -> Quantity {
      guard let amount: Quantity = Quantity(text), !(amount < Quantity(0)),
        amount < Quantity(1 << 48)
      else { throw expected("a quantity such as \(example), below 256Ti") }
      return amount
    }
    switch key {
    case "startup": startup = try duration()
    case "runFor": runFor = try duration()
    case "exitCode":
      guard let code: UInt8 = UInt8(text) else { throw expected("a number from 0 to 255") }
      exitCode = Int32(code)
    case "ports" where text == "any": acceptsAnyPort = true
    case "ports":
      ports = values.compactMap { Int32($0) }.filter { (1...65_535).contains($0) }
      guard ports?.count == values.count else { throw expected("numbers from 1 to 65535") }
    case "cpu": cpuMilli = try quantity(like: "250m").milliValue
    case "memory": memoryBytes = try quantity(like: "512Mi").value
    case "disk": diskBytes = try quantity(like: "2Gi").value
    case "logs": logs = values
    default: throw expected("startup, runFor, exitCode, ports, cpu, memory, disk or logs")
    }
  }

  /// A minimal YAML reader, because the engine links no YAML library.
  private struct Reader {
    var rest: Substring

    /// Also skips comments.
    mutating func skip(_ characters: String) {
      rest = rest.drop(while: characters.contains)
      while rest.first == "#" { rest = rest.drop { $0 != "\n" }.drop(while: characters.contains) }
    }

    mutating func take(_ character: Character) -> Bool {
      guard rest.first == character else { return false }
      rest.removeFirst()
      return true
    }

    mutating func values(isBraced: Bool) throws(Problem) -> [String] {
      var items: [String] = []
      skip(" \t\n")
      if take("[") {
        while true {
          skip(" \t\n,")
          if take("]") { return items }
          guard !rest.isEmpty else { throw Problem(message: "expected ]") }
          items.append(try scalar(until: ",]\n"))
        }
      }
      while rest.hasPrefix("- ") {
        rest.removeFirst()
        items.append(try scalar(until: "\n"))
        skip(" \t\n")
      }
      return items.isEmpty ? [try scalar(until: isBraced ? ",}\n" : "\n")] : items
    }

    mutating func scalar(until ends: String) throws(Problem) -> String {
      skip(" \t")
      defer { skip(" \t") }
      var text: String = ""
      guard let quote: Character = rest.first, take("\"") || take("'") else {
        while let next: Character = rest.first, !ends.contains(next), !rest.hasPrefix(" #") {
          text.append(rest.removeFirst())
        }
        while text.last == " " { text.removeLast() }
        return text
      }
      while let next: Character = rest.popFirst() {
        if next == quote, quote == "\"" || !take("'") { return text }
        if next == "\\", quote == "\"", let escaped: Character = rest.popFirst() {
          text.append(try unescape(escaped))
        } else {
          text.append(next)
        }
      }
      throw Problem(message: "expected a closing \(quote)")
    }

    /// The character that a JSON or YAML escape stands for. `letter` follows the backslash.
    private mutating func unescape(_ letter: Character) throws(Problem) -> Character {
      let named: [(Character, Character)] = [
        ("0", "\0"), ("a", "\u{7}"), ("b", "\u{8}"), ("t", "\t"), ("n", "\n"), ("v", "\u{B}"),
        ("f", "\u{C}"), ("r", "\r"), ("e", "\u{1B}"), ("N", "\u{85}"), ("_", "\u{A0}"),
        ("L", "\u{2028}"), ("P", "\u{2029}"),
      ]
      guard "xuU".contains(letter) else { return named.first { $0.0 == letter }?.1 ?? letter }
      var code: UInt32 = try hexadecimal(digits: letter == "x" ? 2 : letter == "u" ? 4 : 8)
      if (0xD800..<0xDC00).contains(code), rest.hasPrefix("\\u") {
        rest.removeFirst(2)
        code = 0x10000 + (code & 0x3FF) << 10 + (try hexadecimal(digits: 4) & 0x3FF)
      }
      return Character(Unicode.Scalar(code) ?? "\u{FFFD}")
    }

    private mutating func hexadecimal(digits: Int) throws(Problem) -> UInt32 {
      let text: Substring = rest.prefix(digits)
      guard text.count(where: \.isHexDigit) == digits, let code = UInt32(text, radix: 16) else {
        throw Problem(message: "expected \(digits) hexadecimal digits in an escape")
      }
      rest.removeFirst(digits)
      return code
    }
  }
}
