import Basics
import ContainerModel
import Engine
import Inspection
import KubeAPI
import KubeProxy

/// Sends requests to every Service and route before any failure, and sorts them by the result.
struct EntranceSurvey {
  /// What is known about a Service, for the aliases and routes that lead to it.
  private struct Surveyed {
    var members: [Int] = []
    /// By `Answer.part`.
    var sources: [Int: Entrance.Source] = [:]
    /// The parts whose failure the report already tells, so that their routes need no line.
    var told: Set<Int> = []
    var exemption: Exempt.Reason?
    var isIndirect: Bool = false
    var jobs: [ObjectKey] = []
  }

  private(set) var entrances: [Entrance] = []
  private(set) var exempt: [Exempt] = []
  /// Those that fail already.
  private(set) var unjudged: [Unjudged] = []
  /// How many Services have pods that are only taken to answer.
  private(set) var assumedCount: Int = 0
  /// Whether the clients of any Service are taken to try another address.
  private(set) var hasPeerServices: Bool = false
  /// The proxies' locations to which no request could be sent, in words.
  private(set) var unreachedLocations: [String] = []

  private let world: World
  private let workloads: [Baseline.Workload]
  private let byNamespace: [String: [Int]]
  private var sender: RequestSender
  private var surveyed: LookupTable<ObjectKey, Surveyed> = LookupTable()

  private static let longestStart: Span = .minutes(30)

  init(of world: World, _ workloads: [Baseline.Workload]) {
    self.world = world
    self.workloads = workloads
    byNamespace = Dictionary(grouping: workloads.indices) { workloads[$0].name.namespace }
    sender = RequestSender(in: world)
    let services = Self.services(of: world)
    for service in services where !service.isAlias { survey(service) }
    for service in services where service.isAlias { survey(alias: service) }
    for route in world.proxyRoutes { survey(route: route) }
  }

  /// Lets time pass while a pod is Ready but does not answer yet, as a slow one without a probe does.
  static func waitForAnswers(in world: inout World) {
    var waiting = services(of: world).map(\.reference)
    let deadline = world.now + longestStart
    while world.now < deadline {
      var sender = RequestSender(in: world)
      waiting.removeAll { target in !sender.answers(of: target).contains { $0.failure == .refused }
      }
      if waiting.isEmpty { return }
      world.advance(to: world.now + .seconds(15))
    }
  }

  private static func services(of world: World) -> [Service] {
    world.objects(.service).compactMap(\.service).filter { $0.key != Service.apiKey }
  }

  // MARK: Services

  private mutating func survey(_ service: Service) {
    let near = byNamespace[service.key.namespace] ?? []
    let members = near.filter { workloads[$0].replicas.contains { service.selects($0.pod) } }
    let intended = near.filter { workloads[$0].isMeant(by: service) }
    // The cluster's DNS is judged only together with its pods.
    if service.reference == Reach.dnsService, members.isEmpty {
      surveyed[service.key] = Surveyed(exemption: .external)
      return
    }
    let behind = (members + intended).unique
    let jobs = behind.isEmpty ? runningJobs(behind: service) : []
    if members.isEmpty, jobs.isEmpty, let reason = exemption(of: service, intended) {
      return excuse(service.boxed, as: reason)
    }
    var found = Surveyed(members: members, jobs: jobs.map(\.key))
    let annotations = [service.metadata.annotations] + jobs.map(\.metadata.annotations)
    found.sources = sources(of: service, among: members.isEmpty ? intended : members, annotations)
    guard behind.isEmpty || behind.contains(where: { workloads[$0].strength > 0 }) else {
      found.told = Set(found.sources.keys)
      surveyed[service.key] = found
      return
    }
    if service.reference != Reach.dnsService, sender.isAssumed(service.key) { assumedCount += 1 }
    found.isIndirect = members.isEmpty || leadsToProxy(service)
    let answers = sender.answers(of: service.reference)
    if answers.isEmpty, service.spec.selector.isEmpty {
      let reason = "Its endpoints lie partly outside the cluster, where nothing is simulated."
      let accepted = annotations.acceptance(of: "start")
      unjudged.append(
        Unjudged(workload: WorkloadName(service.reference), reason: reason, accepted: accepted))
    }
    add(service, answers, found, hasOptionalPorts: service.hasOptionalPorts)
    surveyLocations(of: service, found, beside: answers)
  }

