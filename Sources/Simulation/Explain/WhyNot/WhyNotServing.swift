import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why a client gets no response: covers the load balancer, requests in flight and a Service's
/// endpoints.
extension World {
  // MARK: The load balancer

  func whyNotBalanced(_ place: String) -> WhyNot {
    let question = "why does the load balancer send nothing to kube-apiserver on \(place)?"
    guard let host = host(named: place), let server = process(.apiServer, on: host.id),
      let backend = loadBalancer.backends.first(where: { $0.server == server.id }),
      let balancer = process(.loadBalancer, on: 0)
    else {
      let names = loadBalancer.backends.map { hosts[processes[$0.server].host].name }
      return RequirementChain(question).blocked(
        "\(place) is not a backend", advice: "Ask about one of \(names.joined(separator: ", "))")
    }
    var chain = RequirementChain(question)
    guard
      chain.require(
        hosts[0].isPowered && balancer.isRunning, "the load balancer is running",
        else: "the load balancer is down", [state(of: balancer)])
    else { return chain.answer(recovery(of: balancer)) }
    let check = next { $0.kind == .timer && $0.topic == .poll && $0.process == balancer.id }
    let interval = LoadBalancer.interval
    if backend.isUp {
      let failed = backend.failures
      chain.pass(
        failed == 0
          ? "the server is in rotation: its last health check passed"
          : "the server is still in rotation: \(failed) of \(LoadBalancer.fall) checks have failed")
      guard failed > 0, let due = check?.due else { return chain.answer(nil) }
      return chain.answer(
        WhyNot.Waiter(
          name(of: balancer.id),
          "takes it out after \(LoadBalancer.fall) failed checks in a row, one every "
            + interval.brief, earliest: due + interval * (LoadBalancer.fall - failed - 1)))
    }
    let struck = suppressor(of: server) ?? suppressor(of: balancer)
    let reaches = host.isPowered && isOpen(0, host.id)
    chain.require(
      reaches, "health checks reach \(place)", else: "the health checks cannot reach \(place)",
      [state(of: server)])
    if reaches, lacksEtcd(server) {
      let readiness: WhyNot = whyServerNotReady(place)
      chain.fail("the server has no etcd, so its health checks fail", because: readiness)
      return chain.answer(readiness.waiter)
    }
    let isServing = server.isRunning && server.isListening
    chain.require(
      isServing, "the server is running",
      else: "\(problem(with: server)), so its health checks fail", [state(of: server)])
    let passed = min(backend.successes, LoadBalancer.rise)
    chain.require(
      passed >= LoadBalancer.rise, "its health checks pass",
      else: "only \(passed) of \(LoadBalancer.rise) required health checks have passed")
    guard reaches, isServing else {
      let start = next { $0.topic == .start && $0.process == server.id }
      let after = "; then \(LoadBalancer.rise) checks must pass, one every \(interval.brief)"
      guard let start else { return chain.answer(.user(after: struck)) }
      var waiter = WhyNot.Waiter(start, suppressor: struck)
      waiter.evidence += after
      return chain.answer(waiter)
    }
    let evidence =
      "takes it back after \(LoadBalancer.rise) checks in a row, one every \(interval.brief)"
    let due = check.map { $0.due + interval * max(0, LoadBalancer.rise - passed - 1) }
    return chain.answer(WhyNot.Waiter(name(of: balancer.id), evidence, earliest: due, item: check))
  }

  // MARK: A request

  func whyNotAnswered() -> WhyNot {
    guard let (id, asked) = user.waiting.first else {
      return RequirementChain("why is a request not answered?").reached(
        "every request has been answered")
    }
    let question =
      "why is kubectl: \(asked.words) not answered, after \((now - asked.at).brief)?"
    var chain = RequirementChain(question)
    let between = installedProcesses.filter { $0.role == .apiServer || $0.role == .loadBalancer }
    let way = connection(carrying: id)
    guard way != 0, let connection = api.connections[Int(way)] else {
      chain.fail(
        "kubectl cannot connect to an API server",
        (dialError(ofRequest: id).map { [$0] } ?? []) + between.map(state))
      let dial = next { $0.process == processes.user && $0.topic == .connection }
      return chain.answer(.next(dial, after: between.compactMap(suppressor).first))
    }
    let server = processes[connection.server]
    let place = hosts[server.host].name
    chain.pass("kubectl is connected to kube-apiserver on \(place)")
    let view =
      server.isAlive ? apiServers[server.index].call(of: way, request: id) : nil
    let message = next { item in
      item.kind == .message && item.subject == asked.subject
        && (item.process == server.id || item.process == processes.user)
    }
    guard let view else {
      let isSilent = connection.silentSince != nil
      chain.require(
        !isSilent && message != nil, "the request or its response is in transit",
        else: "the API server on \(place) is not responding",
        [state(of: server)])
      if let message { return chain.answer(WhyNot.Waiter(message)) }
      let timeout = next { $0.process == processes.user && $0.topic == .connection }
      return chain.answer(.next(timeout, after: suppressor(of: server)))
    }
    chain.pass("the API server is handling it: \(view.stage)")
    let writes = whyNotCommitted()
    chain.require(writes, "etcd is working on the request", else: "the request is stuck")
    let left = view.deadline - time(of: server.id).monotonic
    let limit = "the request times out with 504 after \(view.timeout.brief)"
    let fsync = next { $0.topic == .disk || $0.topic == .etcd }
    var waiter = writes.waiter ?? .user()
    if writes.unmet == nil {
      waiter = WhyNot.Waiter("etcd", "answers the API server", earliest: fsync?.due, item: fsync)
    }
    waiter.evidence += "; \(limit), at \((now + left).clock)"
    waiter.suppressor = writes.waiter?.suppressor ?? suppressor(of: server)
    return chain.answer(waiter)
  }

