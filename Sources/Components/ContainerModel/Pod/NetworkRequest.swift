import Basics

/// A name lookup, a TCP connection or an HTTP request. Only the simulated world answers it.
public struct NetworkRequest: Sendable {
  public var host: String
  /// Nil for a lookup alone.
  public var port: Int32?
  /// Nil unless it is HTTP.
  public var path: String?
  public var hostHeader: String?
  var agent: String = "-"

  /// The name under which wget saves the download.
  var fileName: String { path?.last == "/" ? "index.html" : path?.baseName ?? "" }
}

extension NetworkRequest {
  init?(url: String) {
    let isSecure: Bool = url.hasPrefix("https://")
    let rest: Substring = url.trimmingPrefix(isSecure ? "https://" : "http://")
    let authority: Substring = rest.prefix { $0 != "/" && $0 != "?" }
    let address: String = authority.cut(at: "@")?.after ?? String(authority)
    let (host, port) = address.cut(at: ":") ?? (address, isSecure ? "443" : "80")
    guard let number: UInt16 = UInt16(port), !host.isEmpty else { return nil }
    self.init(
      host: host, port: Int32(number), path: "/" + rest[authority.endIndex...].drop { $0 == "/" })
  }
}

public struct NetworkResponse: Sendable {
  public enum Outcome: Sendable, Equatable {
    case unknownName, noNameServer, resolved, refused, timedOut
    case connected(Page)
  }

  public var outcome: Outcome
  /// The fully qualified name.
  public var name: String
  public var addresses: [String]

  public init(_ outcome: Outcome, name: String, addresses: [String] = []) {
    self.outcome = outcome
    self.name = name
    self.addresses = addresses
  }

  var address: String { addresses.first ?? "" }
}

/// A server's response.
public struct Page: Sendable, Equatable {
  var status: Int
  /// Nil if it is not simulated.
  var body: String?
  var latency: Span = .zero

  public init(status: Int = 200, body: String? = nil) {
    self.status = status
    self.body = body
    if body == nil, status >= 400 { self.body = "<html><body><h1>\(title)</h1></body></html>\n" }
  }

  private static let reasons: [Int: String] = [
    200: "OK", 403: "Forbidden", 404: "Not Found", 500: "Internal Server Error",
    502: "Bad Gateway", 503: "Service Unavailable", 504: "Gateway Timeout",
  ]

  private var title: String { "\(status) \(Self.reasons[status] ?? "")" }
  var statusLine: String { "HTTP/1.1 " + title }
}

/// kubeadm's defaults.
public enum ClusterDNS {
  public static let domain: String = "cluster.local"
  static let address: String = "10.96.0.10"

  public static func searchDomains(in namespace: String) -> [String] {
    ["\(namespace).svc.\(domain)", "svc.\(domain)", domain]
  }
}
