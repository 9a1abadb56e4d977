import Engine
import KubeAPI
import KubeProxy

/// Applies network policies to test requests that name no client. They stand for the Service's
/// intended clients, so they are dropped only if no node and no running pod may connect.
package struct PolicyCheck {
  private static let clientLimit: Int = 200

  package let policies: [NetworkPolicy]
  /// One running pod of each workload, found when first needed.
  private var clients: [NetworkPeer]?

  package init(_ world: World) { policies = world.networkPolicies }

  package mutating func allows(
    _ source: TrafficSource, to backend: Backend, _ protocolName: String, in world: World
  ) -> Bool {
    if world.isAllowed(from: source, to: backend, protocolName, by: policies) { return true }
    guard source.pod == nil, source != world.ingressProxy else { return false }
    let destination: NetworkPeer = world.flow(from: source, to: backend, protocolName).destination
    let candidates: [NetworkPeer] = clients ?? Self.clients(in: world)
    clients = candidates
    return candidates.contains { [policies] client in
      let flow: NetworkFlow = NetworkFlow(
        from: client, to: destination, port: backend.port, protocolName: protocolName)
      return policies.denial(of: flow) == nil
    }
  }

  package static func clients(in world: World) -> [NetworkPeer] {
    var clients: [NetworkPeer] = []
    for object in world.objects(.pod) where clients.count < clientLimit {
      guard let pod: Pod = object.pod, pod.status.phase == .running, !pod.spec.hostNetwork else {
        continue
      }
      // Pods are sorted by name, so replicas follow each other.
      let last: ObjectMeta? = clients.last?.pod?.metadata
      if last?.labels != pod.metadata.labels || last?.namespace != pod.metadata.namespace {
        clients.append(world.peer(pod))
      }
    }
    return clients
  }
}
