import Basics
import KubeAPI

/// `kubectl auth can-i VERB TYPE`: whoever types here is an administrator, who can do all that the
/// server can.
struct AuthVerb: KubectlVerb {
  static var isReading: Bool { true }

  private let isQuiet: Bool
  private var warnings: [String] = []

  private static let verbs = [
    "*", "approve", "attest", "bind", "create", "delete", "deletecollection", "escalate", "get",
    "impersonate", "list", "patch", "sign", "update", "use", "watch",
  ]

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    guard arguments.words.first == "can-i" else {
      let word = arguments.words.first.map { " " + $0 } ?? ""
      throw KubectlProblem(
        message: "error: kubectl auth\(word) is not supported in this simulation; `kubectl auth "
          + "can-i VERB TYPE` is")
    }
    let words = arguments.words.dropFirst()
    guard words.count == 2, let verb = words.first, let type = words.last else {
      throw KubectlProblem(
        message: "error: you must specify two arguments: verb resource or verb "
          + "resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.")
    }
    isQuiet = arguments.isSet("quiet")
    let name = type.prefix { $0 != "/" }
    guard !name.isEmpty, name != "*" else { return }
    if let kind = arguments.context.registry.kind(commandLineName: String(name)) {
      if !kind.isNamespaced, !arguments.isSet("all-namespaces") {
        warnings.append("resource '\(kind.plural)' is not namespace scoped")
      }
    } else if !Unsimulated.isResource(String(name)), name != "users", name != "groups" {
      warnings.append("the server doesn't have a resource type '\(name)'")
    }
    if !Self.verbs.contains(verb) { warnings.append("verb '\(verb)' is not a known verb") }
  }

  mutating func begin(_ io: inout KubectlIO) {
    for warning in warnings { io.warn("Warning: " + warning + "\n") }
    io.send(APIRequest(.get, .namespace, name: "kube-system"))
  }

  mutating func receive(
    _ request: KubectlRequest, _ response: APIResponse, now: Timestamp, _ io: inout KubectlIO
  ) {
    // Any read tells whether there is a server to say so.
    if case .status(let status) = response, status.isTransport { return io.fail(status) }
    if !isQuiet { io.print("yes") }
  }
}
