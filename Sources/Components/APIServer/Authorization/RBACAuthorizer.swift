import KubeAPI
import MVCC
import PersistentCollections

/// A binding that names a user, with the role that it refers to.
package struct RoleGrant: Sendable {
  package let binding: RBACBinding
  package let subject: RBACSubject
  /// Nil if the role does not exist.
  package let role: RBACRole?

  var rules: [PolicyRule] { role?.rules ?? [] }

  func rule(allowing access: AccessAttributes) -> PolicyRule? { rules.first { $0.allows(access) } }

  var error: String? {
    guard role == nil else { return nil }
    let missing: ObjectReference = binding.role
    return "\(missing.kind.singular).\(missing.kind.group) \"\(missing.key.name)\" not found"
  }
}

extension APIServer {
  static let rbacKinds: [ResourceKind] = [.clusterRole, .clusterRoleBinding, .role, .roleBinding]

  private static let defaultPolicy: PersistentMap<Key, APIObject> = DefaultPolicy.objects.reduce(
    into: PersistentMap()
  ) { $0[StorageKey.object($1.kind, $1.key)] = $1 }

  var hasRBACCaches: Bool { Self.rbacKinds.allSatisfy(hasPolicyCache) }

  /// A kind that nobody has changed holds just the defaults, and needs no cache.
  private func rbacObjects(_ kind: ResourceKind) -> PersistentMap<Key, APIObject> {
    cache(kind).isReady ? objects(kind) : Self.defaultPolicy
  }

  func role(_ reference: ObjectReference) -> RBACRole? {
    rbacObjects(reference.kind)[StorageKey.object(reference.kind, reference.key)].map(RBACRole.init)
  }

  /// The grants that apply to `user` in a namespace, or cluster-wide if `namespace` is empty.
  func grants(to user: UserInfo, in namespace: String) -> [RoleGrant] {
    grants(.clusterRoleBinding, to: user)
      + (namespace.isEmpty ? [] : grants(.roleBinding, to: user, in: namespace))
  }

  /// All that bindings give this user beyond the default policy, each right with its namespace.
  /// Nil if the server is not ready, or the rights are too many to list.
  package func addedRights(of name: String) -> [AccessAttributes]? {
    guard isReady, hasRBACCaches, let user = identify(name, nil, at: .powerOn) else { return nil }
    var rights: [AccessAttributes] = []
    for grant in grants(.clusterRoleBinding, to: user) + grants(.roleBinding, to: user) {
      let binding = grant.binding.object
      let original = Self.defaultPolicy[StorageKey.object(binding.kind, binding.key)]
      let defaultSubjects = original.map { RBACBinding($0).subjects } ?? []
      if defaultSubjects.contains(where: { $0.name == grant.subject.name }) { continue }
      guard let permissions = grant.rules.permissions else { return nil }
      for var right in permissions {
        right.namespace = binding.key.namespace
        rights.append(right)
      }
    }
    return rights
  }

  package func rules(of reference: ObjectReference) -> [PolicyRule] { role(reference)?.rules ?? [] }

  /// The bindings of one kind that name `user`. An empty namespace means all namespaces.
  func grants(_ kind: ResourceKind, to user: UserInfo, in namespace: String = "") -> [RoleGrant] {
    let prefix: Key = StorageKey.prefix(kind, namespace: namespace)
    let account: ObjectKey? = user.serviceAccount
    return rbacObjects(kind).range(from: prefix, to: prefix.prefixEnd).compactMap { _, object in
      let binding: RBACBinding = RBACBinding(object)
      for var subject in binding.subjects {
        if subject.namespace.isEmpty || subject.kind != "ServiceAccount" {
          subject.namespace = subject.kind == "ServiceAccount" ? object.key.namespace : ""
        }
        let isMatch: Bool =
          switch subject.kind {
          case "User": subject.name == user.name
          case "Group": user.groups.contains(subject.name)
          default: subject.key == account
          }
        if isMatch {
          return RoleGrant(binding: binding, subject: subject, role: role(binding.role))
        }
      }
      return nil
    }
  }
}

extension [String] {
  /// Several errors as one message, the way Go's aggregate errors print.
  var aggregated: String {
    let distinct: [String] = reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    return distinct.count > 1 ? "[" + distinct.joined(separator: ", ") + "]" : first ?? ""
  }
}
