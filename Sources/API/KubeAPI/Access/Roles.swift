import Basics

/// A Role or a ClusterRole.
package struct RBACRole: Sendable {
  package let object: APIObject

  package init(_ object: APIObject) { self.object = object }

  package var rules: [PolicyRule] {
    (object.fields["rules"]?.arrayValue ?? []).map(PolicyRule.init(json:))
  }

  /// Nil unless this is an aggregated ClusterRole.
  package var selectors: [LabelSelector]? {
    object.fields["aggregationRule"].map {
      $0.items("clusterRoleSelectors").map(LabelSelector.init(json:))
    }
  }

  /// The ClusterRoles that this one aggregates, and their rules without repeats.
  package func aggregate(_ roles: [RBACRole]) -> (sources: [RBACRole], rules: [PolicyRule]) {
    let sources: [RBACRole] = (selectors ?? []).flatMap { selector in
      roles.filter { selector.matches($0.object.metadata.labels) && $0.object.key != object.key }
    }
    var seen: LookupSet<PolicyRule> = LookupSet()
    return (sources, sources.flatMap(\.rules).filter { seen.insert($0) })
  }
}

/// A RoleBinding or a ClusterRoleBinding.
package struct RBACBinding: Sendable {
  package static let apiGroup: String = "rbac.authorization.k8s.io"

  package let object: APIObject

  package init(_ object: APIObject) { self.object = object }

  package var subjects: [RBACSubject] {
    (object.fields["subjects"]?.arrayValue ?? []).map {
      RBACSubject(
        kind: $0.string("kind"), name: $0.string("name"), namespace: $0.string("namespace"))
    }
  }

  package var role: ObjectReference {
    let reference: JSONValue = object.fields["roleRef"] ?? .null
    let name: String = reference.string("name")
    return reference.string("kind") == "Role"
      ? ObjectReference(.role, ObjectKey(namespace: object.key.namespace, name: name))
      : ObjectReference(.clusterRole, ObjectKey(name: name))
  }

  /// The fields of a new binding.
  package static func fields(role kind: ResourceKind, named name: String, subjects: [RBACSubject])
    -> JSONObject
  {
    var fields: JSONObject = JSONObject()
    fields["roleRef"] = .fields(["apiGroup": apiGroup, "kind": kind.kind, "name": name])
    if !subjects.isEmpty { fields["subjects"] = .array(subjects.map(\.json)) }
    return fields
  }
}

/// The User, Group or ServiceAccount that a binding names.
package struct RBACSubject: Sendable, Equatable {
  package let kind: String
  package let name: String
  package var namespace: String

  package init(kind: String, name: String, namespace: String = "") {
    self.kind = kind
    self.name = name
    self.namespace = namespace
  }

  package var key: ObjectKey { ObjectKey(namespace: namespace, name: name) }

  var json: JSONValue {
    kind == "ServiceAccount"
      ? .fields(["kind": kind, "name": name, "namespace": namespace])
      : .fields(["apiGroup": RBACBinding.apiGroup, "kind": kind, "name": name])
  }
}
