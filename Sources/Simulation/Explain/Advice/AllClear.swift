import Basics
import Engine
import Inspection
import KubeAPI

/// What an answer is about, and therefore what must work before no action is needed.
enum Concern {
  case object(ObjectReference)
  case process(ProcessID)
  /// Nothing but the cluster's ability to accept writes.
  case cluster
}

/// The only place that says that no action is needed.
extension World {
  /// The advice of an answer that found nothing to do by itself.
  func allClear(_ concern: Concern) -> String {
    guard let problem: WhyNot = trouble(with: concern) ?? whyNotCommitted().ifFailing else {
      return "No action is needed."
    }
    return "However, \(problem.clause)".asSentence + " " + problem.advice
  }

  /// The advice for a timer or message that needs no explanation.
  public func advice(about item: PendingItem) -> String {
    allClear(item.subject.map { .object($0) } ?? .process(item.process))
  }

  private func trouble(with concern: Concern) -> WhyNot? {
    switch concern {
    case .object(let reference): object(reference.kind, reference.key).flatMap(trouble(withObject:))
    case .process(let id):
      processes.indices.contains(id) ? trouble(withProcess: processes[id]) : nil
    case .cluster: nil
    }
  }

  private func trouble(withProcess process: Process) -> WhyNot? {
    let chain: RequirementChain = RequirementChain("")
    guard process.isRunning, misconfiguration(of: process) == nil else {
      return chain.blocked(problem(with: process), advice: remedy(for: process))
    }
    if let impact: FaultImpact = faultImpacts(to: process.id).first {
      return chain.blocked("a fault is active: \(impact.fault.text)", advice: impact.advice)
    }
    return process.role == .apiServer ? whyServerNotReady(hosts[process.host].name).ifFailing : nil
  }

  private func trouble(withObject found: APIObject) -> WhyNot? {
    if found.metadata.deletionTimestamp != nil { return whyNotGone(found.reference).ifFailing }
    if let node: Node = found.node { return trouble(withNode: node) }
    if let service: Service = found.service { return trouble(withService: service) }
    let own: WhyNot? =
      switch found.kind {
      case .pod, .cronJob: nil
      case .deployment: whyNotRolledOut(found.key)
      case .ingress: whyNotServed(TrafficProbe(found.reference))
      case .horizontalPodAutoscaler: whyNotAutoscaled(found.key)
      case .endpoints, .endpointSlice: service(listedIn: found).flatMap(trouble(withService:))
      default: whyNotSettled(found.reference) ?? whyNotReconciled(found.reference)
      }
    return own?.ifFailing ?? trouble(withLastRunOf: found) ?? trouble(withPods: pods(behind: found))
  }

  private func service(listedIn endpoints: APIObject) -> Service? {
    let name: String = endpoints.metadata.labels["kubernetes.io/service-name"] ?? endpoints.key.name
    return object(.service, ObjectKey(namespace: endpoints.key.namespace, name: name))?.service
  }

  private func trouble(withLastRunOf found: APIObject) -> WhyNot? {
    guard found.kind == .cronJob else { return nil }
    // A job's name ends in its scheduled time.
    let last: APIObject? = objects(.job).last { $0.metadata.controller?.uid == found.metadata.uid }
    return last.flatMap { whyNotSettled($0.reference)?.ifFailing?.about($0.reference) }
  }

  private func trouble(withNode node: Node) -> WhyNot? {
    let (name, chain): (String, RequirementChain) = (node.metadata.name, RequirementChain(""))
    for id in host(named: name)?.processes ?? [] {
      guard let found = misconfiguration(of: processes[id]) else { continue }
      return chain.blocked(found.problem, advice: found.advice)
    }
    if let silent: Process = silentProcess(ofNode: name) {
      return chain.blocked(problem(with: silent), advice: remedy(for: silent))
    }
    let conditions: [Condition] = node.status.conditions
    let bad: Condition? = conditions.first { ($0.status == "True") != ($0.type == "Ready") }
    let fault: FaultImpact? = host(named: name).flatMap { faultImpacts(toHost: $0.id).first }
    if let bad {
      return chain.blocked(
        "\(name) has the condition \(bad.type)=\(bad.status)",
        advice: fault?.advice ?? "Wait for its kubelet's next status update")
    }
    return fault.map { chain.blocked("a fault is active: \($0.fault.text)", advice: $0.advice) }
  }

