import KubeAPI

/// Turns YAML nodes into trees: resolves scalars and applies merge keys.
struct YAMLReader {
  let file: String
  let text: String
  private let repeatedKeys: YAMLTree.RepeatedKeys
  private(set) var limits: InputLimits
  private var depth: Int = 0
  /// In kubectl, a merge key overrides the keys above it; in YAML's specification it does not.
  /// Kubernetes objects get kubectl's rule, inside a scenario too.
  private var isInManifest: Bool

  init(file: String, text: String, _ repeatedKeys: YAMLTree.RepeatedKeys, _ limits: InputLimits) {
    self.limits = limits
    isInManifest = repeatedKeys == .lastWins
    self.file = file
    self.text = text
    self.repeatedKeys = repeatedKeys
  }

  mutating func documents() throws(ManifestProblem) -> [YAMLTree] {
    var trees: [YAMLTree] = []
    for node in try YAMLParser.documents(text, file: file, limits: limits) {
      trees.append(try tree(node))
    }
    return trees.filter { $0.json != .null }
  }

  private func problem(_ node: YAMLNode, _ message: String) -> ManifestProblem {
    ManifestProblem(SourceLocation(file: file, node.place), message)
  }

  private mutating func tree(_ node: YAMLNode) throws(ManifestProblem) -> YAMLTree {
    try count(node)
    depth += 1
    defer { depth -= 1 }
    switch node.content {
    case .scalar(let text, let tag):
      let json: JSONValue = try value(text, tag: tag, node)
      return YAMLTree(place: node.place, json: json, spelling: json.stringValue == nil ? text : nil)
    case .sequence(let sequence):
      var items: [YAMLTree] = []
      for item in sequence { items.append(try tree(item)) }
      return YAMLTree(place: node.place, json: .array(items.map(\.json)), items: items)
    case .mapping(let mapping):
      return YAMLTree(place: node.place, fields: try fields(of: mapping))
    }
  }

  private mutating func fields(
    of mapping: [(key: YAMLNode, value: YAMLNode)]
  ) throws(ManifestProblem) -> [YAMLTree.Field] {
    var fields: MappingFields = MappingFields()
    let wasInManifest: Bool = isInManifest
    defer { isInManifest = wasInManifest }
    if !isInManifest, depth > 1 { isInManifest = mapping.contains { $0.key.text == "apiVersion" } }
    for (key, value) in mapping {
      if case .scalar("<<", let tag) = key.content, tag.isEmpty || tag == "!!merge" {
        for field in try merge(value) { fields.merge(field, overrides: isInManifest) }
        continue
      }
      try count(key)
      let name: String = try self.key(key)
      let field: YAMLTree.Field = YAMLTree.Field(key: name, place: key.place, tree: try tree(value))
      guard fields.take(field, repeatedKeys) else {
        throw .repeated(name, SourceLocation(file: file, field.place))
      }
    }
    return fields.all
  }

  private mutating func count(_ node: YAMLNode) throws(ManifestProblem) {
    if let refusal: String = limits.count(bytes: node.text?.utf8.count ?? 0) {
      throw problem(node, refusal)
    }
  }

  /// The fields to merge, lowest precedence first. The first mapping of a sequence wins.
  private mutating func merge(_ node: YAMLNode) throws(ManifestProblem) -> [YAMLTree.Field] {
    let sources: [YAMLNode] = if case .sequence(let items) = node.content { items } else { [node] }
    var fields: [YAMLTree.Field] = []
    for source in sources.reversed() {
      guard case .mapping = source.content else {
        throw problem(node, "map merge requires map or sequence of maps as the value")
      }
      fields += try tree(source).fields
    }
    return fields
  }

  /// Converts a key to a JSON key. Numbers and booleans become strings.
  private func key(_ node: YAMLNode) throws(ManifestProblem) -> String {
    guard case .scalar(let text, let tag) = node.content else {
      throw problem(node, "expected a plain text as the key of a mapping")
    }
    if tag.isEmpty, YAMLScalar.nonFinite(text) != nil {
      return String(text.lowercased().trimmingPrefix("+"))
    }
    switch try value(text, tag: tag, node) {
    case .string(let text), .number(let text): return text
    case .integer(let number): return String(number)
    case .bool(let flag): return String(flag)
    default: throw problem(node, "expected a text as the key of a mapping, found null")
    }
  }

  private func value(_ text: String, tag: String, _ node: YAMLNode) throws(ManifestProblem)
    -> JSONValue
  {
    do throws(YAMLScalar.Problem) {
      return try YAMLScalar.value(text, tag: tag)
    } catch {
      var found: ManifestProblem = problem(node, error.message + error.hint)
      found.yamlMessage = error.message
      throw found
    }
  }
}
