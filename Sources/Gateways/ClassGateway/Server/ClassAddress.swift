import GatewayCore
import NIOCore
import Platform
import Session

/// Where a class listens, and the names by which browsers may reach it.
public struct ClassAddress: Sendable {
  public internal(set) var listen: ListenAddress
  /// The address that learners open, if it is not the one that is listened on.
  private var url: (origin: String, host: String, path: String)?

  /// Nil unless the class serves HTTPS itself.
  private(set) var tls: ClassTLS?
  /// What the teacher must know before the learners join.
  var notices: [String] = []
  /// The host on the network that a resumed class no longer listens on.
  var closedHost: String?

  init(listen: String) throws {
    do {
      self.listen = try ListenAddress(parsing: listen, example: "0.0.0.0:8080")
    } catch {
      throw ClassProblem("--listen \(error)")
    }
  }

  mutating func setURL(_ text: String) throws {
    guard text.utf8.count <= 200,
      let url = URLComponents(string: text, encodingInvalidCharacters: false),
      let scheme = url.scheme, let usualPort = ["http": 80, "https": 443][scheme],
      let host = url.encodedHost?.lowercased(), !host.isEmpty,
      [url.user, url.query, url.fragment].allSatisfy({ $0 == nil }),
      url.path.wholeMatch(of: /[\w.~\/-]*/) != nil
    else {
      throw ClassProblem("--url \(text): expected an address such as https://class.example.org")
    }
    let port = url.port.flatMap { $0 == usualPort ? nil : ":\($0)" } ?? ""
    self.url = (
      scheme + "://" + host + port, host, url.path.hasSuffix("/") ? url.path : url.path + "/"
    )
  }

  mutating func serveHTTPS(with certificate: () throws -> ClassTLS) throws {
    if let url, !url.origin.hasPrefix("https:") {
      throw ClassProblem("--url \(url.origin): expected https, since the class serves HTTPS")
    }
    tls = try certificate()
    if let warning = tls?.warning { notices.append(warning) }
  }

  /// Notes what `--resume` restores.
  func save(in register: inout Register) {
    if register.isSecure, !isSecure { register.returnsToHTTP = (register.returnsToHTTP ?? 0) + 1 }
    register.port = listen.port
    register.host = closedHost ?? listen.hostText
    register.url = url.map { $0.origin + $0.path }
    register.servesHTTPS = tls == nil ? nil : true
    register.certificate = tls?.ownFiles
  }

  var isSecure: Bool { tls != nil || url?.origin.hasPrefix("https") == true }
  private var scheme: String { tls == nil ? "http" : "https" }
  /// Whether nobody on the network can read or take a learner's work.
  var isFitForExam: Bool { isSecure || isLocal }
  static let examAdvice: String =
    "an exam on the network needs HTTPS: resume the class with --https, or behind a proxy"

  /// Whether only this machine can join.
  var isLocal: Bool { listen.isLoopback && url == nil }

  /// Nil if the room can join.
  var localAdvice: String? {
    if let closedHost {
      return "Only this machine can join. For the room, add --listen \(closedHost):\(listen.port)"
    }
    return isLocal
      ? "Only this machine can join. For the room, start with --listen 0.0.0.0:8080" : nil
  }

  var certificateAdvice: String? {
    tls?.fingerprint.map { "Browsers warn once. The certificate's SHA-256 begins \($0)" }
  }

  /// The join page.
  var page: String { url.map { $0.origin + $0.path } ?? "\(scheme)://\(host):\(listen.port)/" }

  /// The host in that link.
  var host: String {
    let isEverywhere = ["0.0.0.0", "::"].contains(listen.host)
    return url?.host ?? (isEverywhere ? Self.ownAddress : listen.hostText)
  }

  /// This machine's address on the network; those of containers' and VMs' bridges come last.
  private static var ownAddress: String {
    let devices = ((try? System.enumerateDevices()) ?? []).filter {
      $0.address?.protocol == .inet && $0.address?.ipAddress?.hasPrefix("127.") == false
    }
    let real = devices.first { $0.name.hasPrefix("e") || $0.name.hasPrefix("w") }
    return (real ?? devices.first)?.address?.ipAddress ?? "127.0.0.1"
  }

  /// The browser's address. A proxy appends it to `X-Forwarded-For`; where there may be no proxy, that
  /// header is the browser's own word.
  func client(at peer: String, forwardedFor: [String]) -> String {
    guard tls == nil else { return peer }
    let isProxied = isSecure || url != nil && (peer.hasPrefix("127.") || peer == "::1")
    let last = forwardedFor.last?.split { $0 == "," || $0 == " " }.last
    return isProxied ? last.map(String.init) ?? peer : peer
  }

  /// Any other name could be one that an attacker has pointed at this machine.
  func admits(host header: String) -> Bool {
    guard let match = header.lowercased().wholeMatch(of: /(\[[0-9a-f:.]+\]|[^:]+)(:[0-9]+)?/) else {
      return false
    }
    let (name, own) = (String(match.1), ProcessInfo.processInfo.hostName.lowercased())
    return [url?.host, "localhost", own, own + ".local"].contains(name) || name.hasPrefix("[")
      || (try? SocketAddress(ipAddress: name, port: 0)) != nil
  }

  func admits(origin: String?, host: String) -> Bool {
    // Behind a proxy with HTTPS, only this machine may come in without it.
    let mayBeDirect = tls != nil || !isSecure || listen.isLoopback
    let direct = scheme + "://" + host.lowercased()
    return origin != nil && (origin == url?.origin || mayBeDirect && origin == direct)
  }
}
