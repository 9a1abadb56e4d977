import KubeAPI

/// The result of routing an HTTP request. The caller must authenticate the request before acting on
/// it.
public enum RESTRoute: Sendable {
  /// The request is malformed, names nothing that is served, or is redirected.
  case refusal(RESTResponse)
  /// A non-resource URL, which needs no request to an API server.
  case document(RESTDocument)
  case call(RESTCall)
}

/// Translates HTTP requests for a cluster that serves `registry`.
public struct RESTRouter: Sendable {
  private let kinds: [ResourceKind]
  private let serverAddress: String

  /// - Parameter serverAddress: the `host:port` that `/api` advertises.
  public init(registry: ResourceRegistry, serverAddress: String) {
    kinds = registry.versions + ResourceKind.metrics
    self.serverAddress = serverAddress
  }

  public func route(_ request: RESTRequest) -> RESTRoute {
    do throws(APIStatus) {
      guard request.body.count <= RESTRequest.bodyLimit else { throw .bodyTooLarge }
      let url: RequestURL = try RequestURL(request.target)
      if let path: ResourcePath = try ResourcePath(url.segments, kinds: kinds) {
        let call = try RESTCall(request, path, url)
        return call.proxy?.redirect(for: request.method).map(RESTRoute.refusal) ?? .call(call)
      }
      guard ["GET", "HEAD"].contains(request.method) else { throw .unsupportedMethod }
      return .document(
        RESTDocument(
          target: request.target, url: url, accepted: MediaType.list(request.header("accept")),
          discovery: Discovery(kinds: kinds, serverAddress: serverAddress)))
    } catch {
      return .refusal(RESTResponse(error))
    }
  }
}
