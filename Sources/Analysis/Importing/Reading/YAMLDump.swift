import CLibYAML
import KubeAPI
import Manifests

/// Reads YAML documents and their `items` from libyaml's events, one object at a time.
final class YAMLDump {
  /// Whether a list's `kind` follows the last object, which proves that object complete.
  private(set) var isClosed: Bool = false
  private let text: DumpText
  private let parser: UnsafeMutablePointer<yaml_parser_t> = .allocate(capacity: 1)
  private var event: yaml_event_t = yaml_event_t()
  private var pending: ArraySlice<UInt8>
  private var inputProblem: ManifestProblem?
  /// The size of the open object.
  private var size: (bytes: Int, values: Int) = (0, 0)
  private var anchors: [String: (value: JSONValue, bytes: Int, values: Int, levels: Int)] = [:]
  private var anchoredBytes: Int = 0
  /// The deepest level reached inside the open value, after alias expansion.
  private var deepest: Int = 0

  init(_ text: DumpText, first: [UInt8]) {
    self.text = text
    pending = first[...]
    yaml_parser_initialize(parser)
    yaml_parser_set_input(
      parser,
      { reader, buffer, capacity, count in
        guard let reader, let buffer else { return 0 }
        let own = Unmanaged<YAMLDump>.fromOpaque(reader).takeUnretainedValue()
        count?.pointee = own.fill(buffer, capacity)
        return own.inputProblem == nil ? 1 : 0
      }, Unmanaged.passUnretained(self).toOpaque())
  }

  deinit {
    yaml_event_delete(&event)
    yaml_parser_delete(parser)
    parser.deallocate()
  }

  private var line: Int { event.start_mark.line + 1 }

  private func fill(_ buffer: UnsafeMutablePointer<UInt8>, _ capacity: Int) -> Int {
    do { if pending.isEmpty { pending = try text.next()?[...] ?? [] } } catch {
      inputProblem = error
    }
    let count = min(capacity, pending.count)
    buffer.update(from: Array(pending.prefix(count)), count: count)
    pending = pending.dropFirst(count)
    size.bytes += count
    if size.bytes > DumpLimits.objectBytes {
      inputProblem = text.problem(DumpLimits.objectTooLarge, line: line)
    }
    return count
  }

  func read(take: TakeObject) throws(ManifestProblem) {
    while try advance() != YAML_STREAM_END_EVENT {
      switch event.type {
      case YAML_MAPPING_START_EVENT: try document(take)
      case YAML_SEQUENCE_START_EVENT: try items(of: "", take)
      case YAML_SCALAR_EVENT where event.data.scalar.length > 0:
        throw text.problem("expected Kubernetes objects, found other text", line: line)
      default: size = (0, 0)
      }
    }
  }

  /// Lists that were appended to one file form one mapping with repeated keys.
  private func document(_ take: TakeObject) throws(ManifestProblem) {
    let start = line
    var fields = JSONObject()
    var (lists, kinds) = (0, 0)
    while try advance() != YAML_MAPPING_END_EVENT {
      let key = try key(depth: 1)
      if try advance() == YAML_SEQUENCE_START_EVENT, key == "items" {
        try items(of: kinds > lists ? fields["kind"]?.stringValue ?? "" : "", take)
        lists += 1
        continue
      }
      fields[key] = try value(depth: 1)
      guard key == "kind" else { continue }
      kinds += 1
      isClosed = kinds == lists
      guard kinds == 1 && lists == 0 || fields[key]?.stringValue?.hasSuffix("List") == true else {
        throw text.problem(
          lists == 0
            ? "expected --- between objects" : "the dump is cut off or mixed; expected kind: List",
          line: line)
      }
    }
    guard kinds >= lists else {
      throw text.problem(
        DumpLimits.cutOff + "; expected kind: List after the items", line: line - 1)
    }
    if lists == 0 { try take(.object(fields), "", start) }
  }

