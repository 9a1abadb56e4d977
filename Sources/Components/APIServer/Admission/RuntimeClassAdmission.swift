import KubeAPI

/// Gives a pod the overhead of its RuntimeClass, which must exist.
struct RuntimeClassAdmission: PodAdmissionPlugin {
  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome? {
    func rejected(_ reason: String) -> Outcome {
      .refuse(.forbidden(.pod, call.nameInAdmission, "pod rejected: " + reason))
    }
    var overhead: ResourceList?
    if let name: String = pod.spec.carried["runtimeClassName"]?.stringValue {
      switch server.dependency(.runtimeClass, ObjectKey(name: name), call) {
      case .unknown: return .lookUp(.runtimeClass, ObjectKey(name: name))
      case .absent: return rejected("RuntimeClass \"\(name)\" not found")
      case .found(let object):
        overhead = ResourceList(json: object.unstructured?.fields[path: "overhead.podFixed"])
      }
    }
    guard let overhead else {
      return pod.spec.overhead.isEmpty
        ? nil : rejected("Pod Overhead set without corresponding RuntimeClass defined Overhead")
    }
    guard pod.spec.overhead.isEmpty || pod.spec.overhead == overhead else {
      return rejected("Pod's Overhead doesn't match RuntimeClass's defined Overhead")
    }
    pod.spec.overhead = overhead
    return nil
  }
}