  /// Each location that the Service's proxies pass on is an entrance of its own, since it can fail alone.
  private mutating func surveyLocations(
    of service: Service, _ found: Surveyed, beside frontPages: [Answer]
  ) {
    let firstPort = service.spec.isHeadless ? 1 : 0
    let byPort = service.spec.ports.map { port in
      world.backends(of: service.key, portName: port.name).flatMap(otherLocations)
    }
    var surveyed: [ProxiedLocation] = []
    for location in byPort.joined() where !surveyed.contains(location) {
      surveyed.append(location)
      guard location.path != nil else {
        unreachedLocations.append("\(location.name) of \(WorkloadName(service.reference).text)")
        continue
      }
      let answers = sender.answers(of: service.reference, at: location).filter {
        $0.part >= firstPort && byPort[$0.part - firstPort].contains(location)
      }
      let results = answers.map { answer -> (answer: Answer, sources: [Entrance.Source]) in
        (answer, found.sources[answer.part].map { [$0] } ?? [])
      }
      let failing = results.filter { result in
        frontPages.contains { $0.part == result.answer.part && $0.percent > result.answer.percent }
      }
      noteFailure(of: service.boxed, failing, at: location)
      let parts = results.filter { $0.answer.percent > 0 }.map {
        Entrance.Part(
          position: $0.answer.part, expectedPercent: $0.answer.percent, sources: $0.sources)
      }
      guard !parts.isEmpty else { continue }
      entrances.append(
        Entrance(
          object: service.boxed, parts: parts, members: found.members, isIndirect: true,
          jobs: found.jobs, location: location))
    }
  }

  /// Those that the requests for its front page do not reach.
  private func otherLocations(at backend: Backend) -> [ProxiedLocation] {
    world.proxiedLocations(at: backend).filter {
      $0.path != "/" || !ErrorPages().isProxy(backend, in: world)
    }
  }

  private func sources(of service: Service, among behind: [Int], _ annotations: [StringMap])
    -> [Int: Entrance.Source]
  {
    let ports = service.spec.ports.map { port in
      behind.filter { workloads[$0].mayServe(port, of: service) }
    }
    var sources: [Int: Entrance.Source] = [:]
    for (position, servers) in ((service.spec.isHeadless ? [behind] : []) + ports).enumerated() {
      sources[position] = Entrance.Source(
        service: service.key, position: position, servers: servers, annotations: annotations)
    }
    return sources
  }

  private func leadsToProxy(_ service: Service) -> Bool {
    service.spec.ports.contains { port in
      world.backends(of: service.key, portName: port.name).contains {
        ErrorPages().isProxy($0, in: world)
      }
    }
  }

  private func runningJobs(behind service: Service) -> [APIObject] {
    let namespace = service.key.namespace
    let pods = world.objects(.pod, in: namespace).compactMap(\.pod).filter {
      $0.isActive && service.selects($0)
    }
    return world.objects(.job, in: namespace).filter { job in
      pods.contains { $0.metadata.controller?.uid == job.metadata.uid }
    }
  }

  /// For a Service that selects no running pod.
  private func exemption(of service: Service, _ intended: [Int]) -> Exempt.Reason? {
    if service.spec.selector.isEmpty { return leadsOutside(service) ? .external : nil }
    guard intended.isEmpty else {
      let wanted = intended.compactMap { workloads[$0].controller.flatMap(world.desiredReplicas) }
      return wanted.allSatisfy { $0 == 0 } ? .scaledToZero : nil
    }
    let jobs = [ResourceKind.job, .cronJob].flatMap { world.objects($0, in: service.key.namespace) }
    let isForJob = jobs.compactMap(\.workload).contains {
      service.spec.selector.isSubset(of: $0.template.metadata.labels)
    }
    return isForJob ? .job : nil
  }

