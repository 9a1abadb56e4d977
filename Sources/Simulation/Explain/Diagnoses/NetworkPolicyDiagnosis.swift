import Engine
import Inspection
import KubeAPI
import KubeProxy

/// Names the NetworkPolicy rule that decides a request.
package struct NetworkPolicyDiagnosis {
  private let world: World

  package init(_ world: World) { self.world = world }

  func whyNotServed(_ probe: TrafficProbe) -> WhyNot {
    let chain: RequirementChain = RequirementChain("why do requests to \(probe.text) fail?")
    guard let target: APIObject = world.object(probe.target.kind, probe.target.key) else {
      return chain.notFound(probe.target.kind.singular)
    }
    if target.kind == .gateway { return GatewayDiagnosis(world).whyNotListening(target, chain) }
    if target.kind == .httpRoute {
      return GatewayDiagnosis(world).whyRouteFails(target, url: probe.url, chain)
    }
    guard let service: Service = target.service else {
      return IngressDiagnosis(world).whyNotRouted(probe, chain)
    }
    guard let client: ObjectKey = probe.client else {
      return ServiceDiagnosis(world).whyNotReachable(service.key)
    }
    guard let source: TrafficSource = world.source(in: client) else {
      return chain.blocked(.network(.noClient(pod: client)))
    }
    return whyNotAllowed(service, from: source, chain)
  }

  private func whyNotAllowed(
    _ service: Service, from source: TrafficSource, _ chain: RequirementChain
  ) -> WhyNot {
    let flows: [NetworkFlow] = flows(to: service, from: source)
    if let pod = source.pod.flatMap({ world.object(.pod, $0)?.pod }),
      let answer = DNSDiagnosis(world).whyNoDNS(in: pod, for: service.key)
    {
      return answer
    }
    if let answer: WhyNot = blockedByPolicy(flows, chain) { return answer }
    let general: WhyNot = ServiceDiagnosis(world).whyNotReachable(service.key, fromOutside: false)
    guard general.unmet == nil, let flow: NetworkFlow = flows.first else { return general }
    return chain.reached(permission(of: flow) ?? "no NetworkPolicy applies to this connection")
  }

  /// The connections to each endpoint of the Service's first port.
  func flows(to service: Service, from source: TrafficSource) -> [NetworkFlow] {
    guard let port: ServicePort = service.spec.ports.first else { return [] }
    return world.backends(of: service.key, portName: port.name)
      .filter { source.pod == nil || $0.target != source.pod }
      .map { world.flow(from: source, to: $0, port.protocolName) }
  }

  /// Why no client at all may connect to some of the Service's pods.
  func whyAllAreDenied(_ service: Service, _ problem: String, _ chain: RequirementChain) -> WhyNot?
  {
    let policies: [NetworkPolicy] = world.networkPolicies
    let clients: [NetworkPeer] = [NetworkPeer(ip: "")] + PolicyCheck.clients(in: world)
    for route in flows(to: service, from: world.ingressProxy) {
      let attempts: [NetworkFlow] = clients.map {
        NetworkFlow(
          from: $0, to: route.destination, port: route.port, protocolName: route.protocolName)
      }
      guard attempts.allSatisfy({ policies.denial(of: $0) != nil }) else { continue }
      // If the destination admits a client, that client's own policy is the obstacle.
      let admitted: [NetworkFlow] = attempts.filter { flow in
        policies.isolating(flow, .ingress).contains { $0.rule(allowing: flow, .ingress) != nil }
      }
      return blockedByPolicy(admitted + attempts, chain, problem: problem)
    }
    return nil
  }

  /// Explains the first flow that is dropped; nil if none is.
  func blockedByPolicy(
    _ flows: [NetworkFlow], _ start: RequirementChain, problem: String = "the connection times out",
    advice: Advice? = nil
  ) -> WhyNot? {
    let policies: [NetworkPolicy] = world.networkPolicies
    for flow in flows {
      guard let direction: NetworkPolicy.Direction = policies.denial(of: flow) else { continue }
      let deciding: [NetworkPolicy] = policies.isolating(flow, direction)
      let own = direction == .ingress ? flow.destination : flow.source
      let other = direction == .ingress ? flow.source : flow.destination
      let connection = "\(flow.port)/\(flow.protocolName) \(direction.peersField) \(other.name)"
      return start.blocked(
        problem, deciding.flatMap { $0.ruleLines(direction) },
        behind: .network(
          .isolated(pod: own.name, policies: deciding.map(\.key.name), connection: connection)),
        advice: advice ?? "Allow it in the policy's \(direction.rawValue) rules")
    }
    return nil
  }

  /// The rules that let a flow pass; nil if no policy applies to it.
  private func permission(of flow: NetworkFlow) -> String? {
    let rules: [String] = NetworkPolicy.Direction.allCases.compactMap { direction in
      world.networkPolicies.isolating(flow, direction).compactMap { policy in
        policy.rule(allowing: flow, direction).map {
          "\(direction.rawValue) rule \($0 + 1) of NetworkPolicy \(policy.key.name)"
        }
      }.first
    }
    return rules.isEmpty ? nil : "the connection is allowed by " + rules.joined(separator: " and ")
  }

  /// What the policies that select a Service's pods let in, one line for each rule.
  package func ingressRules(protecting service: Service) -> [String] {
    let policies: [NetworkPolicy] = world.networkPolicies
    guard !policies.isEmpty,
      let flow: NetworkFlow = flows(to: service, from: world.ingressProxy).first
    else { return [] }
    return policies.isolating(flow, .ingress).flatMap { $0.ruleLines(.ingress) }
  }
}

extension NetworkPeer {
  fileprivate var name: String {
    if let pod { return "pod \(pod.key.name)" }
    return ip.isEmpty
      ? "any running pod"
      : ip == Ingress.proxyAddress ? "the built-in proxy at \(ip) (a real one has pods)" : ip
  }
}
