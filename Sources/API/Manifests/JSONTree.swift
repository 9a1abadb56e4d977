import KubeAPI

/// Builds a `YAMLTree` from JSON text. A YAML parser would reject some valid JSON, such as
/// surrogate pairs and long keys.
struct JSONTree {
  private let bytes: [UInt8]
  private let file: String
  private let repeated: YAMLTree.RepeatedKeys
  /// The start offsets of keys and values, in the order in which they are used.
  private let starts: [Int]
  private var next = 0
  private var values: Int = 0
  /// The last offset that was converted to a line and column.
  private var offset = 0
  private var place = (line: 1, column: 1)

  /// One tree for each JSON object in the text; nil if the text is not JSON, such as flow-style
  /// YAML.
  static func read(
    _ bytes: [UInt8], file: String, _ repeated: YAMLTree.RepeatedKeys
  ) throws(ManifestProblem) -> [YAMLTree]? {
    guard bytes.first(where: { !" \t\n".utf8.contains($0) }) == UInt8(ascii: "{") else {
      return nil
    }
    var values: [JSONValue] = []
    var starts: [Int] = []
    for part in JSONStream.parts(of: bytes) {
      guard
        let parsed: (value: JSONValue, starts: [Int]) = try? JSONParser.parseWithStarts(Array(part))
      else { return nil }
      values.append(parsed.value)
      starts += parsed.starts.map { $0 + part.startIndex }
    }
    var reader: JSONTree = JSONTree(bytes, file, repeated, starts)
    var trees: [YAMLTree] = []
    for value in values { trees.append(try reader.tree(value)) }
    return trees
  }

  private init(
    _ bytes: [UInt8], _ file: String, _ repeated: YAMLTree.RepeatedKeys, _ starts: [Int]
  ) {
    self.bytes = bytes
    self.file = file
    self.repeated = repeated
    self.starts = starts
  }

  private mutating func nextPlace() -> YAMLTree.Place {
    place = SourceText.place(after: bytes[offset..<starts[next]], from: place)
    offset = starts[next]
    next += 1
    return YAMLTree.Place(line: place.line, column: place.column)
  }

  private mutating func tree(_ value: JSONValue, depth: Int = 0) throws(ManifestProblem) -> YAMLTree
  {
    let start = nextPlace()
    values += 1
    guard depth <= InputLimits.depth, values <= InputLimits.values else {
      throw ManifestProblem(
        SourceLocation(file: file, start),
        depth > InputLimits.depth ? InputLimits.tooDeep : InputLimits.tooManyValues)
    }
    switch value {
    case .object(let object):
      var fields = MappingFields()
      for field in object.fields {
        let place = nextPlace()
        let tree = try tree(field.value, depth: depth + 1)
        guard fields.take(YAMLTree.Field(key: field.key, place: place, tree: tree), repeated) else {
          throw .repeated(field.key, SourceLocation(file: file, place))
        }
      }
      return YAMLTree(place: start, fields: fields.all)
    case .array(let values):
      var items: [YAMLTree] = []
      for value in values { items.append(try tree(value, depth: depth + 1)) }
      return YAMLTree(place: start, json: .array(items.map(\.json)), items: items)
    // A whole number becomes an integer, however it is written.
    case .number(let text):
      return YAMLTree(place: start, json: YAMLScalar.resolve(text), spelling: text)
    default: return YAMLTree(place: start, json: value)
    }
  }
}
