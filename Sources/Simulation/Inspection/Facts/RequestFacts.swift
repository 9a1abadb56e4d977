import Engine
import KubeAPI
import SimulationKernel

/// What has been found out about one world's requests so far.
final class RequestMemory {
  private let world: World
  fileprivate lazy var clients: [HostID] = world.clientNodes
  fileprivate lazy var check: PolicyCheck = PolicyCheck(world)
  fileprivate var reaches: [ObjectReference: Reach?] = [:]

  init(_ world: World) { self.world = world }
}

// The one count of requests, for the header, the users' bar, the Network view and the chart.
extension ClusterFacts {
  /// Each of the user's routes and Services, in the order in which users meet them.
  package var requests: [Reach] {
    let (outer, inner) = world.callees
    return (outer + inner).prefix(Reach.entranceLimit).compactMap(requests(to:))
  }

  /// How many routes and Services the user has, of which `requests` tries only so many.
  package var entranceCount: Int {
    let (outer, inner) = world.callees
    return outer.count + inner.count
  }

  /// Of equals, the one that users meet first.
  package var worstRequests: Reach? { requests.worst }

  package var lookups: Reach? {
    world.reachOfDNS(from: requestMemory.clients, Reach.sampled, &requestMemory.check)
  }

  /// Nil if it has no address that could be called.
  package func requests(to target: APIObject) -> Reach? {
    if let known = requestMemory.reaches[target.reference] { return known }
    let reach =
      world.reach(of: target, from: requestMemory.clients, slices, &requestMemory.check)
      ?? requests(toHeadless: target)
    requestMemory.reaches[target.reference] = .some(reach)
    return reach
  }

  /// For a row of the Network view, which also has the cluster's own Services.
  func requests(toRow target: ObjectReference) -> Reach? {
    guard target != Reach.dnsService else { return lookups }
    guard var object = world.object(target.kind, target.key) else { return nil }
    if world.isPlanted(.networkViewTriesOnePort), var service = object.service {
      service.spec.ports = Array(service.spec.ports.prefix(1))
      object = service.boxed
    }
    return requests(to: object)
  }

  /// Its client calls one of the ready pods that DNS names. Nil for any other object.
  package func requests(toHeadless object: APIObject, _ limits: Reach.Limits = Reach.sampled)
    -> Reach?
  {
    guard let spec = object.service?.spec, spec.isHeadless, !spec.selector.isEmpty else {
      return nil
    }
    let endpoints = slices[object.key].compactMap(\.endpointSlice).flatMap(\.endpoints)
    let ready = endpoints.filter { $0.ready != false }
    let outcomes = ready.spread(limits.endpoints).map { endpoint -> ConnectionFailure? in
      guard let host = endpoint.nodeName.flatMap(world.host(named:)), host.isPowered,
        !world.isCutOff(host.id)
      else { return .unreachable }
      let pod = ObjectKey(namespace: object.key.namespace, name: endpoint.targetRef?.name ?? "")
      return runs(pod, on: host.id) ? nil : .refused
    }
    return Reach(object.reference, .clusterIP, [outcomes.isEmpty ? [.noEndpoint] : outcomes])
  }
}

extension [Reach] {
  /// Of equals, the first.
  package var worst: Reach? { self.min { $0.percent < $1.percent } }
}
