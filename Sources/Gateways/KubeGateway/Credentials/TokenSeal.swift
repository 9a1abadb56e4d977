import Basics
import Crypto
import KubeAPI

/// Tokens inside the world derive from the seed, so anyone can compute them. The gateway appends an
/// HMAC under a random key to each token that it hands out, and removes it before the world sees it.
struct TokenSeal: Sendable {
  var key: [UInt8] = SymmetricKey(size: .bits256).withUnsafeBytes { Array($0) }
  /// 256 bits in base64url.
  private static let length: Int = 43

  func sealed(_ token: String) -> String {
    let code: HMAC<Crypto.SHA256>.MAC = HMAC<Crypto.SHA256>.authenticationCode(
      for: Array(token.utf8), using: SymmetricKey(data: key))
    return token + Base64.encodeURL(Array(code))
  }

  /// Nil unless this gateway sealed the token.
  func opened(_ sealed: String) -> String? {
    let token: String = String(sealed.dropLast(Self.length))
    guard let code: [UInt8] = Base64.decodeURL(String(sealed.suffix(Self.length))),
      HMAC<Crypto.SHA256>.isValidAuthenticationCode(
        code, authenticating: Array(token.utf8), using: SymmetricKey(data: key))
    else { return nil }
    return token
  }

  func sealed(_ response: APIResponse) -> APIResponse {
    switch response {
    case .token(let token, let expiration): .token(sealed(token), expiration: expiration)
    case .warned(let warnings, let inner): .warned(warnings, sealed(inner))
    default: response
    }
  }

  /// Opens the token in a TokenReview.
  func opened(_ request: APIRequest) -> APIRequest {
    guard request.kind.isReview, case .object(let review)? = request.body,
      let token: String = review.json()["spec"]?["token"]?.stringValue.flatMap({ opened($0) })
    else { return request }
    var request: APIRequest = request
    request.body = .object(review.withFields { $0[path: "spec.token"] = .string(token) })
    return request
  }
}
