import APIServer
import Basics
import ContainerModel
import KubeAPI
import KubeRegistry

// A pod's own calls to the API. The response comes at once from a copy of the world, and a write
// that the copy accepts is then sent for real.
extension World {
  mutating func apiPage(for http: NetworkRequest, on master: String, cause: TraceID) -> Page {
    var page = Page()
    if let path = http.path, http.isSecure {
      do throws(APIStatus) { page = try apiPage(for: http, path, on: master, cause: cause) } catch {
        page = error.page
      }
    } else if http.path != nil {
      page = Page(status: 400, body: "Client sent an HTTP request to an HTTPS server.\n")
    }
    page.hasClusterCertificate = http.isSecure
    return page
  }

  private mutating func apiPage(
    for http: NetworkRequest, _ path: String, on master: String, cause: TraceID
  ) throws(APIStatus) -> Page {
    var (user, credentials) = (UserInfo.anonymousName, Credentials())
    if let token = http.bearerToken {
      guard let claims = TokenClaims(token: token, key: spec.seed) else { throw .unauthorized }
      (user, credentials) = (claims.user.name, Credentials(bearerToken: token))
    }
    guard var request = try resourceRequest(http, path) else {
      // For a subresource or a query, which are not simulated, the page says so.
      let isHealthCheck = (try? RequestURL(path))?.isHealthCheck == true
      guard isHealthCheck || path.split(separator: "/").count < 3,
        let server = apiServerProcess(on: master)
      else {
        return Page()
      }
      let access = AccessAttributes(
        verb: http.method.lowercased(), path: String(path.prefix { $0 != "?" }))
      if let refusal = apiServers[server.index].refusal(
        of: access, user: user, credentials: credentials, at: wallClock)
      {
        throw refusal
      }
      if path == "/api" {
        let address: JSONValue = .fields([
          "clientCIDR": "0.0.0.0/0",
          "serverAddress": "\(hosts[server.host].ip):\(Self.apiServerPort)",
        ])
        return Page(
          .fields([
            "kind": "APIVersions", "versions": ["v1"], "serverAddressByClientCIDRs": [address],
          ]))
      }
      return healthPage(of: server.id, at: path) ?? Page()
    }
    (request.user, request.credentials) = (user, credentials)
    let origin = RequestOrigin(client: user, master: master, isBalanced: false)
    request.options.origin = origin
    var copy = self
    guard case .response(var response, _) = copy.serveAlone(request, from: origin) else {
      throw APIStatus(
        code: 504, reason: .timeout,
        message: "Timeout: request did not complete within the allotted timeout")
    }
    if let refusal = response.refusal { throw refusal }
    if case .warned(_, let inner) = response { response = inner }
    // The ID is outside the user's range, so the response is dropped.
    if request.isMutating {
      sendExternal(request, id: 1 << 60 | events << 8, from: origin, cause: cause)
    }
    var objects: [APIObject] = []
    if case .object(let object) = response { objects = [object] }
    if case .list(let items, _, _) = response { objects = items }
    let kind = request.kind
    guard request.verb == .list else {
      return Page(objects.first?.json() ?? .fields(["kind": "Status", "status": "Success"]))
    }
    return Page(
      .fields([
        "kind": kind.kind + "List", "apiVersion": kind.apiVersion,
        "items": JSONValue.array(objects.map { $0.json() }),
      ]))
  }

  /// Nil for a path that names no resource, and for what is not simulated.
  private func resourceRequest(_ http: NetworkRequest, _ path: String) throws(APIStatus)
    -> APIRequest?
  {
    let segments = path.split(separator: "/").map(String.init)
    let length = segments.first == "api" ? 2 : 3
    guard segments.count > length, segments[0].hasPrefix("api"), !path.contains("?") else {
      return nil
    }
    var (rest, namespace) = (Array(segments[length...]), "")
    if rest.count > 2, rest[0] == "namespaces" { (namespace, rest) = (rest[1], Array(rest[2...])) }
    let kinds = ResourceRegistry(definitions: objects(.customResourceDefinition)).versions
    let version = segments[1..<length].joined(separator: "/")
    guard let kind = kinds.first(where: { $0.plural == rest[0] && $0.apiVersion == version }) else {
      throw .unknownResource
    }
    let name = rest.dropFirst().first ?? ""
    switch (http.method, rest.count) {
    case ("GET", 1...2):
      return APIRequest(name.isEmpty ? .list : .get, kind, namespace: namespace, name: name)
    case ("DELETE", 2): return APIRequest(.delete, kind, namespace: namespace, name: name)
    case ("POST", 1):
      guard let object = try? APIObject(json: JSONParser.parse(http.body)), object.kind == kind
      else {
        throw .badRequest("the body is not a \(kind.kind) in JSON")
      }
      var request = APIRequest(.create, kind, namespace: namespace, name: object.key.name)
      request.body = .object(object)
      return request
    default: return nil
    }
  }

}

extension Page {
  fileprivate init(_ json: JSONValue, status: Int = 200) {
    self.init(status: status, body: json.text(pretty: true) + "\n")
    type = "application/json"
  }
}

extension APIStatus {
  fileprivate var page: Page {
    let fields: JSONValue = .fields([
      "kind": "Status", "apiVersion": "v1", "metadata": JSONValue.fields([:]), "status": "Failure",
      "message": message, "reason": reason.rawValue, "code": Int64(code),
    ])
    return Page(fields, status: code)
  }
}
