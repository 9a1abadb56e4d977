import Engine
import KubeAPI

/// A Service that asks for a load balancer in a cluster where nothing will ever provide it.
package struct MissingBalancer: Sendable, Equatable {
  package let service: ObjectKey
  /// The class that it asks for, if that is why.
  private let className: String?
  /// Where users can come in instead.
  package let nodePort: Int32?

  /// Nil if the Service wants no load balancer, has one, or can expect one.
  package init?(_ service: Service, in world: World) {
    let spec = service.spec
    guard spec.type == "LoadBalancer", service.status.ingress.isEmpty,
      !world.spec.hasLoadBalancers || spec.loadBalancerClass != nil
    else { return nil }
    self.service = service.key
    className = spec.loadBalancerClass
    nodePort = spec.ports.map(\.nodePort).first { $0 > 0 }
  }

  /// Why the address never comes.
  package var reason: String {
    let kind = className.map { " of the class " + $0 } ?? ""
    return "nothing in this cluster provides load balancers" + kind
  }

  package var clause: String {
    let alternative = nodePort.map { "; use its node port \($0)" } ?? ""
    return "Service \(service.name) gets no external address, since \(reason)\(alternative)"
  }

  /// For a line with little room.
  package var shortClause: String {
    let alternative = nodePort.map { ": use node port \($0)" } ?? ""
    return "nothing here provides a load balancer for \(service.name)\(alternative)"
  }
}

extension Reach.Path {
  /// The way that users take to a Service.
  init(to service: Service, in world: World) {
    guard service.isExposed else {
      self = .clusterIP
      return
    }
    let hasOnlyNodePort = MissingBalancer(service, in: world)?.nodePort != nil
    self = service.spec.type == "NodePort" || hasOnlyNodePort ? .nodePort : .loadBalancer
  }
}