  /// Whether none of its endpoints is a pod, a machine or a Service. Only a headless Service may
  /// have no endpoints, because then it has no address at all.
  private func leadsOutside(_ service: Service) -> Bool {
    let backends = service.spec.ports.flatMap { world.backends(of: service.key, portName: $0.name) }
    guard !backends.isEmpty else { return service.spec.isHeadless }
    var inside = Set(world.objects(.pod).compactMap(\.pod?.status.podIP))
    inside.formUnion(world.hosts.map(\.ip))
    inside.formUnion(Self.services(of: world).map(\.spec.clusterIP))
    return !backends.contains { inside.contains($0.ip) }
  }

  /// Whether it only tells a StatefulSet's members about each other, while their clients have
  /// another Service. Its records are meant to include members that do not answer.
  private func isForPeers(_ service: Service, _ members: [Int]) -> Bool {
    guard service.spec.isHeadless, service.spec.publishNotReadyAddresses, !members.isEmpty else {
      return false
    }
    let others = world.objects(.service, in: service.key.namespace).compactMap(\.service).filter {
      !$0.isAlias && !($0.spec.isHeadless && $0.spec.publishNotReadyAddresses)
    }
    return members.map { workloads[$0] }.allSatisfy { workload in
      let set = workload.controller.flatMap { world.object($0.kind, $0.key) }
      return set?.json()["spec"]?.string("serviceName") == service.key.name
        && workload.replicas.contains { replica in others.contains { $0.selects(replica.pod) } }
    }
  }

  private mutating func survey(alias service: Service) {
    switch Alias(service, in: world) {
    case nil, .outside?: excuse(service.boxed, as: .external)
    case .nowhere?:
      add(service, sender.answers(of: service.reference), Surveyed(), hasOptionalPorts: false)
    case .inside(let real, _, let chain)?:
      var found = surveyed[real.key] ?? Surveyed()
      if let reason = found.exemption { return excuse(service.boxed, as: reason) }
      found.sources = found.sources.mapValues {
        Entrance.Source(
          service: service.key, position: $0.position, servers: $0.servers,
          annotations: chain.map(\.metadata.annotations) + $0.annotations)
      }
      found.told = []
      add(
        service, sender.answers(of: service.reference), found,
        hasOptionalPorts: real.hasOptionalPorts)
    }
  }

  private mutating func add(
    _ service: Service, _ answers: [Answer], _ known: Surveyed, hasOptionalPorts: Bool
  ) {
    var found = known
    let toleratesLoss = isForPeers(service, found.members)
    hasPeerServices = hasPeerServices || toleratesLoss
    let results = answers.map { answer -> (answer: Answer, sources: [Entrance.Source]) in
      (answer, found.sources[answer.part].map { [$0] } ?? [])
    }
    let failing = results.filter {
      $0.answer.percent < 100 && !(hasOptionalPorts && $0.answer.part > 0)
    }
    found.told.formUnion(failing.map(\.answer.part))
    surveyed[service.key] = found
    noteFailure(of: service.boxed, failing)
    let parts = results.filter { $0.answer.percent > 0 }.map {
      Entrance.Part(
        position: $0.answer.part, expectedPercent: toleratesLoss ? 1 : $0.answer.percent,
        sources: $0.sources)
    }
    guard !parts.isEmpty else { return }
    entrances.append(
      Entrance(
        object: service.boxed, parts: parts, members: found.members, isIndirect: found.isIndirect,
        jobs: found.jobs))
  }

  // MARK: Routes

