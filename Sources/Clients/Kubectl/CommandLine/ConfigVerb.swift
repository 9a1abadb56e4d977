import Basics
import KubeAPI
import Manifests

/// `kubectl config`: shows or changes the current context and its namespace. It sends no requests.
struct ConfigVerb: KubectlVerb {
  static var isReading: Bool { true }

  /// The context after the command.
  private(set) var context: KubectlContext
  private var text = ""

  static func parse(_ arguments: KubectlArguments) throws(KubectlProblem) -> any KubectlVerb {
    guard arguments.words.isEmpty else { return try ConfigVerb(arguments) }
    return HelpVerb(
      below: "config", "Modify kubeconfig files",
      [
        "current-context", "get-contexts", "set-context --current --namespace=NAME", "use-context",
        "view",
      ])
  }

  private init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    context = arguments.context
    let words = Array(arguments.words.dropFirst())
    switch arguments.words.first {
    case nil: throw .unknown([], below: "config")
    case "current-context":
      guard let name = file["current-context"]?.stringValue else {
        throw KubectlProblem(message: "error: current-context is not set")
      }
      text = name + "\n"
    case "get-contexts": text = try contexts(words, arguments)
    case "set-context": try set(words, arguments)
    case "use-context", "use":
      guard words.count == 1 else { throw .unexpected(words, "config use-context") }
      guard words[0] == KubectlContext.name else {
        throw KubectlProblem(message: "error: no context exists with the name: \"\(words[0])\"")
      }
      text = "Switched to context \"\(words[0])\".\n"
    case "view": text = try view(arguments)
    default: throw .unknown(arguments.words, below: "config")
    }
  }

  private func contexts(
    _ names: [String], _ arguments: KubectlArguments
  ) throws(KubectlProblem) -> String {
    if let other = names.first(where: { $0 != KubectlContext.name }) {
      throw KubectlProblem(message: "error: context \(other) not found")
    }
    switch arguments.nonEmpty("output") {
    case nil: break
    case "name": return KubectlContext.name + "\n"
    case let other?:
      throw KubectlProblem(
        message: "error: --output \(other) is not available in kubectl config get-contexts; "
          + "resetting to default output format")
    }
    let header = ["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"]
    let row = [
      "*", KubectlContext.name, KubectlContext.cluster, KubectlContext.user, context.namespace,
    ]
    return TabText.table(arguments.isSet("no-headers") ? [row] : [header, row])
  }

  private mutating func set(
    _ names: [String], _ arguments: KubectlArguments
  ) throws(KubectlProblem) {
    guard names.count < 2 else { throw .unexpected(names, "config set-context") }
    let isCurrent = arguments.isSet("current")
    guard isCurrent || names.first?.isEmpty == false else {
      throw KubectlProblem(
        message: "error: you must specify a non-empty context name or --current")
    }
    guard !isCurrent || names.isEmpty else {
      throw KubectlProblem(
        message: "error: you cannot specify both a context name and --current")
    }
    guard isCurrent || names == [KubectlContext.name] else {
      throw KubectlProblem(
        message: "error: there is one context in this simulation, \(KubectlContext.name); `kubectl "
          + "config set-context --current --namespace=NAME` changes its namespace")
    }
    // An empty value clears the namespace.
    if let namespace = arguments["namespace"] { context.namespace = namespace }
    text = "Context \"\(KubectlContext.name)\" modified.\n"
  }

  // MARK: The file

  private func view(_ arguments: KubectlArguments) throws(KubectlProblem) -> String {
    switch arguments.nonEmpty("output") {
    case nil, "yaml": return file.yaml
    case "json": return file.text(pretty: true) + "\n"
    case let text?:
      guard let template = try OutputTemplate(text, template: nil, files: context.files) else {
        throw KubectlProblem(
          message: "error: unable to match a printer suitable for the output format \"\(text)\", "
            + "allowed formats are: json,jsonpath,yaml")
      }
      let (filled, problem) = template.filled(with: file)
      if let problem { throw KubectlProblem(message: problem) }
      return filled
    }
  }

  private var file: JSONValue {
    if let kubeconfig = context.kubeconfig { return kubeconfig }
    func object(_ fields: (String, JSONValue)...) -> JSONValue { .object(JSONObject(fields)) }
    let place =
      context.namespace.isEmpty ? [] : [("namespace", JSONValue.string(context.namespace))]
    let omitted = JSONValue.string("DATA+OMITTED")
    return object(
      ("apiVersion", .string("v1")),
      (
        "clusters",
        .array([
          object(
            (
              "cluster",
              object(
                ("certificate-authority-data", omitted),
                ("server", .string(ControlPlaneEndpoint.url)))
            ), ("name", .string(KubectlContext.cluster)))
        ])
      ),
      (
        "contexts",
        .array([
          object(
            (
              "context",
              .object(
                JSONObject(
                  [("cluster", .string(KubectlContext.cluster))] + place + [
                    ("user", .string(KubectlContext.user))
                  ]))
            ), ("name", .string(KubectlContext.name)))
        ])
      ), ("current-context", .string(KubectlContext.name)), ("kind", .string("Config")),
      (
        "users",
        .array([
          object(
            ("name", .string(KubectlContext.user)),
            ("user", object(("client-certificate-data", omitted), ("client-key-data", omitted))))
        ])
      ))
  }

  mutating func begin(_ io: inout KubectlIO) { io.write(text) }

  mutating func receive(
    _ request: KubectlRequest, _ response: APIResponse, now: Timestamp, _ io: inout KubectlIO
  ) {}
}
