import Basics
import Platform
import KubeAPI

/// `kubectl get --raw PATH`: the JSON at a path of the API.
struct RawVerb: KubectlVerb {
  static var isReading: Bool { true }

  private enum Endpoint {
    case resource(APIRequest)
    /// Served by any API server that is reachable.
    case document(JSONValue)
    /// Healthy if the API server can read from etcd.
    case health
  }

  private let endpoint: Endpoint

  static func parseGet(_ arguments: KubectlArguments) throws(KubectlProblem) -> any KubectlVerb {
    guard let path: String = arguments.nonEmpty("raw") else { return try GetVerb(arguments) }
    guard arguments.words.isEmpty,
      ["output", "selector", "watch"].allSatisfy({ arguments[$0] == nil })
    else {
      throw KubectlProblem(
        message: "error: --raw takes no arguments, --output, --selector or --watch")
    }
    guard path.hasPrefix("/"), let url: URLComponents = URLComponents(string: path) else {
      throw KubectlProblem(message: "error: --raw must be a valid URL path, such as /api/v1/pods")
    }
    return RawVerb(endpoint: try endpoint(at: url, kinds: arguments.context.registry.versions))
  }

  private static func endpoint(at url: URLComponents, kinds: [ResourceKind]) throws(KubectlProblem)
    -> Endpoint
  {
    let parts: [String] = url.path.split(separator: "/").map(String.init)
    switch parts.first {
    case "healthz", "livez", "readyz":
      guard parts.count == 1, url.query == nil else {
        throw unsimulated("the list of health checks")
      }
      return .health
    case "metrics", "openapi", nil: throw unsimulated(url.path)
    case "version" where parts.count == 1: return .document(VersionVerb.serverInfo)
    case "api", "apis": break
    default: throw notFound
    }
    if let document: JSONValue = DiscoveryDocument.at(parts, kinds: kinds) {
      return .document(document)
    }
    let length: Int = parts[0] == "api" ? 2 : 3
    let apiVersion: String = parts.prefix(length).dropFirst().joined(separator: "/")
    var rest: [String] = Array(parts.dropFirst(length))
    var namespace: String = ""
    if rest.count > 2, rest[0] == "namespaces", rest[2] != "status" {
      namespace = rest[1]
      rest.removeFirst(2)
    }
    guard
      let kind: ResourceKind = kinds.first(where: {
        $0.apiVersion == apiVersion && $0.plural == rest.first
      }),
      namespace.isEmpty ? !kind.isNamespaced || rest.count == 1 : kind.isNamespaced, rest.count <= 3
    else { throw notFound }
    var request: APIRequest = APIRequest(
      rest.count > 1 ? .get : .list, kind, namespace: namespace, name: rest.dropFirst().first ?? "")
    if rest.count == 3 {
      guard rest[2] == "status" else { throw unsimulated("the subresource " + rest[2]) }
      request.subresource = .status
    }
    for item in url.queryItems ?? [] { try set(item, in: &request.options) }
    return .resource(request)
  }

  private static func set(_ item: URLQueryItem, in options: inout APIRequest.Options)
    throws(KubectlProblem)
  {
    let value: String = item.value ?? ""
    switch item.name {
    case "continue": options.continueToken = value
    case "limit", "resourceVersion":
      guard let number: Int = Int(value), number >= 0 else {
        throw KubectlProblem(message: "error: \(item.name) must be a non-negative integer")
      }
      if item.name == "limit" {
        options.limit = min(number, Int(Int32.max))
      } else {
        options.resourceVersion = Int64(number)
      }
    case "labelSelector", "fieldSelector":
      do throws(SelectorProblem) {
        if item.name == "labelSelector" {
          options.labelSelector = try LabelSelector(text: value)
        } else {
          options.fieldSelector = try FieldSelector(text: value)
        }
      } catch {
        throw KubectlProblem(message: KubectlIO.text(.badRequest(error.message)))
      }
    default: throw unsimulated("the parameter " + item.name)
    }
  }

  private static let notFound: KubectlProblem = KubectlProblem(
    message: "Error from server (NotFound): the server could not find the requested resource")

  private static func unsimulated(_ what: String) -> KubectlProblem {
    KubectlProblem(message: "error: --raw does not simulate \(what)")
  }

  mutating func begin(_ io: inout KubectlIO) {
    if case .resource(let request) = endpoint { return io.send(request) }
    // The simulated server routes only resources, so a small read stands in for the other paths.
    io.send(APIRequest(.get, .namespace, name: "kube-system"))
  }

  mutating func receive(
    _ request: KubectlRequest, _ response: APIResponse, now: Timestamp, _ io: inout KubectlIO
  ) {
    if case .status(let status) = response, status.isTransport { return io.fail(status) }
    switch (endpoint, response) {
    case (.document(let document), _): io.print(document.text())
    case (_, .status(let status)): io.fail(status)
    case (.health, _): io.write("ok")
    case (_, .object(let object)): io.print(object.json().text())
    case (_, .list(let objects, let version, let token)):
      let kind: ResourceKind = request.request.kind
      var metadata: [(String, JSONValue)] = [("resourceVersion", .string(String(version)))]
      if !token.isEmpty { metadata.append(("continue", .string(token))) }
      let fields: [(String, JSONValue)] = [
        ("kind", .string(kind.kind + "List")), ("apiVersion", .string(kind.apiVersion)),
        ("metadata", .object(JSONObject(metadata))), ("items", .array(objects.map { $0.json() })),
      ]
      io.print(JSONValue.object(JSONObject(fields)).text())
    default: io.fail("error: unexpected response")
    }
  }
}
