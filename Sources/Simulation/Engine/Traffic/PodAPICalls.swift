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
      do throws(APIStatus) {
        page = try apiPage(for: http, path, on: master, cause: cause)
      } catch {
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
    let caller = try caller(of: http)
    guard var request = try resourceRequest(http, path) else {
      return try nonResourcePage(for: http, path, from: caller, on: master)
    }
    let origin = RequestOrigin(client: caller.user, master: master, isBalanced: false)
    request.user = caller.user
    request.credentials = caller.credentials
    request.options.origin = origin
    let objects = try objectsFromCopy(answering: request, from: origin)
    if request.isMutating {
      // The ID is outside the user's range, so the response is dropped.
      let firstID: UInt64 = 1 << 60
      sendExternal(request, id: firstID | events << 8, from: origin, cause: cause)
    }
    guard request.verb == .list else {
      return Page(objects.first?.json() ?? .fields(["kind": "Status", "status": "Success"]))
    }
    return Page(
      .fields([
        "kind": request.kind.kind + "List", "apiVersion": request.kind.apiVersion,
        "items": JSONValue.array(objects.map { $0.json() }),
      ]))
  }

  private func caller(of http: NetworkRequest) throws(APIStatus) -> Caller {
    guard let token = http.bearerToken else {
      return Caller(user: UserInfo.anonymousName, credentials: Credentials())
    }
    guard let claims = TokenClaims(token: token, key: spec.seed) else { throw .unauthorized }
    return Caller(user: claims.user.name, credentials: Credentials(bearerToken: token))
  }

  /// For a subresource or a query, which are not simulated, the page says so.
  private func nonResourcePage(
    for http: NetworkRequest, _ path: String, from caller: Caller, on master: String
  ) throws(APIStatus) -> Page {
    let isHealthCheck = (try? RequestURL(path))?.isHealthCheck == true
    let isAboveResources = path.split(separator: "/").count <= ResourcePath.coreRootLength
    guard isHealthCheck || isAboveResources else { return Page() }
    guard let server = apiServerProcess(on: master) else { return Page() }
    let pathWithoutQuery = String(path.prefix { $0 != "?" })
    let access = AccessAttributes(verb: http.method.lowercased(), path: pathWithoutQuery)
    let refusal = apiServers[server.index].refusal(
      of: access, user: caller.user, credentials: caller.credentials, at: wallClock)
    if let refusal { throw refusal }
    guard path == "/api" else { return healthPage(of: server.id, at: path) ?? Page() }
    let address: JSONValue = .fields([
      "clientCIDR": "0.0.0.0/0",
      "serverAddress": "\(hosts[server.host].ip):\(Self.apiServerPort)",
    ])
    return Page(
      .fields([
        "kind": "APIVersions", "versions": ["v1"], "serverAddressByClientCIDRs": [address],
      ]))
  }

  private func objectsFromCopy(answering request: APIRequest, from origin: RequestOrigin)
    throws(APIStatus) -> [APIObject]
  {
    var copy = self
    guard case .response(var response, _) = copy.serveAlone(request, from: origin) else {
      throw APIStatus(
        code: 504, reason: .timeout,
        message: "Timeout: request did not complete within the allotted timeout")
    }
    if let refusal = response.refusal { throw refusal }
    if case .warned(_, let inner) = response { response = inner }
    switch response {
    case .object(let object): return [object]
    case .list(let items, _, _): return items
    default: return []
    }
  }

  /// Nil for a path that names no resource, and for what is not simulated.
  private func resourceRequest(_ http: NetworkRequest, _ text: String) throws(APIStatus)
    -> APIRequest?
  {
    guard let path = ResourcePath(text) else { return nil }
    let kinds = ResourceRegistry(definitions: objects(.customResourceDefinition)).versions
    guard let kind = kinds.first(where: path.isAbout) else { throw .unknownResource }
    guard !path.hasSubresource else { return nil }
    switch (http.method, path.name) {
    case ("GET", nil): return APIRequest(.list, kind, namespace: path.namespace, name: "")
    case ("GET", let name?): return APIRequest(.get, kind, namespace: path.namespace, name: name)
    case ("DELETE", let name?):
      return APIRequest(.delete, kind, namespace: path.namespace, name: name)
    case ("POST", nil):
      let object = try? APIObject(json: JSONParser.parse(http.body))
      guard let object, object.kind == kind else {
        throw .badRequest("the body is not a \(kind.kind) in JSON")
      }
      var request = APIRequest(.create, kind, namespace: path.namespace, name: object.key.name)
      request.body = .object(object)
      return request
    default: return nil
    }
  }
}

private struct Caller {
  let user: String
  let credentials: Credentials
}

/// A path such as `/apis/apps/v1/namespaces/default/deployments/web`.
private struct ResourcePath {
  private let apiVersion: String
  private let plural: String
  let namespace: String
  let name: String?
  let hasSubresource: Bool

  /// The segments of `/api/v1`, and of `/apis/apps/v1`.
  static let coreRootLength: Int = 2
  private static let groupRootLength: Int = 3

  /// Nil if the path names no resource, or has a query.
  init?(_ path: String) {
    let segments = path.split(separator: "/").map(String.init)
    let rootLength = segments.first == "api" ? Self.coreRootLength : Self.groupRootLength
    guard segments.count > rootLength, segments[0].hasPrefix("api") else { return nil }
    guard !path.contains("?") else { return nil }
    apiVersion = segments[1..<rootLength].joined(separator: "/")
    var rest = Array(segments[rootLength...])
    let isInNamespace = rest.count > 2 && rest[0] == "namespaces"
    namespace = isInNamespace ? rest[1] : ""
    if isInNamespace { rest.removeFirst(2) }
    plural = rest[0]
    name = rest.dropFirst().first
    hasSubresource = rest.count > 2
  }

  func isAbout(_ kind: ResourceKind) -> Bool {
    kind.plural == plural && kind.apiVersion == apiVersion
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
