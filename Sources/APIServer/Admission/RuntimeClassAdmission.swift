import KubeAPI

/// Refuses a pod whose RuntimeClass does not exist.
struct RuntimeClassAdmission: PodAdmissionPlugin {
  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome? {
    let reason: String
    if let name: String = pod.spec.carried["runtimeClassName"]?.stringValue {
      reason = "RuntimeClass \"\(name)\" not found"
    } else if !pod.spec.overhead.isEmpty {
      reason = "Pod Overhead set without corresponding RuntimeClass defined Overhead"
    } else {
      return nil
    }
    return .refuse(.forbidden(.pod, call.nameInAdmission, "pod rejected: " + reason))
  }
}
