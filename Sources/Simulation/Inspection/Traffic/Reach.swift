import ContainerModel
import Engine
import KubeAPI
import KubeProxy
import SimulationKernel

/// The share of requests to a Service or an Ingress that succeed, over all the ways they can take.
package struct Reach: Sendable, Hashable {
  package enum Path: Sendable { case ingress, loadBalancer, nodePort, clusterIP }
  fileprivate enum Gap: Sendable { case noneReady, noSuchPort, notInRules }

  package let target: ObjectReference
  package let path: Path
  /// 100 only if no request fails, and 0 only if all do.
  package let percent: Int
  /// The most frequent failure.
  package let failure: ConnectionFailure?
  /// The port that does worst, if a Service has several.
  package fileprivate(set) var port: Int32?
  /// The position of its port or route among those of the target.
  package internal(set) var part: Int = 0
  /// A pod behind it is taken to accept connections, although its server is not simulated.
  package fileprivate(set) var isAssumed: Bool = false
  /// Why kube-proxy has no endpoint to send to.
  fileprivate var gap: Gap = .noneReady
  /// The nodes whose rules still name a pod that no longer exists, in words.
  fileprivate var staleNodes: String?
  /// Another of the target's ports or routes does better.
  fileprivate var isPartial: Bool = false

  /// How much is tried at most. Nodes, endpoints and routes are evenly spread.
  package struct Limits: Sendable {
    package let nodes: Int
    package let endpoints: Int
    package let ports: Int
    /// Whether a proxy's upstream is asked even in a large cluster, which is dear to copy.
    let followsEveryProxy: Bool
    /// What a Service's proxies are asked for, in place of the front page.
    package var location: ProxiedLocation?
  }

  /// What a screen can afford.
  package static let sampled: Limits = Limits(
    nodes: 12, endpoints: 64, ports: 16, followsEveryProxy: false)
  package static let unlimited: Limits = Limits(
    nodes: .max, endpoints: .max, ports: .max, followsEveryProxy: true)
  /// How many Services and Ingresses the users' figure covers.
  package static let entranceLimit: Int = 64

  /// - Parameter groups: each gets an equal share of the requests, and divides it equally.
  init?(_ target: ObjectReference, _ path: Path, _ groups: [[ConnectionFailure?]]) {
    let failures = groups.joined().compactMap { $0 }
    guard !groups.isEmpty, !failures.contains(.outside) else { return nil }
    let share = groups.reduce(0) { $0 + $1.count { $0 == nil } * 10_000 / $1.count } / groups.count
    (self.target, self.path) = (target, path)
    percent = failures.isEmpty ? 100 : share == 0 ? 0 : min(max((share + 50) / 100, 1), 99)
    failure = failures.first.flatMap { _ in
      ConnectionFailure.allCases.max { a, b in
        failures.count { $0 == a } < failures.count { $0 == b }
      }
    }
  }
}

extension World {
  /// From outside, if the object is open to it. Nil if it has no address that could be called.
  package func reach(of object: APIObject) -> Reach? {
    var check = PolicyCheck(self)
    return reach(of: object, from: clientNodes, EndpointSliceIndex(self), &check)
  }

  func reach(
    of object: APIObject, from nodes: [HostID], _ slices: EndpointSliceIndex,
    _ check: inout PolicyCheck
  ) -> Reach? {
    let parts = reaches(of: object, from: nodes, Reach.sampled, slices: slices, &check)
    var reach = Reach.worst(of: parts)
    let services = object.service.map { [$0.key] } ?? object.routedServices
    reach?.isAssumed = services.prefix(8).contains { isAssumedToListen(behind: $0, from: nodes) }
    return reach
  }

  package func isAssumedToListen(behind key: ObjectKey, from nodes: [HostID]) -> Bool {
    guard let node = nodes.first, let spec = object(.service, key)?.service?.spec else {
      return false
    }
    return spec.ports.prefix(Reach.sampled.ports).contains { port in
      let frontend = Frontend(ip: spec.clusterIP, port: port.port, protocolName: port.protocolName)
      guard var backend = proxyRules(on: node)?.backends(of: frontend, isNodeAddress: false)?.first
      else { return false }
      backend.isUDP = port.protocolName == "UDP"
      return (try? acceptance(from: node, to: backend).get()) == .assumed
    }
  }

