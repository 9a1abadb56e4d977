import Manifests
import Yams

/// A YAML value in a theme file. Scalars stay text, so the key `on` is not a Boolean.
enum ThemeValue {
  case scalar(String)
  case list([ThemeValue])
  case map([ThemeEntry])
  /// Nothing follows the key. An unquoted `#rrggbb` reads so, because it is a comment.
  case missing

  init(_ node: Node) {
    switch node {
    case .scalar(let scalar):
      self = scalar.style == .plain && scalar.string.isEmpty ? .missing : .scalar(scalar.string)
    case .sequence(let items): self = .list(items.map(ThemeValue.init))
    case .mapping(let fields):
      self = .map(
        fields.map { key, value in
          ThemeEntry(
            line: key.mark?.line ?? 1, column: key.mark?.column ?? 1,
            key: key.scalar?.string ?? "", value: ThemeValue(value))
        })
    case .alias: self = .missing
    }
  }
}

/// A key, where it is written, and its value.
struct ThemeEntry {
  let line: Int
  let column: Int
  let key: String
  let value: ThemeValue

  /// The top-level entries of all documents in `text`.
  static func read(_ text: String) throws(ThemeProblem) -> [ThemeEntry] {
    var entries: [ThemeEntry] = []
    for node in try documents(in: text) {
      switch ThemeValue(node) {
      case .map(let fields): entries += fields
      case .missing: break
      case .scalar, .list: throw problem("expected \"key: value\"", at: node.mark)
      }
    }
    return entries
  }

  private static func documents(in text: String) throws(ThemeProblem) -> [Node] {
    do {
      // This applies the limits on depth and aliases, and locates syntax errors.
      _ = try YAMLTree.documents(text, file: "")
    } catch {
      throw ThemeProblem(
        line: max(1, error.location.line), column: max(1, error.location.column),
        message: error.message)
    }
    do {
      // Yams keeps a pointer into the text, so it must be too long to be stored inline.
      let padded: String = text + String(repeating: "\n", count: 16)
      let parser: Parser = try Parser(yaml: padded, resolver: .basic, encoding: .utf8)
      var nodes: [Node] = []
      while let node: Node = try parser.nextRoot() { nodes.append(node) }
      return nodes
    } catch {
      throw problem("expected YAML", at: nil)
    }
  }

  private static func problem(_ message: String, at mark: Mark?) -> ThemeProblem {
    ThemeProblem(line: mark?.line ?? 1, column: mark?.column ?? 1, message: message)
  }
}
