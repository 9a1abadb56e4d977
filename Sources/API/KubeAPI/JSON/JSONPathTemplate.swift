/// A JSONPath parse or evaluation error, with kubectl's message.
public struct JSONPathProblem: Error, Sendable, Equatable {
  public var message: String

  public init(_ message: String) { self.message = message }
}

/// The argument of `-o jsonpath=` (`k8s.io/client-go/util/jsonpath`): literal text mixed with
/// paths, quoted strings and `range`…`end` in braces, such as `{range
/// .items[*]}{.metadata.name}{"\n"}{end}`.
public struct JSONPathTemplate: Sendable, Equatable {
  indirect enum Node: Sendable, Equatable {
    case value(JSONValue)
    /// `range`, `end`, or an unrecognized identifier.
    case identifier(String)
    case field(String)
    case wildcard
    case recursive
    case slice(JSONPathSlice)
    case union([[Node]])
    /// Selects the items that have `left`, or for which `left comparison right` is true.
    case filter(left: [Node], comparison: String?, right: [Node])
  }

  /// One part for each action. Literal text between actions is a part with a single node.
  let parts: [[Node]]

  public init(_ text: String) throws(JSONPathProblem) {
    var parser = JSONPathParser(text, hasWholeKeys: false)
    parts = try parser.parts()
  }

  init(parts: [[Node]]) { self.parts = parts }

  /// The matches in `json`: one list for each part and each iteration of a range.
  ///
  /// - Parameter allowsMissingKeys: whether a missing field gives no match instead of an error.
  public func results(
    in json: JSONValue, allowsMissingKeys: Bool = true
  ) throws(JSONPathProblem) -> [[JSONValue]] {
    var evaluation = JSONPathEvaluation(parts, allowsMissingKeys: allowsMissingKeys)
    return try evaluation.results([json], from: 0)
  }

  /// Renders the template. A part's values are separated by spaces, and objects are printed as
  /// JSON.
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
  /// Negative values count from the end. Nil means the first item.
  var start: Int?
  /// Nil means the end of the list.
  var end: Int?
  var step: Int?
  /// Whether this is a single index such as `[1]`, so `end` is `start + 1`.
  var isIndex = false

  func items(of all: [JSONValue]) throws(JSONPathProblem) -> [JSONValue] {
    let count = all.count
    var (start, end) = (start ?? 0, end ?? count)
    if start < 0 { start += count }
    if end < 0 || (end == 0 && isIndex) { end += count }
    // An empty slice is valid even if it is out of bounds.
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

  /// Compact JSON as Go's `json.Marshal` writes it, with sorted fields and HTML characters escaped.
  /// Those characters occur only inside strings.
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
