import KubeAPI
import Yams

/// Turns Yams' nodes into trees.
struct YAMLReader {
  let file: String
  let text: String
  private let repeatedKeys: YAMLTree.RepeatedKeys
  private(set) var limits: InputLimits
  private var depth: Int = 0
  /// In kubectl, a merge key overrides the keys above it; in YAML's specification it does not.
  /// Kubernetes objects get kubectl's rule, inside a scenario too.
  private var isInManifest: Bool
  /// Yams gives every plain key a tag by its own rules. This one says that it had none.
  private static let untagged: String = "untagged"
  private var overridden = OverriddenKeys()

  init(file: String, text: String, _ repeatedKeys: YAMLTree.RepeatedKeys, _ limits: InputLimits) {
    self.limits = limits
    isInManifest = repeatedKeys == .lastWins
    self.file = file
    self.text = text
    self.repeatedKeys = repeatedKeys
  }

  mutating func documents() throws(ManifestProblem) -> [YAMLTree] {
    var source = Self.source(text)
    let allowance: InputLimits = limits
    while true {
      limits = allowance
      do {
        return try trees(of: source)
      } catch let problem as ManifestProblem {
        throw problem
      } catch let error as YamlError {
        // Yams takes no key twice: it reads on once the first of them is another.
        guard case .duplicatedKeysInMapping(let keys, let context) = error,
          repeatedKeys == .lastWins || keys.first == "<<",
          let rest = overridden.renaming(context.mark, in: source)
        else { throw self.problem(error) }
        source = rest
      } catch {
        throw ManifestProblem(SourceLocation(file: file), "\(error)")
      }
    }
  }

  /// The text as libYAML can read it: with its last line ended, as kubectl ends it, and long enough to
  /// have storage of its own.
  private static func source(_ text: String) -> String {
    let whole = text.utf8.last == UInt8(ascii: "\n") ? text : text + "\n"
    return whole.utf8.count < 16 ? whole + "#" + String(repeating: " ", count: 16) : whole
  }

  private mutating func trees(of source: String) throws -> [YAMLTree] {
    var trees: [YAMLTree] = []
    let resolver: Resolver = try Resolver.basic.appending(Tag.Name(rawValue: Self.untagged), "^")
    let parser: Parser = try Parser(yaml: source, resolver: resolver, encoding: .utf8)
    while let node = try parser.nextRoot() {
      let tree = try self.tree(node)
      if tree.json != .null { trees.append(tree) }
    }
    return trees
  }

  private func place(_ node: Yams.Node) -> YAMLTree.Place {
    YAMLTree.Place(line: node.mark?.line ?? 1, column: node.mark?.column ?? 1)
  }

  private func problem(_ place: YAMLTree.Place, _ message: String) -> ManifestProblem {
    ManifestProblem(SourceLocation(file: file, place), message)
  }

  private mutating func tree(_ node: Yams.Node) throws(ManifestProblem) -> YAMLTree {
    try count(node)
    guard depth <= InputLimits.depth else { throw problem(place(node), InputLimits.tooDeep) }
    depth += 1
    defer { depth -= 1 }
    switch node {
    case .scalar(let scalar):
      return YAMLTree(place: place(node), json: try value(scalar, node))
    case .sequence(let sequence):
      var items: [YAMLTree] = []
      for item in sequence { items.append(try tree(item)) }
      return YAMLTree(place: place(node), json: .array(items.map(\.json)), items: items)
    case .mapping(let mapping):
      return try tree(mapping, node)
    case .alias:
      throw problem(place(node), "yaml: unresolved alias")
    }
  }

