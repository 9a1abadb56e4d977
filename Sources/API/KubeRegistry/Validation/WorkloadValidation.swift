import KubeAPI

// Deployments, replica sets, and what all workloads share
// (pkg/apis/apps/validation/validation.go).

extension Validator {
  mutating func deployment(_ deployment: Deployment) {
    metadata(deployment.metadata, .deployment)
    deploymentSpec(deployment.spec)
  }

  mutating func deploymentUpdate(_ new: Deployment, _ old: Deployment) {
    metadataUpdate(new.metadata, old.metadata)
    if new.$spec.isIdentical(to: old.$spec) { return }
    deploymentSpec(new.spec)
    immutableSelector(new.spec.selector, old.spec.selector)
  }

  mutating func immutableSelector(_ new: LabelSelector?, _ old: LabelSelector?) {
    if new != old { invalid("spec.selector", new?.goJSON ?? .null, "field is immutable") }
  }

  /// The most pods that Kubernetes supports in one cluster.
  private static let maximumReplicas: Int32 = 150_000

  mutating func replicas(_ count: Int32, at path: Path = "spec.replicas") {
    nonNegative(path, Int64(count))
    if count > Self.maximumReplicas {
      invalid(
        path, count.json,
        "must be at most \(Self.maximumReplicas), the limit of this simulation")
    }
  }

  private mutating func deploymentSpec(_ spec: DeploymentSpec) {
    replicas(spec.replicas ?? 1)
    workloadSelector(spec.selector, spec.template, of: .replicaSet)
    strategy(spec)
    nonNegative("spec.minReadySeconds", Int64(spec.minReadySeconds))
    if let limit = spec.revisionHistoryLimit {
      nonNegative("spec.revisionHistoryLimit", Int64(limit))
    }
    if let deadline = spec.progressDeadlineSeconds {
      nonNegative("spec.progressDeadlineSeconds", Int64(deadline))
      if deadline <= spec.minReadySeconds {
        invalid(
          "spec.progressDeadlineSeconds", deadline.json, "must be greater than minReadySeconds")
      }
    }
  }

  mutating func replicaSet(_ replicaSet: ReplicaSet) {
    metadata(replicaSet.metadata, .replicaSet)
    replicaSetSpec(replicaSet.spec)
  }

  mutating func replicaSetUpdate(_ new: ReplicaSet, _ old: ReplicaSet) {
    metadataUpdate(new.metadata, old.metadata)
    if new.$spec.isIdentical(to: old.$spec) { return }
    replicaSetSpec(new.spec)
    immutableSelector(new.spec.selector, old.spec.selector)
  }

  private mutating func replicaSetSpec(_ spec: ReplicaSetSpec) {
    replicas(spec.replicas ?? 1)
    nonNegative("spec.minReadySeconds", Int64(spec.minReadySeconds))
    workloadSelector(spec.selector, spec.template, of: .replicaSet)
  }

  mutating func workloadSelector(
    _ selector: LabelSelector?, _ template: PodTemplateSpec, of kind: ResourceKind
  ) {
    if let selector {
      let before = causes.count
      self.selector("spec.selector", selector)
      if causes.count > before {
        // An invalid selector cannot be matched against the template, so the template is not
        // validated.
        return invalid("spec.selector", selector.goJSON, "invalid label selector")
      }
      if selector.isEmpty {
        // The API says "deployment" for a replica set too.
        let noun: String = kind == .replicaSet ? "deployment" : kind.singular
        invalid("spec.selector", selector.goJSON, "empty selector is invalid for \(noun)")
      }
    } else if kind != .daemonSet {
      required("spec.selector")
    }
    selects(selector, template)
    longRunningTemplate(template, of: kind)
  }

  mutating func selects(_ selector: LabelSelector?, _ template: PodTemplateSpec) {
    // A missing selector matches nothing, not even the template's labels.
    if !(selector?.matches(template.metadata.labels) ?? false) {
      invalid(
        "spec.template.metadata.labels", template.metadata.labels.labelsJSON,
        "`selector` does not match template `labels`")
    }
  }

