import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy

/// Why requests to a Service fail, from the caches down to the pods.
struct ServiceDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  /// - Parameter fromOutside: whether to come in through the load balancer or node port, if any.
  func whyNotReachable(_ key: ObjectKey, fromOutside: Bool = true) -> WhyNot {
    var chain: RequirementChain = RequirementChain("why do requests to service \(key.text) fail?")
    guard let service: Service = world.object(.service, key)?.service else {
      return chain.notFound("service")
    }
    var inner = service
    inner.spec.type = "ClusterIP"
    let inside = world.reach(of: inner.boxed)
    if inside == nil, !["", "None"].contains(service.spec.clusterIP), !service.spec.ports.isEmpty {
      return chain.excused("its endpoints are outside the cluster, where nothing is simulated")
    }
    guard let inside, let failure = inside.failure else {
      if fromOutside, let outer = whyNotReachableFromOutside(service, chain) { return outer }
      return chain.reached("no requests to the service are failing")
    }
    let share: String = inside.percent == 0 ? "all" : "some"
    let problem: String =
      "\(share) requests to \(inside.failingPart)\(key.name) fail (\(failure.words))"
    if failure.isErrorPage, let obstacle = errorPage(behind: service) {
      return chain.blocked(problem, behind: .network(obstacle))
    }
    if failure == .denied,
      let answer: WhyNot = NetworkPolicyDiagnosis(world).whyAllAreDenied(service, problem, chain)
    {
      return answer
    }
    let objects =
      [service.reference] + EndpointsDiagnosis(world).endpointSlices(of: key).map(\.reference)
    let stale = objects.flatMap { world.beliefs(about: $0).differing }
    let staleLines: [String] = stale.map { "\($0.who) sees: \($0.value)" }
    let wasRolledBack = objects.contains(where: isUnchangedSinceRollback)
    if wasRolledBack, stale.contains(where: { $0.holder != .etcd }) {
      chain.fail(
        problem, staleLines, behind: .network(.cachesFromBeforeRestore))
      let restart = Command.restart(includesNodes: true)
      return chain.answer(
        .user("Restart the control plane, the kubelets and kube-proxy with \(restart)"))
    }
    if let wait = ReconcileDiagnosis(world).failedReconcile(of: service.reference) {
      let retry = ReconcileDiagnosis(world).nextTurn(of: wait)
      let restart = Command.restart(includesNodes: false)
      return chain.waiting(
        problem, behind: .waiting(wait),
        advice: wasRolledBack
          ? "Restart \(retry.who ?? wait.controller) to clear its state from before the restore: \(restart)"
          : nil,
        for: retry)
    }
    let endpoints: WhyNot = EndpointsDiagnosis(world).whyNoEndpoints(key)
    if endpoints.unmet != nil, !service.spec.selector.isEmpty || failure == .noEndpoint {
      return chain.blocked(problem, because: endpoints)
    }
    chain.pass("the service has ready endpoints")
    if let outdated: Belief = stale.first(where: { world.processes[$0.process].role == .kubeProxy })
    {
      return chain.waiting(
        problem, staleLines, behind: .network(.staleRules(proxy: outdated.who)),
        for: WhyNot.Waiter(
          outdated.who, "receives the change in a watch event",
          suppressor: FaultSearch(world).suppressors(
            of: world.processes[outdated.process], from: world.now, to: world.now
          ).first))
    }
    return whyConnectionsFail(to: service, with: failure, problem, chain)
  }

  /// Nil unless requests fail at the load balancer or node port of a Service that works inside.
  private func whyNotReachableFromOutside(_ service: Service, _ start: RequirementChain) -> WhyNot?
  {
    guard let outside = world.reach(of: service.boxed), let failure = outside.failure else {
      return nil
    }
    var chain = start
    chain.pass("requests from inside the cluster succeed")
    let problem =
      "\(outside.percent == 0 ? "all" : "some") requests to \(outside.failingPart)"
      + "\(service.key.name) from outside fail (\(failure.words))"
    if failure == .noAddress, let missing = MissingBalancer(service, in: world) {
      return chain.blocked(problem, behind: .network(.neverBalanced(missing)))
    }
    if failure == .noAddress {
      let election = CommitDiagnosis(world).whyNoLeader("cloud-controller-manager")
      chain.fail(problem, behind: election.rootObstacle ?? .network(.noLoadBalancer))
      return chain.answer(election.waiter)
    }
    if failure == .noNodes { return whyBalancerHasNoNodes(problem, chain) }
    if failure == .denied, let node = world.clientNodes.last {
      return NetworkPolicyDiagnosis(world).blockedByPolicy(
        NetworkPolicyDiagnosis(world).flows(to: service, from: TrafficSource(host: node)), chain,
        problem: problem)
    }
    guard service.spec.externalTrafficPolicy == "Local" else { return chain.observed(problem) }
    let patch = service.reference.patchSpec(#""externalTrafficPolicy":"Cluster""#)
    return chain.waiting(
      problem, behind: .network(.onlyLocalNodesAnswer),
      advice: "Let every node forward them with \(patch)", for: nil)
  }

  private func whyBalancerHasNoNodes(_ problem: String, _ chain: RequirementChain) -> WhyNot {
    let label = CloudBalancing.excludeLabel
    guard world.objects(.node).allSatisfy({ $0.metadata.labels[label] != nil }) else {
      let election = CommitDiagnosis(world).whyNoLeader("cloud-controller-manager")
      let obstacle = election.rootObstacle ?? .network(.balancerHasNoNodes(areExcluded: false))
      return chain.waiting(problem, behind: obstacle, for: election.waiter)
    }
    let hasWorkers = world.clientNodes.contains { world.hosts[$0].role == .worker }
    let nodes = hasWorkers ? ["-l", "!" + Taint.controlPlane] : ["--all"]
    let unlabel = Command.kubectl(["label", "nodes"] + nodes + [label + "-"])
    return chain.blocked(
      problem, behind: .network(.balancerHasNoNodes(areExcluded: true)),
      advice: "Remove the label with \(unlabel)")
  }

  /// The first endpoint that answers with an error.
  private func errorPage(behind service: Service) -> Obstacle.Network? {
    var pages = ErrorPages()
    for port in service.spec.ports {
      for backend in world.backends(of: service.key, portName: port.name) {
        guard let status = pages.status(at: backend, in: world) else { continue }
        return .errorPage(status: status, target: backend.target?.name ?? backend.ip)
      }
    }
    return nil
  }

  /// Whether the last restore rolled the object back and nothing has written it since.
  private func isUnchangedSinceRollback(_ reference: ObjectReference) -> Bool {
    guard let report: RestoreReport = world.restores.last, report.loss(of: reference) != nil else {
      return false
    }
    return world.object(reference.kind, reference.key)?.resourceVersion ?? 0
      <= report.revisionAfter
  }

  /// Why a backend to which a proxy routes no longer listens; nil if its pod is up.
  private func departure(of backend: Backend, proxy: String) -> Obstacle.Network? {
    guard let key: ObjectKey = backend.target else { return nil }
    guard world.object(.pod, key).map({ $0.metadata.deletionTimestamp == nil }) == true else {
      return .stillRouted(pod: key.name, nil, proxy: proxy)
    }
    return PodDiagnosis(world).whyNotRunning(key).rootObstacle.map {
      .stillRouted(pod: key.name, $0, proxy: proxy)
    }
  }

  /// Explains the first connection that fails in this way.
  private func whyConnectionsFail(
    to service: Service, with failure: ConnectionFailure, _ problem: String,
    _ chain: RequirementChain
  ) -> WhyNot {
    var chain: RequirementChain = chain
    let port: ServicePort = service.spec.ports[0]
    let frontend: Frontend = Frontend(
      ip: service.spec.clusterIP, port: port.port,
      protocolName: port.protocolName.isEmpty ? "TCP" : port.protocolName)
    for id in world.clientNodes.compactMap({ world.process(.kubeProxy, on: $0)?.id }) {
      let proxy: Process = world.processes[id]
      let backends: [Backend] = world.proxies[proxy.index].rules.backends(of: frontend) ?? []
      let broken: Backend? = backends.first { world.outcome(from: proxy.host, to: $0) == failure }
      if backends.isEmpty, service.spec.internalTrafficPolicy == "Local" {
        let node = world.hosts[proxy.host].name
        return chain.blocked(
          problem,
          behind: .network(.noLocalPod(node: node)))
      }
      if backends.isEmpty, world.backends(of: service.key, portName: port.name).isEmpty {
        return chain.observed(problem, ["no EndpointSlice has an endpoint for port \(port.port)"])
      }
      if backends.isEmpty || broken != nil && !proxy.isRunning {
        let stopped = proxy.isRunning ? nil : ProcessDiagnosis(world).failure(of: proxy).long
        chain.fail(
          problem, [stopped ?? ProcessDiagnosis(world).state(of: proxy)],
          behind: .network(.rulesNotUpdated(proxy: world.name(of: id))))
        return chain.answer(
          proxy.isRunning
            ? WhyNot.Waiter(world.name(of: id), "syncs its rules")
            : ProcessDiagnosis(world).recovery(of: proxy))
      }
      guard let broken else { continue }
      let routing = RoutingDiagnosis(world)
      if let leftover = routing.whyLeftInSlice(service.key, broken.ip, RequirementChain(problem)),
        departure(of: broken, proxy: world.name(of: id)) != nil
      {
        return chain.blocked(problem, because: leftover)
      }
      if failure == .refused, let departure = departure(of: broken, proxy: world.name(of: id)) {
        return chain.waiting(
          problem, behind: .network(departure),
          for: RoutingDiagnosis(world).whyStillRouted(service.key, broken.ip).waiter
            ?? WhyNot.Waiter(world.name(of: id), "syncs its rules"))
      }
      if failure == .refused {
        let target = broken.target?.name ?? broken.ip
        let obstacle: Obstacle.Network =
          world.acceptsLocally(broken, on: proxy.host)
          ? .listensOnLoopback(port: broken.port, target: target)
          : .nothingListens(port: broken.port, target: target)
        return chain.blocked(problem, behind: .network(obstacle))
      }
      return chain.blocked(
        problem, because: RoutingDiagnosis(world).whyStillRouted(service.key, broken.ip))
    }
    return chain.observed(problem)
  }
}
