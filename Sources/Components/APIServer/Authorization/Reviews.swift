import Basics
import KubeAPI

// The review resources of authentication.k8s.io and authorization.k8s.io. A create stores nothing,
// and returns the same object with its status filled in.
extension APIServer {
  mutating func review(_ call: Call, _ time: HostTime, into effects: inout Effects) {
    guard let user: UserInfo = call.authorization?.user else {
      return finish(call.id, .status(.unauthorized), into: &effects)
    }
    guard hasRBACCaches else { return parked.append(call.id) }
    do throws(APIStatus) {
      guard case .object(let body) = call.request.body, body.kind == call.request.kind else {
        throw .badRequest("not a \(call.request.kind.kind)")
      }
      let spec: JSONValue = body.fields["spec"] ?? .null
      let status: JSONValue
      switch body.kind {
      case .selfSubjectReview: status = .fields(["userInfo": user.json])
      case .tokenReview: status = try reviewToken(spec, at: time.wall)
      case .selfSubjectRulesReview: status = try reviewRules(of: user, in: spec.string("namespace"))
      default:
        let decision: AccessDecision = try reviewAccess(spec, call.request, sender: user)
        effects.note(decision.note)
        status = .fields(["allowed": decision.isAllowed, "reason": decision.reason])
      }
      var answer: APIObject = body.withFields { $0["status"] = status }
      if body.kind == .selfSubjectReview {
        answer = answer.withMetadata { $0.creationTimestamp = time.wall.truncatedToSeconds }
      }
      finish(call.id, .object(answer), into: &effects)
    } catch {
      finish(call.id, .status(error), into: &effects)
    }
  }

  private func reviewToken(_ spec: JSONValue, at now: Timestamp) throws(APIStatus) -> JSONValue {
    let token: String = spec.string("token")
    guard !token.isEmpty else {
      throw .badRequest("token is required for TokenReview in authentication")
    }
    guard
      let claims: TokenClaims = validClaims(
        of: token, audiences: spec.strings("audiences"), at: now)
    else { return .fields(["error": "invalid bearer token"]) }
    return .fields([
      "audiences": claims.audiences, "authenticated": true,
      "user": claims.user.withImpliedGroups.json,
    ])
  }

  private func reviewRules(of user: UserInfo, in namespace: String) throws(APIStatus) -> JSONValue {
    guard !namespace.isEmpty else { throw .badRequest("no namespace on request") }
    let held: [RoleGrant] = grants(to: user, in: namespace)
    let rules: [PolicyRule] = held.flatMap(\.rules)
    let isNode: Bool = NodeAuthorizer(user, self) != nil
    let errors: [String] = isNode ? ["node authorizer does not support user rule resolution"] : []
    return .fields([
      "evaluationError": (errors + held.compactMap(\.error)).aggregated, "incomplete": isNode,
      "nonResourceRules": JSONValue.array(rules.filter(\.resources.isEmpty).map(\.json)),
      "resourceRules": JSONValue.array(rules.filter(\.nonResourceURLs.isEmpty).map(\.json)),
    ])
  }

  private func reviewAccess(_ spec: JSONValue, _ request: APIRequest, sender: UserInfo)
    throws(APIStatus) -> AccessDecision
  {
    let access: AccessAttributes = AccessAttributes(spec: spec)
    let user: UserInfo =
      request.kind == .selfSubjectAccessReview
      ? sender : UserInfo(name: spec.string("user"), groups: spec.strings("groups"))
    var causes: [APIStatus.Cause] = []
    func invalid(_ field: String, _ value: JSONValue, _ detail: String) {
      let message: String = "Invalid value: \(value.text()): \(detail)"
      causes.append(.init(reason: "FieldValueInvalid", message: message, field: "spec." + field))
    }
    switch (spec["resourceAttributes"], spec["nonResourceAttributes"]) {
    case (nil, nil):
      invalid(
        "resourceAttributes", .null,
        "exactly one of nonResourceAttributes or resourceAttributes must be specified")
    case (_?, let url?):
      invalid(
        "nonResourceAttributes", url, "cannot be specified in combination with resourceAttributes")
    case (nil, let url?) where request.kind.isNamespaced:
      invalid("nonResourceAttributes", url, "disallowed on this kind of request")
    case (_?, nil) where request.kind.isNamespaced && access.namespace != request.namespace:
      invalid(
        "resourceAttributes.namespace", access.namespace.json, "must match metadata.namespace")
    default: break
    }
    if user.name.isEmpty, user.groups.isEmpty {
      invalid("user", "".json, "at least one of user or group must be specified")
    }
    if causes.isEmpty { return decide(user, access) }
    var status: APIStatus = .invalid(request.kind, "", causes)
    status.kind = ""
    throw status
  }
}
