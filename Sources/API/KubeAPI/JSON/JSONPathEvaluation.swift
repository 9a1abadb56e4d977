/// Evaluates a template against an object (`k8s.io/client-go/util/jsonpath/jsonpath.go`).
struct JSONPathEvaluation {
  private typealias Node = JSONPathTemplate.Node

  private let parts: [[JSONPathTemplate.Node]]
  private let allowsMissingKeys: Bool
  /// The number of ranges that the current part opened and closed.
  private var begun = 0
  private var ended = 0
  private var depth = 0
  /// The index of the part that last closed a range.
  private var lastEnd = 0

  init(_ parts: [[JSONPathTemplate.Node]], allowsMissingKeys: Bool) {
    self.parts = parts
    self.allowsMissingKeys = allowsMissingKeys
  }

  /// Evaluates the parts from `start` to the end of the enclosing range.
  ///
  /// - Parameter current: the current object; empty when skipping an empty range.
  mutating func results(
    _ current: [JSONValue], from start: Int
  ) throws(JSONPathProblem) -> [[JSONValue]] {
    var all: [[JSONValue]] = []
    var index = start
    while index < parts.count {
      let found = try walk(current, parts[index])
      if ended > 0, ended <= depth {
        ended -= 1
        lastEnd = index
        break
      }
      if begun > 0 {
        begun -= 1
        depth += 1
        for value in found { all += try results([value], from: index + 1) }
        // Walk the body of an empty range anyway, to find its end.
        if found.isEmpty { _ = try results([], from: index + 1) }
        depth -= 1
        index = max(index, lastEnd)
      } else {
        all.append(found)
      }
      index += 1
    }
    return all
  }

  private mutating func walk(
    _ input: [JSONValue], _ nodes: [Node]
  ) throws(JSONPathProblem) -> [JSONValue] {
    var values = input
    for node in nodes { values = try walk(values, node) }
    return values
  }

  private mutating func walk(
    _ input: [JSONValue], _ node: Node
  ) throws(JSONPathProblem) -> [JSONValue] {
    switch node {
    // A string literal appears once; other literals appear once for each input value.
    case .value(.string(let text)): return [.string(text)]
    case .value(let value): return input.map { _ in value }
    case .identifier("range"):
      begun += 1
      return input
    case .identifier("end"):
      guard depth > 0 else { throw JSONPathProblem("not in range, nothing to end") }
      ended += 1
      return []
    case .identifier(let name): throw JSONPathProblem("unrecognized identifier \(name)")
    case .field(let name): return try field(name, of: input)
    case .wildcard: return input.flatMap(\.contents)
    case .recursive: return input.flatMap(\.descent)
    case .slice(let slice): return try items(slice, of: input)
    case .union(let members):
      var all: [JSONValue] = []
      for member in members { all += try walk(input, member) }
      return all
    case .filter(let left, let comparison, let right):
      return try filter(input, left, comparison, right)
    }
  }

  private func field(
    _ name: String, of input: [JSONValue]
  ) throws(JSONPathProblem) -> [JSONValue] {
    let found = input.compactMap { $0[name] }
    guard !found.isEmpty || input.isEmpty || allowsMissingKeys else {
      throw JSONPathProblem("\(name) is not found")
    }
    return found
  }

  private func items(
    _ slice: JSONPathSlice, of input: [JSONValue]
  ) throws(JSONPathProblem) -> [JSONValue] {
    var all: [JSONValue] = []
    for value in input {
      if case .null = value { continue }
      guard case .array(let items) = value else {
        throw JSONPathProblem("\(value.goType) is not array or slice")
      }
      all += try slice.items(of: items)
    }
    return all
  }

  private mutating func filter(
    _ input: [JSONValue], _ left: [Node], _ comparison: String?, _ right: [Node]
  ) throws(JSONPathProblem) -> [JSONValue] {
    var passed: [JSONValue] = []
    for value in input {
      guard case .array(let items) = value else {
        throw JSONPathProblem("\(value.goText) is not array or slice and cannot be filtered")
      }
      for item in items {
        guard let comparison else {
          // An evaluation error counts as no match.
          if let found = try? walk([item], left), !found.isEmpty { passed.append(item) }
          continue
        }
        let a = try walk([item], left)
        guard !a.isEmpty else { continue }
        let b = try a.count > 1 ? a : walk([item], right)
        guard !b.isEmpty else { continue }
        guard a.count == 1, b.count == 1 else {
          throw JSONPathProblem("can only compare one element at a time")
        }
        if try Self.holds(a[0], comparison, b[0]) { passed.append(item) }
      }
    }
    return passed
  }

  // MARK: Comparing

  private static func holds(
    _ a: JSONValue, _ comparison: String, _ b: JSONValue
  ) throws(JSONPathProblem) -> Bool {
    switch comparison {
    case "==": return try isEqual(a, b)
    case "!=": return try !isEqual(a, b)
    case "<": return try isLess(a, b)
    case ">=": return try !isLess(a, b)
    case "<=": return try isLess(a, b) ? true : isEqual(a, b)
    case ">": return try isLess(a, b) ? false : !isEqual(a, b)
    default: throw JSONPathProblem("unrecognized filter operator \(comparison)")
    }
  }

  private static func isEqual(_ a: JSONValue, _ b: JSONValue) throws(JSONPathProblem) -> Bool {
    switch (a, b) {
    case (.number(let a), .number(let b)): return Double(a) == Double(b)
    case (.bool, .bool), (.integer, .integer), (.string, .string): return a == b
    default: throw mismatch(a, b)
    }
  }

  private static func isLess(_ a: JSONValue, _ b: JSONValue) throws(JSONPathProblem) -> Bool {
    switch (a, b) {
    case (.number(let a), .number(let b)): return (Double(a) ?? 0) < (Double(b) ?? 0)
    case (.integer(let a), .integer(let b)): return a < b
    case (.string(let a), .string(let b)): return a < b
    case (.bool, .bool): throw JSONPathProblem("invalid type for comparison")
    default: throw mismatch(a, b)
    }
  }

  private static func mismatch(_ a: JSONValue, _ b: JSONValue) -> JSONPathProblem {
    JSONPathProblem(
      a.isComparable && b.isComparable
        ? "incompatible types for comparison" : "invalid type for comparison")
  }
}

extension JSONValue {
  /// The values that `*` matches. For a string, these are its bytes.
  fileprivate var contents: [JSONValue] {
    switch self {
    case .array(let items): items
    case .object(let object): object.fields.map(\.value)
    case .string(let text): text.utf8.map { .integer(Int64($0)) }
    case .null, .bool, .integer, .number: []
    }
  }

  /// This value and its descendants in pre-order, without leaves.
  fileprivate var descent: [JSONValue] {
    let contents = contents
    guard !contents.isEmpty else { return [] }
    if case .string = self { return [self] }
    return [self] + contents.flatMap(\.descent)
  }

  fileprivate var isComparable: Bool {
    switch self {
    case .null, .array, .object: false
    case .bool, .integer, .number, .string: true
    }
  }
}
