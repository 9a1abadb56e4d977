import Basics
import KubeAPI

extension APIServer {
  /// The claims of a token that is valid for one of `audiences` (by default, the API server).
  func validClaims(of token: String, audiences: [String], at now: Timestamp) -> TokenClaims? {
    guard var claims: TokenClaims = TokenClaims(token: token, key: configuration.serviceAccountKey),
      claims.secret == nil ? isAlive(claims, at: now) : isHeld(token, claims)
    else { return nil }
    claims.audiences = claims.audiences.filter(
      (audiences.isEmpty ? [TokenClaims.issuer] : audiences).contains)
    return claims.audiences.isEmpty ? nil : claims
  }

  /// How long a token outlasts its expiry, or the deletion timestamp of an object that lingers.
  private static let leeway: Span = .minutes(1)
  private static let invalidSinceLabel: String = "kubernetes.io/legacy-token-invalid-since"
  private static let lastUsedLabel: String = "kubernetes.io/legacy-token-last-used"

  /// A requested token ends in time, and with its account or the pod it is bound to.
  private func isAlive(_ claims: TokenClaims, at now: Timestamp) -> Bool {
    func exists(_ kind: ResourceKind, _ key: ObjectKey, _ uid: UID) -> Bool {
      guard let metadata = cache(kind).get(key)?.metadata, metadata.uid == uid else { return false }
      return metadata.deletionTimestamp.map { $0 + Self.leeway >= now } ?? true
    }
    guard claims.expiresAt + Self.leeway >= now,
      exists(.serviceAccount, claims.account, claims.accountUID)
    else { return false }
    return claims.pod.map { exists(.pod, $0, claims.podUID) } ?? true
  }

  /// A Secret's token works for as long as the Secret holds it (pkg/serviceaccount/legacy.go).
  private func isHeld(_ token: String, _ claims: TokenClaims) -> Bool {
    guard let key = claims.secret, let secret = cache(.secret).get(key)?.secret,
      let account = cache(.serviceAccount).get(claims.account)?.metadata
    else { return false }
    let isDeleted = secret.metadata.deletionTimestamp != nil || account.deletionTimestamp != nil
    let isMarkedInvalid = secret.metadata.labels[Self.invalidSinceLabel]?.isEmpty == false
    return !isDeleted && !isMarkedInvalid && account.uid == claims.accountUID
      && secret.data["token"] == Base64.encode(token.utf8)
  }

  /// Labels the Secret of a valid token, if it has one, with the day of its use.
  mutating func noteUse(of token: String, _ time: HostTime, into effects: inout Effects) {
    guard let key = TokenClaims(token: token, key: configuration.serviceAccountKey)?.secret else {
      return
    }
    let today = String(time.wall.rfc3339.prefix { $0 != "T" })
    guard cache(.secret).get(key)?.metadata.labels[Self.lastUsedLabel] != today else { return }
    let labels = JSONValue.object(JSONObject([(Self.lastUsedLabel, .string(today))]))
    let metadata: JSONValue = .fields(["labels": labels])
    var request = APIRequest(.patch, .secret, namespace: key.namespace, name: key.name)
    request.body = .patch(Patch(.strategicMerge, .fields(["metadata": metadata])))
    own(.tokenUse, request, time, into: &effects)
  }

  /// Expiry is at least 10 minutes away (apis/authentication/validation).
  static let minExpirationSeconds: Int64 = 600
  private static let maxExpirationSeconds: Int64 = 1 << 32

  mutating func tokenRequest(_ call: Call, _ time: HostTime) -> Outcome {
    let request = call.request
    guard case .tokenRequest(let seconds, let pod, var podUID) = request.body else {
      return .refuse(.badRequest("not a TokenRequest"))
    }
    guard let account = found(.serviceAccount, request.key, call) else {
      return .lookUp(.serviceAccount, request.key)
    }
    guard let account else { return .answer(.status(.notFound(.serviceAccount, request.name))) }
    guard (Self.minExpirationSeconds...Self.maxExpirationSeconds).contains(seconds) else {
      let limit =
        seconds < Self.minExpirationSeconds ? "less than 10 minutes" : "larger than 2^32 seconds"
      let (field, problem): (String, String) = (
        "spec.expirationSeconds",
        "Invalid value: \(seconds): may not specify a duration \(limit)"
      )
      var status: APIStatus = .invalid(.serviceAccount, "", field: field, problem)
      status.kind = "TokenRequest"
      status.message = "TokenRequest.authentication.k8s.io \"\" is invalid: \(field): \(problem)"
      return .answer(.status(status))
    }
    var node: APIObject?
    if let key = pod {
      guard let bound = found(.pod, key, call) else { return .lookUp(.pod, key) }
      guard let bound else { return .answer(.status(.notFound(.pod, key.name))) }
      let runsAs = bound.pod?.spec.serviceAccountName ?? ""
      guard request.name == (runsAs.isEmpty ? "default" : runsAs) else {
        let problem =
          "cannot bind token for serviceaccount \"\(request.name)\" to pod running with different "
          + "serviceaccount name."
        return .answer(.status(.badRequest(problem)))
      }
      if !podUID.isNone, bound.metadata.uid != podUID {
        return .answer(
          .status(
            .conflict(
              .pod, key.name,
              "the UID in the bound object reference (\(podUID.text)) does not match the UID in "
                + "record. The object might have been deleted and then recreated")))
      }
      podUID = bound.metadata.uid
      node = cache(.node).get(ObjectKey(name: bound.pod?.spec.nodeName ?? ""))
    }
    let now = time.wall.truncatedToSeconds
    let token = Self.subject(
      .serviceAccount, request.key.namespace, (pod?.name ?? "") + "/" + request.key.name)
    var claims = TokenClaims(
      account: request.key, accountUID: account.metadata.uid, pod: pod, podUID: podUID,
      issuedAt: now, expiresAt: now + .seconds(Int(seconds)),
      audiences: request.options.audiences.isEmpty
        ? [TokenClaims.issuer] : request.options.audiences,
      id: newUID(token, time).text)
    if let node = node?.metadata { (claims.node, claims.nodeUID) = (node.name, node.uid) }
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
