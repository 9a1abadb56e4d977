import KubeAPI

/// Copies a node's zone and region to a pod that is created on it.
struct PodTopologyLabels: PodAdmissionPlugin {
  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome? {
    if !pod.spec.nodeName.isEmpty { server.copyTopologyLabels(of: pod.spec.nodeName, to: &pod) }
    return nil
  }
}
