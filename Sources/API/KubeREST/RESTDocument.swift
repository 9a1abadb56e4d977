import KubeAPI

/// A GET of a non-resource URL: discovery, OpenAPI, the version or a health check.
public struct RESTDocument: Sendable {
  /// The path and query as the client sent them.
  let target: String
  let url: RequestURL
  let accepted: [MediaType]
  let discovery: Discovery

  /// The path that RBAC authorizes.
  public var path: String { "/" + url.segments.joined(separator: "/") }

  /// Whether only the API server knows the response.
  public var isHealthCheck: Bool { url.isHealthCheck }

  /// The request that has the API server authorize the path, and run any health checks.
  public var request: APIRequest {
    APIRequest(nonResourceURL: target.hasPrefix("/") ? target : path)
  }

  /// The response, given the API server's answer to `request`.
  public func response(_ answer: APIResponse, version: String = ServerVersion.gitVersion)
    -> RESTResponse
  {
    if isHealthCheck, case .status(let reply) = answer, reply.reason == .unknown {
      if reply.code == 404 { return RESTResponse(.unknownPage) }
      return RESTResponse(status: reply.code, type: MediaType.text, body: Array(reply.message.utf8))
    }
    if let refusal: APIStatus = answer.refusal { return RESTResponse(refusal) }
    return content(version: version)
  }

  /// The document itself, unless it is a health check.
  public func content(version: String = ServerVersion.gitVersion) -> RESTResponse {
    switch path {
    case "/":
      let fixed: [String] = [
        "/api", "/apis", "/healthz", "/livez", "/openapi/v2", "/openapi/v3", "/readyz", "/version",
      ]
      let paths: [String] = fixed + discovery.versions.map { "/" + $0.path }
      return RESTResponse(
        body: JSONValue.fields(["paths": paths.sorted()]).encoded(pretty: true, indent: 2))
    case "/version":
      return RESTResponse(body: ServerVersion.server(version).encoded(pretty: true, indent: 2))
    case "/metrics":
      return RESTResponse(
        APIStatus(code: 404, reason: .notFound, message: "Orrery does not simulate /metrics"))
    case "/api" where wantsAggregated, "/apis" where wantsAggregated:
      return RESTResponse(
        type: Discovery.aggregatedType, json: discovery.aggregated(isCore: path == "/api"))
    case "/openapi/v2":
      let document: JSONValue = OpenAPIDocument(.v2, discovery.kinds).json
      guard accepted.first?.name.hasSuffix("+protobuf") == true else {
        return RESTResponse(json: document)
      }
      return RESTResponse(type: SwaggerEncoder.mediaType, body: SwaggerEncoder.encode(document))
    case "/openapi/v3":
      let paths: [(String, JSONValue)] = discovery.versions.map {
        ($0.path, .fields(["serverRelativeURL": "/openapi/v3/" + $0.path]))
      }
      return RESTResponse(json: .fields(["paths": JSONValue.object(JSONObject(paths))]))
    default:
      if let version: GroupVersion = discovery.versions.first(where: {
        path == "/openapi/v3/" + $0.path
      }) {
        return RESTResponse(json: OpenAPIDocument(.v3, version.kinds).json)
      }
      return discovery.legacy(path).map { RESTResponse(json: $0) } ?? RESTResponse(.unknownResource)
    }
  }

  private var wantsAggregated: Bool {
    accepted.contains { $0.allowsJSON && $0["as"] == "APIGroupDiscoveryList" && $0["v"] == "v2" }
  }
}
