import FileAccess
import GatewayCore
import Platform
import Session

/// How the teacher has asked for a class to be reached. What is left out stays as it was last time.
public struct ClassAccess {
  private let listen: String?
  private let url: String?
  private let https: Bool?
  private let certificate: Register.CertificateFiles?

  private static let usualPort: Int = 8080

  /// - Parameter url: empty to forget the earlier one.
  public init(listen: String?, url: String?, https: Bool?, certificate: String?, key: String?) {
    (self.listen, self.url, self.https) = (listen, url, https)
    self.certificate = certificate.map { Register.CertificateFiles(chain: $0, key: key ?? "") }
  }

  /// - Parameter folder: where the certificate that Orrery makes is kept.
  package func address(after earlier: Register?, in folder: PrivateFolder) throws -> ClassAddress {
    let servesHTTPS = certificate != nil || https ?? (earlier?.servesHTTPS == true)
    var address = try ClassAddress(listen: listen ?? Self.loopback(of: earlier))
    let link = url ?? earlier.flatMap { Self.url(of: $0, at: address.listen, https: servesHTTPS) }
    if let link, !link.isEmpty { try address.setURL(link) }
    let host = address.host
    if servesHTTPS { try address.serveHTTPS { try tls(after: earlier, for: host, in: folder) } }
    guard let earlier else { return address }
    if address.isSecure, !earlier.isSecure {
      address.notices.append("The class has moved to HTTPS, so learners need the new link")
    }
    if earlier.isSecure, !address.isSecure {
      address.notices.append(
        "The class has left HTTPS. Learners need the new link, and `release SEAT` to get their seats"
      )
    }
    if listen == nil, let host = earlier.host, Self.isNetwork(host) {
      address.closedHost = host
    }
    return address
  }

  private func tls(after earlier: Register?, for host: String, in folder: PrivateFolder) throws
    -> ClassTLS
  {
    if let certificate { return try ClassTLS(certificate, for: host) }
    guard https == nil, let kept = earlier?.certificate else {
      return try ClassTLS(keptIn: folder, for: host)
    }
    do { return try ClassTLS(kept, for: host) } catch let problem as FileProblem {
      throw ClassProblem("\(problem); give the class another --certificate, or --https")
    }
  }

  private static func isNetwork(_ host: String) -> Bool {
    (try? ListenAddress(parsing: host + ":0", example: ""))?.isLoopback != true
  }

  /// Only `--listen` opens a class to the network.
  private static func loopback(of earlier: Register?) -> String {
    let host = earlier?.host.flatMap { isNetwork($0) ? nil : $0 }
    return "\(host ?? ""):\(earlier?.port ?? usualPort)"
  }

  /// The earlier `--url`, unless it names a port that the class has left.
  private static func url(of earlier: Register, at listen: ListenAddress, https: Bool) -> String? {
    guard var url = earlier.url.flatMap({ URLComponents(string: $0) }) else { return nil }
    guard url.port != earlier.port || listen.port == earlier.port else { return nil }
    if https, url.scheme == "http" {
      url.scheme = "https"
      url.port = url.port ?? 80
    }
    return url.string
  }
}
