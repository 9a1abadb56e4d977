import Basics
import Engine
import KubeAPI
import KubeProxy
import SimulationKernel

/// The user's workloads, with the way that requests take to their pods and the objects that keep them.
package struct ApplicationPicture: Sendable {
  package typealias Tile = ClusterPicture.Tile
  package typealias Failure = ConnectionFailure

  /// A Service, and who calls it.
  package struct Route: Sendable {
    package let service: ObjectReference
    /// An Ingress or an HTTPRoute.
    package let ingress: ObjectReference?
    /// The Service's percentage of a rule that splits its requests.
    package let share: Int?
    package let path: Reach.Path
    /// Whether users call it, and not only other pods.
    package let isEntrance: Bool
    package let reach: Reach?
    /// Its ready endpoints by pod name, each with the failure of a request to it.
    package let links: [String: (port: Int32, failure: ConnectionFailure?)]
    /// Its selector, if that matches no pod and no template.
    package let strayLabels: String?

    package var isHealthy: Bool {
      strayLabels == nil && reach?.percent ?? 100 == 100
        && links.values.allSatisfy { $0.failure == nil }
    }
  }

  /// The pods of one ReplicaSet, or all pods of a workload that has none.
  package struct Group: Sendable {
    package let replicaSet: ObjectReference?
    package let revision: Int
    package let desired: Int
    package let tiles: [Tile]

    package var missing: Int { max(desired - tiles.count { !$0.isTerminating }, 0) }
  }

  /// One workload, or a Service that has none.
  package struct Band: Sendable {
    /// An index into the cluster picture's workloads.
    package let workload: Int?
    /// The worst first, and then those that users call.
    package fileprivate(set) var routes: [Route] = []
    package fileprivate(set) var groups: [Group] = []
    package fileprivate(set) var attachments: [Attachment] = []
    package fileprivate(set) var isHealthy: Bool = true
    package fileprivate(set) var isChanging: Bool = false
    /// Who may call its pods, if a policy keeps others out.
    package fileprivate(set) var admittedCallers: [String]?
    /// Whether the band above has the same Service, and so draws it; and the same for the band below.
    package fileprivate(set) var sharesServiceAbove: Bool = false
    package fileprivate(set) var sharesServiceBelow: Bool = false
  }

  /// Oldest first, so that each keeps its row. Those that share a Service stand together.
  package private(set) var bands: [Band] = []
  /// The objects that belong to no workload.
  package private(set) var loose: [Attachment] = []

  /// The same, with a Service's band and route first.
  package func leading(with service: ObjectReference?) -> ApplicationPicture {
    guard let index = bands.firstIndex(where: { $0.routes.contains { $0.service == service } })
    else { return self }
    var picture = self
    var band = picture.bands.remove(at: index)
    band.routes =
      band.routes.filter { $0.service == service } + band.routes.filter { $0.service != service }
    picture.bands.insert(band, at: 0)
    picture.joinSharedServices()
    return picture
  }

  /// The same, with only the workloads that are not folded.
  package func without(foldedIn cluster: ClusterPicture) -> ApplicationPicture {
    var picture = self
    picture.bands.removeAll { band in band.workload.map { cluster.workloads[$0].isFolded } ?? false
    }
    picture.joinSharedServices()
    return picture
  }

  /// How many Services are drawn.
  private static let serviceLimit: Int = 100

  /// - Parameter draws: whether objects of a topic are wanted.
  package init(_ facts: ClusterFacts, _ picture: ClusterPicture, draws: (Attachment.Topic) -> Bool)
  {
    let world = facts.world
    let workloads = picture.workloads
    let pods = workloads.map { $0.tiles.compactMap { world.object(.pod, $0.key)?.pod } }
    let labels = workloads.indices.map { index in
      let reference = workloads[index].reference
      let template = world.object(reference.kind, reference.key)?.workload?.template
      return (template.map { [$0.metadata.labels] } ?? []) + pods[index].map(\.metadata.labels)
    }
    bands = workloads.indices.map { Band(workload: $0) }
    var finder = RouteFinder(facts, isDetailed: picture.hasTiles)
    for service in finder.services.prefix(Self.serviceLimit) {
      let near = workloads.indices.filter {
        workloads[$0].reference.key.namespace == service.key.namespace
      }
      var targets = near.filter { labels[$0].contains(where: service.spec.selector.isSubset) }
      let route = finder.route(of: service, isStray: targets.isEmpty)
      // A wrong selector is best seen beside the pods that it was meant for.
      if targets.isEmpty {
        targets = near.filter { workloads[$0].reference.key.name == service.key.name }
      }
      if targets.isEmpty {
        targets = [bands.count]
        bands.append(Band(workload: nil))
      }
      for index in targets { bands[index].routes.append(route) }
    }
    if picture.hasTiles { attach(to: workloads, pods, world, draws: draws) }
    for index in bands.indices { bands[index].judge(bands[index].workload.map { workloads[$0] }) }
    joinSharedServices()
  }

  private mutating func joinSharedServices() {
    let services = bands.map(\.routes.first?.service)
    func place(_ index: Int) -> Int { services[index].flatMap(services.firstIndex) ?? index }
    bands = bands.indices.sorted { (place($0), $0) < (place($1), $1) }.map { bands[$0] }
    for index in bands.indices {
      func isShared(with other: Int) -> Bool {
        guard let own = bands[index].routes.first, bands.indices.contains(other) else {
          return false
        }
        return bands[other].routes.first?.service == own.service
      }
      bands[index].sharesServiceAbove = isShared(with: index - 1)
      bands[index].sharesServiceBelow = isShared(with: index + 1)
    }
  }

  private mutating func attach(
    to workloads: [ClusterPicture.Workload], _ pods: [[Pod]], _ world: World,
    draws: (Attachment.Topic) -> Bool
  ) {
    var finder = AttachmentFinder(world)
    for (index, workload) in workloads.enumerated() {
      bands[index].groups = world.groups(of: workload)
      bands[index].admittedCallers = pods[index].first.flatMap(AdmittedCallers(world: world).of)
      let isDenied = bands[index].routes.contains {
        $0.links.values.contains { $0.failure == .denied }
      }
      bands[index].attachments = finder.attachments(
        of: workload.reference, pods: pods[index], isDenied: isDenied
      )
      .filter { draws($0.topic) }
    }
    loose = finder.rest(besides: Set(bands.flatMap(\.routes).compactMap(\.ingress))).filter {
      draws($0.topic)
    }
  }
}

