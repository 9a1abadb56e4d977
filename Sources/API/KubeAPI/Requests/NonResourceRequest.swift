// A request for a path that names no resource travels as a read of a ComponentStatus, which is not
// stored either. No object's name has a slash, so the two cannot be confused.
extension APIRequest {
  /// A GET of a path such as `/version` or `/readyz?verbose`. The response is a status, whose
  /// message is the body of a health check.
  public init(nonResourceURL url: String) {
    precondition(url.hasPrefix("/"), "not a path: \(url)")
    self.init(.get, .componentStatus, name: url)
  }

  /// The path with its query; nil in a request for a resource.
  public var nonResourceURL: String? {
    !kind.isEssential && kind == .componentStatus && name.hasPrefix("/") ? name : nil
  }

  /// Nil unless this asks one of the health endpoints.
  package var healthURL: RequestURL? {
    guard let target = nonResourceURL, let url = try? RequestURL(target) else { return nil }
    return url.isHealthCheck ? url : nil
  }
}

extension RequestURL {
  /// Whether this is `/healthz`, `/livez` or `/readyz`, or a single check under them.
  package var isHealthCheck: Bool { ["healthz", "livez", "readyz"].contains(segments.first ?? "") }
}
