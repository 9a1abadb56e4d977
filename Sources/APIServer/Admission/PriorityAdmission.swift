import KubeAPI

/// Sets a pod's priority from its PriorityClass.
struct PriorityAdmission: PodAdmissionPlugin {
  private static let systemClasses: [String: Int32] = [
    "system-cluster-critical": 2_000_000_000, "system-node-critical": 2_000_001_000,
  ]

  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome? {
    let name: String = pod.spec.priorityClassName
    var value: Int32 = Self.systemClasses[name] ?? 0
    var policy: String?
    if !name.isEmpty, Self.systemClasses[name] == nil {
      switch server.dependency(.priorityClass, ObjectKey(name: name), call) {
      case .unknown: return .lookUp(.priorityClass, ObjectKey(name: name))
      case .absent:
        return .refuse(
          .forbidden(.pod, call.nameInAdmission, "no PriorityClass with name \(name) was found"))
      case .found(let object):
        value = Int32(json: object.unstructured?.fields["value"] ?? .null)
        policy = object.unstructured?.fields["preemptionPolicy"]?.stringValue
      }
    }
    if let given: Int32 = pod.spec.priority, given != value {
      return .refuse(
        .forbidden(
          .pod, call.nameInAdmission,
          "the integer value of priority (\(given)) must not be provided in pod spec; "
            + "priority admission controller computed \(value) from the given PriorityClass name"))
    }
    pod.spec.priority = value
    if pod.spec.preemptionPolicy == nil {
      pod.spec.preemptionPolicy = policy ?? "PreemptLowerPriority"
    }
    return nil
  }
}
