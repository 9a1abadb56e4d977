import KubeAPI
import Manifests

/// Reads a file's documents as kubectl does. It stops at the first unreadable document and keeps
/// the earlier ones (`resource.StreamVisitor`).
struct ManifestStream {
  private let file: String
  /// Whether each document must have `apiVersion` and `kind`. `delete` does not check this.
  private let isValidated: Bool
  private let registry: ResourceRegistry
  private(set) var objects: [RawManifestObject] = []

  init(
    _ bytes: [UInt8], of file: String, isValidated: Bool, registry: ResourceRegistry,
    _ problems: inout FileProblems
  ) {
    self.file = file
    self.registry = registry
    self.isValidated = isValidated
    read(Array(TextDecoding.text(bytes).utf8), &problems)
  }

  private mutating func read(_ bytes: [UInt8], _ problems: inout FileProblems) {
    let (documents, refusal) = Self.documents(bytes)
    var limits: InputLimits = InputLimits()
    for (index, document) in documents.enumerated() {
      do throws(ManifestProblem) {
        for tree in try YAMLTree.documents(
          document, file: file, repeatedKeys: .lastWins, limits: &limits)
        {
          guard take(tree, &problems) else { return }
        }
      } catch {
        let parser: String = error.yamlMessage.hasPrefix("json: ") ? "" : "yaml: "
        let why =
          Self.jsonMessage(index == 0 ? document : [])
          ?? "error converting YAML to JSON: " + parser + Self.goYAMLMessage(error)
        let remedy = error.remedy.map { "\n[orrery] " + $0 } ?? ""
        return problems.add(.words("error parsing \(file): \(why)\(remedy)"))
      }
    }
    if let refusal { problems.add(.words("error parsing \(file): \(refusal)")) }
  }

  /// Returns false if the rest of the file should be skipped.
  private mutating func take(_ tree: YAMLTree, _ problems: inout FileProblems) -> Bool {
    if isValidated, let flaw = Self.flaw(of: tree.json) {
      problems.add(
        .words(
          "error validating \"\(file)\": error validating data: \(flaw); if you choose to ignore "
            + "these errors, turn validation off with --validate=false"))
      return false
    }
    let written = ManifestReader.written(in: tree, file: file, registry: registry)
    for object in written.objects {
      if let mistake = APIObject.metadataError(in: object.json) {
        problems.add(.words("unable to decode \"\(file)\": \(mistake)"))
      } else {
        objects.append(object)
      }
    }
    for problem in written.unknown { problems.add(problem, registry) }
    return true
  }

  /// The error if a document cannot be an API object, or nil (`validation.getObjectKind`).
  static func flaw(of json: JSONValue) -> String? {
    guard case .object(let fields) = json else { return "invalid object to validate" }
    var flaws: [String] = []
    for key in ["apiVersion", "kind"] {
      switch fields[key] {
      case .string?: break
      case nil, .null?: flaws.append("\(key) not set")
      default: flaws.append("\(key) isn't string type")
      }
    }
    return flaws.isEmpty ? nil : flaws.aggregate
  }

  /// Splits a text at `---` lines. It stops with an error at a separator that has trailing content
  /// (`yaml.YAMLReader`).
  private static func documents(_ bytes: [UInt8]) -> (documents: [[UInt8]], refusal: String?) {
    var documents: [[UInt8]] = []
    var start = 0
    var at = 0
    while at < bytes.count {
      let end = bytes[at...].firstIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? bytes.count
      if bytes[at..<end].starts(with: "---".utf8) {
        let rest = String(decoding: bytes[(at + 3)..<end], as: UTF8.self)
          .split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard rest.isEmpty || rest.hasPrefix("#") else {
          return (documents, "invalid Yaml document separator: \(rest)")
        }
        // A leading separator is kept as part of the first document.
        if at > start {
          documents.append(Array(bytes[start..<at]))
          start = end
        }
      }
      at = end
    }
    documents.append(Array(bytes[start...]))
    return (documents, nil)
  }

  /// If a file starts like JSON, kubectl reports the JSON error, although it also tried YAML.
  private static func jsonMessage(_ document: [UInt8]) -> String? {
    let isSpace = { (byte: UInt8) in " \t\r\n".utf8.contains(byte) }
    guard document.first(where: { !isSpace($0) }) == UInt8(ascii: "{") else { return nil }
    if let error: JSONSyntaxError = JSONStream.error(in: document) {
      let isCut = error.message == "unexpected end of JSON input"
      return isCut ? "unexpected EOF" : "json: offset \(error.offset + 1): \(error.message)"
    }
    return nil
  }

  /// go-yaml's syntax error, such as `line 5: did not find expected key`.
  static func goYAMLMessage(_ problem: ManifestProblem) -> String {
    guard problem.yamlMessage.isEmpty else { return problem.yamlMessage }
    let message = problem.message
    return message.hasPrefix("yaml: ")
      ? String(message.dropFirst("yaml: ".count)) : "line \(problem.location.line): \(message)"
  }
}
