/// A common view of all kinds that have a pod template.
package struct Workload: ObjectHolder {
  /// How far a workload that keeps pods running is from its desired state.
  package struct Progress: Sendable, Equatable {
    package let desired: Int32
    package let current: Int32
    package let ready: Int32
    package let available: Int32
    /// The pods that the controller has yet to replace. Those that it leaves alone, below a
    /// partition or with the strategy OnDelete, do not count.
    package let outdated: Int32
    /// Whether the status describes the latest spec.
    package let isObserved: Bool

    package var isComplete: Bool {
      isObserved && outdated <= 0 && current == desired && available == desired
    }
  }

  package static let kinds: [ResourceKind] = [
    .deployment, .replicaSet, .statefulSet, .daemonSet, .replicationController, .job, .cronJob,
  ]

  package let object: APIObject

  package var templatePath: String {
    object.kind == .cronJob ? "spec.jobTemplate.spec.template" : "spec.template"
  }

  package var template: PodTemplateSpec {
    if let typed: PodTemplateSpec = object.deployment?.spec.template
      ?? object.replicaSet?.spec.template
    {
      return typed
    }
    return PodTemplateSpec(stored: object.fields[path: templatePath] ?? .null)
  }

  /// Nil for a CronJob.
  package var selector: LabelSelector? {
    switch object.kind {
    case .deployment: object.deployment?.spec.selector
    case .replicaSet: object.replicaSet?.spec.selector
    case .replicationController: LabelSelector(matchLabels: spec.field("selector"))
    default: spec.field("selector")
    }
  }

  /// How many pods it should have; nil for Jobs and CronJobs.
  package var desired: Int32? { progress?.desired }

  /// Nil for Jobs and CronJobs.
  package var progress: Progress? {
    if object.kind == .job || object.kind == .cronJob { return nil }
    let status: JSONValue =
      object.deployment?.status.json ?? object.replicaSet?.status.json ?? self.status
    func count(_ key: String) -> Int32 { max(0, status.field(key)) }
    let isObserved: Bool = status.field("observedGeneration") >= metadata.generation
    let isRolling: Bool = spec.field("updateStrategy", "type") == "RollingUpdate"
    if object.kind == .daemonSet {
      let desired: Int32 = count("desiredNumberScheduled")
      return Progress(
        desired: desired, current: count("currentNumberScheduled"), ready: count("numberReady"),
        available: count("numberAvailable"),
        outdated: isRolling ? desired - count("updatedNumberScheduled") : 0, isObserved: isObserved)
    }
    let desired: Int32 = max(
      0,
      object.deployment?.spec.replicas ?? object.replicaSet?.spec.replicas
        ?? Int32(json: spec["replicas"] ?? .integer(1)))
    let kept: Int32 = max(0, min(desired, object.view(as: StatefulSet.self)?.partition ?? 0))
    return Progress(
      desired: desired, current: count("replicas"), ready: count("readyReplicas"),
      available: count("availableReplicas"),
      outdated: isRolling || object.kind == .deployment
        ? desired - kept - count("updatedReplicas") : 0,
      isObserved: isObserved)
  }

  /// The object with another pod template.
  package func with(_ template: PodTemplateSpec) -> APIObject {
    switch object.body {
    case .deployment(var deployment):
      deployment.spec.template = template
      return deployment.boxed
    case .replicaSet(var set):
      set.spec.template = template
      return set.boxed
    default: return object.withFields { $0[path: templatePath] = template.stored }
    }
  }
}

extension APIObject {
  /// Nil unless the object has a pod template that a controller acts on.
  package var workload: Workload? { Workload.kinds.contains(kind) ? Workload(object: self) : nil }
}

// In JSON, `serviceAccountName` also appears under its deprecated name.
extension PodTemplateSpec {
  package init(stored json: JSONValue) {
    self.init(json: json)
    guard let alias: String = spec.carried["serviceAccount"]?.stringValue else { return }
    if spec.serviceAccountName.isEmpty { spec.serviceAccountName = alias }
    spec.carried["serviceAccount"] = nil
  }

  fileprivate var stored: JSONValue {
    var copy: PodTemplateSpec = self
    if !spec.serviceAccountName.isEmpty {
      copy.spec.carried["serviceAccount"] = spec.serviceAccountName.json
    }
    return copy.json
  }
}

/// A view of a kind with a pod template.
package protocol WorkloadView: ObjectView {}

extension WorkloadView {
  package var workload: Workload { Workload(object: object) }
  /// Decoded on each call.
  package var template: PodTemplateSpec { workload.template }
  package var selector: LabelSelector? { workload.selector }
  package var minReadySeconds: Int32 { spec.field("minReadySeconds") }
  package var isRollingUpdate: Bool { spec.field("updateStrategy", "type") == "RollingUpdate" }
}
