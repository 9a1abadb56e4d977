import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy
import SimulationKernel

/// The way of one user's request, with the choices that it had. If some requests fail, it is one of
/// those.
package struct RequestPath: Sendable {
  package enum Entrance: Sendable, Equatable {
    /// `10.96.0.7:80`
    case clusterIP(String)
    case nodePort(Int32)
    /// The address is nil until the cloud has given one.
    case loadBalancer(String?, avoidsNodesWithoutPods: Bool)
    /// An Ingress or an HTTPRoute.
    case proxy(ObjectReference)
  }

  package struct Endpoint: Sendable {
    package let backend: Backend
    /// What becomes of a request that goes there; nil if it is answered.
    package let failure: ConnectionFailure?
  }

  package let entrance: Entrance
  /// Nil if a proxy's rule names none.
  package private(set) var service: ObjectKey?
  /// The node whose rule is used. Nil for a proxy, and for a request that reaches no node.
  package private(set) var node: String?
  /// In the rule's order. A large rule has only some.
  package private(set) var endpoints: [Endpoint] = []
  package private(set) var endpointCount: Int = 0
  /// An index of `endpoints`; nil if the request ends before the choice.
  package private(set) var chosen: Int?
  /// Whether session affinity has made the choice, and not chance.
  package private(set) var isSticky: Bool = false
  /// Why it ends before the choice.
  package private(set) var obstacle: ConnectionFailure?

  /// Outside users have addresses of this range, which is reserved for documentation.
  private static let firstUser: UInt32 = IPv4.parse("192.0.2.10") ?? 0

  private var fails: Bool { chosen.map { endpoints[$0].failure != nil } ?? true }

  /// Nil if there is no such object, or it has no address that could be called.
  ///
  /// - Parameter target: a Service, an Ingress or an HTTPRoute.
  init?(to target: ObjectReference, in world: World) {
    let paths = Self.all(to: target, in: world)
    guard let path = paths.first(where: \.fails) ?? paths.first else { return nil }
    self = path
  }

  static func all(to target: ObjectReference, in world: World) -> [RequestPath] {
    guard let object = world.object(target.kind, target.key) else { return [] }
    return object.service.map { paths(to: $0, in: world) } ?? paths(through: object, in: world)
  }

  private init(_ entrance: Entrance, to service: ObjectKey?, endingIn obstacle: ConnectionFailure?)
  {
    self.entrance = entrance
    self.service = service
    self.obstacle = obstacle
  }

  // MARK: Through kube-proxy's rules

  /// One for each node at which requests arrive.
  private static func paths(to service: Service, in world: World) -> [RequestPath] {
    let worstPort = world.object(.service, service.key).flatMap(world.reach)?.port
    let ports = service.spec.ports
    guard let port = ports.first(where: { $0.port == worstPort }) ?? ports.first,
      let ways = ServiceWays(to: service, at: port, in: world)
    else { return [] }
    let entrance = Entrance(ways)
    if case .loadBalancer(nil, _) = entrance {
      return [RequestPath(entrance, to: service.key, endingIn: .noAddress)]
    }
    var check = PolicyCheck(world)
    var pages = ErrorPages()
    let nodes = ways.entries(among: world.clientNodes, in: world).spread(Reach.sampled.nodes)
    let paths = nodes.enumerated().map { number, node in
      let own = IPv4.parse(world.hosts[node].ip) ?? 0
      let client = ways.isOuter ? firstUser + UInt32(number) : own
      let forwarding = ways.forwarding(on: node, from: client, in: world)
      let obstacle: ConnectionFailure? = forwarding == nil ? .noRules : forwarding?.failure
      var path = RequestPath(entrance, to: service.key, endingIn: obstacle)
      path.node = world.hosts[node].name
      path.choose(among: forwarding?.backends ?? [], sticky: forwarding?.sticky) {
        ways.results(from: node, at: $0, &check, &pages, in: world)[0]
      }
      return path
    }
    guard paths.isEmpty else { return paths }
    return [RequestPath(entrance, to: service.key, endingIn: ways.failureWithoutEntries)]
  }

  // MARK: Through the cloud's proxy

  /// One for each Service that the rules lead to.
  private static func paths(through route: APIObject, in world: World) -> [RequestPath] {
    let policies = world.networkPolicies
    return world.destinations(of: route).prefix(Reach.sampled.nodes).map { service, endpoints in
      var path = RequestPath(.proxy(route.reference), to: service, endingIn: nil)
      switch endpoints {
      case .failure(let failure): path.obstacle = failure
      case .success(let backends):
        path.choose(among: backends, sticky: nil) { world.results(ofProxyAt: $0, policies)[0] }
      }
      return path
    }
  }

  /// Where chance decides, any backend is a true choice, so the most telling one is taken.
  private mutating func choose(
    among backends: [Backend], sticky: Backend?, failure: (Backend) -> ConnectionFailure?
  ) {
    var listed = backends.spread(Reach.sampled.endpoints)
    if let sticky, !listed.contains(sticky) { listed[0] = sticky }
    endpoints = listed.map { Endpoint(backend: $0, failure: failure($0)) }
    endpointCount = backends.count
    isSticky = sticky != nil
    if let sticky {
      chosen = listed.firstIndex(of: sticky)
    } else if let failing = endpoints.firstIndex(where: { $0.failure != nil }) {
      chosen = failing
    } else {
      // A pod on another node shows that the rule can reach anywhere.
      chosen = listed.firstIndex { $0.nodeName != node } ?? listed.indices.first
    }
  }
}

extension RequestPath.Entrance {
  fileprivate init(_ ways: ServiceWays) {
    self =
      switch ways.path {
      case .loadBalancer:
        .loadBalancer(
          ways.service.status.ingress.first?.ip,
          avoidsNodesWithoutPods: ways.avoidsNodesWithoutPods)
      case .nodePort where ways.isOuter: .nodePort(ways.port.nodePort)
      default: .clusterIP("\(ways.service.spec.clusterIP):\(ways.port.port)")
      }
  }
}

extension World {
  fileprivate typealias Destination = (
    service: ObjectKey?, endpoints: Result<[Backend], ConnectionFailure>
  )

  fileprivate func destinations(of route: APIObject) -> [Destination] {
    guard route.kind == .httpRoute else {
      return Ingress(route).routes.map { ($0.service, backends(of: $0)) }
    }
    let rules = gatewayRules
    guard !listeners(reaching: route, rules).isEmpty else { return [(nil, .failure(.noRoute))] }
    return HTTPRule.all(of: route).flatMap { rule in
      rule.backends.filter { $0.weight > 0 }.map { backend -> Destination in
        let service = GatewayRules.key(backend.reference, from: route)
        return (service, endpoints(of: backend.reference, in: rule, rules))
      }
    }
  }
}
