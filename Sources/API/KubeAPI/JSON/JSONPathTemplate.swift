/// Why a text is no path, or why a template does not fit an object, in the words of kubectl.
public struct JSONPathProblem: Error, Sendable, Equatable {
  public var message: String

  public init(_ message: String) { self.message = message }
}

/// What stands behind `-o jsonpath=`: text, and in braces paths into an object, quoted text and
/// `range`…`end` (`k8s.io/client-go/util/jsonpath`):
/// `{range .items[*]}{.metadata.name}{"\n"}{end}`.
public struct JSONPathTemplate: Sendable, Equatable {
  indirect enum Node: Sendable, Equatable {
    case value(JSONValue)
    /// `range`, `end`, or a word that means nothing.
    case identifier(String)
    case field(String)
    case wildcard
    case recursive
    case slice(JSONPathSlice)
    case union([[Node]])
    /// Items that have `left`, or whose `left` compares so with `right`.
    case filter(left: [Node], comparison: String?, right: [Node])
  }

  /// Each text between braces is one part, with one node.
  let parts: [[Node]]

  public init(_ text: String) throws(JSONPathProblem) {
    var parser = JSONPathParser(text, hasWholeKeys: false)
    parts = try parser.parts()
  }

  init(parts: [[Node]]) { self.parts = parts }

  /// What each part finds in `json`, one list a part and turn of a range.
  ///
  /// - Parameter allowsMissingKeys: whether a field that is nowhere is nothing, instead of an error.
  public func results(
    in json: JSONValue, allowsMissingKeys: Bool = true
  ) throws(JSONPathProblem) -> [[JSONValue]] {
    var evaluation = JSONPathEvaluation(parts, allowsMissingKeys: allowsMissingKeys)
    return try evaluation.results([json], from: 0)
  }

  /// The template filled in: the values of a part with spaces between them, objects as JSON.
  public func text(
    for json: JSONValue, allowsMissingKeys: Bool = true
  ) throws(JSONPathProblem) -> String {
    try results(in: json, allowsMissingKeys: allowsMissingKeys).map { values in
      values.map(Self.printed).joined(separator: " ")
    }.joined()
  }

  private static func printed(_ value: JSONValue) -> String {
    switch value {
    case .null: return "null"
    case .array, .object: return value.goJSON
    case .bool, .integer, .number, .string: return value.goText
    }
  }
}

/// `[1]`, `[0:2]`, `[-1:]`, `[::2]`.
struct JSONPathSlice: Sendable, Equatable {
  /// From the end where negative; nil is the first.
  var start: Int?
  /// Nil is past the last.
  var end: Int?
  var step: Int?
  /// Whether it is one index, whose end is only the next one.
  var isIndex = false

  func items(of all: [JSONValue]) throws(JSONPathProblem) -> [JSONValue] {
    let count = all.count
    var (start, end) = (start ?? 0, end ?? count)
    if start < 0 { start += count }
    if end < 0 || (end == 0 && isIndex) { end += count }
    // To ask for nothing is allowed anywhere.
    guard start != end else { return [] }
    guard all.indices.contains(start) else { throw Self.outside(start, count) }
    guard 0...count ~= end else { throw Self.outside(end - 1, count) }
    guard start < end else {
      throw JSONPathProblem("starting index \(start) is greater than ending index \(end)")
    }
    if let step, step <= 0 { throw JSONPathProblem("step must be > 0") }
    return stride(from: start, to: end, by: step ?? 1).map { all[$0] }
  }

  private static func outside(_ index: Int, _ count: Int) -> JSONPathProblem {
    JSONPathProblem("array index out of bounds: index \(index), length \(count)")
  }
}

extension JSONValue {
  /// The value as Go's `fmt.Sprint` prints it: `map[a:1 b:2]`, `[1 2]`.
  public var goText: String {
    switch self {
    case .null: "<nil>"
    case .bool(let flag): flag ? "true" : "false"
    case .integer(let number): String(number)
    case .number(let text), .string(let text): text
    case .array(let items): "[" + items.map(\.goText).joined(separator: " ") + "]"
    case .object(let object):
      "map["
        + object.fields.sorted { $0.key < $1.key }.map { $0.key + ":" + $0.value.goText }
        .joined(separator: " ") + "]"
    }
  }

  /// The type that Go decodes it to, as `%T` prints it.
  public var goType: String {
    switch self {
    case .null: "<nil>"
    case .bool: "bool"
    case .integer: "int64"
    case .number: "float64"
    case .string: "string"
    case .array: "[]interface {}"
    case .object: "map[string]interface {}"
    }
  }

  /// Compact JSON as Go's `json.Marshal` writes it: fields sorted, and what means something to
  /// HTML, which is never outside of a string, escaped.
  fileprivate var goJSON: String {
    var text = ""
    for character in sorted.text().unicodeScalars {
      switch character {
      case "<": text += "\\u003c"
      case ">": text += "\\u003e"
      case "&": text += "\\u0026"
      default: text.unicodeScalars.append(character)
      }
    }
    return text
  }
}
