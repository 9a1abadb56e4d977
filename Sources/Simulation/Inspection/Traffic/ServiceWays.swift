import Basics
import Engine
import KubeAPI
import KubeProxy
import SimulationKernel

/// The ways that users' requests take to one port of a Service. The header's share of them and slow
/// motion both come from here.
package struct ServiceWays {
  package let service: Service
  package let port: ServicePort
  package let path: Reach.Path
  private let frontend: Frontend
  private let balancing: CloudBalancing?

  /// What becomes of the requests if they arrive at no node.
  package var failureWithoutEntries: ConnectionFailure {
    balancing?.nodes.isEmpty == true ? .noNodes : .unreachable
  }

  /// Whether requests arrive from outside, at the node port.
  package var isOuter: Bool { path != .clusterIP && port.nodePort > 0 }
  /// Whether the load balancer's health check passes only on the nodes that have an endpoint.
  package var avoidsNodesWithoutPods: Bool {
    path == .loadBalancer && service.spec.externalTrafficPolicy == "Local"
  }

  /// Nil if the Service has no address of its own.
  package init?(to service: Service, at port: ServicePort, in world: World) {
    let spec = service.spec
    guard !["", "None"].contains(spec.clusterIP) else { return nil }
    self.service = service
    self.port = port
    path = Reach.Path(to: service, in: world)
    balancing = path == .loadBalancer ? CloudBalancing(of: service, in: world) : nil
    let isOuter = service.isExposed && port.nodePort > 0
    let protocolName = port.protocolName.isEmpty ? "TCP" : port.protocolName
    frontend =
      isOuter
      ? Frontend(ip: "", port: port.nodePort, protocolName: protocolName)
      : Frontend(ip: spec.clusterIP, port: port.port, protocolName: protocolName)
  }

  /// Those of the nodes at which requests arrive.
  package func entries(among nodes: [HostID], in world: World) -> [HostID] {
    let usual = passingHealthCheck(nodes, in: world)
    guard let balancing else { return usual }
    let tried = usual.spread(Reach.sampled.nodes)
    let areListed = tried.allSatisfy { balancing.nodes.contains(world.hosts[$0].name) }
    return areListed ? usual : passingHealthCheck(balancing.healthyNodes(in: world), in: world)
  }

  private func passingHealthCheck(_ nodes: [HostID], in world: World) -> [HostID] {
    guard avoidsNodesWithoutPods else { return nodes }
    let healthy = nodes.filter { forwarding(on: $0, in: world)?.backends.isEmpty == false }
    return healthy.isEmpty ? nodes : healthy
  }

  /// One node of each kind through which a request fares the same, and how many there are of it.
  func grouping(_ nodes: [HostID], hasPolicies: Bool, in world: World)
    -> [(node: HostID, count: Int)]
  {
    let spec = service.spec
    let isLocal = spec.internalTrafficPolicy == "Local" || spec.externalTrafficPolicy == "Local"
    let areLinksWhole = world.activeFaults.allSatisfy { $0.effect == .powerOff }
    guard areLinksWhole, !isLocal, !hasPolicies else { return nodes.map { ($0, 1) } }
    var groups: [(node: HostID, count: Int)] = []
    var shared: [(rules: ServiceRules, group: Int)] = []
    for node in nodes {
      let own = rules(on: node, in: world)
      if let own, let same = shared.first(where: { $0.rules.areSame(as: own) }) {
        groups[same.group].count += 1
        continue
      }
      if let own, !own.hasNodeAddress(in: world) { shared.append((own, groups.count)) }
      groups.append((node, 1))
    }
    return groups
  }

  private func rules(on node: HostID, in world: World) -> ServiceRules? {
    world.proxyRules(on: node)?.services[service.key]
  }

  /// Nil if the node has no rule for the Service.
  ///
  /// - Parameter client: its address, which matters only with session affinity.
  package func forwarding(on node: HostID, from client: UInt32 = 0, in world: World) -> Forwarding?
  {
    world.proxyRules(on: node)?.forwarding(
      of: frontend, from: client, isNodeAddress: isOuter, isInternal: false)
  }

  /// What becomes of the requests that a node passes to the backend. Nil stands for a success.
  package func results(
    from node: HostID, at endpoint: Backend, _ check: inout PolicyCheck, _ pages: inout ErrorPages,
    in world: World
  ) -> [ConnectionFailure?] {
    let source = TrafficSource(host: node)
    var backend = endpoint
    backend.isUDP = frontend.protocolName == "UDP"
    let passes =
      isOuter
      ? world.isAllowed(from: source, to: backend, frontend.protocolName, by: check.policies)
      : check.allows(source, to: backend, frontend.protocolName, in: world)
    let obstacle = passes ? world.outcome(from: node, to: backend) : .denied
    return pages.results(at: backend, unless: obstacle, in: world)
  }
}

extension ServiceRules {
  fileprivate func areSame(as other: ServiceRules) -> Bool {
    service === other.service && slices.elementsEqual(other.slices, by: ===)
  }

  /// A pod on its node's own network may accept only the connections of that node.
  fileprivate func hasNodeAddress(in world: World) -> Bool {
    slices.compactMap(\.endpointSlice).flatMap(\.endpoints).contains { endpoint in
      guard let node = endpoint.nodeName.flatMap(world.host(named:)) else { return true }
      return endpoint.addresses.contains(node.ip)
    }
  }
}
