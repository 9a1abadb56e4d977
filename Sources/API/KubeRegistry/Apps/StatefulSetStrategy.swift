import KubeAPI

struct StatefulSetStrategy: WorkloadStrategy {
  private static let retention: String = "persistentVolumeClaimRetentionPolicy"
  private static let immutable: [String] = [
    "podManagementPolicy", "selector", "serviceName", "volumeClaimTemplates",
  ]

  func withDefaults(_ object: APIObject) -> APIObject {
    object.withFields { fields in
      let path: String = "spec.updateStrategy.rollingUpdate"
      guard fields[path: "spec.updateStrategy.type"] == nil || fields[path: path] != nil else {
        return
      }
      // This also drops maxUnavailable, whose feature gate is off by default.
      fields[path: path] = .fields(["partition": StatefulSet(object).partition ?? Int32(0)])
    }
  }

  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    let set: StatefulSet = StatefulSet(object)
    checkPolicies(set, &validator)
    validator.replicas(set.replicas)
    validator.nonNegative("spec", set.spec, fields: "minReadySeconds")
    validator.nonNegative("spec.ordinals.start", Int64(set.ordinals.lowerBound))
    let service: String = set.spec.string("serviceName")
    if !service.isEmpty {
      validator.check("spec.serviceName", service, NameRules.dns1123Label(service))
    }
    // Validate the template as the controller uses it: it sets each pod's volumes, hostname and
    // subdomain.
    var template: PodTemplateSpec = set.template
    template.spec.volumes = set.volumes(ofPod: set.key.name, adding: template.spec.volumes)
    template.spec.carried["hostname"] = nil
    template.spec.carried["subdomain"] = nil
    validator.workloadSelector(set.selector, template, of: .statefulSet)
    if let old, Self.immutable.contains(where: { set.spec[$0] != StatefulSet(old).spec[$0] }) {
      validator.forbidden(
        "spec",
        "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', "
          + "'updateStrategy', 'revisionHistoryLimit', '\(Self.retention)' and 'minReadySeconds' "
          + "are forbidden")
    }
  }

  func embeddedProblems(_ object: APIObject) -> [APIStatus.Cause] {
    var causes: [APIStatus.Cause] = []
    for (index, claim) in StatefulSet(object).claims(ofPod: object.key.name).enumerated() {
      for var cause in claim.defaulted().validateCreate() where cause.field.hasPrefix("spec") {
        cause.field = "spec.volumeClaimTemplates[\(index)].\(cause.field)"
        causes.append(cause)
      }
    }
    return causes
  }

  private func checkPolicies(_ set: StatefulSet, _ validator: inout Validator) {
    let policy: String = set.spec.string("podManagementPolicy")
    if policy != "OrderedReady", policy != "Parallel" {
      validator.invalid(
        "spec.podManagementPolicy", policy.json, "must be 'OrderedReady' or 'Parallel'")
    }
    let strategy: JSONValue = set.spec.field("updateStrategy")
    if set.isRollingUpdate {
      validator.nonNegative(
        "spec.updateStrategy.rollingUpdate.partition", Int64(set.partition ?? 0))
    } else if strategy.string("type") != "OnDelete" {
      validator.invalid("spec.updateStrategy", strategy, "must be 'RollingUpdate' or 'OnDelete'")
    } else if let rolling: JSONValue = strategy["rollingUpdate"] {
      validator.invalid(
        "spec.updateStrategy.rollingUpdate", rolling,
        "only allowed for updateStrategy 'RollingUpdate'")
    }
    for field in ["whenDeleted", "whenScaled"] {
      validator.choice(
        "spec.\(Self.retention)", set.spec.field(Self.retention), field, of: ["Retain", "Delete"])
    }
  }
}
