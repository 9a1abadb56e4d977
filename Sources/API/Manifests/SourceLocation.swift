import KubeAPI

/// A place in a file that a person wrote.
public struct SourceLocation: Sendable, Hashable, CustomStringConvertible {
  /// The path as it was given; `-` for standard input.
  public var file: String
  /// From 1; 0 where the problem is with the file as a whole.
  public var line: Int
  /// From 1, in characters (Unicode scalars); 0 where it is not known.
  public var column: Int

  public init(file: String, line: Int = 0, column: Int = 0) {
    self.file = file
    self.line = line
    self.column = column
  }

  /// `shop.yaml:12:7`, as compilers print it.
  public var description: String {
    if line == 0 { return file }
    return column == 0 ? "\(file):\(line)" : "\(file):\(line):\(column)"
  }
}

/// Why a file cannot be used: one clear line.
public struct ManifestProblem: Error, Sendable, Equatable, CustomStringConvertible {
  /// What those who go on in spite of some problems ask for.
  public enum Kind: Sendable, Equatable {
    /// There is no such file.
    case missingFile
    /// An object names a kind that is not modelled.
    case unknownKind
    case other
  }

  public var location: SourceLocation
  /// What is wrong and, where that is not plain from it, what was expected.
  public var message: String
  /// What the API server's decoder said, where it was the one to refuse.
  public var decoding: DecodingProblem?
  public var kind: Kind
  /// What an object said it is, where nothing of that kind and version is modelled.
  public var objectKind = ""
  /// Ends the description; kubectl does not print it.
  var hint: String = ""
  /// What go-yaml, which kubectl reads with, says of a text that is no YAML; it counts lines in its
  /// own way: `line 5: did not find expected key`.
  public var yamlWords = ""

  public init(
    _ location: SourceLocation, _ message: String, decoding: DecodingProblem? = nil,
    kind: Kind = .other
  ) {
    self.location = location
    self.kind = kind
    self.message = message
    self.decoding = decoding
  }

  static func repeated(_ key: String, _ location: SourceLocation) -> ManifestProblem {
    ManifestProblem(location, "key \"\(key)\" already set in map")
  }

  /// `shop.yaml:12:7: unknown field "spec.replica"`.
  public var description: String { "\(location): \(message)\(hint)" }

  /// What `kubectl apply -f` prints for this; its own line where kubectl's says no more.
  public var kubectlText: String {
    guard let decoding, decoding.kind != .unknownKind else { return "error: " + kubectlWords }
    return "Error from server (BadRequest): error when creating \"\(location.file)\": "
      + decoding.message
  }

  /// What it says of this among other errors.
  public var kubectlWords: String {
    if kind == .unknownKind { return message + "\nensure CRDs are installed first" }
    // An object that does not say what it is.
    guard let decoding, decoding.kind == .unknownKind else { return description }
    return "unable to decode \"\(location.file)\": \(decoding.message)"
  }
}
