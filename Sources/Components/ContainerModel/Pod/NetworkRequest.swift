import Basics
import KubeAPI

/// A name lookup, a TCP connection or an HTTP request. Only the simulated world answers it.
public struct NetworkRequest: Sendable, Equatable {
  public var host: String
  /// Nil for a lookup alone, and 0 for a ping.
  public var port: Int32?
  /// Nil unless it is HTTP.
  public var path: String?
  public var method: String = "GET"
  /// By lower-case name.
  public var headers: StringMap = StringMap()
  /// Also what is sent in any other protocol.
  public var body: String = ""
  public var isSecure: Bool = false
  public var isUDP: Bool = false
  /// What a lookup asks for.
  public var recordType: DNSRecord.Kind = .a
  /// `host` stands for 127.0.0.1, which a pod shares with its node.
  public var isToNodeLoopback: Bool = false
  /// It comes from a command that the user has typed.
  public var isTyped: Bool = false
  /// Tells apart the connections that a client makes at one instant.
  public var attempt: UInt64 = 0
  /// Nil if `host` is an address.
  public var resolver: Resolver?

  /// The host as the client named it, which TLS sends.
  public var serverName: String = ""
  /// Set if this only reports something that the engine has answered, for the server's log.
  public var logLine: String?

  var version: String = "1.1"
  /// The proxies and redirects that it has been through.
  var hops: Int = 0
  /// The redirects that the kubelet has followed, which have a limit of their own.
  var probeRedirects: Int = 0
  /// The answers to the `upstream` requests that the server has made for this one.
  public var upstreamResponses: [NetworkResponse] = []

  public init(host: String, port: Int32? = nil, path: String? = nil) {
    (self.host, self.port, self.path) = (host, port, path)
  }

  /// `db:5432`, or the name alone for a lookup.
  public var destination: String { port ?? 0 == 0 ? host : authority }

  var scheme: String { isSecure ? "https" : "http" }
  var authority: String { port == (isSecure ? 443 : 80) ? host : "\(host):\(port ?? 0)" }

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
    self.isSecure = isSecure
  }

  /// Takes what a client writes to its connection, which may be an HTTP request.
  mutating func write(_ text: String) {
    let words = text.lines.first?.split(whereSeparator: \.isWhitespace) ?? []
    guard !isUDP, words.count == 3, words[2].hasPrefix("HTTP/1.") else { return body = text }
    (method, path, version) = (String(words[0]), String(words[1]), String(words[2].suffix(3)))
    for (name, value) in text.lines.dropFirst().compactMap({ $0.cut(at: ":") }) {
      headers[name.lowercased()] = value.split(whereSeparator: \.isWhitespace).joined(
        separator: " ")
    }
  }

  static func isAbsolute(_ location: String) -> Bool {
    location.hasPrefix("http://") || location.hasPrefix("https://")
  }

  /// A bare request for a `Location`, which may be relative to this one.
  func resolving(_ location: String) -> NetworkRequest? {
    if Self.isAbsolute(location) { return NetworkRequest(url: location) }
    if location.hasPrefix("//") { return NetworkRequest(url: "\(scheme):\(location)") }
    let own = (path ?? "/").prefix { $0 != "?" }
    let base: Substring =
      switch location.first {
      case "/": ""
      case "?": own
      default: own.lastIndex(of: "/").map { own[...$0] } ?? "/"
      }
    return NetworkRequest(url: "\(scheme)://\(authority)\(base)\(location)")
  }

  /// The request that follows a redirect; nil if the page is none, or one too many.
  func redirected(by page: Page) -> NetworkRequest? {
    guard let location = page.location, hops < Limits.hops else { return nil }
    var next = resolving(location)
    next?.headers = headers
    next?.headers["host"] = nil
    next?.hops = hops + 1
    return next
  }
}

