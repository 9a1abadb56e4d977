import Basics
import Engine
import KubeAPI
import KubeProxy
import SimulationKernel

/// The hops of a user's request to a Service, by the rules that the nodes have at one moment. If some
/// requests fail, it is one of those.
struct TrafficHops {
  /// One way that a request can take.
  private struct Way {
    let node: HostID
    /// The endpoints in the node's rule; nil if it has no rule.
    let endpoints: [Backend]?
    var backend: Backend?
    var failure: ConnectionFailure?
  }

  private var hops: [SlowMotion.Hop] = []
  @Shared private var world: World
  private let service: Service
  private let port: ServicePort

  var motion: SlowMotion? {
    SlowMotion("Request to \(service.key.name)", hops, service: service.reference)
  }

  private var isOuter: Bool { service.isExposed && port.nodePort > 0 }
  private var protocolName: String { port.protocolName.isEmpty ? "TCP" : port.protocolName }

  /// Nil if there is no such Service, or it has no address of its own.
  ///
  /// - Parameter key: a Service, or an Ingress or a route that leads to one. With nil, the worst entrance.
  init?(to key: ObjectKey?, in world: World) {
    let entrance = key ?? world.usersReach?.target.key
    let routed = world.entrances.first { $0.key == entrance }?.routedServices.first
    let named = [entrance, routed].compactMap { $0.flatMap { world.object(.service, $0)?.service } }
    guard let service = named.first, let port = service.spec.ports.first,
      !["", "None"].contains(service.spec.clusterIP)
    else { return nil }
    _world = Shared(wrappedValue: world)
    self.service = service
    self.port = port
    let ways = ways()
    // A pod on another node shows that the rule can reach anywhere.
    let telling = ways.first { $0.backend?.nodeName != world.hosts[$0.node].name } ?? ways.first
    guard let way = ways.first(where: { $0.failure != nil }) ?? telling else {
      add(.caller, "finds no node", "No node is there to take the request.", on: "", fails: true)
      return
    }
    follow(way)
  }

  private func ways() -> [Way] {
    let (mostNodes, mostEndpoints) = (12, 64)
    let frontend = Frontend(
      ip: isOuter ? "" : service.spec.clusterIP, port: isOuter ? port.nodePort : port.port,
      protocolName: protocolName)
    var check = PolicyCheck(world)
    return world.clientNodes.prefix(mostNodes).flatMap { node -> [Way] in
      let endpoints = world.proxyRules(on: node)?.backends(of: frontend, isNodeAddress: isOuter)
      guard let endpoints, !endpoints.isEmpty else {
        return [
          Way(node: node, endpoints: endpoints, failure: endpoints == nil ? .noRules : .noEndpoint)
        ]
      }
      return endpoints.prefix(mostEndpoints).map { endpoint in
        var backend = endpoint
        backend.isUDP = protocolName == "UDP"
        let passes = check.allows(TrafficSource(host: node), to: backend, protocolName, in: world)
        let failure = passes ? world.outcome(from: node, to: backend) : .denied
        return Way(node: node, endpoints: endpoints, backend: backend, failure: failure)
      }
    }
  }

  private mutating func add(
    _ stage: SlowMotion.Stage, _ summary: String, _ sentences: String..., on host: String,
    fails: Bool = false, by actor: ProcessID? = nil, about subjects: [ObjectReference] = []
  ) {
    var hop = SlowMotion.Hop(
      stage: stage, host: host, summary: summary, sentences: sentences, world: world)
    hop.isFailure = fails
    hop.actors = actor.map { [$0] } ?? []
    hop.subjects = subjects
    hops.append(hop)
  }

  private mutating func follow(_ way: Way) {
    let node = world.hosts[way.node].name
    guard addCaller(through: node) else { return }
    let proxy = world.process(.kubeProxy, on: way.node)?.id
    let name = service.key.name
    guard let endpoints = way.endpoints else {
      return add(
        .rule, "has no rule for it",
        "It stops at \(node), where kube-proxy has written no rule for \(name).",
        on: node, fails: true, by: proxy, about: [service.reference])
    }
    guard let backend = way.backend else {
      return add(
        .rule, "has no endpoint",
        "It stops at \(node): kube-proxy's rule has no endpoint, so it is refused.",
        on: node, fails: true, by: proxy, about: [service.reference])
    }
    let choice = endpoints.count == 1 ? "its only pod" : "one of \(endpoints.count) pods by chance"
    add(
      .rule, "picks \(backend.ip)",
      "On \(node), the rule that kube-proxy has written picks \(choice): \(backend.ip).",
      "On \(node), a network rule picks \(choice): \(backend.ip).", on: node, by: proxy,
      about: [service.reference])
    addArrival(at: backend, failure: way.failure)
  }

  /// Returns false if the request has nowhere to go.
  private mutating func addCaller(through node: String) -> Bool {
    let name = service.key.name
    let places = [service.reference, Claim.node(node)]
    if service.spec.type == "LoadBalancer" {
      guard let address = service.status.ingress.first?.ip else {
        add(
          .caller, "finds no address", "It cannot start: \(name) has no load balancer yet.", on: "",
          fails: true, about: [service.reference])
        return false
      }
      add(
        .caller, "calls \(address)",
        "A user calls the cloud's load balancer at \(address), which passes the request to \(node).",
        on: "cloud", by: world.process(.cloud, on: world.ingressProxy.host)?.id, about: places)
    } else if isOuter {
      add(
        .caller, "calls port \(port.nodePort)",
        "A user calls port \(port.nodePort) of \(node), which is the node port of \(name).",
        on: node,
        about: places)
    } else {
      let address = "\(service.spec.clusterIP):\(port.port)"
      add(
        .caller, "calls \(address)",
        "A client on \(node) calls \(address), the address of the Service \(name).", on: node,
        about: places)
    }
    return true
  }

  private mutating func addArrival(at backend: Backend, failure: ConnectionFailure?) {
    let pod = backend.target.map { [ObjectReference(.pod, $0)] } ?? []
    let name = backend.target?.name ?? backend.ip
    let place = backend.nodeName.isEmpty ? name : "\(name) on \(backend.nodeName)"
    guard let failure else {
      return add(
        .pod, "answers", "\(place) answers. The request has passed no master.",
        on: backend.nodeName,
        about: pod)
    }
    let isOff = world.host(named: backend.nodeName)?.isPowered == false
    let reason =
      switch failure {
      case .denied: "a NetworkPolicy drops it"
      case .refused: "nothing listens there, but the rule still has it"
      case .outside: "that is outside the cluster, and not simulated"
      default: "its machine is \(isOff ? "off" : "out of reach"), but the rule still has it"
      }
    add(
      .pod, failure.words, "It stops at \(place): \(reason).", on: backend.nodeName, fails: true,
      about: pod)
  }
}