extension ApplicationPicture.Band {
  /// Who gets room first: the unhealthy, by how many of their requests fail, then those that are
  /// changing, and then those that users call.
  package var rank: Int {
    !isHealthy
      ? routes.compactMap(\.reach?.percent).min() ?? 100
      : isChanging ? 101 : routes.first?.isEntrance == true ? 102 : 103
  }

  fileprivate mutating func judge(_ workload: ClusterPicture.Workload?) {
    routes.sort {
      ($0.isHealthy ? 1 : 0, $0.isEntrance ? 0 : 1) < ($1.isHealthy ? 1 : 0, $1.isEntrance ? 0 : 1)
    }
    isHealthy =
      routes.allSatisfy(\.isHealthy)
      && !attachments.contains { $0.isTrouble && [.budget, .autoscaler].contains($0.topic) }
    guard let workload else { return }
    let pods = workload.tiles.filter { !$0.isTerminating && !$0.facts.isSettled }.map(\.facts)
    let starting = pods.filter { $0.stored == .starting && $0.real != .off }
    let isStarting = !starting.isEmpty
    isChanging =
      workload.isMixed || workload.ready != workload.desired || isStarting
    isHealthy =
      isHealthy && workload.dead == 0 && starting.count == pods.count
      && (workload.ready >= workload.desired || workload.reference.kind == .job
        || isStarting)
  }
}

extension World {
  /// Newest first. An old ReplicaSet is drawn only while it has or wants pods.
  fileprivate func groups(of workload: ClusterPicture.Workload) -> [ApplicationPicture.Group] {
    let key = workload.reference.key
    guard workload.reference.kind == .deployment else {
      // A Job wants completions, not pods.
      let desired = workload.reference.kind == .job ? 0 : workload.desired
      return [
        ApplicationPicture.Group(
          replicaSet: nil, revision: 1, desired: desired, tiles: workload.tiles)
      ]
    }
    return objects(.replicaSet, in: key.namespace, prefix: String(key.name.prefix(40)))
      .filter { self.workload(of: $0) == workload.reference }
      .map { set in
        ApplicationPicture.Group(
          replicaSet: set.reference, revision: set.rolloutRevision,
          desired: Int(set.workload?.desired ?? 0),
          tiles: workload.tiles.filter { $0.revision == set.rolloutRevision })
      }
      .filter { $0.desired > 0 || !$0.tiles.isEmpty || $0.revision == workload.newestRevision }
      .sorted { $0.revision > $1.revision }
  }
}

