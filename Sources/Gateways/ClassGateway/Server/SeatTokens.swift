import KubeAPI
import Session

/// The secret in a seat's cookie. The class keeps only digests of it.
struct SeatToken: Sendable {
  let text: String
  let key: String

  private static let secureMark: String = "tls."

  init(_ text: String) { (self.text, key) = (text, digest(of: text)) }

  init(isSecure: Bool) {
    let secret = Base64.encodeURL((0..<24).map { _ in UInt8.random(in: 0...255) })
    self.init(isSecure ? Self.secureMark + secret : secret)
  }

  /// Whether it was issued over HTTPS, so that nobody on the network has seen it.
  var isSecure: Bool { text.hasPrefix(Self.secureMark) }

  /// Without the token, this tells nobody the address.
  func key(at address: String) -> String { digest(of: text + " " + address) }
}

// A token that has travelled over HTTP is replaced, so a copy of it soon stops working at other
// addresses, or gives itself away. At the seat's own address it still holds, because a browser may lose
// a reply, crash before it has saved a cookie, or open two tabs at once.
extension Register.Learner {
  enum Standing { case valid, replaced, unknown }

  /// Several tabs, or several lost replies, leave several new tokens.
  private static let mostNextKeys: Int = 8
  private static let mostEarlierKeys: Int = 64

  func standing(of token: SeatToken, at address: String) -> Standing {
    guard key != nil else { return .unknown }
    if key == token.key || nextKeys?.contains(token.key) == true { return .valid }
    guard replacedKeys?.contains(token.key) == true else { return .unknown }
    return isLocal(token, at: address) ? .valid : .replaced
  }

  private func isLocal(_ token: SeatToken, at address: String) -> Bool {
    localKeys?.contains(token.key(at: address)) == true
  }

  mutating func issueToken(to address: String, isSecure: Bool) -> SeatToken {
    let token = SeatToken(isSecure: isSecure)
    if key == nil {
      key = token.key
    } else {
      nextKeys = ((nextKeys ?? []) + [token.key]).suffix(Self.mostNextKeys)
    }
    localKeys = ((localKeys ?? []) + [token.key(at: address)]).suffix(Self.mostEarlierKeys)
    return token
  }

  /// The token replaces the others, and the address becomes the seat's own.
  mutating func use(_ token: SeatToken, at address: String) {
    assert(standing(of: token, at: address) == .valid, "only a valid token replaces the others")
    if !isLocal(token, at: address) { localKeys = [token.key(at: address)] }
    guard let old = key, old != token.key else { return }
    let others = ((replacedKeys ?? []) + [old] + (nextKeys ?? [])).filter { $0 != token.key }
    replacedKeys = others.suffix(Self.mostEarlierKeys)
    key = token.key
    nextKeys = nil
  }

  mutating func forgetTokens() {
    key = nil
    nextKeys = nil
    replacedKeys = nil
    localKeys = nil
  }
}
