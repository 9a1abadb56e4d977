import KubeAPI

/// Users can grant only permissions that they hold, unless they may `escalate` or `bind` the role.
struct EscalationCheck: ValidatingPlugin {
  var name: String { "RBAC escalation prevention" }

  func handles(_ kind: ResourceKind, _ call: Call, _ server: APIServer) -> Bool {
    call.authorization?.user.isSuperuser == false && APIServer.rbacKinds.contains(kind)
  }

  func validate(_ object: APIObject, _ call: Call, _ server: APIServer, warnings: inout [String])
    -> Outcome?
  {
    guard let request: AccessDecision = call.authorization else { return nil }
    // Labels matter because they select a role for aggregation.
    if object.fields == call.current?.fields,
      object.metadata.labels == call.current?.metadata.labels
    {
      return nil
    }
    let isBinding: Bool = object.kind == .roleBinding || object.kind == .clusterRoleBinding
    let target: ObjectReference = isBinding ? RBACBinding(object).role : object.reference
    let exemption: AccessAttributes = AccessAttributes(
      verb: isBinding ? "bind" : "escalate", group: target.kind.group, resource: target.kind.plural,
      namespace: object.key.namespace, name: isBinding ? target.key.name : request.access.name)
    if server.decide(request.user, exemption).isAllowed { return nil }
    guard let role: RBACRole = isBinding ? server.role(target) : RBACRole(object) else {
      return .refuse(.notFound(object.kind, target.key.name))
    }
    func refuse(_ reason: String) -> Outcome {
      .refuse(.forbidden(object.kind, object.key.name, reason))
    }
    if !isBinding, role.selectors != nil || call.current.map(RBACRole.init)?.selectors != nil {
      return refuse("must have cluster-admin privileges to use the aggregationRule")
    }
    guard let granted: [AccessAttributes] = role.rules.permissions else {
      return refuse(
        "a role with more than \([PolicyRule].permissionLimit) permissions needs the verb "
          + exemption.verb)
    }
    let held: [PolicyRule] = server.grants(to: request.user, in: object.key.namespace).flatMap(
      \.rules)
    let missing: [AccessAttributes] = granted.filter { access in
      !held.contains { $0.allows(access) }
    }
    guard !missing.isEmpty else { return nil }
    let groups: String = request.user.groups.map { $0.json.text() }.joined(separator: " ")
    return refuse(
      "user \(request.user.name.json.text()) (groups=[\(groups)]) is attempting to grant RBAC "
        + "permissions not currently held:\n"
        + [PolicyRule](compacting: missing).map(\.goText).sorted().joined(separator: "\n"))
  }
}
