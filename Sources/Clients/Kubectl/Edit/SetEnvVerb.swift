import KubeAPI

/// `kubectl set env deployment/web KEY=VALUE OTHER-`, `--list`, `--from=configmap/NAME`.
struct SetEnvVerb: ContainerVerb {
  static let done = "env updated"
  static let refused = "failed to patch env update to pod template: "
  /// The tag of the request for the `--from` object.
  private static let sourceTag = -1

  var targets: ContainerTargets
  let isListing: Bool
  private let overwrites: Bool
  /// The variables to set, in API form: a name with `value` or `valueFrom`.
  private var variables: [JSONValue] = []
  private var removed: [String] = []
  /// The `--from` object and the keys to import. No keys means all.
  private let source: (kind: ResourceKind, name: String)?
  private let keys: [String]
  private let prefix: String
  private let namespace: String

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    let words = Array(arguments.words.dropFirst())
    guard let (resources, changes) = try? arguments.resourcesAndPairs(words, "environment") else {
      throw KubectlProblem(
        message: "error: all resources must be specified before environment changes: "
          + words.joined(separator: " "))
    }
    targets = try ContainerTargets(resources, arguments)
    isListing = arguments.isSet("list")
    overwrites = arguments["overwrite"] != "false"
    namespace = arguments.namespace
    prefix = arguments["prefix"] ?? ""
    keys = arguments.all("keys").flatMap { $0.split(separator: ",").map(String.init) }
    source = try Self.source(arguments.nonEmpty("from"), arguments)
    guard keys.isEmpty || source != nil else {
      throw KubectlProblem(
        message: "error: when specifying --keys, a configmap or secret must be provided with "
          + "--from")
    }
    for word in arguments.all("env") + changes { try add(word) }
    guard !removed.contains(where: { Self.place(of: $0, in: variables) != nil }) else {
      throw KubectlProblem(
        message: "error: can not both modify and remove the same environment variable in the same "
          + "command")
    }
  }

  private static func source(
    _ text: String?, _ arguments: KubectlArguments
  ) throws(KubectlProblem) -> (kind: ResourceKind, name: String)? {
    guard let text else { return nil }
    guard let (kind, name) = try arguments.resources([text]).named.first,
      kind == .configMap || kind == .secret
    else { throw KubectlProblem(message: "error: unsupported resource specified in --from") }
    return (kind: kind, name: name)
  }

  private mutating func add(_ word: String) throws(KubectlProblem) {
    guard let sign = word.firstIndex(of: "=") else {
      guard word.hasSuffix("-"), word != "-" else {
        throw KubectlProblem(
          message: word == "-"
            ? "error: when '-' is used, STDIN must be open"
            : "error: unknown environment variable: \(word)")
      }
      removed.append(String(word.dropLast()))
      return
    }
    let name = String(word[..<sign])
    let problems = LabelText.problems(ofVariable: name)
    guard problems.isEmpty else {
      throw KubectlProblem(
        message: "error: \"\(name)\" is not a valid key name: " + problems.joined(separator: ";"))
    }
    let value = String(word[word.index(after: sign)...])
    add(name, value.isEmpty ? nil : ("value", JSONValue.string(value)))
  }

  /// Adds a variable with its `value` or `valueFrom`. An empty variable has neither.
  private mutating func add(_ name: String, _ content: (String, JSONValue)?) {
    var fields = [("name", JSONValue.string(prefix + name))]
    if let content { fields.append(content) }
    variables.append(.object(JSONObject(fields)))
  }

  private static func place(of name: String, in variables: [JSONValue]) -> Int? {
    variables.firstIndex { $0["name"]?.stringValue == name }
  }

  // MARK: From a config map or secret

  mutating func begin(_ io: inout KubectlIO) {
    guard let source else { return targets.query.begin(&io) }
    io.send(
      APIRequest(.get, source.kind, namespace: namespace, name: source.name), tag: Self.sourceTag)
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    guard request.tag == Self.sourceTag else { return take(request, response, &io) }
    switch response {
    case .object(let object):
      read(object, &io)
      targets.query.begin(&io)
    case .status(let status): io.fail(status)
    default: break
    }
  }

  /// Adds a `valueFrom` variable for each key of the object.
  private mutating func read(_ object: APIObject, _ io: inout KubectlIO) {
    let (data, field) =
      object.kind == .secret
      ? (object.secret?.data, "secretKeyRef") : (object.configMap?.data, "configMapKeyRef")
    for key in data?.entries.map(\.key) ?? [] where keys.isEmpty || keys.contains(key) {
      let letters = key.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" }
      let name = String(letters).uppercased()
      if name != key { io.warn("Warning: key \(key) transferred to \(name)") }
      let reference = JSONObject([
        ("key", .string(key)), ("name", .string(object.metadata.name)),
      ])
      add(name, ("valueFrom", JSONValue.object(JSONObject([(field, .object(reference))]))))
    }
  }

  // MARK: Containers

  func change(
    _ container: inout Container, of object: APIObject, _ io: inout KubectlIO
  ) -> String? {
    var list = container.carried["env"]?.arrayValue ?? []
    for variable in variables {
      let name = variable["name"]?.stringValue ?? ""
      let at = Self.place(of: name, in: list)
      if let at, !overwrites, list[at]["value"] != variable["value"] {
        let value = list[at]["value"]?.stringValue ?? ""
        return "'\(name)' already has a value (\(value)), and --overwrite is false"
      }
      if let at { list[at] = variable } else { list.append(variable) }
    }
    list.removeAll { removed.contains($0["name"]?.stringValue ?? "") }
    container.carried["env"] = list.isEmpty ? nil : .array(list)
    if isListing { tell(of: list, container, object, &io) }
    return nil
  }

  private func tell(
    of variables: [JSONValue], _ container: Container, _ object: APIObject, _ io: inout KubectlIO
  ) {
    io.print("# \(object.kind.kind) \(object.metadata.name), container \(container.name)")
    for variable in variables {
      let name = variable["name"]?.stringValue ?? ""
      if let source = variable["valueFrom"] {
        io.print("# \(name) from \(Self.words(of: source))")
      } else {
        io.print("\(name)=\(variable["value"]?.stringValue ?? "")")
      }
    }
  }

  private static func words(of source: JSONValue) -> String {
    func text(_ value: JSONValue?) -> String { value?.stringValue ?? "" }
    for (field, kind) in [("configMapKeyRef", "configmap"), ("secretKeyRef", "secret")] {
      guard let reference = source[field] else { continue }
      return "\(kind) \(text(reference["name"])), key \(text(reference["key"]))"
    }
    if let reference = source["fieldRef"] { return "field path " + text(reference["fieldPath"]) }
    guard let reference = source["resourceFieldRef"] else { return "invalid valueFrom" }
    let container = text(reference["containerName"])
    return "resource field " + (container.isEmpty ? "" : container + "/")
      + text(reference["resource"])
  }

  func reportNoMatchingContainer(in object: APIObject, _ io: inout KubectlIO) {
    io.warn(
      "Warning: \(object.kind.kind)/\(object.metadata.name) does not have any containers matching "
        + "\"\(targets.pattern)\"")
  }
}
