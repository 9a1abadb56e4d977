import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy

/// What the main trouble means for the application, read from the processes, containers and rules.
struct Meaning {
  let health: ClusterHealth
  let facts: ClusterFacts
  let observation: Observation

  private var world: World { facts.world }

  var statement: Statement? {
    if let survivors = health.survivors { return Statement("Pods keep running.", survivors) }
    guard !observation.isLarge else { return nil }
    switch health.main {
    case .nodes(let names, .notReady)?, .nodes(let names, .unheard)?: return pods(onLost: names)
    case .workload(let object, .rollingOut)?, .workload(let object, .stalled)?:
      return oldPods(of: object)
    case .requests(let reach)? where reach.failure == .noEndpoint:
      return straySelector(of: reach.target)
    default: return nil
    }
  }

  private func straySelector(of service: ObjectReference) -> Statement? {
    guard let selector = world.object(service.kind, service.key)?.service?.spec.selector,
      !selector.isEmpty,
      !world.objects(.pod).contains(where: { selector.isSubset(of: $0.metadata.labels) })
    else { return nil }
    return Statement("No pod has \(selector.text).", .not(.selectsPod(service)))
  }

  /// A node that is not heard of may go on running its pods.
  private func pods(onLost nodes: [String]) -> Statement? {
    let running = nodes.compactMap(world.host(named:)).flatMap { host in
      facts.runningPods(on: host.id).filter { !$0.isSystemComponent }.map {
        (pod: $0, node: host.name)
      }
    }
    guard !running.isEmpty else { return nil }
    let isOne = running.count == 1
    let owner = nodes.count == 1 ? "Its" : "Their"
    let subject = owner + (isOne ? " pod" : " pods")
    let runs = isOne ? "still runs" : "still run"
    let gets = isOne ? "gets" : "get"
    let claimed = running.prefix(Trouble.mostClaimed)
    let alive = claimed.map { Claim.containerRuns($0.pod, on: $0.node) }
    let routes = claimed.map { Claim.routed($0.pod, on: $0.node) }
    let stored = running.map { world.object(.pod, $0.pod)?.pod }
    if stored.allSatisfy({ $0?.isActive != true }) {
      let deleted = claimed.map { ObjectReference(.pod, $0.pod) }
        .map { Claim.any([.terminating($0), .not(.exists($0))]) }
      return Statement(
        "\(subject) \(isOne ? "is" : "are") deleted, but \(runs).", .all(alive + deleted))
    }
    // The rules name pods, and a StatefulSet's next pod has the same name.
    let hasSuccessor = zip(running, stored).contains { own, pod in
      pod != nil && pod?.spec.nodeName != own.node
    }
    guard !hasSuccessor else { return Statement("\(subject) \(runs).", .all(alive)) }
    let routed = running.count { isRouted($0.pod, on: $0.node) }
    let isInService = stored.contains { $0.map(isSelected) == true }
    if isInService, routed == 0 || world.isPlanted(.nowIgnoresRoutes) {
      let keepsOwnRules = nodes.compactMap(world.host(named:)).contains { host in
        let routed = world.proxyRules(on: host.id)?.services.flatMap(\.value.pods) ?? []
        return !world.isCutOff(host.id) && running.contains { routed.contains($0.pod) }
      }
      let source = keepsOwnRules ? " from other nodes" : ""
      return Statement(
        "\(subject) \(runs), but \(gets) no requests\(source).", .all(alive + routes.map(Claim.not))
      )
    }
    let isReached = nodes.compactMap(world.host(named:)).allSatisfy { !world.isCutOff($0.id) }
    guard routed == running.count, isReached else {
      return Statement("\(subject) \(runs).", .all(alive))
    }
    return Statement("\(subject) \(runs), and \(gets) requests.", .all(alive + routes))
  }

  private func oldPods(of workload: ObjectReference) -> Statement? {
    guard workload.kind == .deployment, let deployment = world.object(.deployment, workload.key)
    else { return nil }
    let old = world.outdatedPods(of: deployment).filter {
      $0.isActive && $0.isReady
    }
    guard !old.isEmpty else { return nil }
    let areRouted = old.allSatisfy { isRouted($0.key, on: $0.spec.nodeName) }
    let doServe = areRouted && health.reach?.failure == nil
    let verb = doServe ? "serve" : "run"
    let claims = old.prefix(Trouble.mostClaimed).flatMap { pod -> [Claim] in
      [.ready(pod.reference)] + (doServe ? [.routed(pod.key, on: pod.spec.nodeName)] : [])
    }
    guard old.allSatisfy({ facts.real(of: $0).hasContainer }) else { return nil }
    let text =
      old.count == 1 ? "One old pod still \(verb)s." : "\(old.count) old pods still \(verb)."
    return Statement(text, .all(claims))
  }

  /// A headless Service's requests do not pass through kube-proxy's rules.
  private func isSelected(_ pod: Pod) -> Bool {
    let all = world.objects(.service, in: pod.key.namespace).compactMap(\.service)
    let own = all.filter { $0.selects(pod) }
    return !own.isEmpty && !own.contains(where: \.spec.isHeadless)
  }

  /// A lost node's own rules are out of date, and no user's request meets them.
  private func isRouted(_ pod: ObjectKey, on node: String) -> Bool {
    observation.nodes.contains { other in
      guard other.name != node, other.isReady,
        let process = world.process(.kubeProxy, on: other.host)
      else { return false }
      return world.proxies[process.index].rules.services.contains { $0.value.pods.contains(pod) }
    }
  }
}
