import Basics
import KubeAPI

/// The claims of a token issued by `serviceaccounts/token`.
///
/// The format and claims match a real token. The signature is a 64-bit digest keyed with the
/// cluster's key: it is not secure, but it identifies this cluster's tokens.
struct TokenClaims: Sendable, Equatable {
  var account: ObjectKey
  var accountUID: UID
  var pod: ObjectKey?
  var podUID = UID.none
  var issuedAt: Timestamp
  var expiresAt: Timestamp
  var audiences: [String]
  var id: String

  /// kubeadm's `--service-account-issuer`.
  static let issuer = "https://kubernetes.default.svc.cluster.local"

  var user: UserInfo {
    var user: UserInfo = UserInfo(serviceAccount: account, uid: accountUID.text)
    user.extra["authentication.kubernetes.io/credential-id"] = "JTI=" + id
    if let pod {
      user.extra["authentication.kubernetes.io/pod-name"] = pod.name
      user.extra["authentication.kubernetes.io/pod-uid"] = podUID.text
    }
    return user
  }
}

extension APIServer {
  /// The claims of a token that is valid for one of `audiences` (by default, the API server).
  func validClaims(of token: String, audiences: [String], at now: Timestamp) -> TokenClaims? {
    guard var claims: TokenClaims = TokenClaims(token: token, key: configuration.serviceAccountKey),
      claims.expiresAt > now, isAlive(claims)
    else { return nil }
    claims.audiences = claims.audiences.filter(
      (audiences.isEmpty ? [TokenClaims.issuer] : audiences).contains)
    return claims.audiences.isEmpty ? nil : claims
  }

  /// A token becomes invalid when its account, or the pod it is bound to, is deleted.
  private func isAlive(_ claims: TokenClaims) -> Bool {
    guard let account = cache(.serviceAccount).get(claims.account)?.serviceAccount,
      account.metadata.uid == claims.accountUID
    else { return false }
    guard let key = claims.pod else { return true }
    return cache(.pod).get(key)?.metadata.uid == claims.podUID
  }

  /// Expiry is at least 10 minutes away (apis/authentication/validation).
  static let minExpirationSeconds: Int64 = 600

  mutating func tokenRequest(_ call: Call, _ time: HostTime) -> Outcome {
    let request = call.request
    guard case .tokenRequest(let seconds, let pod, var podUID) = request.body else {
      return .refuse(.badRequest("not a TokenRequest"))
    }
    guard seconds >= Self.minExpirationSeconds else {
      let (field, problem): (String, String) = (
        "spec.expirationSeconds",
        "Invalid value: \(seconds): may not specify a duration less than 10 minutes"
      )
      var status: APIStatus = .invalid(.serviceAccount, "", field: field, problem)
      status.kind = "TokenRequest"
      status.message = "TokenRequest.authentication.k8s.io \"\" is invalid: \(field): \(problem)"
      return .answer(.status(status))
    }
    guard let account = found(.serviceAccount, request.key, call) else {
      return .lookUp(.serviceAccount, request.key)
    }
    guard let account else { return .answer(.status(.notFound(.serviceAccount, request.name))) }
    if let key = pod {
      guard let bound = found(.pod, key, call) else { return .lookUp(.pod, key) }
      guard let bound else { return .answer(.status(.notFound(.pod, key.name))) }
      if !podUID.isNone, bound.metadata.uid != podUID {
        return .answer(
          .status(
            .conflict(
              .pod, key.name,
              "the UID in the bound object reference (\(podUID.text)) does not match the UID in "
                + "record. The object might have been deleted and then recreated")))
      }
      podUID = bound.metadata.uid
    }
    let now = time.wall.truncatedToSeconds
    let token = Self.subject(
      .serviceAccount, request.key.namespace, (pod?.name ?? "") + "/" + request.key.name)
    let claims = TokenClaims(
      account: request.key, accountUID: account.metadata.uid, pod: pod, podUID: podUID,
      issuedAt: now, expiresAt: now + .seconds(Int(min(seconds, 1 << 32))),
      audiences: request.options.audiences.isEmpty
        ? [TokenClaims.issuer] : request.options.audiences,
      id: newUID(token, time).text)
    return .answer(
      .token(
        claims.token(key: configuration.serviceAccountKey),
        expiration: claims.expiresAt))
  }