  private mutating func tree(
    _ mapping: Yams.Node.Mapping, _ node: Yams.Node
  ) throws(ManifestProblem) -> YAMLTree {
    var fields = MappingFields()
    let wasInManifest: Bool = isInManifest
    defer { isInManifest = wasInManifest }
    if !isInManifest, depth > 1 {
      isInManifest = mapping.contains { $0.key.scalar?.string == "apiVersion" }
    }
    for (key, value) in mapping {
      if isMergeKey(key) {
        for field in try merge(value) { fields.merge(field, overrides: isInManifest) }
        continue
      }
      if overridden.contains(place(key)) { continue }
      try count(key)
      let name = try self.key(key)
      let field = YAMLTree.Field(key: name, place: place(key), tree: try tree(value))
      guard fields.take(field, repeatedKeys) else {
        throw .repeated(name, SourceLocation(file: file, field.place))
      }
    }
    return YAMLTree(place: place(node), fields: fields.all)
  }

  private mutating func count(_ node: Yams.Node) throws(ManifestProblem) {
    if let refusal: String = limits.count(bytes: node.scalar?.string.utf8.count ?? 0) {
      throw problem(place(node), refusal)
    }
  }

  private func isMergeKey(_ node: Yams.Node) -> Bool {
    guard case .scalar(let scalar) = node else { return false }
    return scalar.string == "<<" && ["", "!!merge"].contains(tag(of: scalar))
      || overridden.merges.contains(place(node))
  }

  /// The fields to merge, weakest first: the first mapping of a sequence wins.
  private mutating func merge(_ node: Yams.Node) throws(ManifestProblem) -> [YAMLTree.Field] {
    let sources: [Yams.Node] =
      if case .sequence(let sequence) = node { Array(sequence) } else { [node] }
    var fields: [YAMLTree.Field] = []
    for source in sources.reversed() {
      guard case .mapping = source else {
        throw problem(place(node), "map merge requires map or sequence of maps as the value")
      }
      fields += try tree(source).fields
    }
    return fields
  }

  /// A key as JSON's: numbers and booleans become their text.
  private func key(_ node: Yams.Node) throws(ManifestProblem) -> String {
    guard case .scalar(let scalar) = node else {
      throw problem(place(node), "expected a plain text as the key of a mapping")
    }
    if tag(of: scalar).isEmpty, YAMLScalar.nonFinite(scalar.string) != nil {
      return String(scalar.string.lowercased().trimmingPrefix("+"))
    }
    switch try value(scalar, node) {
    case .string(let text), .number(let text): return text
    case .integer(let number): return String(number)
    case .bool(let flag): return String(flag)
    default:
      throw problem(place(node), "expected a text as the key of a mapping, found null")
    }
  }

  /// The tag in its short form, such as `!!str`; empty for a plain scalar without one.
  private func tag(of scalar: Yams.Node.Scalar) -> String {
    let tag: String = scalar.tag.description
    if tag.isEmpty || tag == Self.untagged { return scalar.style == .plain ? "" : "!!str" }
    let standard: String = "tag:yaml.org,2002:"
    return tag.hasPrefix(standard) ? "!!" + tag.dropFirst(standard.count) : tag
  }

  private func value(_ scalar: Yams.Node.Scalar, _ node: Yams.Node) throws(ManifestProblem)
    -> JSONValue
  {
    do throws(YAMLScalar.Problem) {
      return try YAMLScalar.value(scalar.string, tag: tag(of: scalar))
    } catch {
      var found: ManifestProblem = problem(place(node), error.message + error.hint)
      found.yamlWords = error.message
      throw found
    }
  }

  // MARK: Errors of libYAML

