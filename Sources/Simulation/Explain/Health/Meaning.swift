import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy

/// What the main trouble means for the application, read from the processes, containers and rules.
struct Meaning {
  let health: ClusterHealth
  let world: World
  let observation: Observation

  var assertion: Assertion? {
    if let rivals { return rivals }
    if let survivors = health.survivors { return Assertion("Pods keep running.", survivors) }
    guard !observation.isLarge else { return nil }
    switch health.main {
    case .nodes(let names, .notReady)?, .nodes(let names, .unheard)?: return pods(onLost: names)
    case .workload(let object, .rollingOut)?, .workload(let object, .stalled)?:
      return oldPods(of: object)
    case .controlPlane(.noLeader(.scheduler))?: return Progress(world: world).unscheduledPods
    case .requests(let reach)? where reach.failure == .noEndpoint:
      return straySelector(of: reach.target)
    default: return nil
    }
  }

  private func straySelector(of service: ObjectReference) -> Assertion? {
    guard let selector = world.object(service.kind, service.key)?.service?.spec.selector,
      !selector.isEmpty,
      !world.objects(.pod).contains(where: { selector.isSubset(of: $0.metadata.labels) })
    else { return nil }
    return Assertion("No pod has \(selector.text).", .not(.selectsPod(service)))
  }

  private var rivals: Assertion? {
    let leaders = observation.members.filter { $0.state == .running && $0.role == .leader }
    guard leaders.count > 1 else { return nil }
    return Assertion(
      "\(leaders.count == 2 ? "Two" : String(leaders.count)) members think that they lead.",
      .all(leaders.map { .member($0.name, .leader, term: $0.term) }))
  }

  /// A node that is not heard of may go on running its pods.
  private func pods(onLost nodes: [String]) -> Assertion? {
    let running = nodes.compactMap(world.host(named:)).flatMap { host in
      world.runningPods(on: host).filter { !$0.key.isSystemComponent }.map {
        (pod: $0.key, node: host.name)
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
    if stored.allSatisfy({ $0?.isLive != true }) {
      let deleted = claimed.map { ObjectReference(.pod, $0.pod) }
        .map { Claim.any([.terminating($0), .not(.exists($0))]) }
      return Assertion(
        "\(subject) \(isOne ? "is" : "are") deleted, but \(runs).", .all(alive + deleted))
    }
    // The rules name pods, and a StatefulSet's next pod has the same name.
    let hasSuccessor = zip(running, stored).contains { own, pod in
      pod != nil && pod?.spec.nodeName != own.node
    }
    guard !hasSuccessor else { return Assertion("\(subject) \(runs).", .all(alive)) }
    let routed = running.count { isRouted($0.pod, on: $0.node) }
    let isInService = stored.contains { $0.map(isSelected) == true }
    if isInService, routed == 0 || world.isPlanted(.nowIgnoresRoutes) {
      return Assertion(
        "\(subject) \(runs), but \(gets) no requests.", .all(alive + routes.map(Claim.not)))
    }
    let isReached = nodes.compactMap(world.host(named:)).allSatisfy { !world.isCutOff($0.id) }
    guard routed == running.count, isReached else {
      return Assertion("\(subject) \(runs).", .all(alive))
    }
    return Assertion("\(subject) \(runs), and \(gets) requests.", .all(alive + routes))
  }

  private func oldPods(of workload: ObjectReference) -> Assertion? {
    guard workload.kind == .deployment, let deployment = world.object(.deployment, workload.key)
    else { return nil }
    let old = world.outdatedPods(of: deployment).filter {
      $0.isLive && $0.status.conditions.isTrue("Ready")
    }
    guard !old.isEmpty else { return nil }
    let areRouted = old.allSatisfy { isRouted($0.key, on: $0.spec.nodeName) }
    let doServe = areRouted && health.reach?.failure == nil
    let verb = doServe ? "serve" : "run"
    let claims = old.prefix(Trouble.mostClaimed).flatMap { pod -> [Claim] in
      [.ready(pod.reference)] + (doServe ? [.routed(pod.key, on: pod.spec.nodeName)] : [])
    }
    let areAlive = old.allSatisfy { pod in
      world.host(named: pod.spec.nodeName).map(world.runningPods(on:))?
        .contains { $0.key == pod.key } == true
    }
    guard areAlive else { return nil }
    let text =
      old.count == 1 ? "One old pod still \(verb)s." : "\(old.count) old pods still \(verb)."
    return Assertion(text, .all(claims))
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
      guard other.name != node, other.ready == "True",
        let process = world.process(.kubeProxy, on: other.host)
      else { return false }
      return world.proxies[process.index].rules.services.contains { $0.value.pods.contains(pod) }
    }
  }
}
