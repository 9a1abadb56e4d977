import ContainerModel
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Sends the header's test requests, without its limits, at one moment of a world.
struct RequestSender {
  private let world: World
  private let nodes: [HostID]
  private var check: PolicyCheck

  private static let danglingAlias: Answer = Answer(
    part: 0, failure: .noBackend, reason: "its externalName leads to no Service of the cluster")

  init(in world: World) {
    self.world = world
    nodes = world.clientNodes
    check = PolicyCheck(world)
  }

  /// One for each port or route. None if the object is gone, or has no address to call.
  mutating func answers(of target: ObjectReference) -> [Answer] {
    if target == Reach.dnsService {
      return world.reachOfDNS(from: nodes, Reach.unlimited, &check).map { [Answer($0)] } ?? []
    }
    guard let object = world.object(target.kind, target.key) else { return [] }
    guard let service = object.service else { return answers(ofRoute: object) }
    switch Alias(service, in: world) {
    case nil: return reaches(of: service, Reach.unlimited).map { Answer($0) }
    case .outside?: return []
    case .nowhere?: return [Self.danglingAlias]
    case .inside(let real, let member?, _)?: return answers(ofMember: member, of: real)
    case .inside(let real, nil, _)?: return answers(of: real.reference)
    }
  }

  /// The same for one location that a Service's proxies pass on.
  mutating func answers(of target: ObjectReference, at location: ProxiedLocation) -> [Answer] {
    guard let service = world.object(target.kind, target.key)?.service else { return [] }
    var limits = Reach.unlimited
    limits.location = location
    return reaches(of: service, limits).map { Answer($0) }
  }

  mutating func answers(of entrance: Entrance) -> [Answer] {
    guard let location = entrance.location else { return answers(of: entrance.reference) }
    return answers(of: entrance.reference, at: location)
  }

  /// Whether a pod behind the Service only is taken to answer, because its program is not simulated.
  func isAssumed(_ service: ObjectKey) -> Bool {
    world.isAssumedToListen(behind: service, from: nodes)
  }

  // MARK: Services

  private mutating func reaches(of service: Service, _ limits: Reach.Limits) -> [Reach] {
    if service.spec.isHeadless {
      let pods =
        ClusterFacts(world).requests(toHeadless: service.boxed, Reach.unlimited).map { [$0] } ?? []
      return pods + world.reaches(ofPortsOfHeadless: service, limits)
    }
    guard service.isExposed, service.spec.externalTrafficPolicy == "Local" else {
      return world.reaches(of: service.boxed, from: nodes, limits, &check)
    }
    return reaches(ofLocal: service, limits)
  }

  /// Clients in the cluster take other ways than those outside. A node port drops requests where
  /// no pod runs, as it is meant to, so only a load balancer is called from outside.
  private mutating func reaches(ofLocal service: Service, _ limits: Reach.Limits) -> [Reach] {
    var inner = service
    inner.spec.type = "ClusterIP"
    let inside = world.reaches(of: inner.boxed, from: nodes, limits, &check)
    guard service.spec.type == "LoadBalancer" else { return inside }
    let outside = world.reaches(of: service.boxed, from: nodes, limits, &check)
    return outside.map { outer in
      inside.first { $0.part == outer.part && $0.percent < outer.percent } ?? outer
    }
  }

  /// Calls the one pod of a headless Service that has this host name.
  private func answers(ofMember member: String, of service: Service) -> [Answer] {
    let slices = world.objects(.endpointSlice, in: service.key.namespace).filter {
      $0.metadata.labels["kubernetes.io/service-name"] == service.key.name
    }
    let endpoint = slices.compactMap(\.endpointSlice).flatMap(\.endpoints).first {
      $0.hostname == member && $0.ready != false
    }
    let host = endpoint?.nodeName.flatMap(world.host(named:))
    var pages = ErrorPages(followsEveryProxy: true)
    let ports = service.spec.ports.map { port -> [ConnectionFailure?] in
      let backend = world.backends(of: service.key, portName: port.name).first {
        endpoint?.addresses.contains($0.ip) == true
      }
      guard let host, let backend else { return [.noEndpoint] }
      let obstacle = world.outcome(from: host.id, to: backend)
      return pages.results(at: backend, unless: obstacle, in: world)
    }
    let address: ConnectionFailure? = host?.isPowered == true ? nil : .noEndpoint
    let reason = "\(member).\(service.key.name) does not answer"
    return ([[address]] + ports).enumerated().compactMap {
      Answer(part: $0, results: $1, reason: reason)
    }
  }

  // MARK: Routes

  /// The simulated proxy does not follow an ExternalName, as many real ones do. So the backends of
  /// a part that has one are called here.
  private mutating func answers(ofRoute route: APIObject) -> [Answer] {
    let direct = world.reaches(of: route, from: nodes, Reach.unlimited, &check).map { Answer($0) }
    let parts = RoutePart.all(of: route)
    var found: [Answer] = []
    for answer in direct {
      let isRouted = answer.failure != .noRoute && answer.failure != .noAddress
      guard isRouted, answer.part < parts.count, hasAlias(parts[answer.part]) else {
        found.append(answer)
        continue
      }
      let part = parts[answer.part]
      let shares = part.backends.map {
        (answer: self.answer(ofBackend: $0.route, at: part.samplePath), weight: $0.weight)
      }
      found.append(Answer(part: answer.part, shares: shares) ?? answer)
    }
    return found
  }

  private func service(behind route: IngressRoute) -> Service? {
    route.service.flatMap { world.object(.service, $0)?.service }
  }

  private func hasAlias(_ part: RoutePart) -> Bool {
    part.backends.contains { service(behind: $0.route)?.isAlias == true }
  }

  private mutating func answer(ofBackend route: IngressRoute, at path: String) -> Answer {
    let name = route.backendText
    let unusable = Answer(part: 0, failure: .noBackend, reason: "\(name) is no usable backend")
    guard let service = service(behind: route) else { return unusable }
    switch Alias(service, in: world) {
    case .outside?: return Answer(part: 0, failure: nil, reason: "")
    case .nowhere?: return unusable
    case .inside(let real, _, _)?:
      let part = real.part(at: service.numbered(route.port))
      return answers(of: service.reference).first { $0.part == part } ?? unusable
    case nil:
      let endpoints = (try? world.endpoints(of: route).get()) ?? []
      let policies = world.networkPolicies
      let results = endpoints.flatMap {
        world.results(ofProxyAt: $0, policies, Reach.unlimited, page: path)
      }
      return Answer(part: 0, results: results, reason: "\(name) does not answer") ?? unusable
    }
  }
}
