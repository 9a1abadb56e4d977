import Engine
import KubeAPI
import SimulationKernel

// The one count of users' requests, for the header, the users' bar and the chart.
extension World {
  /// Where users come in: the Ingresses, load balancers and node ports, or else the Services.
  package var entrances: [APIObject] {
    let (outer, inner) = callees
    return Array((outer.isEmpty ? inner : outer).prefix(Reach.entranceLimit))
  }

  /// The worst of `usersReaches`. Of equals, the one that users meet first.
  package var usersReach: Reach? { usersReaches.min { $0.percent < $1.percent } }

  /// Each of the user's routes and Services, and then the cluster's DNS. Empty if the user has none.
  package var usersReaches: [Reach] {
    var check = PolicyCheck(self)
    let nodes = clientNodes
    let (outer, inner) = callees
    let own = (outer + inner).prefix(Reach.entranceLimit).compactMap {
      reach(of: $0, from: nodes, &check) ?? reach(ofHeadless: $0)
    }
    guard !own.isEmpty, let dns = reachOfDNS(from: nodes, &check) else { return own }
    return own + [dns]
  }

  private var callees: (outer: [APIObject], inner: [APIObject]) {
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
  func reachOfDNS(from nodes: [HostID], _ check: inout PolicyCheck) -> Reach? {
    guard !nodes.isEmpty, let service = object(.service, Reach.dnsService.key)?.service,
      let port = service.spec.ports.first
    else { return nil }
    return reach(of: service, at: port, from: nodes, isRetried: true, &check)
  }

  /// Its client calls one of the ready pods that DNS names. Nil for any other object.
  func reach(ofHeadless object: APIObject) -> Reach? {
    guard let spec = object.service?.spec, spec.isHeadless, !spec.selector.isEmpty else {
      return nil
    }
    let namespace = object.key.namespace
    let slices = objects(.endpointSlice, in: namespace).filter {
      $0.metadata.labels["kubernetes.io/service-name"] == object.key.name
    }
    let ready = slices.compactMap(\.endpointSlice).flatMap(\.endpoints).filter { $0.ready != false }
    let outcomes = ready.spread(Reach.sampled.endpoints).map { endpoint -> ConnectionFailure? in
      guard let host = endpoint.nodeName.flatMap(host(named:)), host.isPowered, !isCutOff(host.id)
      else { return .unreachable }
      let pod = ObjectKey(namespace: namespace, name: endpoint.targetRef?.name ?? "")
      return runningPods(on: host).contains { $0.key == pod } ? nil : .refused
    }
    return Reach(object.reference, .clusterIP, [outcomes.isEmpty ? [.noEndpoint] : outcomes])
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
