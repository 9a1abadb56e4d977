import Controllers
import KubeAPI
import KubeProxy
import SimulationKernel

/// Where one of the cloud's load balancers sends the connections from outside the cluster. Those from
/// a node or a pod never reach it, because kube-proxy has rules for its address.
package struct CloudBalancing {
  package static let excludeLabel: String = ServiceLBController.excludeLabel

  /// The nodes that the service controller last gave it.
  package let nodes: [String]

  /// Nil if the cloud has no load balancer for the Service.
  package init?(of service: Service, in world: World) {
    guard let balancer = world.cloud.loadBalancers[service.metadata.uid] else { return nil }
    self.init(nodes: balancer.nodes)
  }

  private init(nodes: [String]) { self.nodes = nodes }

  /// Those of its nodes that answer its health check.
  package func healthyNodes(in world: World) -> [HostID] {
    nodes.compactMap { world.host(named: $0)?.id }.filter {
      world.hosts[$0].isPowered && world.isOpen(world.ingressProxy.host, $0)
        && world.proxyRules(on: $0)?.services.isEmpty == false
    }
  }

  /// The nodes at which a connection may arrive, never none; nil if the address is not the cloud's.
  static func entries(for address: Frontend, in world: World)
    -> Result<[HostID], ConnectionFailure>?
  {
    guard address.port != 0, world.cloud.hasIssued(address.ip) else { return nil }
    let found = world.cloud.loadBalancers.first { $0.value.ip == address.ip }?.value
    guard let found, found.ports.contains(address.port) else { return .failure(.unreachable) }
    guard !found.nodes.isEmpty else { return .failure(.noNodes) }
    func backends(on node: HostID) -> [Backend]? {
      world.proxyRules(on: node)?.backends(of: address, isNodeAddress: false, isInternal: false)
    }
    let healthy = CloudBalancing(nodes: found.nodes).healthyNodes(in: world)
    let knowing = healthy.filter { backends(on: $0) != nil }
    guard !knowing.isEmpty else { return .failure(.unreachable) }
    // With a `Local` policy, only the nodes that have an endpoint pass the check.
    let serving = knowing.filter { backends(on: $0)?.isEmpty == false }
    return .success(serving.isEmpty ? knowing : serving)
  }
}
