import Basics
import KubeAPI

// Authentication, impersonation and authorization, as with `--authorization-mode=Node,RBAC`.
extension APIServer {
  /// The 401 or 403, if any, for a path served outside the simulation, such as `/version`.
  public func refusal(
    of access: AccessAttributes, user: String, credentials: Credentials?, at now: Timestamp
  ) -> APIStatus? {
    guard let sender: UserInfo = identify(user, credentials, at: now) else { return .unauthorized }
    if let early: APIStatus = refusalBeforeFirstList(sender, access) { return early }
    if sender.isSuperuser, credentials?.impersonated == nil { return nil }
    return decide(sender, as: credentials?.impersonated, access).refusal
  }

  /// The decision this server would make now; nil until it is ready.
  package func decision(on access: AccessAttributes, by user: String) -> AccessDecision? {
    guard isReady, hasRBACCaches else { return nil }
    return identify(user, nil, at: .powerOn).map { decide($0, access) }
  }

  /// Simulated components and the administrator are trusted and skip authorization. The scheduler
  /// is checked once cluster roles or their bindings have been changed.
  func needsAuthorization(_ request: APIRequest) -> Bool {
    request.credentials != nil
      || policy.hasClusterRBAC && request.user == "system:kube-scheduler" && hasRBACCaches
      || request.kind.isReview
      || awaitsFirstList && request.user == UserInfo.administrator.name
  }

  private var awaitsFirstList: Bool { !isReady && !areCachesReady }

  /// A server that has not yet read etcd knows no role binding, not even the administrator's.
  private func refusalBeforeFirstList(_ user: UserInfo, _ access: AccessAttributes) -> APIStatus? {
    guard awaitsFirstList, !user.groups.contains("system:masters") else { return nil }
    return AccessDecision(user, access, .denied(grants: [], elsewhere: [], nodeObjection: ""))
      .refusal
  }

  /// Nil if the request was refused, or has to wait for the RBAC caches.
  mutating func authorize(
    _ client: Client, _ request: APIRequest, _ time: HostTime, into effects: inout Effects
  ) -> AccessDecision? {
    guard let sender: UserInfo = identify(request.user, request.credentials, at: time.wall) else {
      effects.respond(client, .status(.unauthorized))
      return nil
    }
    if let token = request.credentials?.bearerToken { noteUse(of: token, time, into: &effects) }
    let impersonated: UserInfo? = request.credentials?.impersonated
    let access: AccessAttributes = AccessAttributes(request)
    let isComponent: Bool = request.credentials == nil && !sender.isSuperuser
    if !isComponent, let early: APIStatus = refusalBeforeFirstList(sender, access) {
      effects.respond(client, .status(early))
      return nil
    }
    if sender.isSuperuser, impersonated == nil { return AccessDecision(sender, access, .superuser) }
    guard hasRBACCaches else {
      parkedWatches.append(
        ParkedWatch(
          client: client, request: request, cause: effects.cause,
          authorizationDeadline: time.monotonic + timeout(of: request)))
      return nil
    }
    let decision: AccessDecision = decide(sender, as: impersonated, access)
    if audit?.client == client { audit?.authorization = decision }
    if let refusal: APIStatus = decision.refusal {
      effects.note(decision.note)
      effects.respond(client, .status(refusal))
      return nil
    }
    if request.credentials != nil, !request.kind.isReview {
      effects.note(decision.note)
      effects.because(effects.cause)
    }
    return decision
  }

  /// Times out the requests that still wait for the RBAC caches.
  mutating func endUnauthorized(_ time: HostTime, into effects: inout Effects) {
    for waiting in parkedWatches {
      guard let deadline: Tick = waiting.authorizationDeadline, deadline <= time.monotonic else {
        continue
      }
      effects.respond(waiting.client, .status(Self.timedOut))
      drop(waiting.client)
    }
  }

