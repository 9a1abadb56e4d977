import Basics

/// Limits what the objects of a namespace may use in total.
package struct ResourceQuota: ObjectView {
  package static var kind: ResourceKind { .resourceQuota }
  package let object: APIObject
  package let hard: ResourceList
  /// `spec.scopes` and `spec.scopeSelector`, with the scope's name as the key.
  package let scopes: [SelectorRequirement]

  package init(_ object: APIObject) {
    let spec: JSONValue = object.fields["spec"] ?? .null
    self.object = object
    hard = spec.field("hard")
    scopes =
      spec.strings("scopes").map { SelectorRequirement(key: $0, operatorName: "Exists") }
      + (spec["scopeSelector"]?.items("matchExpressions") ?? []).map {
        SelectorRequirement(
          key: $0.string("scopeName"), operatorName: $0.string("operator"),
          values: $0.strings("values"))
      }
  }

  /// The limits that admission applies: the controller's copy of `hard`.
  package var enforced: ResourceList { status.field("hard") }
  package var used: ResourceList { status.field("used") }

  package func with(used: ResourceList, enforced: ResourceList) -> APIObject {
    object.withFields { $0["status"] = .fields(["hard": enforced, "used": used]) }
  }

  /// The names in `hard` that objects of a kind count towards.
  package func resources(of kind: ResourceKind) -> [String] {
    hard.names.filter { Self.source(of: $0) == kind.groupResource }
  }

  /// The API resource whose objects count towards the quota `name`; nil if there is none.
  package static func source(of name: String) -> String? {
    if name.hasPrefix("count/") { return String(name.dropFirst("count/".count)) }
    switch name {
    case "pods", "services", "configmaps", "secrets", "replicationcontrollers", "resourcequotas",
      "persistentvolumeclaims":
      return name
    case "services.nodeports", "services.loadbalancers": return "services"
    case "requests.storage": return "persistentvolumeclaims"
    default: break
    }
    if name.prefix(while: { $0 != "/" }).hasSuffix(storageClassSuffix) {
      return "persistentvolumeclaims"
    }
    let base: String = String(name.drop { $0 != "." }.dropFirst())
    let compute: [String] = ["cpu", "memory", "ephemeral-storage"]
    let isOfPods: Bool =
      compute.contains(name) || name.hasPrefix("hugepages-")
      || name.hasPrefix("limits.") && compute.contains(base)
      || name.hasPrefix("requests.")
        && (compute.contains(base) || base.hasPrefix("hugepages-") || base.contains("/"))
    return isOfPods ? "pods" : nil
  }

  private static let storageClassSuffix: String = ".storageclass.storage.k8s.io"

  /// What `object` uses of this quota; empty if the quota does not cover it.
  package func usage(of object: APIObject?, at now: Timestamp) -> ResourceList {
    guard let object, scopes.allSatisfy({ Self.matches($0, object) }) else { return ResourceList() }
    let names: [String] = resources(of: object.kind)
    return names.isEmpty ? ResourceList() : Self.allUsage(of: object, at: now).amounts(of: names)
  }

  private static func allUsage(of object: APIObject, at now: Timestamp) -> ResourceList {
    let one: Quantity = Quantity(1)
    var usage: ResourceList = ["count/" + object.kind.groupResource: one]
    if let pod: Pod = object.pod {
      guard usesResources(pod, at: now) else { return usage }
      for entry in PodResources.requests(of: pod).entries {
        usage[entry.name] = entry.quantity
        usage["requests." + entry.name] = entry.quantity
      }
      for entry in PodResources.limits(of: pod).entries {
        usage["limits." + entry.name] = entry.quantity
      }
    } else if let service: Service = object.service {
      usage["services.nodeports"] = Quantity(Int64(service.spec.ports.count { $0.nodePort != 0 }))
      if service.spec.type == "LoadBalancer" { usage["services.loadbalancers"] = one }
    } else if object.kind.groupResource == "persistentvolumeclaims" {
      let spec: JSONValue = object.fields["spec"] ?? .null
      for prefix in ["", spec.string("storageClassName") + storageClassSuffix + "/"] {
        usage[prefix + "requests.storage"] = spec.field("resources", "requests", "storage")
        usage[prefix + "persistentvolumeclaims"] = one
      }
    }
    usage[object.kind.groupResource] = one
    return usage
  }

  /// A pod stops counting when it ends, or when it is stuck terminating on a lost node.
  package static func usesResources(_ pod: Pod, at now: Timestamp) -> Bool {
    if pod.isFinished { return false }
    guard let deadline: Timestamp = pod.metadata.deletionTimestamp, now > deadline else {
      return true
    }
    return (now - deadline).wholeSeconds < pod.metadata.deletionGracePeriodSeconds ?? 0
  }

  private static func matches(_ scope: SelectorRequirement, _ object: APIObject) -> Bool {
    func selects(_ name: String) -> Bool {
      scope.matches(name.isEmpty ? StringMap() : [scope.key: name])
    }
    guard let pod: Pod = object.pod else {
      return scope.key == "VolumeAttributesClass"
        && object.kind.groupResource == "persistentvolumeclaims"
        && selects(object.fields["spec"]?.string("volumeAttributesClassName") ?? "")
    }
    switch scope.key {
    case "Terminating": return pod.spec.activeDeadlineSeconds != nil
    case "NotTerminating": return pod.spec.activeDeadlineSeconds == nil
    case "BestEffort": return pod.status.qosClass == "BestEffort"
    case "NotBestEffort": return pod.status.qosClass != "BestEffort"
    case "PriorityClass": return selects(pod.spec.priorityClassName)
    case "CrossNamespacePodAffinity":
      let rules: [PodAffinity?] = [
        pod.spec.affinity?.podAffinity, pod.spec.affinity?.podAntiAffinity,
      ]
      return rules.compactMap(\.self).flatMap { $0.required + $0.preferred.map(\.podAffinityTerm) }
        .contains { !$0.namespaces.isEmpty || $0.namespaceSelector != nil }
    default: return false
    }
  }
}
