import KubeAPI

/// A GET of a non-resource URL: discovery, OpenAPI, the version or a health check.
public struct RESTDocument: Sendable {
  let url: RequestURL
  let accepted: [MediaType]
  let discovery: Discovery

  /// The path that RBAC authorizes.
  public var path: String { "/" + url.segments.joined(separator: "/") }

  /// Whether the response depends on the API server reaching etcd.
  public var needsEtcd: Bool { HealthChecks(url)?.needsEtcd ?? false }

  public func response(isEtcdHealthy: Bool, version: String = ServerVersion.gitVersion)
    -> RESTResponse
  {
    if let checks: HealthChecks = HealthChecks(url) {
      return checks.response(isEtcdHealthy: isEtcdHealthy)
    }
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
