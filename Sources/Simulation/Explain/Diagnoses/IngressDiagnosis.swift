import Engine
import Inspection
import KubeAPI
import KubeProxy

/// Follows a request through an Ingress to its Service.
struct IngressDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNotRouted(_ probe: TrafficProbe, _ start: RequirementChain) -> WhyNot {
    var chain: RequirementChain = start
    let routes: [IngressRoute] = world.routes(of: probe)
    guard !routes.isEmpty else {
      return chain.blocked(
        .network(.noIngressRule(url: probe.url)),
        world.ingresses.flatMap(\.routes).map {
          "\($0.ingress.name): \($0.text) (\($0.pathType ?? ""))"
        })
    }
    for route in routes {
      let rule: String = "\(route.text) of Ingress \(route.ingress.name)"
      let endpoints = world.backends(of: route)
      if let answer: WhyNot = whyBackendFails(
        of: route, endpoints, "requests for \(rule) fail", chain)
      {
        return answer
      }
      chain.pass("the requests for \(rule) reach \(route.backendText)")
    }
    return chain.answer(nil)
  }

  func whyBackendFails(
    of route: IngressRoute, _ endpoints: Result<[Backend], ConnectionFailure>, _ problem: String,
    _ start: RequirementChain
  )
    -> WhyNot?
  {
    var chain: RequirementChain = start
    guard let service: Service = route.service.flatMap({ world.object(.service, $0)?.service })
    else {
      let elsewhere = world.objects(.service).first { $0.key.name == route.service?.name }?.key
        .namespace
      return chain.blocked(
        problem, behind: .network(.noBackendService(route.service, elsewhere: elsewhere)))
    }
    let underlying: WhyNot
    switch endpoints {
    case .failure(.noBackend):
      let missing = Obstacle.Network.noServicePort(
        service: service.key.name, port: route.port.text, others: service.spec.ports.map(\.port))
      return chain.blocked(problem, behind: .network(missing))
    case .failure(.noAddress):
      let election: WhyNot = CommitDiagnosis(world).whyNoLeader(
        GatewayDiagnosis(world).proxyManager)
      chain.fail(.network(.noAddress(of: "the Ingress")), because: election)
      return chain.answer(election.waiter ?? WhyNot.Waiter("ingress-controller", "publishes it"))
    case .failure: underlying = EndpointsDiagnosis(world).whyNoEndpoints(service.key)
    case .success(let endpoints):
      let flows: [NetworkFlow] = endpoints.map {
        world.flow(from: world.ingressProxy, to: $0, "TCP")
      }
      if let answer: WhyNot = NetworkPolicyDiagnosis(world).blockedByPolicy(
        flows, chain, problem: problem)
      {
        return answer
      }
      var pages = ErrorPages()
      let isFailing = endpoints.contains {
        world.outcome(from: world.ingressProxy.host, to: $0) != nil
          || pages.failure(at: $0, in: world) != nil
      }
      guard isFailing else { return nil }
      underlying = ServiceDiagnosis(world).whyNotReachable(service.key, fromOutside: false)
    }
    return chain.blocked(problem, because: underlying)
  }
}
