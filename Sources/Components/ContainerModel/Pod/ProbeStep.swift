import KubeAPI

/// What the kubelet does with the response to a network probe (`pkg/probe/http`).
enum ProbeStep {
  case follows(NetworkRequest)
  case ends(ProbeResult)

  private static let mostRequests: Int = 10

  init(after page: Page, for request: NetworkRequest) {
    if let mismatch = page.mismatch {
      let problem = mismatch == .notTLS ? "http: server gave HTTP response to HTTPS client" : "EOF"
      self = .ends(.failure(request.kubeletError(problem)))
      return
    }
    // A redirect may change the port and the scheme, but not the host.
    guard let location = page.location, var next = request.resolving(location),
      next.host == request.host
    else {
      self = .ends(Self.result(of: page))
      return
    }
    next.probeRedirects = request.probeRedirects + 1
    guard next.probeRedirects < Self.mostRequests else {
      self = .ends(.failure("Get \"\(location)\": stopped after \(Self.mostRequests) redirects"))
      return
    }
    next.resolver = request.resolver
    next.headers = request.headers
    if NetworkRequest.isAbsolute(location) { next.headers["host"] = next.authority }
    self = .follows(next)
  }

  private static func result(of page: Page) -> ProbeResult {
    switch page.status {
    case 200..<300: .success
    case 300..<400: .warning("Probe terminated redirects, Response body: " + (page.body ?? ""))
    default: .failure("HTTP probe failed with statuscode: \(page.status)")
    }
  }
}

extension NetworkRequest {
  var isToLoopback: Bool { [Socket.loopbackAddress, "localhost", "::1"].contains(host) }

  /// The kubelet makes a probe's call, so localhost is the node.
  func sent(fromNode address: String) -> NetworkRequest {
    guard isToLoopback else { return self }
    var request = self
    request.host = address
    request.isToNodeLoopback = true
    return request
  }

  /// A problem with this request, as the kubelet reports it.
  func kubeletError(_ problem: String) -> String {
    guard let path else { return problem }
    let address = probeRedirects == 0 ? "\(host):\(port ?? 0)" : authority
    return "Get \"\(scheme)://\(address)\(path)\": \(problem)"
  }
}
