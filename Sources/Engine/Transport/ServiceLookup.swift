import KubeAPI
import KubeProxy
import Kubelet
import SimulationKernel

/// What containers' programs reach. They are outside of the cluster's components: what their packets
/// meet is for the world to say.
extension World {
  /// Whether a program on `host` finds the service, or gets a connection to it through the node's
  /// rules. Names are as etcd holds them: there is no CoreDNS with a cache of its own.
  func isThere(_ wait: ServiceWait, from host: HostID) -> Bool {
    guard resolvesNames(from: host) else { return false }
    guard let spec = object(.service, wait.service)?.service?.spec else { return false }
    guard wait.connects else { return true }
    guard let port = wait.port ?? spec.ports.first?.port else { return false }
    guard spec.clusterIP != "None" else { return hasReadyEndpoint(wait.service) }
    let frontend = Frontend(ip: spec.clusterIP, port: port, protocolName: "TCP")
    let backends = proxyRules(on: host)?.backends(of: frontend) ?? []
    return backends.contains { outcome(from: host, to: $0) == nil }
  }

  /// A headless service has no rules: its name stands for its pods.
  private func hasReadyEndpoint(_ service: ObjectKey) -> Bool {
    objects(.endpointSlice).contains { object in
      guard let slice = object.endpointSlice, slice.metadata.namespace == service.namespace,
        slice.metadata.labels["kubernetes.io/service-name"] == service.name
      else { return false }
      return slice.endpoints.contains { $0.ready ?? true }
    }
  }
}
