import APIServer
import Basics
import Engine
import KubeAPI
import KubeScheduler

/// What RBAC forbids, and which role or binding comes closest to allowing it.
package struct RBACDiagnosis {
  private let world: World

  package init(_ world: World) { self.world = world }

  /// Nil unless RBAC keeps the scheduler from binding the pod.
  func bindingForbidden(_ pod: Pod, for scheduler: Process, _ chain: RequirementChain) -> WhyNot? {
    let access: AccessAttributes = AccessAttributes(
      verb: "create", resource: "pods", subresource: "binding", namespace: pod.key.namespace,
      name: pod.key.name)
    guard let server: ProcessID = world.localServer(of: scheduler.id),
      let decision: AccessDecision = world.apiServers[world.processes[server].index].decision(
        on: access, by: SchedulerProcess.user),
      !decision.isAllowed
    else { return nil }
    return chain.blocked(
      .scheduling(.mayNotBind), [decision.explanation],
      advice:
        "Restore the ClusterRole and ClusterRoleBinding \(SchedulerProcess.user), or restart an API server"
    )
  }

  private struct Miss {
    /// Lower for a likelier mistake.
    let rank: Int
    let words: String
  }

  /// The nearest miss, as a clause.
  package func nearMiss(of access: AccessAttributes, by user: String) -> String? {
    let groups =
      UserInfo(name: user, groups: []).serviceAccount.map { UserInfo(serviceAccount: $0).groups }
      ?? []
    let misses: [Miss] = (world.objects(.roleBinding) + world.objects(.clusterRoleBinding)).flatMap
    {
      self.misses(of: $0, access, user, groups)
    }
    return misses.min { $0.rank < $1.rank }?.words
  }

  private func misses(
    of binding: APIObject, _ access: AccessAttributes, _ user: String, _ groups: [String]
  ) -> [Miss] {
    let fields: JSONValue = .object(binding.fields)
    let name = binding.reference.title
    let place = binding.key.namespace
    let roleRef: JSONValue = fields["roleRef"] ?? .null
    let role: ObjectReference =
      roleRef.string("kind") == "Role"
      ? ObjectReference(.role, ObjectKey(namespace: place, name: roleRef.string("name")))
      : ObjectReference(.clusterRole, ObjectKey(name: roleRef.string("name")))
    let subjects: [(isGroup: Bool, name: String)] = fields.items("subjects").map { subject in
      let namespace: String = subject["namespace"]?.stringValue ?? place
      let prefix: String =
        subject.string("kind") == "ServiceAccount" ? "system:serviceaccount:\(namespace):" : ""
      return (subject.string("kind") == "Group", prefix + subject.string("name"))
    }
    let isNamed: Bool = subjects.contains {
      $0.isGroup ? groups.contains($0.name) : $0.name == user
    }
    let applies: Bool = place.isEmpty || place == access.namespace
    guard let found: APIObject = world.object(role.kind, role.key) else {
      let words: String = "\(name) refers to \(role.title), which does not exist"
      return isNamed && applies ? [Miss(rank: 4, words: words)] : []
    }
    let rules: [PolicyRule] = JSONValue.object(found.fields).items("rules").map(
      PolicyRule.init(json:))
    if rules.contains(where: { $0.allows(access) }) {
      if isNamed, applies { return [Miss(rank: 0, words: "\(name) allows it now")] }
      if isNamed { return [Miss(rank: 3, words: "\(name) applies only in namespace \(place)")] }
      // The same account in another namespace, or a misspelled name.
      let similar: String? = subjects.first {
        !$0.isGroup
          && ($0.name.split(separator: ":").last == user.split(separator: ":").last
            || $0.name.editDistance(to: user) == 1)
      }?.name
      guard applies, let similar else { return [] }
      return [Miss(rank: 4, words: "\(name) names \(similar), not \(user)")]
    }
    // Every user has the built-in discovery roles, which are nobody's mistake.
    guard isNamed, applies, access.path == nil, !role.key.name.hasPrefix("system:") else {
      return []
    }
    return rules.compactMap { Self.miss(of: $0, access) }.map {
      Miss(rank: $0.rank, words: "\(role.title) \($0.words)")
    }
  }

  /// Nil unless correcting one list of the rule would allow the access.
  private static func miss(of rule: PolicyRule, _ access: AccessAttributes) -> Miss? {
    func allows(with list: WritableKeyPath<PolicyRule, [String]>, _ value: String) -> Bool {
      var corrected: PolicyRule = rule
      corrected[keyPath: list] = [value]
      return corrected.allows(access)
    }
    func typo(of wanted: String, in values: [String]) -> String? {
      // "pods" is no slip for "nodes".
      let unknown = values.filter { ResourceKind(commandLineName: $0)?.plural != $0 }
      return unknown.first {
        $0.lowercased().editDistance(to: wanted) <= (wanted.count > 4 ? 2 : 1)
      }
    }
    let resource: String = access.fullResource
    if allows(with: \.resources, resource) {
      if let typo: String = typo(of: resource, in: rule.resources)
        ?? rule.resources.first(where: { $0 == access.subresource || $0 == access.resource + "/*" })
      {
        return Miss(rank: 1, words: "says \(typo), but the resource is \(resource)")
      }
      if rule.resources.contains(access.resource) {
        return Miss(rank: 7, words: "has \(access.resource), which does not include \(resource)")
      }
    }
    if rule.resources.contains(resource), allows(with: \.apiGroups, access.group) {
      let given: String = rule.apiGroups.map { $0.json.text() }.joined(separator: ", ")
      return Miss(
        rank: 2, words: "has \(resource) in API group \(given), not \(access.group.json.text())")
    }
    if allows(with: \.verbs, access.verb) {
      return Miss(
        rank: typo(of: access.verb, in: rule.verbs) == nil ? 6 : 1,
        words: "allows \(rule.verbs.joined(separator: ", ")) on \(resource), but not \(access.verb)"
      )
    }
    guard !access.name.isEmpty, allows(with: \.resourceNames, access.name) else {
      return allows(with: \.resourceNames, "")
        ? Miss(rank: 6, words: "has resourceNames, so it allows no request without a name") : nil
    }
    let names: String = rule.resourceNames.joined(separator: ", ")
    return Miss(rank: 5, words: "allows it only for \(names), not for \(access.name)")
  }
}

extension ObjectReference {
  /// `RoleBinding readers`.
  fileprivate var title: String { "\(kind.kind) \(key.name)" }
}
