import Basics

/// The claims of a token issued by `serviceaccounts/token`, or by the token controller.
///
/// The format and claims match a real token. The signature is a 64-bit digest keyed with the
/// cluster's key: it is not secure, but it identifies this cluster's tokens.
package struct TokenClaims: Sendable, Equatable {
  package var account: ObjectKey
  package var accountUID: UID
  package var pod: ObjectKey?
  package var podUID = UID.none
  /// The node of the pod.
  package var node: String = ""
  package var nodeUID: UID = .none
  package var issuedAt: Timestamp
  package var expiresAt: Timestamp
  package var audiences: [String]
  package var id: String
  /// The Secret that holds a token of the token controller. Such a token has no dates and no ID.
  package private(set) var secret: ObjectKey?

  package init(
    account: ObjectKey, accountUID: UID, pod: ObjectKey?, podUID: UID, issuedAt: Timestamp,
    expiresAt: Timestamp, audiences: [String], id: String
  ) {
    (self.account, self.accountUID, self.pod, self.podUID) = (account, accountUID, pod, podUID)
    (self.issuedAt, self.expiresAt, self.audiences, self.id) = (issuedAt, expiresAt, audiences, id)
  }

  package init(secret name: String, of account: ObjectKey, accountUID: UID) {
    self.init(
      account: account, accountUID: accountUID, pod: nil, podUID: .none, issuedAt: .powerOn,
      expiresAt: .powerOn, audiences: [Self.issuer], id: "")
    secret = ObjectKey(namespace: account.namespace, name: name)
  }

  /// kubeadm's `--service-account-issuer`.
  package static let issuer = "https://kubernetes.default.svc.cluster.local"

  package var user: UserInfo {
    var user: UserInfo = UserInfo(serviceAccount: account, uid: accountUID.text)
    if secret == nil { user.extra["authentication.kubernetes.io/credential-id"] = "JTI=" + id }
    if let pod {
      user.extra["authentication.kubernetes.io/pod-name"] = pod.name
      user.extra["authentication.kubernetes.io/pod-uid"] = podUID.text
    }
    if !node.isEmpty {
      user.extra["authentication.kubernetes.io/node-name"] = node
      user.extra["authentication.kubernetes.io/node-uid"] = nodeUID.text
    }
    return user
  }
}

extension TokenClaims {
  private static let header: String = Base64.encodeURL(
    Array(#"{"alg":"RS256","kid":"orrery"}"#.utf8))

  private static let secretIssuer: String = "kubernetes/serviceaccount"
  private static let secretPrefix: String = "kubernetes.io/serviceaccount/"

  /// `header.claims.signature`, each base64url without padding.
  package func token(key: UInt64) -> String {
    let claims = secret.map(claims(heldIn:)) ?? requestedClaims
    let signed = Self.header + "." + Base64.encodeURL(claims.encoded())
    return signed + "." + Self.signature(of: signed, key: key)
  }

  private func claims(heldIn secret: ObjectKey) -> JSONValue {
    var claims = JSONObject([("iss", .string(Self.secretIssuer))])
    claims[Self.secretPrefix + "namespace"] = .string(account.namespace)
    claims[Self.secretPrefix + "secret.name"] = .string(secret.name)
    claims[Self.secretPrefix + "service-account.name"] = .string(account.name)
    claims[Self.secretPrefix + "service-account.uid"] = .string(accountUID.text)
    claims["sub"] = .string(UserInfo(serviceAccount: account).name)
    return .object(claims)
  }

  private var requestedClaims: JSONValue {
    var bound = JSONObject([("namespace", .string(account.namespace))])
    if !node.isEmpty { bound["node"] = .fields(["name": node, "uid": nodeUID.text]) }
    if let pod {
      bound["pod"] = .object(
        JSONObject([("name", .string(pod.name)), ("uid", .string(podUID.text))]))
    }
    bound["serviceaccount"] = .object(
      JSONObject([("name", .string(account.name)), ("uid", .string(accountUID.text))]))
    return JSONValue.object(
      JSONObject([
        ("aud", audiences.json),
        ("exp", .integer(expiresAt.microseconds / 1_000_000)),
        ("iat", .integer(issuedAt.microseconds / 1_000_000)), ("iss", .string(Self.issuer)),
        ("jti", .string(id)), ("kubernetes.io", .object(bound)),
        ("nbf", .integer(issuedAt.microseconds / 1_000_000)),
        ("sub", .string(UserInfo(serviceAccount: account).name)),
      ]))
  }

  /// Parses a token; nil unless this cluster signed it.
  package init?(token: String, key: UInt64) {
    let parts = token.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 3,
      Self.signature(of: "\(parts[0]).\(parts[1])", key: key) == parts[2],
      let bytes = Base64.decodeURL(String(parts[1])),
      let json = try? JSONParser.parse(bytes)
    else { return nil }
    guard json.string("iss") == Self.secretIssuer else {
      self.init(requested: json)
      return
    }
    let prefix = Self.secretPrefix
    guard let uid = UID(text: json.string(prefix + "service-account.uid")) else { return nil }
    let account = ObjectKey(
      namespace: json.string(prefix + "namespace"),
      name: json.string(prefix + "service-account.name"))
    self.init(secret: json.string(prefix + "secret.name"), of: account, accountUID: uid)
  }

  private init?(requested json: JSONValue) {
    guard case .object(let claims) = json,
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
    (node, nodeUID) = Self.reference(bound["node"]) ?? ("", .none)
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
