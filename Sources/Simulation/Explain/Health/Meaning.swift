import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy

/// What the main trouble means for the application, read from the processes, containers and rules.
struct Meaning {
  let trouble: Trouble?
  let world: World
  let observation: Observation

  /// So many of the pods that a sentence counts are claimed one by one.
  private static let mostClaimed: Int = 6

  var statement: Statement? {
    if let rivals { return rivals }
    guard !observation.isLarge else { return nil }
    switch trouble {
    case .nodes(let names, .notReady)?, .nodes(let names, .unheard)?: return pods(onLost: names)
    case .workload(let object, .rollingOut)?, .workload(let object, .stalled)?:
      return oldPods(of: object)
    case .controlPlane(.noAPIServer)? where hasReadyAPIServer:
      return Statement("One works, but only for its own master.", [.serverReady])
    default: return nil
    }
  }

  private var hasReadyAPIServer: Bool {
    ControlPlaneDiagnosis(world).hasServingAPIServer
      && world.masterHosts.contains { world.isAPIServerReady(on: world.hosts[$0].name) }
  }

  private var rivals: Statement? {
    let leaders = observation.members.filter { $0.state == .running && $0.role == .leader }
    guard leaders.count > 1 else { return nil }
    return Statement(
      "\(leaders.count == 2 ? "Two" : String(leaders.count)) members think that they lead.",
      leaders.map { .member($0.name, .leader, term: $0.term) })
  }

  /// A node that is not heard of may go on running its pods.
  private func pods(onLost nodes: [String]) -> Statement? {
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
    let claimed = running.prefix(Self.mostClaimed)
    let alive = claimed.map { Claim.containerRuns($0.pod, on: $0.node) }
    let routes = claimed.map { Claim.routed($0.pod, on: $0.node) }
    let stored = running.map { world.object(.pod, $0.pod)?.pod }
    if stored.allSatisfy({ $0?.isLive != true }) {
      let deleted = claimed.map { ObjectReference(.pod, $0.pod) }
        .map { Claim.any([.terminating($0), .not(.exists($0))]) }
      return Statement(
        "\(subject) \(isOne ? "is" : "are") deleted, but \(runs).", alive + deleted)
    }
    let routed = running.count { isRouted($0.pod, on: $0.node) }
    let isInService = stored.contains { $0.map(isSelected) == true }
    if isInService, routed == 0 || world.isPlanted(.nowIgnoresRoutes) {
      return Statement(
        "\(subject) \(runs), but \(gets) no requests.", alive + routes.map(Claim.not))
    }
    let isReached = nodes.compactMap(world.host(named:)).allSatisfy { !world.isCutOff($0.id) }
    guard routed == running.count, isReached else { return Statement("\(subject) \(runs).", alive) }
    return Statement("\(subject) \(runs), and \(gets) requests.", alive + routes)
  }

  private func oldPods(of workload: ObjectReference) -> Statement? {
    guard workload.kind == .deployment, let deployment = world.object(.deployment, workload.key)
    else { return nil }
    let old = world.outdatedPods(of: deployment).filter {
      $0.isLive && $0.status.conditions.isTrue("Ready")
    }
    guard !old.isEmpty else { return nil }
    let doServe = old.allSatisfy { isRouted($0.key, on: $0.spec.nodeName) }
    let verb = doServe ? "serve" : "run"
    let claims = old.prefix(Self.mostClaimed).flatMap { pod -> [Claim] in
      [.ready(pod.reference)] + (doServe ? [.routed(pod.key, on: pod.spec.nodeName)] : [])
    }
    let areAlive = old.allSatisfy { pod in
      world.host(named: pod.spec.nodeName).map(world.runningPods(on:))?
        .contains { $0.key == pod.key } == true
    }
    guard areAlive else { return nil }
    let text =
      old.count == 1 ? "One old pod still \(verb)s." : "\(old.count) old pods still \(verb)."
    return Statement(text, claims)
  }

  private func isSelected(_ pod: Pod) -> Bool {
    world.objects(.service, in: pod.key.namespace).contains { $0.service?.selects(pod) == true }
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