  /// Returns nil if the object has not been looked up yet, and `.some(nil)` if it does not exist.
  private func found(_ kind: ResourceKind, _ key: ObjectKey, _ call: Call) -> APIObject?? {
    switch dependency(kind, key, call) {
    case .found(let object): return .some(object)
    case .absent: return .some(nil)
    case .unknown: return nil
    }
  }
}

extension TokenClaims {
  private static let header: String = Base64.encodeURL(
    Array(#"{"alg":"RS256","kid":"orrery"}"#.utf8))

  /// `header.claims.signature`, each base64url without padding.
  func token(key: UInt64) -> String {
    var bound = JSONObject([("namespace", .string(account.namespace))])
    if let pod {
      bound["pod"] = .object(
        JSONObject([("name", .string(pod.name)), ("uid", .string(podUID.text))]))
    }
    bound["serviceaccount"] = .object(
      JSONObject([("name", .string(account.name)), ("uid", .string(accountUID.text))]))
    let claims = JSONValue.object(
      JSONObject([
        ("aud", audiences.json),
        ("exp", .integer(expiresAt.microseconds / 1_000_000)),
        ("iat", .integer(issuedAt.microseconds / 1_000_000)), ("iss", .string(Self.issuer)),
        ("jti", .string(id)), ("kubernetes.io", .object(bound)),
        ("nbf", .integer(issuedAt.microseconds / 1_000_000)),
        ("sub", .string(UserInfo(serviceAccount: account).name)),
      ]))
    let signed = Self.header + "." + Base64.encodeURL(claims.encoded())
    return signed + "." + Self.signature(of: signed, key: key)
  }

  /// Parses a token; nil unless this cluster signed it.
  init?(token: String, key: UInt64) {
    let parts = token.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 3,
      Self.signature(of: "\(parts[0]).\(parts[1])", key: key) == parts[2],
      let bytes = Base64.decodeURL(String(parts[1])),
      case .object(let claims)? = try? JSONParser.parse(bytes),
      case .object(let bound)? = claims["kubernetes.io"],
      case .string(let namespace)? = bound["namespace"],
      let (name, uid) = Self.reference(bound["serviceaccount"]),
      case .integer(let expiry)? = claims["exp"], case .integer(let issued)? = claims["iat"],
      max(expiry.magnitude, issued.magnitude) < 1 << 40
    else { return nil }
    account = ObjectKey(namespace: namespace, name: name)
    accountUID = uid
    audiences = JSONValue.object(claims).strings("aud")
    id = JSONValue.object(claims).string("jti")
    issuedAt = Timestamp(microseconds: issued * 1_000_000)
    expiresAt = Timestamp(microseconds: expiry * 1_000_000)
    if let (podName, uid) = Self.reference(bound["pod"]) {
      pod = ObjectKey(namespace: namespace, name: podName)
      podUID = uid
    }
  }

  private static func reference(_ value: JSONValue?) -> (String, UID)? {
    guard case .object(let object)? = value, case .string(let name)? = object["name"],
      case .string(let text)? = object["uid"], let uid = UID(text: text)
    else { return nil }
    return (name, uid)
  }

  private static func signature(of text: String, key: UInt64) -> String {
    var digest = Digest()
    digest.combine(key)
    digest.combine(text)
    var value = digest.value
    var bytes: [UInt8] = []
    for _ in 0..<8 {
      bytes.append(UInt8(truncatingIfNeeded: value))
      value >>= 8
    }
    return Base64.encodeURL(bytes)
  }
}