  /// One for each port or route that stays within the cluster.
  package func reaches(
    of object: APIObject, from nodes: [HostID], _ limits: Reach.Limits,
    slices: EndpointSliceIndex? = nil, _ check: inout PolicyCheck
  ) -> [Reach] {
    let parts: [Reach?]
    if let service = object.service {
      parts = service.spec.ports.prefix(limits.ports).map { port in
        var reach = reach(of: service, at: port, from: nodes, limits, &check)
        if reach?.failure == .noEndpoint {
          reach?.gap = Reach.Gap(in: (slices ?? EndpointSliceIndex(self))[service.key], at: port)
        }
        if service.spec.ports.count > 1 { reach?.port = port.port }
        return reach
      }
    } else if object.kind == .httpRoute {
      parts = outcomes(ofRoute: object, url: nil, check.policies, limits).map {
        Reach(object.reference, .ingress, $0)
      }
    } else {
      parts = Ingress(object).routes.spread(limits.nodes).map {
        Reach(object.reference, .ingress, [outcomes(of: $0, check.policies, limits)])
      }
    }
    return parts.indices.compactMap { position in
      var reach = parts[position]
      reach?.part = position
      return reach
    }
  }

  /// The results of requests to each endpoint of an Ingress rule; never empty.
  func outcomes(
    of route: IngressRoute, _ policies: [NetworkPolicy],
    _ limits: Reach.Limits = Reach.sampled, readsPages: Bool = true
  ) -> [ConnectionFailure?] {
    outcomes(
      at: backends(of: route), policies, limits,
      page: readsPages ? route.samplePath : nil)
  }

  /// For each rule of an HTTPRoute, or for the one that a URL matches: a hundred or so equal shares of
  /// its requests, each with the results at one backend.
  func outcomes(
    ofRoute route: APIObject, url: String?, _ policies: [NetworkPolicy],
    _ limits: Reach.Limits = Reach.sampled, readsPages: Bool = true
  ) -> [[[ConnectionFailure?]]] {
    let rules = gatewayRules
    let listeners = self.listeners(reaching: route, rules)
    guard !listeners.isEmpty else { return [[[.noRoute]]] }
    let chosen =
      url.map { rule(for: $0, among: listeners, rules).map { [$0] } } ?? HTTPRule.all(of: route)
    return chosen?.map { rule in
      let total = rule.backends.map(\.weight).reduce(0, +)
      guard !rule.redirects, total > 0 else { return [[rule.redirects ? nil : .noBackend]] }
      return rule.backends.flatMap { backend, weight in
        Array(
          repeating: outcomes(
            at: endpoints(of: backend, in: rule, rules), policies, limits,
            page: readsPages ? rule.samplePath : nil
          ),
          count: max(weight * 100 / total, 1))
      }
    } ?? [[[.noRoute]]]
  }

  /// The rule for a URL such as `shop.example/api`.
  package func rule(
    for url: String, among listeners: [GatewayRules.Listener], _ rules: GatewayRules
  ) -> HTTPRule? {
    let rest = url.trimmingPrefix("http://").trimmingPrefix("https://")
    let host = rest.prefix { $0 != "/" }
    let request = HTTPRule.Request(host: String(host), path: String(rest[host.endIndex...]))
    return rules.rule(for: request, among: listeners)?.rule
  }

  private func outcomes(
    at endpoints: Result<[Backend], ConnectionFailure>, _ policies: [NetworkPolicy],
    _ limits: Reach.Limits, page: String?
  ) -> [ConnectionFailure?] {
    switch endpoints {
    case .failure(let failure): [failure]
    case .success(let endpoints):
      endpoints.spread(limits.endpoints).flatMap {
        results(ofProxyAt: $0, policies, limits, page: page)
      }
    }
  }

  /// What becomes of the requests that the cloud's proxy passes to the backend. Nil stands for a
  /// success.
  ///
  /// - Parameter page: the path to ask for; nil only connects.
  package func results(
    ofProxyAt backend: Backend, _ policies: [NetworkPolicy],
    _ limits: Reach.Limits = Reach.sampled, page: String? = "/"
  ) -> [ConnectionFailure?] {
    let passes = isAllowed(from: ingressProxy, to: backend, "TCP", by: policies)
    let obstacle = passes ? outcome(from: ingressProxy.host, to: backend) : .denied
    guard let page else { return [obstacle] }
    var pages = ErrorPages(followsEveryProxy: limits.followsEveryProxy, path: page)
    return pages.results(at: backend, unless: obstacle, in: self)
  }

  /// The nodes that clients run on or come in through: the workers that are on and connected to the
  /// outside, or the masters of a cluster without workers. A node that has just started has no
  /// rules yet, and no clients.
  package var clientNodes: [HostID] {
    // A machine that has yet to join, or was left in an earlier cluster, is not a node of this one.
    let proxies = processes.proxies.filter { processes[$0].trustProblem(in: self) == nil }
    let all = proxies.map { processes[$0].host }.filter { !hosts[$0].isRemoved && hasJoined($0) }
    let workers = all.filter { hosts[$0].role == .worker }
    return (workers.isEmpty ? all : workers).filter {
      hosts[$0].isPowered && isOpen(ingressProxy.host, $0)
        && proxyRules(on: $0)?.services.isEmpty == false
    }
  }

