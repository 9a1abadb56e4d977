import Basics
import HTTPTypes
import KubeAPI

/// Who sent an HTTP request.
struct Caller: Sendable {
  /// What a connection's TLS handshake established.
  enum Peer: Sendable {
    case noCertificate, unknownCertificate
    case user(CertifiedUser)
  }

  /// The product in the User-Agent header.
  let program: String
  private(set) var user: String = UserInfo.anonymousName
  private(set) var credentials: Credentials = Credentials()

  /// Nil if credentials were presented and none is valid. As in kube-apiserver, a valid certificate
  /// takes precedence over a token.
  init?(_ headers: HTTPFields, peer: Peer, seal: TokenSeal) {
    let product: Substring = (headers[.userAgent] ?? "").prefix(24).prefix {
      $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0))
    }
    program = product.isEmpty ? "client" : product.lowercased()
    let words: [Substring] = (headers[.authorization] ?? "").split(separator: " ")
    if case .user(let certified) = peer {
      user = certified.name
      credentials = Credentials(groups: certified.groups)
    } else if words.count >= 2, words[0].lowercased() == "bearer" {
      guard let token: String = seal.opened(String(words[1])),
        let subject: String = Self.subject(of: token)
      else { return nil }
      user = subject
      credentials = Credentials(bearerToken: token)
    } else if case .unknownCertificate = peer {
      return nil
    }
    func values(_ name: String) -> [String] {
      headers.filter { $0.name.canonicalName == name }.map(\.value)
    }
    let groups: [String] = values("impersonate-group")
    if let name: String = values("impersonate-user").first ?? (groups.isEmpty ? nil : "") {
      credentials.impersonated = UserInfo(
        name: name, groups: groups, uid: values("impersonate-uid").first ?? "")
    }
  }

  /// The request with this caller's identity.
  func signed(_ request: APIRequest) -> APIRequest {
    var request: APIRequest = request
    request.user = user
    request.credentials = credentials
    return request
  }

  var isAnonymous: Bool { user == UserInfo.anonymousName }

  /// `helm`, or `kubectl (jane)` for anyone but the admin.
  var traceName: String { user == CertifiedUser.admin.name ? program : "\(program) (\(user))" }

  private static func subject(of token: String) -> String? {
    token.split(separator: ".").dropFirst().first.flatMap { Base64.decodeURL(String($0)) }
      .flatMap { try? JSONParser.parse($0) }?["sub"]?.stringValue
  }
}