  private func items(of list: String, _ take: TakeObject) throws(ManifestProblem) {
    while try advance() != YAML_SEQUENCE_END_EVENT {
      let start = line
      size = (0, 0)
      try take(try value(depth: 1), list, start)
    }
  }

  private func key(depth: Int) throws(ManifestProblem) -> String {
    let key = try value(depth: depth)
    return key.stringValue ?? key.text()
  }

  /// The value that begins with the current event.
  private func value(depth: Int) throws(ManifestProblem) -> JSONValue {
    size.values += 1
    try reach(depth)
    guard size.values <= DumpLimits.objectValues, size.bytes <= DumpLimits.objectBytes else {
      throw text.problem(DumpLimits.objectTooLarge, line: line)
    }
    // Every kind of event has its anchor first.
    let anchor = event.data.alias.anchor.map { String(cString: $0) }
    if event.type == YAML_ALIAS_EVENT {
      guard let known = anchors[anchor ?? ""] else {
        throw text.problem("yaml: found undefined alias", line: line)
      }
      size = (size.bytes + known.bytes, size.values + known.values)
      try reach(depth + known.levels)
      return known.value
    }
    let (before, deepestBefore) = (size.values, deepest)
    deepest = depth
    defer { deepest = max(deepest, deepestBefore) }
    let value = try content(depth: depth)
    if let anchor {
      let bytes = value.text().utf8.count
      anchors[anchor] = (value, bytes, size.values - before, deepest - depth)
      anchoredBytes += bytes + anchor.utf8.count
      guard anchoredBytes <= DumpLimits.objectBytes else {
        throw text.problem("anchors hold more than the limit of 16 MiB", line: line)
      }
    }
    return value
  }

  private func reach(_ depth: Int) throws(ManifestProblem) {
    deepest = max(deepest, depth)
    guard depth <= DumpLimits.depth else {
      throw text.problem("nested deeper than the limit of \(DumpLimits.depth) levels", line: line)
    }
  }

  private func content(depth: Int) throws(ManifestProblem) -> JSONValue {
    if event.type == YAML_SCALAR_EVENT {
      let scalar = event.data.scalar
      let string = String(
        decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self)
      return scalar.plain_implicit == 1 ? YAMLScalar.resolve(string) : .string(string)
    }
    if event.type == YAML_SEQUENCE_START_EVENT {
      var items: [JSONValue] = []
      while try advance() != YAML_SEQUENCE_END_EVENT { items.append(try value(depth: depth + 1)) }
      return .array(items)
    }
    var (object, merged) = (JSONObject(), [JSONObject.Field]())
    while try advance() != YAML_MAPPING_END_EVENT {
      let key = try key(depth: depth + 1)
      try advance()
      let value = try value(depth: depth + 1)
      if key == "<<" {
        merged += (value.arrayValue ?? [value]).flatMap { $0.objectValue?.fields ?? [] }
      } else {
        object.fields.append(JSONObject.Field(key: key, value: value))
      }
    }
    for field in merged where object[field.key] == nil { object.fields.append(field) }
    return .object(object)
  }

  @discardableResult
  private func advance() throws(ManifestProblem) -> yaml_event_type_t {
    // The parser calls `fill`, which reads `event`.
    var next = yaml_event_t()
    if yaml_parser_parse(parser, &next) == 1 {
      yaml_event_delete(&event)
      event = next
      return event.type
    }
    let state = parser.pointee
    let reason = "yaml: " + (state.problem.map { String(cString: $0) } ?? "cannot be read")
    let mark = state.error == YAML_READER_ERROR ? state.mark : state.problem_mark
    let isCut = text.isAtEnd && pending.isEmpty && state.unread <= 1
    throw inputProblem
      ?? text.problem(
        isCut
          ? "\(DumpLimits.cutOff); \(reason)"
          : "the dump is damaged or mixed with other text; \(reason)",
        line: mark.line + 1, column: mark.column + 1)
  }
}