  private func problem(_ error: YamlError) -> ManifestProblem {
    switch error {
    case .scanner(let context, let problem, let mark, _):
      return syntax(problem, mark, context, isScanners: true)
    case .parser(let context, let problem, let mark, _),
      .composer(let context, let problem, let mark, _):
      return syntax(problem, mark, context, isScanners: false)
    case .reader(let text, let offset, _, _):
      let place = SourceText.place(of: offset ?? 0, in: Array(self.text.utf8))
      var found = problem(
        YAMLTree.Place(line: place.line, column: place.column), "yaml: \(text)")
      found.yamlWords = text
      return found
    case .duplicatedKeysInMapping(let duplicates, let context):
      let name = duplicates.first ?? ""
      let place = repetition(of: name, after: context.mark)
      var found: ManifestProblem = .repeated(name, SourceLocation(file: file, place))
      if overridden.isFull {
        found.message += "; the limit is \(InputLimits.repeatedKeys) repeated keys"
      }
      return found
    default:
      return ManifestProblem(SourceLocation(file: file), "yaml: cannot be read")
    }
  }

  private func syntax(
    _ text: String, _ mark: Mark, _ context: YamlError.Context?, isScanners: Bool
  ) -> ManifestProblem {
    var place = YAMLTree.Place(line: mark.line, column: mark.column)
    let lines = self.text.split(separator: "\n", omittingEmptySubsequences: false)
    if place.line > lines.count || place.line == lines.count && lines.last?.isEmpty == true {
      // At the end of the text: the last line that says something.
      let last = lines.lastIndex { !$0.allSatisfy(\.isWhitespace) } ?? 0
      place = YAMLTree.Place(
        line: last + 1, column: (lines.isEmpty ? 0 : lines[last].unicodeScalars.count) + 1)
    }
    var message = "yaml: \(text)"
    // Where a node begins that is not there, libyaml does not know: its mark is of anywhere.
    if let context, !context.text.hasSuffix(" node") {
      message += " \(context.text)"
      if context.mark.line < place.line { message += " that began in line \(context.mark.line)" }
    }
    if let hint: String = Self.hint(lines.prefix(place.line).suffix(2)) { message += "; " + hint }
    var found = problem(place, message)
    found.yamlWords = yamlWords(text, mark, isScanners: isScanners)
    return found
  }

  /// The likely cause of a syntax error in pasted text, which is often invisible in an editor.
  private static func hint(_ lines: ArraySlice<Substring>) -> String? {
    let start: Substring = lines.last?.drop { $0 == " " } ?? ""
    if start.hasPrefix("\t") { return "indent with spaces, not tabs" }
    if start.hasPrefix("```") { return "remove the Markdown code fence" }
    return lines.contains { $0.unicodeScalars.contains("\u{A0}") }
      ? "replace the non-breaking space (U+00A0) on or above this line" : nil
  }

  /// As `yaml.parser.fail` of go-yaml says it: with the line counted from 0, unless it was the
  /// scanner that stopped.
  private func yamlWords(_ text: String, _ mark: Mark, isScanners: Bool) -> String {
    if text == "found undefined alias" {
      let lines = self.text.split(separator: "\n", omittingEmptySubsequences: false)
      let name = lines.dropFirst(mark.line - 1).first?.dropFirst(mark.column) ?? ""
      return "unknown anchor '\(name.prefix { !" \t\r,[]{}".contains($0) })' referenced"
    }
    // The parser has read on, in lines that are not in the text.
    let line = min(mark.line - 1, self.text.utf8.count { $0 == UInt8(ascii: "\n") })
    return line == 0 ? text : "line \(isScanners ? line + 1 : line): \(text)"
  }

  /// Where the key is written a second time: below the first, in the same column.
  private func repetition(of key: String, after mark: Mark) -> YAMLTree.Place {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    for (index, line) in lines.enumerated().dropFirst(mark.line) {
      let indent = line.prefix { $0 == " " }.count
      let isSame = [key, "\"\(key)\"", "'\(key)'"].contains {
        line.dropFirst(mark.column - 1).hasPrefix($0 + ":")
      }
      if isSame, indent == mark.column - 1 {
        return YAMLTree.Place(line: index + 1, column: mark.column)
      }
      if indent < line.count, indent < mark.column - 1 { break }
    }
    return YAMLTree.Place(line: mark.line, column: mark.column)
  }
}
