import Engine
import KubeAPI
import SimulationKernel

// Whom users call.
extension World {
  /// Where users come in: the Ingresses, load balancers and node ports, or else the Services.
  package var entrances: [APIObject] {
    let (outer, inner) = callees
    return Array((outer.isEmpty ? inner : outer).prefix(Reach.entranceLimit))
  }

  package var dnsPods: [APIObject] { objects(.pod, in: "kube-system", prefix: "coredns-") }

  /// `both CoreDNS pods ran on master-1`. Nil unless all of them are on machines that are off.
  package var lossOfDNSPods: String? {
    let nodes = dnsPods.compactMap(\.pod?.spec.nodeName)
    guard !nodes.isEmpty, nodes.allSatisfy({ host(named: $0)?.isPowered == false }) else {
      return nil
    }
    let pods =
      nodes.count == 1 ? "CoreDNS" : nodes.count == 2 ? "both CoreDNS pods" : "all CoreDNS pods"
    return "\(pods) ran on \(nodes.unique.sorted().listed)"
  }

  var callees: (outer: [APIObject], inner: [APIObject]) {
    let services = objects(.service).filter {
      $0.key.namespace != "kube-system"
        && $0.key != ObjectKey(namespace: "default", name: "kubernetes")
    }
    return (
      proxyRoutes + services.filter { $0.service?.isExposed == true },
      services.filter { $0.service?.isExposed != true }
    )
  }

  /// A resolver tries again, so a node has no DNS only if none of its pods answers there.
  package func reachOfDNS(
    from nodes: [HostID], _ limits: Reach.Limits = Reach.sampled, _ check: inout PolicyCheck
  ) -> Reach? {
    guard !nodes.isEmpty, let service = object(.service, Reach.dnsService.key)?.service,
      let port = service.spec.ports.first
    else { return nil }
    return reach(of: service, at: port, from: nodes, isRetried: true, limits, &check)
  }

  /// One for each port that a headless Service lists. Their `part` counts from 1.
  package func reaches(ofPortsOfHeadless service: Service, _ limits: Reach.Limits) -> [Reach] {
    var pages = ErrorPages(followsEveryProxy: limits.followsEveryProxy, location: limits.location)
    return service.spec.ports.enumerated().compactMap { position, port in
      let outcomes = backends(of: service.key, portName: port.name).flatMap { backend in
        let node = host(named: backend.nodeName)?.id ?? ingressProxy.host
        return pages.results(at: backend, unless: outcome(from: node, to: backend), in: self)
      }
      var reach = Reach(
        service.reference, .clusterIP, [outcomes.isEmpty ? [.noEndpoint] : outcomes])
      reach?.part = position + 1
      return reach
    }
  }
}

extension Reach {
  package static let dnsService: ObjectReference = ObjectReference(
    .service, ObjectKey(namespace: "kube-system", name: "kube-dns"))

  /// What the screen calls the target of requests.
  package static func name(of target: ObjectReference) -> String {
    target == dnsService ? "DNS" : target.key.name
  }
}