  private mutating func survey(route: APIObject) {
    let routeParts = RoutePart.all(of: route)
    let backends = routeParts.map { $0.backends.map { source(of: $0.route) } }
    var parts: [Entrance.Part] = []
    var failing: [(answer: Answer, sources: [Entrance.Source])] = []
    for answer in sender.answers(of: route.reference) {
      guard answer.failure != .noRoute, answer.part < backends.count else {
        failing.append((answer, backends.flatMap { $0 }))
        continue
      }
      let sources = backends[answer.part]
      let isExempt = sources.allSatisfy { surveyed[$0.service]?.exemption != nil }
      if isExempt, !sources.isEmpty { continue }
      if answer.percent < 100 {
        let broken = sources.filter { !works($0) }
        let hasLine = !broken.isEmpty && broken.allSatisfy { isTold($0, for: route) }
        if !hasLine { failing.append((answer, broken.isEmpty ? sources : broken)) }
      }
      guard answer.percent > 0 else { continue }
      parts.append(
        Entrance.Part(position: answer.part, expectedPercent: answer.percent, sources: sources))
    }
    noteFailure(of: route, failing)
    let services = backends.joined().compactMap { surveyed[$0.service] }
    guard !parts.isEmpty else {
      if failing.isEmpty, let reason = services.compactMap(\.exemption).first {
        excuse(route, as: reason)
      }
      return
    }
    let isForJobs = services.allSatisfy { !$0.jobs.isEmpty }
    entrances.append(
      Entrance(
        object: route, parts: parts, members: services.flatMap(\.members).unique,
        isIndirect: services.contains(where: \.isIndirect) || routeParts.contains(where: isProxied),
        jobs: isForJobs ? services.flatMap(\.jobs) : []))
  }

  private func source(of backend: IngressRoute) -> Entrance.Source {
    let missing = Entrance.Source(service: backend.service ?? ObjectKey(name: ""), position: nil)
    guard let service = world.object(.service, missing.service)?.service else { return missing }
    var part = service.part(at: backend.port)
    if case .inside(let real, _, _)? = Alias(service, in: world) {
      part = real.part(at: service.numbered(backend.port))
    }
    return part.flatMap { surveyed[service.key]?.sources[$0] } ?? missing
  }

  private func works(_ source: Entrance.Source) -> Bool {
    if surveyed[source.service]?.exemption == .external { return true }
    return source.position.map { surveyed[source.service]?.told.contains($0) == false } ?? false
  }

  /// A report on only the route's namespace would lack a line about another one.
  private func isTold(_ source: Entrance.Source, for route: APIObject) -> Bool {
    source.position != nil && !works(source) && source.service.namespace == route.key.namespace
  }

  private func isProxied(_ part: RoutePart) -> Bool {
    let endpoints = part.backends.compactMap { try? world.endpoints(of: $0.route).get().first }
    return endpoints.contains { ErrorPages(path: part.samplePath).isProxy($0, in: world) }
  }

  // MARK: Results

  private mutating func excuse(_ object: APIObject, as reason: Exempt.Reason) {
    exempt.append(Exempt(name: WorkloadName(object.reference), reason: reason))
    if object.kind == .service { surveyed[object.key] = Surveyed(exemption: reason) }
  }

  /// Tells the worst part that nobody has accepted, or else the worst.
  private mutating func noteFailure(
    of object: APIObject, _ failing: [(answer: Answer, sources: [Entrance.Source])],
    at location: ProxiedLocation? = nil
  ) {
    let workloads = workloads
    let entries = failing.sorted { $0.answer.percent < $1.answer.percent }.map { part -> Unjudged in
      let answer = part.answer
      let place = (location?.words ?? "") + (answer.port.map { " at port \($0)" } ?? "")
      let share = answer.percent == 0 ? "All requests" : "\(100 - answer.percent)% of the requests"
      return Unjudged(
        workload: WorkloadName(object.reference),
        reason: "\(share)\(place) fail before any failure: \(answer.reason).",
        accepted: object.metadata.annotations.acceptance(of: "start")
          ?? part.sources.acceptance(of: "start", among: workloads) { _ in true })
    }
    guard let entry = entries.first(where: { $0.accepted == nil }) ?? entries.first else { return }
    unjudged.append(entry)
  }
}

extension Service {
  /// A headless Service's ports are only names, which its clients need not use.
  fileprivate var hasOptionalPorts: Bool { spec.isHeadless && !spec.selector.isEmpty }
}

extension Baseline.Workload {
  /// A Service sends nothing to a pod that lacks the port that it names.
  fileprivate func mayServe(_ port: ServicePort, of service: Service) -> Bool {
    guard case .string(let name) = port.targetPort, !replicas.isEmpty else { return true }
    return replicas.map(\.pod).filter(service.selects).contains { pod in
      (pod.spec.containers + pod.spec.initContainers).flatMap(\.ports).contains { $0.name == name }
    }
  }
}
