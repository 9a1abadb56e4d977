/// A path into an object, as written in scenarios: `spec.replicas`, `spec.containers[0].image`,
/// `metadata.labels['a.b/c']`, `status.conditions[?(@.type=='Ready')].status`,
/// `spec.containers[*].name`. A leading `.` or `$` and surrounding braces are allowed.
public struct JSONPath: Sendable, Equatable {
  private let template: JSONPathTemplate
  /// Whether the path has a wildcard, recursion, union or slice, so its result is always an array.
  private let isMany: Bool

  public init(_ text: String) throws(JSONPathProblem) {
    var inner = text[...]
    if inner.hasPrefix("{") {
      guard inner.hasSuffix("}") else { throw JSONPathProblem("unclosed action") }
      inner = inner.dropFirst().dropLast()
    }
    if inner.hasPrefix("$") { inner = inner.dropFirst() }
    if !inner.isEmpty, !inner.hasPrefix("."), !inner.hasPrefix("[") { inner = "." + inner }
    var parser = JSONPathParser("{" + (inner == "." ? "" : inner) + "}", hasWholeKeys: true)
    let parts = try parser.parts()
    guard parts.count == 1 else { throw JSONPathProblem("expected one path") }
    for node in parts[0] { try Self.check(node, isPath: true) }
    template = JSONPathTemplate(parts: parts)
    isMany = parts[0].contains { node in
      switch node {
      case .wildcard, .recursive, .union: true
      case .slice(let slice): !slice.isIndex
      case .value, .identifier, .field, .filter: false
      }
    }
  }

  /// Reports at parse time the errors that a template reports only when it is evaluated.
  private static func check(
    _ node: JSONPathTemplate.Node, isPath: Bool
  ) throws(JSONPathProblem) {
    switch node {
    case .value where isPath: throw JSONPathProblem("expected a path")
    case .identifier(let name): throw JSONPathProblem("unrecognized identifier \(name)")
    case .filter(let left, let comparison, let right):
      if let comparison, !["==", "!=", "<", ">", "<=", ">="].contains(comparison) {
        throw JSONPathProblem("unrecognized filter operator \(comparison)")
      }
      for node in left + right { try check(node, isPath: false) }
    case .union(let members):
      for node in members.joined() { try check(node, isPath: isPath) }
    case .value, .field, .wildcard, .recursive, .slice: break
    }
  }

  /// The value at this path, or nil. Returns an array of all matches if `isMany` is set or a filter
  /// matches several items.
  public func value(in json: JSONValue) -> JSONValue? {
    guard let found = try? template.results(in: json).first else { return nil }
    return isMany || found.count > 1 ? .array(found) : found.first
  }

  /// Every value at this path.
  public func values(in json: JSONValue) -> [JSONValue] {
    (try? template.results(in: json).first) ?? []
  }
}

extension APIObject {
  /// The value at `path` in this object's JSON, or nil.
  public func value(at path: JSONPath) -> JSONValue? { path.value(in: json()) }

  public func value(at path: String) throws(JSONPathProblem) -> JSONValue? {
    value(at: try JSONPath(path))
  }
}