  /// - Parameter isRetried: whether a client goes on to the next pod if one fails.
  func reach(
    of service: Service, at port: ServicePort, from nodes: [HostID], isRetried: Bool = false,
    _ limits: Reach.Limits = Reach.sampled, _ check: inout PolicyCheck
  ) -> Reach? {
    guard let ways = ServiceWays(to: service, at: port, in: self) else { return nil }
    let path = ways.path
    if path == .loadBalancer, service.status.ingress.isEmpty {
      return Reach(service.reference, path, [[.noAddress]])
    }
    let entries = ways.entries(among: nodes, in: self).spread(limits.nodes)
    var pages = ErrorPages(followsEveryProxy: limits.followsEveryProxy, location: limits.location)
    let alike = ways.grouping(entries, hasPolicies: !check.policies.isEmpty, in: self)
    let results = alike.map { node, _ -> [ConnectionFailure?] in
      guard let forwarding = ways.forwarding(on: node, in: self) else { return [.noRules] }
      if let failure = forwarding.failure { return [failure] }
      let backends = forwarding.backends.spread(limits.endpoints)
      if isRetried,
        backends.contains(where: {
          ways.results(from: node, at: $0, &check, &pages, in: self).contains(nil)
        })
      {
        return [nil]
      }
      return backends.flatMap { ways.results(from: node, at: $0, &check, &pages, in: self) }
    }
    let groups =
      alike.count == 1
      ? results : zip(results, alike).flatMap { repeatElement($0, count: $1.count) }
    var reach = Reach(
      service.reference, path, groups.isEmpty ? [[ways.failureWithoutEntries]] : groups)
    if reach?.failure == .refused || reach?.failure == .unreachable {
      let stale = alike.filter { namesMissingPod(of: service, on: $0.node) }
      let count = stale.reduce(0) { $0 + $1.count }
      let several = count == entries.count ? "every node" : "several nodes"
      reach?.staleNodes = count > 1 ? several : stale.first.map { hosts[$0.node].name }
    }
    return reach
  }

  func namesMissingPod(of service: Service, on node: HostID) -> Bool {
    let pods = proxyRules(on: node)?.services[service.key]?.pods ?? []
    return pods.prefix(Reach.sampled.endpoints).contains { object(.pod, $0) == nil }
  }
}

extension Reach.Gap {
  fileprivate init(in slices: [APIObject], at port: ServicePort) {
    let backends = EndpointChoice(slices, portName: port.name).backends(onlyOn: nil)
    let endpoints = slices.compactMap(\.endpointSlice).flatMap(\.endpoints)
    let hasReadyOne = endpoints.contains { $0.ready != false }
    self = !backends.isEmpty ? .notInRules : hasReadyOne ? .noSuchPort : .noneReady
  }
}

extension Service {
  /// Whether clients outside the cluster can call it.
  package var isExposed: Bool { spec.type == "NodePort" || spec.type == "LoadBalancer" }

  package func selects(_ pod: Pod) -> Bool {
    pod.key.namespace == key.namespace && !spec.selector.isEmpty
      && spec.selector.isSubset(of: pod.metadata.labels)
  }
}

extension Array {
  package func spread(_ limit: Int) -> [Element] {
    count <= limit ? self : (0..<limit).map { self[$0 * count / limit] }
  }
}

extension Reach {
  /// `33% of requests to web fail`. It names the port or the route if others do better.
  package var clause: String {
    let share = percent == 0 ? "all" : "\(100 - percent)% of"
    return "\(share) requests to \(failingPart)\(Self.name(of: target)) fail"
  }

  /// `port 8080 of `, or nothing if no other port or route does better.
  package var failingPart: String {
    isPartial ? port.map { "port \($0) of " } ?? "a route of " : ""
  }

  /// The one that does worst, of an entrance's ports or routes.
  fileprivate static func worst(of parts: [Reach]) -> Reach? {
    guard var worst = parts.min(by: { $0.percent < $1.percent }) else { return nil }
    worst.isPartial = parts.contains { $0.percent > worst.percent }
    return worst
  }

  package var reason: String {
    if let staleNodes { return "the rules on \(staleNodes) still name a pod that is gone" }
    return switch failure {
    case .refused: "they reach a pod that is not listening"
    case .noEndpoint where gap == .notInRules: "kube-proxy has no route to its pods"
    case .noEndpoint where gap == .noSuchPort: "its ready endpoints lack the port that it names"
    case .noEndpoint: "it has no ready endpoint"
    case .denied: "a NetworkPolicy drops them"
    case .noAddress: "it has no address"
    case .noNodes: "its load balancer has no nodes"
    case .noBackend: "it has no usable backend"
    case .noRules: "kube-proxy has no rule for it"
    case .forbidden: "they get HTTP 403"
    case .serverError: "they get an HTTP server error"
    case .noRoute: "no rule routes them"
    case .unreachable, .outside, nil: "they time out"
    }
  }
}
