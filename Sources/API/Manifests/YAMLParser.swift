import CLibYAML

/// Builds nodes from libyaml's events, within `InputLimits`.
public struct YAMLParser {
  private let errors: YAMLSyntaxErrors
  private let parser: UnsafeMutablePointer<yaml_parser_t>
  private let limits: InputLimits
  private var anchors: [String: YAMLNode] = [:]
  private var values: Int = 0
  private var aliasedValues: Int = 0

  /// The root of each document in `text`.
  public static func documents(_ text: String, file: String, limits: InputLimits = InputLimits())
    throws(ManifestProblem) -> [YAMLNode]
  {
    // Add a final newline, as kubectl does.
    let source: String = text.utf8.last == UInt8(ascii: "\n") ? text : text + "\n"
    let input: UnsafeMutableBufferPointer<UInt8> = .allocate(capacity: source.utf8.count)
    _ = input.initialize(from: source.utf8)
    let parser: UnsafeMutablePointer<yaml_parser_t> = .allocate(capacity: 1)
    yaml_parser_initialize(parser)
    defer {
      yaml_parser_delete(parser)
      parser.deallocate()
      input.deallocate()
    }
    yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
    yaml_parser_set_input_string(parser, input.baseAddress, input.count)
    var reader: YAMLParser = YAMLParser(
      errors: YAMLSyntaxErrors(file: file, text: text), parser: parser, limits: limits)
    return try reader.nodes(depth: 0)
  }

  /// The nodes up to the end of the open collection, or of the stream.
  private mutating func nodes(depth: Int) throws(ManifestProblem) -> [YAMLNode] {
    var nodes: [YAMLNode] = []
    while true {
      var event: yaml_event_t = yaml_event_t()
      guard yaml_parser_parse(parser, &event) == 1 else { throw errors.problem(of: parser.pointee) }
      defer { yaml_event_delete(&event) }
      switch event.type {
      case YAML_STREAM_START_EVENT, YAML_DOCUMENT_START_EVENT, YAML_DOCUMENT_END_EVENT: continue
      case YAML_SCALAR_EVENT: nodes.append(scalar(event))
      case YAML_ALIAS_EVENT: nodes.append(try alias(event, depth: depth))
      case YAML_SEQUENCE_START_EVENT, YAML_MAPPING_START_EVENT:
        nodes.append(try collection(event, depth: depth))
      default: return nodes
      }
      values += 1
      guard values <= limits.maximumValues else { throw refusal(event, InputLimits.tooManyValues) }
    }
  }

  private mutating func scalar(_ event: yaml_event_t) -> YAMLNode {
    let bytes: UnsafeBufferPointer<UInt8> = UnsafeBufferPointer(
      start: event.data.scalar.value, count: event.data.scalar.length)
    let tag: String =
      event.data.scalar.tag.map { String(cString: $0).replacing("tag:yaml.org,2002:", with: "!!") }
      ?? (event.data.scalar.style == YAML_PLAIN_SCALAR_STYLE ? "" : "!!str")
    let node: YAMLNode = YAMLNode(
      place: event.start_mark.place,
      content: .scalar(String(decoding: bytes, as: UTF8.self), tag: tag))
    return anchor(node, as: event.data.scalar.anchor)
  }

  private mutating func alias(_ event: yaml_event_t, depth: Int) throws(ManifestProblem) -> YAMLNode
  {
    let name: String = String(cString: event.data.alias.anchor)
    guard let node: YAMLNode = anchors[name] else {
      var problem: ManifestProblem = refusal(event, "yaml: found undefined alias")
      problem.yamlMessage = "unknown anchor '\(name)' referenced"
      throw problem
    }
    aliasedValues += node.size
    guard aliasedValues <= InputLimits.aliasedValues else {
      throw refusal(event, InputLimits.tooManyAliases)
    }
    guard depth + node.depth <= limits.maximumDepth else {
      throw refusal(event, InputLimits.tooDeep)
    }
    return node
  }

  private mutating func collection(_ event: yaml_event_t, depth: Int) throws(ManifestProblem)
    -> YAMLNode
  {
    guard depth < limits.maximumDepth else { throw refusal(event, InputLimits.tooDeep) }
    let items: [YAMLNode] = try nodes(depth: depth + 1)
    let isMapping: Bool = event.type == YAML_MAPPING_START_EVENT
    let content: YAMLNode.Content =
      isMapping
      ? .mapping(stride(from: 1, to: items.count, by: 2).map { (items[$0 - 1], items[$0]) })
      : .sequence(items)
    // A key and its value count as one.
    let size: Int = items.reduce(1) { $0 + $1.size } - (isMapping ? items.count / 2 : 0)
    let node: YAMLNode = YAMLNode(
      place: event.start_mark.place, content: content, size: size,
      depth: 1 + (items.lazy.map(\.depth).max() ?? 0))
    return anchor(
      node, as: isMapping ? event.data.mapping_start.anchor : event.data.sequence_start.anchor)
  }

  private mutating func anchor(_ node: YAMLNode, as name: UnsafeMutablePointer<UInt8>?) -> YAMLNode
  {
    if let name { anchors[String(cString: name)] = node }
    return node
  }

  private func refusal(_ event: yaml_event_t, _ message: String) -> ManifestProblem {
    errors.problem(event.start_mark.place, message)
  }
}

extension yaml_mark_t {
  var place: YAMLTree.Place { YAMLTree.Place(line: line + 1, column: column + 1) }
}
