import FileAccess
import KubeAPI

/// A YAML or JSON document: its value as JSON, and where each part of it was written.
public struct YAMLTree: Sendable {
  /// Both count from 1.
  public struct Place: Sendable, Equatable {
    public var line: Int
    public var column: Int
  }

  /// A key of a mapping with its value.
  public struct Field: Sendable {
    public var key: String
    /// Where the key is written.
    public var place: Place
    public var tree: YAMLTree

    package init(key: String, place: Place, tree: YAMLTree) {
      self.key = key
      self.place = place
      self.tree = tree
    }
  }

  /// How duplicate mapping keys are handled.
  public enum RepeatedKeys: Sendable {
    case refused
    /// As kubectl reads manifests.
    case lastWins
  }

  /// Where the value begins.
  public var place: Place
  public var json: JSONValue
  /// The fields of a mapping, in the order written (merged ones last).
  public var fields: [Field] = []
  /// The items of a sequence.
  public var items: [YAMLTree] = []
  /// How a number or boolean was written, such as `1.0` or `yes`.
  public var spelling: String?

  public subscript(key: String) -> YAMLTree? { fields.first { $0.key == key }?.tree }

  /// The position of the deepest existing part of `path`. For a field, this is the position of its
  /// key, or of its value if `ofValue` is set.
  public func place(of path: FieldPath, ofValue: Bool = false) -> Place {
    var tree = self
    var found = place
    for (depth, element) in path.elements.enumerated() {
      let isLast = depth == path.elements.count - 1
      switch element {
      case .key(let key):
        // With duplicate keys, report the last one.
        guard let field = tree.fields.last(where: { $0.key == key }) else { return found }
        found = isLast && ofValue ? field.tree.place : field.place
        tree = field.tree
      case .index(let index):
        guard tree.items.indices.contains(index) else { return found }
        tree = tree.items[index]
        found = tree.place
      }
    }
    return found
  }
}

extension YAMLTree {
  /// A mapping.
  init(place: Place, fields: [Field]) {
    let object = JSONObject(fields.map { ($0.key, $0.tree.json) })
    self.init(place: place, json: .object(object), fields: fields)
  }
}

extension SourceLocation {
  /// Where a part of a document was written.
  public init(file: String, _ place: YAMLTree.Place) {
    self.init(file: file, line: place.line, column: place.column)
  }
}

extension YAMLTree {
  /// Every document of a YAML or JSON text; empty ones are left out.
  /// - Parameters:
  ///   - bytes: text in an encoding that `TextDecoding` reads.
  ///   - file: the name used in errors.
  public static func documents(
    _ bytes: [UInt8], file: String, repeatedKeys: RepeatedKeys = .refused
  ) throws(ManifestProblem) -> [YAMLTree] {
    var limits: InputLimits = InputLimits(file: bytes)
    return try documents(bytes, file: file, repeatedKeys: repeatedKeys, limits: &limits)
  }

  public static func documents(
    _ text: String, file: String, repeatedKeys: RepeatedKeys = .refused
  ) throws(ManifestProblem) -> [YAMLTree] {
    try documents(Array(text.utf8), file: file, repeatedKeys: repeatedKeys)
  }

  /// Parses one part of a file. All parts share `limits`.
  public static func documents(
    _ bytes: [UInt8], file: String, repeatedKeys: RepeatedKeys, limits: inout InputLimits
  ) throws(ManifestProblem) -> [YAMLTree] {
    guard bytes.count <= limits.maximumBytes else {
      throw ManifestProblem(
        SourceLocation(file: file),
        InputFile.tooLarge(file, "\(bytes.count)", limit: InputLimits.bytes).reason)
    }
    let text: String = try TextDecoding.text(bytes, file: file)
    let utf8: [UInt8] = Array(text.utf8)
    if let trees: [YAMLTree] = try JSONTree.read(utf8, file: file, repeatedKeys) { return trees }
    var reader: YAMLReader = YAMLReader(file: file, text: text, repeatedKeys, limits)
    defer { limits = reader.limits }
    return try reader.documents()
  }
}
