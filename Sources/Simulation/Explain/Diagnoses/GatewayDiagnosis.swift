import Engine
import Inspection
import KubeAPI

/// Follows a request from a Gateway's class to its listener, the route's rule and the backends.
package struct GatewayDiagnosis {
  private let world: World

  package init(_ world: World) { self.world = world }

  /// The process that runs the built-in proxy's controllers.
  var proxyManager: String {
    world.spec.hasCloud ? "cloud-controller-manager" : "kube-controller-manager"
  }

  /// The Ingress or HTTPRoute that a URL matches, or else any.
  package func proxyRoute(for url: String) -> ObjectReference? {
    if let route = world.ingresses.route(for: url) {
      return ObjectReference(.ingress, route.ingress)
    }
    let rules = world.gatewayRules
    let listeners = world.httpRoutes.flatMap { world.listeners(reaching: $0, rules) }
    return (world.rule(for: url, among: listeners, rules)?.route ?? world.proxyRoutes.first)?
      .reference
  }

  func whyNotListening(_ gateway: APIObject, _ start: RequirementChain) -> WhyNot {
    var chain = start
    let rules = world.gatewayRules
    if let answer = closedListener(among: rules.listeners(of: gateway), rules, &chain) {
      return answer
    }
    let routes = rules.listeners(of: gateway).flatMap(rules.routes(on:))
    guard !routes.isEmpty else {
      return chain.blocked(.network(.noRoute(gateway: gateway.key.name)))
    }
    let answers = routes.map { whyRouteFails($0, url: nil, start) }
    return answers.first { $0.unmet != nil } ?? answers[0]
  }

  func whyRouteFails(_ route: APIObject, url: String?, _ start: RequirementChain) -> WhyNot {
    var chain = start
    let (rules, name) = (world.gatewayRules, "HTTPRoute \(route.key.name)")
    let parents = route.spec.items("parentRefs").filter(GatewayRules.namesGateway)
    guard !parents.isEmpty else {
      return chain.blocked(.network(.noParent(route: route.key.name)))
    }
    for parent in parents {
      let key = GatewayRules.key(parent, from: route)
      switch rules.attachment(of: route, to: parent) {
      case .success(let listeners)?:
        if let answer = closedListener(among: listeners, rules, &chain) { return answer }
      case .failure(let problem)?:
        return chain.blocked(
          "\(name) is not accepted by Gateway \(key.name) (\(problem.reason))",
          behind: .network(.gatewayCondition(message: problem.message)))
      case nil:
        return world.object(.gateway, key).map { whyNotListening($0, chain) }
          ?? chain.blocked(.network(.noGateway(key, route: route.key.name)))
      }
    }
    var own = HTTPRule.all(of: route)
    if let url {
      guard let rule = world.rule(for: url, among: world.listeners(reaching: route, rules), rules)
      else {
        return chain.blocked(
          .network(.noRouteRule(url: url)), route.spec.strings("hostnames") + own.map(\.text))
      }
      own = [rule]
    }
    for rule in own where !rule.redirects {
      let problem = "requests for \(rule.text) of HTTPRoute \(rule.route.key.name) fail"
      if rule.backends.isEmpty {
        return chain.blocked(.network(.noWeight(rule: rule.text, route: rule.route.key.name)))
      }
      for (backend, weight) in rule.backends {
        if let unresolved = rules.problem(ofBackend: backend, in: rule.route) {
          return chain.blocked(
            problem + " (\(unresolved.reason))",
            behind: .network(.gatewayCondition(message: unresolved.message)))
        }
        let way = IngressRoute(backend, of: rule)
        if let answer = IngressDiagnosis(world).whyBackendFails(
          of: way, world.endpoints(of: way), problem, chain)
        {
          return answer
        }
        let share = weight * 100 / rule.backends.map(\.weight).reduce(0, +)
        chain.pass("\(share)% of the requests for \(rule.text) reach \(way.backendText)")
      }
    }
    return chain.answer(nil)
  }

  private func closedListener(
    among listeners: [GatewayRules.Listener], _ rules: GatewayRules, _ chain: inout RequirementChain
  ) -> WhyNot? {
    for listener in listeners {
      let (gateway, name) = (listener.gateway, "Gateway \(listener.gateway.key.name)")
      guard rules.isServed(gateway) else {
        return chain.blocked(
          .network(
            .noGatewayClass(gateway.spec.string("gatewayClassName"), gateway: gateway.key.name)),
          rules.classes.map { "there is GatewayClass " + $0.key.name })
      }
      guard let address = GatewayRules.address(of: gateway) else {
        let election = CommitDiagnosis(world).whyNoLeader(proxyManager)
        chain.fail(.network(.noAddress(of: name)), because: election)
        return chain.answer(election.waiter ?? WhyNot.Waiter("gateway-controller", "publishes it"))
      }
      if let problem = rules.problem(of: listener) {
        return chain.blocked(
          "listener \(listener.name) of \(name) is closed (\(problem.reason))",
          behind: .network(.gatewayCondition(message: problem.message)))
      }
      chain.pass("\(name) listens on \(address):\(listener.port)")
    }
    return nil
  }
}