public struct NetworkResponse: Sendable, Equatable {
  public enum Outcome: Sendable, Equatable {
    case unknownName, noNameServer, resolved, refused, timedOut
    case connected(Page)
  }

  public var outcome: Outcome
  /// The fully qualified name.
  public var name: String
  public var addresses: [String]
  /// The answer to a lookup.
  public var records: [DNSRecord] = []
  /// The names of those addresses that have their own.
  public var reverseNames: StringMap = StringMap()
  /// What CoreDNS's `log` plugin says about the queries.
  public var queryLog: [String] = []

  public init(_ outcome: Outcome, name: String, addresses: [String] = []) {
    self.outcome = outcome
    self.name = name
    self.addresses = addresses
  }

  var address: String { addresses.first ?? "" }

  /// What went wrong, in a few words; nil if nothing did.
  public var failure: String? {
    switch outcome {
    case .unknownName: "no such name"
    case .noNameServer: "no DNS server answers"
    case .refused: "connection refused"
    case .timedOut: "timed out"
    case .connected(let page) where page.status >= 400: page.title
    case .connected, .resolved: nil
    }
  }
}

/// A server's response.
public struct Page: Sendable, Equatable {
  /// Why there is no HTTP response, although the connection was accepted.
  public enum Mismatch: Sendable { case notTLS, notHTTP }

  public internal(set) var status: Int
  /// Nil if it is not simulated.
  var body: String?
  public var latency: Span = .zero
  public var mismatch: Mismatch?
  public var type: String = "text/html"
  public var location: String?
  var server: String?
  /// The cluster's CA signed the certificate, so a client needs `-k` or that CA.
  public var hasClusterCertificate: Bool = false
  /// It stands for a server on the internet, of which nothing is known.
  public var isOutside: Bool = false
  /// Set if the server is a proxy, and needs the answer to this request before it has a page.
  public var upstream: NetworkRequest? { passedOn.first }
  var passedOn: [NetworkRequest] = []

  public init(status: Int = 200, body: String? = nil) {
    self.status = status
    self.body = body
    if body == nil, status >= 400 { self.body = "<html><body><h1>\(title)</h1></body></html>\n" }
  }

  /// What an HTTP server sends back for bytes that are no request.
  static func badRequest(at time: Timestamp) -> Page {
    Page(body: Page(status: 400).message(at: time))
  }

  private static let reasons: [Int: String] = [
    200: "OK", 201: "Created", 301: "Moved Permanently", 302: "Found", 307: "Temporary Redirect",
    308: "Permanent Redirect", 400: "Bad Request",
    401: "Unauthorized", 403: "Forbidden",
    404: "Not Found", 405: "Not Allowed", 409: "Conflict", 412: "Precondition Failed",
    417: "Expectation Failed", 500: "Internal Server Error",
    502: "Bad Gateway", 503: "Service Unavailable", 504: "Gateway Timeout",
  ]

  package var title: String { "\(status) \(Self.reasons[status] ?? "")" }
  var statusLine: String { "HTTP/1.1 " + title }

  /// The status line and the headers.
  func head(at time: Timestamp) -> [String] {
    let fields = [
      ("Server", server), ("Date", time.formatted("%a, %d %b %Y %T GMT")), ("Content-Type", type),
      ("Location", location),
      ("Content-Length", body.map { String($0.byteCount) }),
    ]
    return [statusLine] + fields.compactMap { name, value in value.map { name + ": " + $0 } }
  }

  /// The whole response, for a real client.
  public func message(at time: Timestamp) -> String {
    var page = self
    if body == nil {
      (page.body, page.type) = (Shell.remarkLine("the content of this response"), "text/plain")
    }
    return (page.head(at: time) + ["Connection: close", "", page.body ?? ""]).joined(
      separator: "\r\n")
  }
}

extension ContainerOutput {
  /// `stdout` as it is sent, which may be binary.
  public var bytes: [UInt8] { stdout.losslessBytes }
}