  /// Authenticates the sender of a request; nil if its token is not valid.
  func identify(_ name: String, _ credentials: Credentials?, at now: Timestamp) -> UserInfo? {
    if let token: String = credentials?.bearerToken, !token.isEmpty {
      return validClaims(of: token, audiences: [], at: now)?.user.withImpliedGroups
    }
    let isAdministrator: Bool = credentials == nil && name == UserInfo.administrator.name
    let user: UserInfo = UserInfo(
      name: name.isEmpty ? UserInfo.anonymousName : name, groups: credentials?.groups ?? [])
    return (isAdministrator ? .administrator : user).withImpliedGroups
  }

  /// Authorizes the impersonation, if any, and then `access`.
  func decide(_ sender: UserInfo, as impersonated: UserInfo?, _ access: AccessAttributes)
    -> AccessDecision
  {
    guard let impersonated else { return decide(sender, access) }
    for needed in impersonated.impersonationChecks where !sender.isSuperuser {
      let decision: AccessDecision = decide(sender, needed)
      if !decision.isAllowed { return decision }
    }
    return decide(impersonated.withImpliedGroups, access)
  }

  func decide(_ user: UserInfo, _ access: AccessAttributes) -> AccessDecision {
    if user.groups.contains("system:masters") { return AccessDecision(user, access, .superuser) }
    var nodeObjection: String = ""
    if let node: NodeAuthorizer = NodeAuthorizer(user, self) {
      guard let objection: String = node.objection(to: access) else {
        return AccessDecision(user, access, .node)
      }
      nodeObjection = objection
    }
    let held: [RoleGrant] = grants(to: user, in: access.namespace)
    for grant in held {
      guard let rule: PolicyRule = grant.rule(allowing: access) else { continue }
      return AccessDecision(user, access, .granted(grant, rule))
    }
    if user.isSuperuser { return AccessDecision(user, access, .superuser) }
    let elsewhere: [RoleGrant] = grants(.roleBinding, to: user).filter {
      $0.rule(allowing: access) != nil
    }
    return AccessDecision(
      user, access, .denied(grants: held, elsewhere: elsewhere, nodeObjection: nodeObjection))
  }
}

extension UserInfo {
  /// Includes the administrator, because there is no `super-admin.conf` to recover from a lockout.
  var isSuperuser: Bool {
    groups.contains("system:masters")
      || name == Self.administrator.name && Self.administrator.groups.allSatisfy(groups.contains)
  }

  var withImpliedGroups: UserInfo {
    var user: UserInfo = self
    if groups.isEmpty, let account: ObjectKey = serviceAccount {
      user.groups = UserInfo(serviceAccount: account).groups
    }
    let unauthenticated: String = "system:unauthenticated"
    let group: String = name == Self.anonymousName ? unauthenticated : "system:authenticated"
    if !groups.contains(group), !groups.contains(unauthenticated) { user.groups.append(group) }
    return user
  }

  /// The permissions that a sender needs to impersonate this user.
  fileprivate var impersonationChecks: [AccessAttributes] {
    let verb: String = "impersonate"
    let account: ObjectKey? = serviceAccount
    var checks: [AccessAttributes] = [
      AccessAttributes(
        verb: verb, resource: account == nil ? "users" : "serviceaccounts",
        namespace: account?.namespace ?? "", name: account?.name ?? name)
    ]
    checks += groups.map { AccessAttributes(verb: verb, resource: "groups", name: $0) }
    let group: String = "authentication.k8s.io"
    checks += extra.entries.map {
      AccessAttributes(
        verb: verb, group: group, resource: "userextras", subresource: $0.key, name: $0.value)
    }
    if !uid.isEmpty {
      checks.append(AccessAttributes(verb: verb, group: group, resource: "uids", name: uid))
    }
    return checks
  }
}

extension APIStatus {
  package static let unauthorized: APIStatus = APIStatus(
    code: 401, reason: .unauthorized, message: "Unauthorized")
}