/// Sends a request to each endpoint of a Service, as its callers would.
private struct RouteFinder {
  let services: [Service]
  private let world: World
  private let facts: ClusterFacts
  /// False in a large cluster, where that would take longer than a frame.
  private let isDetailed: Bool
  private let entrances: Set<ObjectReference>
  private let client: HostID?
  private var ingresses: [ObjectKey: APIObject] = [:]
  private var check: PolicyCheck
  private var pages: ErrorPages = ErrorPages()

  init(_ facts: ClusterFacts, isDetailed: Bool) {
    self.facts = facts
    self.isDetailed = isDetailed
    world = facts.world
    check = PolicyCheck(world)
    services = world.userObjects(.service).compactMap(\.service).filter {
      !$0.spec.selector.isEmpty && $0.key.namespace != "kube-system"
    }
    entrances = Set(world.entrances.map(\.reference))
    client = isDetailed ? world.clientNodes.first : nil
    for route in world.proxyRoutes.reversed() {
      for key in route.routedServices { ingresses[key] = route }
    }
  }

  mutating func route(of service: Service, isStray: Bool) -> ApplicationPicture.Route {
    let ingress = ingresses[service.key]
    let path: Reach.Path = ingress != nil ? .ingress : Reach.Path(to: service, in: world)
    var links: [String: (port: Int32, failure: ConnectionFailure?)] = [:]
    for slice in isDetailed ? facts.slices[service.key].compactMap(\.endpointSlice) : [] {
      let port = slice.ports.first { $0.name ?? "" == service.spec.ports.first?.name }
      for endpoint in slice.endpoints where endpoint.ready != false {
        guard let pod = endpoint.targetRef?.name, let ip = endpoint.addresses.first else {
          continue
        }
        let backend = Backend(
          ip: ip, port: port?.port ?? 0, nodeName: endpoint.nodeName ?? "",
          target: ObjectKey(namespace: service.key.namespace, name: pod))
        let failure = port.flatMap { self.failure(backend, $0.protocolName ?? "TCP", path) }
        let lacksPort = port == nil && !service.spec.ports.isEmpty
        links[pod] = (backend.port, lacksPort ? .noEndpoint : failure)
      }
    }
    let selector = service.spec.selector.entries.map { "\($0.key)=\($0.value)" }
    // An Ingress with several backends has one figure, which is not this Service's.
    let isOnlyBackend = ingress.map { Set($0.routedServices).count == 1 } ?? false
    return ApplicationPicture.Route(
      service: service.reference, ingress: ingress?.reference,
      share: ingress.flatMap { Self.share(of: service.key, in: $0) }, path: path,
      isEntrance: ingress != nil || entrances.contains(service.reference),
      reach: isDetailed && !service.spec.isHeadless
        ? facts.requests(to: isOnlyBackend ? ingress ?? service.boxed : service.boxed) : nil,
      links: links, strayLabels: isStray ? selector.joined(separator: ",") : nil)
  }

  private static func share(of service: ObjectKey, in route: APIObject) -> Int? {
    guard route.kind == .httpRoute else { return nil }
    return HTTPRule.all(of: route).lazy.compactMap { rule in
      let own = rule.backends.first { GatewayRules.key($0.reference, from: route) == service }
      return own.flatMap {
        rule.backends.count > 1 ? $0.weight * 100 / rule.backends.map(\.weight).reduce(0, +) : nil
      }
    }.first
  }

  private mutating func failure(_ backend: Backend, _ name: String, _ path: Reach.Path)
    -> ConnectionFailure?
  {
    guard
      let source = path == .ingress ? world.ingressProxy : client.map({ TrafficSource(host: $0) })
    else { return .unreachable }
    let passes =
      path == .clusterIP
      ? check.allows(source, to: backend, name, in: world)
      : world.isAllowed(from: source, to: backend, name, by: check.policies)
    guard passes else { return .denied }
    if let failure = world.outcome(from: source.host, to: backend) { return failure }
    return name == "TCP" ? pages.failure(at: backend, in: world) : nil
  }
}

extension ClusterView {
  package func hasFailedProbe(_ pod: ObjectKey) -> Bool { world.hasFailedProbe(pod) }
}
