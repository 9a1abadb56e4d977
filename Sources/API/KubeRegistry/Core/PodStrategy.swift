import Basics
import KubeAPI

struct PodStrategy: TypedStrategy {
  typealias Object = Pod

  func applyDefaults(_ pod: inout Pod) -> Bool { pod.applyDefaults() }

  /// Shared by all new pods, whose first revisions stay in etcd until they are compacted.
  private static let newStatuses: [Shared<PodStatus>] =
    ["BestEffort", "Burstable", "Guaranteed"].map(newStatus)

  private static func newStatus(_ qosClass: String) -> Shared<PodStatus> {
    var status: PodStatus = PodStatus()
    status.phase = .pending
    status.qosClass = qosClass
    return Shared(wrappedValue: status)
  }

  func created(_ object: Pod, now: Timestamp) -> Pod? {
    var pod: Pod = object
    let qosClass: String = pod.spec.computedQOSClass
    pod.$status =
      Self.newStatuses.first { $0.wrappedValue.qosClass == qosClass } ?? Self.newStatus(qosClass)
    if !pod.spec.schedulingGates.isEmpty {
      pod.status.conditions.set(
        Condition(
          type: "PodScheduled", status: "False", reason: "SchedulingGated",
          message: "Scheduling is blocked due to non-empty scheduling gates"),
        now: now)
    }
    pod.mergeLabelKeys()
    pod.adoptAppArmorAnnotations()
    return pod
  }

  func updated(_ object: Pod, old: Pod, subresource: APIRequest.Subresource?) -> Pod? {
    var pod: Pod = object
    if subresource == .status {
      if !pod.$spec.isIdentical(to: old.$spec) { pod.$spec = old.$spec }
      if pod.metadata.ownerReferences != old.metadata.ownerReferences {
        pod.metadata.ownerReferences = old.metadata.ownerReferences
      }
      if pod.metadata.generation != old.metadata.generation {
        pod.metadata.generation = old.metadata.generation
      }
      if pod.status.qosClass.isEmpty { pod.status.qosClass = old.status.qosClass }
      if pod.status.observedGeneration == 0 {
        pod.status.observedGeneration = old.status.observedGeneration
      }
      return pod
    }
    if subresource == .ephemeralcontainers {
      pod = old
      pod.spec.carried["ephemeralContainers"] = object.spec.carried["ephemeralContainers"]
    }
    if subresource == .resize {
      pod = old
      pod.spec.carried["resources"] = object.spec.carried["resources"]
      for list in [\PodSpec.containers, \.initContainers] {
        for (index, new) in zip(old.spec[keyPath: list].indices, object.spec[keyPath: list]) {
          pod.spec[keyPath: list][index].resources = new.resources
          pod.spec[keyPath: list][index].carried["resizePolicy"] = new.carried["resizePolicy"]
        }
      }
    }
    pod.status = old.status
    // Keep the priority that admission assigned.
    if pod.spec.priority == nil { pod.spec.priority = old.spec.priority }
    if pod.spec.preemptionPolicy == nil {
      pod.spec.preemptionPolicy = old.spec.preemptionPolicy
    }
    pod.setGeneration(after: old, isSpecChange: pod.$spec != old.$spec)
    return pod
  }

  func checkCreate(_ pod: Pod, _ validator: inout Validator) {
    validator.pod(pod)
  }

  func checkUpdate(_ pod: Pod, old: Pod, _ validator: inout Validator) {
    validator.podUpdate(pod, old)
  }

  func warnings(about pod: Pod, old: Pod?) -> [String] {
    // Updates get no warnings, because they are frequent and rarely come from a user.
    if old != nil { return [] }
    return pod.nameWarnings("the Pod's hostname") + PodWarnings.texts(pod.spec, under: "spec")
  }

  func cells(_ pod: Pod, age: String, now: Timestamp) -> [String] {
    let summary: PodSummary = PodSummary(pod)
    var restarts: String = String(summary.restarts)
    if summary.restarts > 0, let last: Timestamp = summary.lastRestart {
      restarts += " (\((now - last).humanDuration) ago)"
    }
    let gates: [String] = pod.spec.readinessGates
    let passed: Int = gates.count { pod.status.conditions.isTrue($0) }
    return [
      pod.metadata.name, "\(summary.readyContainers)/\(summary.totalContainers)",
      summary.status.text, restarts, age, Cell.orNone(pod.status.podIP),
      Cell.orNone(pod.spec.nodeName), Cell.orNone(pod.status.nominatedNodeName),
      gates.isEmpty ? "<none>" : "\(passed)/\(gates.count)",
    ]
  }
}