  mutating func workloadTemplate(_ path: Path, _ template: PodTemplateSpec) {
    labels(path + ".labels", template.metadata.labels)
    annotations(path + ".annotations", template.metadata.annotations)
    podSpec(path + ".spec", template.spec)
  }

  mutating func longRunningTemplate(_ template: PodTemplateSpec, of kind: ResourceKind) {
    workloadTemplate(root + "spec.template", template)
    if template.spec.restartPolicy != "Always" {
      notSupported(
        "spec.template.spec.restartPolicy", template.spec.restartPolicy.json, ["Always"])
    }
    if template.spec.activeDeadlineSeconds != nil {
      forbidden(
        "spec.template.spec.activeDeadlineSeconds",
        "activeDeadlineSeconds in \(kind.kind) is not Supported")
    }
  }

  private mutating func strategy(_ spec: DeploymentSpec) {
    switch spec.strategyType {
    case "Recreate":
      if spec.maxSurge != nil || spec.maxUnavailable != nil {
        forbidden(
          "spec.strategy.rollingUpdate",
          "may not be specified when strategy `type` is 'Recreate'")
      }
    case "RollingUpdate":
      rollingUpdate(spec.maxUnavailable ?? .string("25%"), spec.maxSurge ?? .string("25%"))
    default:
      notSupported("spec.strategy", spec.internalStrategy, ["Recreate", "RollingUpdate"])
    }
  }

  private mutating func rollingUpdate(_ unavailable: IntOrString, _ surge: IntOrString) {
    let path: Path = root + "spec.strategy.rollingUpdate"
    share(path + ".maxUnavailable", unavailable)
    share(path + ".maxSurge", surge)
    if unavailable.plainValue == 0, surge.plainValue == 0 {
      invalid(
        path + ".maxUnavailable", unavailable.json, "may not be 0 when `maxSurge` is 0")
    }
    atMostHundredPercent(path + ".maxUnavailable", unavailable)
  }

  mutating func atMostHundredPercent(_ path: Path, _ share: IntOrString) {
    if case .string = share, share.plainValue > 100 {
      invalid(path, share.json, "must not be greater than 100%")
    }
  }

  mutating func share(_ path: Path, _ share: IntOrString) {
    switch share {
    case .integer(let number): nonNegative(path, Int64(number))
    case .string(let text):
      let digits = text.utf8.dropLast()
      let isPercent =
        text.utf8.last == UInt8(ascii: "%") && !digits.isEmpty
        && digits.allSatisfy { (48...57).contains($0) }
      if !isPercent {
        invalid(
          path, text.json,
          "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%', "
            + " or '93%', regex used for validation is '[0-9]+%')")
      }
    }
  }
}

extension DeploymentSpec {
  /// The strategy as errors show it. They use Go field names, because the internal API types have
  /// no JSON tags.
  fileprivate var internalStrategy: JSONValue {
    var rolling = JSONValue.null
    if maxUnavailable != nil || maxSurge != nil {
      rolling = .object(
        JSONObject([
          ("MaxUnavailable", maxUnavailable?.json ?? .integer(0)),
          ("MaxSurge", maxSurge?.json ?? .integer(0)),
        ]))
    }
    return .object(JSONObject([("Type", strategyType.json), ("RollingUpdate", rolling)]))
  }
}

extension IntOrString {
  /// The number, or the digits of a percentage.
  var plainValue: Int {
    switch self {
    case .integer(let number): Int(number)
    case .string(let text): Int(text.dropLast()) ?? 0
    }
  }
}

extension StringMap {
  /// An absent map is null.
  fileprivate var labelsJSON: JSONValue { isEmpty ? .null : json }
}

extension LabelSelector {
  /// The JSON that Go's error messages contain, with fields in struct order instead of sorted.
  fileprivate var goJSON: JSONValue {
    guard case .object(var object) = json else { return json }
    object.fields.reverse()
    return .object(object)
  }
}
