import KubeAPI
import KubeREST
import Manifests

/// `kubectl get --raw PATH`, and the same flag of `create`, `replace` and `delete`: one HTTP request.
struct RawVerb: KubectlVerb {
  private static let methods: [String: String] = [
    "get": "GET", "create": "POST", "replace": "PUT", "delete": "DELETE",
  ]

  let isReading: Bool
  private let route: RESTRoute

  /// Nil for a command without `--raw PATH`.
  init?(_ arguments: KubectlArguments) throws(KubectlProblem) {
    guard let method: String = Self.methods[arguments.command],
      let path: String = arguments.nonEmpty("raw")
    else { return nil }
    guard arguments.words.isEmpty,
      ["output", "selector", "watch", "dry-run"].allSatisfy({ arguments[$0] == nil })
    else {
      throw KubectlProblem(
        message: "error: --raw takes no arguments, --output, --selector, --watch or --dry-run")
    }
    guard path.hasPrefix("/") else {
      throw KubectlProblem(message: "error: --raw must be a valid URL path, such as /api/v1/pods")
    }
    let files: [String] = arguments.all("filename")
    guard files.count == 1 || files.isEmpty && ["GET", "DELETE"].contains(method) else {
      throw KubectlProblem(message: "error: --raw can only use a single local file or stdin")
    }
    var request: RESTRequest = RESTRequest(
      method: method, target: path, headers: [RESTHeader("User-Agent", "kubectl")])
    if let file: String = files.first {
      do { request.body = try arguments.context.files.bytes(at: file) } catch {
        throw KubectlProblem(message: "error: " + error.message)
      }
    }
    route = RESTRouter(
      registry: arguments.context.registry, serverAddress: ControlPlaneEndpoint.ip + ":6443"
    ).route(request)
    guard case .call(let call) = route else {
      isReading = true
      return
    }
    isReading = !call.request.isMutating
    if call.request.verb == .watch {
      throw KubectlProblem(message: "error: --raw does not simulate watches; use get --watch")
    }
  }

  mutating func begin(_ io: inout KubectlIO) {
    switch route {
    case .call(let call): io.send(call.request)
    case .document(let document): io.send(document.request)
    // Even a refusal needs a server that answers.
    case .refusal: io.send(APIRequest(nonResourceURL: "/version"))
    }
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if case .status(let status) = response {
      if status.isTransport || status.reason == .unauthorized { return io.fail(status) }
    }
    let answer: RESTResponse =
      switch route {
      case .refusal(let refusal): refusal
      case .document(let document):
        document.response(response, version: io.versions.server)
      case .call(let call): call.response(response, now: io.now)
      }
    let text: String = String(decoding: answer.body, as: UTF8.self)
    guard answer.status >= 300 else { return io.write(text) }
    let body: String = text.hasSuffix("\n") ? String(text.dropLast()) : text
    let message: String =
      "an error on the server (\(body.json.text())) has prevented the request from succeeding"
    io.fail(
      answer.failure ?? APIStatus(code: answer.status, reason: .internalError, message: message))
  }
}