  private func trouble(withService service: Service) -> WhyNot? {
    if let requests: WhyNot = whyNotReachable(service.key).ifFailing { return requests }
    guard !service.spec.selector.isEmpty, service.spec.externalName.isEmpty else { return nil }
    return whyNoEndpoints(service.key).ifFailing ?? whyNotResolved(service)
      ?? unhealthy(among: livePods(in: service.key.namespace).filter(service.selects))
  }

  private func trouble(withPods pods: [Pod]) -> WhyNot? {
    guard let namespace: String = pods.first?.key.namespace else { return nil }
    if let pod: WhyNot = unhealthy(among: pods) { return pod }
    let services: [Service] = objects(.service).compactMap(\.service).filter {
      $0.key.namespace == namespace && pods.contains(where: $0.selects)
    }
    for service in services {
      if let requests: WhyNot = whyNotReachable(service.key).ifFailing { return requests }
    }
    for ingress in ingresses
    where ingress.routes.contains(where: { route in services.contains { $0.key == route.service } })
    {
      if let requests: WhyNot = whyNotServed(TrafficProbe(ingress.reference)).ifFailing {
        return requests
      }
    }
    return pods.first.flatMap(whyNoDNS)
  }

  private func unhealthy(among pods: [Pod]) -> WhyNot? {
    var checkedNodes: LookupSet<String> = LookupSet()
    for pod in pods where pod.status.phase != "Succeeded" {
      if !pod.status.conditions.isTrue("Ready") || !faultImpacts(toPod: pod.key).isEmpty,
        let problem: WhyNot = whyNotRunning(pod.key).ifFailing
      {
        return problem.about(pod.reference)
      }
      if checkedNodes.insert(pod.spec.nodeName),
        let silent: Process = silentProcess(ofNode: pod.spec.nodeName)
      {
        return RequirementChain("").blocked(problem(with: silent), advice: remedy(for: silent))
      }
    }
    return nil
  }

  /// The pods that an object is, runs, contains or isolates.
  private func pods(behind found: APIObject) -> [Pod] {
    if let pod: Pod = found.pod { return [pod] }
    if found.kind == .namespace { return livePods(in: found.key.name) }
    let pods: [Pod] = livePods(in: found.key.namespace)
    if let policy: NetworkPolicy = found.view() {
      return pods.filter { policy.podSelector.matches($0.metadata.labels) }
    }
    let sets: [APIObject] = objects(.replicaSet).filter {
      $0.metadata.controller?.uid == found.metadata.uid
    }
    let owners: [UID] = ([found] + sets).map(\.metadata.uid)
    return pods.filter { pod in owners.contains { $0 == pod.metadata.controller?.uid } }
  }

  /// The pods that have neither finished nor been deleted.
  func livePods(in namespace: String) -> [Pod] {
    objects(.pod).lazy.filter { $0.key.namespace == namespace }.compactMap(\.pod).filter {
      $0.metadata.deletionTimestamp == nil && !["Succeeded", "Failed"].contains($0.status.phase)
    }
  }
}

extension Service {
  func selects(_ pod: Pod) -> Bool {
    pod.key.namespace == key.namespace && !spec.selector.isEmpty
      && spec.selector.isSubset(of: pod.metadata.labels)
  }
}

extension WhyNot {
  fileprivate var ifFailing: WhyNot? { isFailing ? self : nil }

  /// The same problem, for an answer that is about another object.
  fileprivate func about(_ object: ObjectReference) -> WhyNot {
    RequirementChain(question).blocked(
      "\(object.kind.singular) \(object.key.name) needs attention: \(clause)", advice: advice)
  }
}
