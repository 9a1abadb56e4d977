import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy

/// Why requests to a Service fail, from the caches down to the pods.
extension World {
  /// - Parameter fromOutside: whether to come in through the load balancer or node port, if any.
  func whyNotReachable(_ key: ObjectKey, fromOutside: Bool = true) -> WhyNot {
    var chain: RequirementChain = RequirementChain("why do requests to service \(key.text) fail?")
    guard let service: Service = object(.service, key)?.service else {
      return chain.notFound("service")
    }
    var inner = service
    inner.spec.type = "ClusterIP"
    let inside = reach(of: inner.boxed)
    if inside == nil, !["", "None"].contains(service.spec.clusterIP), !service.spec.ports.isEmpty {
      return chain.excused("its endpoints are outside the cluster, where nothing is simulated")
    }
    guard let inside, let failure = inside.failure else {
      if fromOutside, let outer = whyNotReachableFromOutside(service, chain) { return outer }
      return chain.reached("no requests to the service are failing")
    }
    let share: String = inside.percent == 0 ? "all" : "some"
    let problem: String = "\(share) requests to \(key.name) fail (\(failure.words))"
    if failure == .denied, let answer: WhyNot = whyAllAreDenied(service, problem, chain) {
      return answer
    }
    let objects = [service.reference] + endpointSlices(of: key).map(\.reference)
    let stale = objects.flatMap { beliefs(about: $0).differing }
    let staleLines: [String] = stale.map { "\($0.who) sees: \($0.value)" }
    let wasRolledBack = objects.contains(where: isUnchangedSinceRollback)
    if wasRolledBack, stale.contains(where: { $0.holder != .etcd }) {
      chain.fail(
        problem, staleLines, cause: "caches still hold the state from before the etcd restore")
      let restart = Command.restart(includesNodes: true)
      return chain.answer(
        .user("Restart the control plane, the kubelets and kube-proxy with \(restart)"))
    }
    if let (retry, obstacle, _) = failedReconcile(of: service.reference) {
      let restart = Command.restart(includesNodes: false)
      return chain.waiting(
        problem, cause: obstacle.long,
        advice: wasRolledBack
          ? "Restart \(retry.owner) to clear its state from before the restore: \(restart)" : nil,
        for: WhyNot.Waiter(retry))
    }
    let endpoints: WhyNot = whyNoEndpoints(key)
    if endpoints.unmet != nil, !service.spec.selector.isEmpty || failure == .noEndpoint {
      return chain.blocked(problem, because: endpoints)
    }
    chain.pass("the service has ready endpoints")
    if let outdated: Belief = stale.first(where: { processes[$0.process].role == .kubeProxy }) {
      return chain.waiting(
        problem, staleLines, cause: "the rules of \(outdated.who) are out of date",
        for: WhyNot.Waiter(
          outdated.who, "receives the change in a watch event",
          suppressor: suppressors(of: processes[outdated.process], from: now, to: now).first))
    }
    return whyConnectionsFail(to: service, with: failure, problem, chain)
  }

  /// Nil unless requests fail at the load balancer or node port of a Service that works inside.
  private func whyNotReachableFromOutside(_ service: Service, _ start: RequirementChain) -> WhyNot?
  {
    guard let outside = reach(of: service.boxed), let failure = outside.failure else { return nil }
    var chain = start
    chain.pass("requests from inside the cluster succeed")
    let problem =
      "\(outside.percent == 0 ? "all" : "some") requests to \(service.key.name) from outside fail "
      + "(\(failure.words))"
    if failure == .noAddress {
      let election = whyNoLeader("cloud-controller-manager")
      chain.fail(problem, cause: election.rootProblem ?? "it has no load balancer yet")
      return chain.answer(election.waiter)
    }
    if failure == .denied, let node = clientNodes.last {
      return blockedByPolicy(
        flows(to: service, from: TrafficSource(host: node)), chain, problem: problem)
    }
    let isLocal = service.spec.externalTrafficPolicy == "Local"
    let patch = service.reference.patchSpec(#""externalTrafficPolicy":"Cluster""#)
    return chain.waiting(
      problem,
      cause: isLocal
        ? "its externalTrafficPolicy is Local, so only the nodes that run its pods answer" : nil,
      advice: isLocal ? "Let every node forward them with \(patch)" : nil, for: nil)
  }

  /// Whether the last restore rolled the object back and nothing has written it since.
  private func isUnchangedSinceRollback(_ reference: ObjectReference) -> Bool {
    guard let report: RestoreReport = restores.last, report.loss(of: reference) != nil else {
      return false
    }
    return object(reference.kind, reference.key)?.resourceVersion ?? 0 <= report.snapshotRevision
  }

  /// Why a backend no longer listens, and what to do; nil if its pod is up.
  private func departure(of backend: Backend) -> (cause: String, advice: Advice?)? {
    guard let key: ObjectKey = backend.target else { return nil }
    guard let pod: Pod = object(.pod, key)?.pod, pod.metadata.deletionTimestamp == nil else {
      return (
        "pod \(key.name) was deleted and has stopped listening",
        "Give its containers a preStop sleep, so that they serve until every node has new rules"
      )
    }
    return whyNotRunning(key).unmet.map { ("in pod \(key.name), \($0.words)", $0.advice) }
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
    for id in clientNodes.compactMap({ process(.kubeProxy, on: $0)?.id }) {
      let proxy: Process = processes[id]
      let backends: [Backend] = proxies[proxy.index].rules.backends(of: frontend) ?? []
      let broken: Backend? = backends.first { outcome(from: proxy.host, to: $0) == failure }
      if backends.isEmpty, service.spec.internalTrafficPolicy == "Local" {
        let node = hosts[proxy.host].name
        return chain.blocked(
          problem,
          cause: "the Service's internalTrafficPolicy is Local, and \(node) runs none of its pods")
      }
      if backends.isEmpty || broken != nil && !proxy.isRunning {
        chain.fail(problem, [state(of: proxy)], cause: "\(name(of: id)) has not updated its rules")
        return chain.answer(
          proxy.isRunning ? WhyNot.Waiter(name(of: id), "syncs its rules") : recovery(of: proxy))
      }
      guard let broken else { continue }
      if failure == .refused, let (cause, advice) = departure(of: broken) {
        return chain.waiting(
          problem, cause: "\(cause), but \(name(of: id)) still routes to it", advice: advice,
          for: whyStillRouted(service.key, broken.ip).waiter
            ?? WhyNot.Waiter(name(of: id), "syncs its rules"))
      }
      if failure == .refused {
        return chain.blocked(
          problem,
          cause:
            "they go to port \(broken.port) of \(broken.target?.name ?? broken.ip), where nothing listens"
        )
      }
      return chain.blocked(problem, because: whyStillRouted(service.key, broken.ip))
    }
    return chain.waiting(problem, for: nil)
  }
}