  // MARK: Endpoints

  func whyNoEndpoints(_ key: ObjectKey) -> WhyNot {
    var chain = RequirementChain("why does service \(key.text) have no endpoints?")
    let service = object(.service, key)?.service
    guard let spec = service?.spec else { return chain.notFound("service") }
    guard !spec.selector.isEmpty else {
      return chain.blocked(
        "the service has no selector, so no controller manages its endpoints",
        advice: "Add a selector, or write its Endpoints or EndpointSlices yourself")
    }
    let everywhere = objects(.pod).compactMap(\.pod).filter {
      !["Succeeded", "Failed"].contains($0.status.phase)
    }
    let pods = everywhere.filter { $0.metadata.namespace == key.namespace }
    let chosen = pods.filter { spec.selector.isSubset(of: $0.metadata.labels) }
    chain.require(
      !chosen.isEmpty, "\(spec.selector.text) selects \(Wording.count(chosen.count, "pod"))",
      else: "no pod in \(key.namespace) matches the selector \(spec.selector.text)",
      chosen.isEmpty
        ? Self.namespaces(of: everywhere, with: spec.selector)
          + spec.selector.nearestLabels(of: pods) : [])
    guard !chosen.isEmpty else { return chain.answer(.user()) }
    // Check port names before readiness, because a wrong name fails even when the pods are ready.
    for port in spec.ports {
      guard case .string(let name) = port.targetPort else { continue }
      let names = chosen.flatMap(\.spec.containers).flatMap(\.ports)
        .filter { !$0.name.isEmpty && $0.protocolName == port.protocolName }.map(\.name).unique
      guard names.contains(name) else {
        let others =
          names.isEmpty ? "they name none" : "they have: \(names.joined(separator: ", "))"
        return chain.blocked("the pods have no port named \(name) (\(others))")
      }
      chain.pass("the pods have a port named \(name)")
    }
    let ready = chosen.filter {
      $0.metadata.deletionTimestamp == nil && $0.status.conditions.isTrue("Ready")
        && !$0.status.podIP.isEmpty
    }
    let waiting = chosen.filter { pod in !ready.contains { $0.key == pod.key } }
    if ready.isEmpty, !spec.publishNotReadyAddresses {
      let first: WhyNot = whyNotRunning(waiting[0].key)
      return chain.blocked(
        "none of the service's pods is ready", because: first,
        waiting.prefix(4).map { "\($0.metadata.name): \(whatIsMissing(to: $0))" })
    }
    chain.pass("\(ready.count) of \(chosen.count) are ready")
    let listed = endpointSlices(of: key).flatMap(\.endpoints).filter { $0.ready ?? true }
    guard listed.isEmpty else {
      return chain.reached("the service has \(Wording.count(listed.count, "ready endpoint"))")
    }
    let election: WhyNot = whyNoLeader("kube-controller-manager")
    chain.fail("the EndpointSlice does not list the ready pods yet", because: election)
    guard election.unmet == nil else { return chain.answer(election.waiter) }
    let work = next { $0.controller == "endpointslice-controller" }
    return chain.answer(.next(work, else: "endpointslice-controller"))
  }

  func endpointSlices(of service: ObjectKey) -> [EndpointSlice] {
    objects(.endpointSlice, in: service.namespace).compactMap(\.endpointSlice).filter {
      $0.metadata.labels["kubernetes.io/service-name"] == service.name
    }
  }

  /// The other namespaces that have matching pods. A Service selects only pods in its own
  /// namespace.
  private static func namespaces(of pods: [Pod], with selector: StringMap) -> [String] {
    let found = pods.filter { selector.isSubset(of: $0.metadata.labels) }.grouped(
      by: \.key.namespace)
    guard !found.isEmpty else { return [] }
    let places = found.prefix(3).map { "\($0.key) (\($0.members.count))" }.joined(separator: ", ")
    return ["matching pods in other namespaces: \(places)\(found.count > 3 ? ", …" : "")"]
  }
}
