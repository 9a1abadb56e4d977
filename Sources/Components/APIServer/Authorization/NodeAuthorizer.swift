import KubeAPI

/// Lets a kubelet see only its own node, its pods, and what those pods refer to.
struct NodeAuthorizer {
  private let node: String
  private let server: APIServer

  /// Nil unless `user` is a kubelet.
  init?(_ user: UserInfo, _ server: APIServer) {
    let prefix: String = "system:node:"
    guard user.groups.contains("system:nodes"), user.name.hasPrefix(prefix), user.name != prefix
    else { return nil }
    node = String(user.name.dropFirst(prefix.count))
    self.server = server
  }

  /// Nil if the access is allowed; otherwise the reason, which may be empty.
  func objection(to access: AccessAttributes) -> String? {
    let isRead: Bool = ["get", "list", "watch"].contains(access.verb)
    switch (access.group, access.fullResource) {
    case ("", "secrets"), ("", "configmaps"):
      guard isRead else { return "can only read resources of this type" }
      return access.namespace.isEmpty
        ? "can only read namespaced object of this type" : unrelated(access)
    case ("", "persistentvolumeclaims"), ("", "persistentvolumes"), ("", "serviceaccounts"),
      ("storage.k8s.io", "volumeattachments"), ("resource.k8s.io", "resourceclaims"):
      return access.verb == "get"
        ? unrelated(access) : "can only get individual resources of this type"
    case ("", "persistentvolumeclaims/status"), ("", "serviceaccounts/token"):
      return isInNodeRole(access) ? unrelated(access) : ""
    case ("", "pods") where isRead:
      if access.nodeName == node { return nil }
      return access.name.isEmpty && access.verb != "get"
        ? "can only list/watch pods with spec.nodeName field selector" : unrelated(access)
    case ("", "nodes") where isRead && access.name != node:
      let target: String = access.name.isEmpty ? "all nodes" : "'\(access.name)'"
      return "node '\(node)' cannot read \(target), only its own Node object"
    case ("coordination.k8s.io", "leases") where access.namespace != "kube-node-lease":
      return "can only access leases in the \"kube-node-lease\" system namespace"
    case ("coordination.k8s.io", "leases"), ("storage.k8s.io", "csinodes"):
      guard access.verb != "create", access.name != node else { break }
      let noun: String = access.resource == "leases" ? "node lease" : "CSINode"
      return "can only access \(noun) with the same name as the requesting node"
    default: break
    }
    return isInNodeRole(access) ? nil : ""
  }

  private func isInNodeRole(_ access: AccessAttributes) -> Bool {
    DefaultPolicy.object(ObjectReference(.clusterRole, ObjectKey(name: "system:node")))
      .map { RBACRole($0).rules.contains { $0.allows(access) } } ?? false
  }

  private func unrelated(_ access: AccessAttributes) -> String? {
    guard !access.name.isEmpty else { return "No Object name found" }
    let key: ObjectKey = ObjectKey(namespace: access.namespace, name: access.name)
    return isRelated(access.resource, key)
      ? nil : "no relationship found between node '\(node)' and this object"
  }

  private func isRelated(_ resource: String, _ key: ObjectKey) -> Bool {
    if resource == "persistentvolumes" || resource == "volumeattachments" {
      let spec: JSONValue = server.cached(.named(resource), key)?.fields["spec"] ?? .null
      let claim: ObjectKey = ObjectKey(
        namespace: spec.field("claimRef", "namespace"), name: spec.field("claimRef", "name"))
      return spec.string("nodeName") == node || isRelated("persistentvolumeclaims", claim)
    }
    return server.cached(.pod, in: key.namespace).contains { object in
      guard let pod: Pod = object.pod, pod.spec.nodeName == node,
        object.key.namespace == key.namespace
      else { return false }
      return resource == "pods"
        ? object.key == key : Self.refers(pod.spec.json, field: "", to: resource, key.name)
    }
  }

  /// Whether a part of a pod's spec names the object.
  private static func refers(_ value: JSONValue, field: String, to resource: String, _ name: String)
    -> Bool
  {
    if let items: [JSONValue] = value.arrayValue {
      return items.contains { refers($0, field: field, to: resource, name) }
    }
    let target: String? =
      switch field {
      case "secret", "secretName", "secretRef", "secretKeyRef", "imagePullSecrets": "secrets"
      case "configMap", "configMapRef", "configMapKeyRef": "configmaps"
      case "claimName": "persistentvolumeclaims"
      case "resourceClaimName": "resourceclaims"
      case "serviceAccountName": "serviceaccounts"
      default: nil
      }
    if target == resource, (value["name"] ?? value).stringValue == name { return true }
    return (value.objectValue?.fields ?? []).contains {
      refers($0.value, field: $0.key, to: resource, name)
    }
  }
}
