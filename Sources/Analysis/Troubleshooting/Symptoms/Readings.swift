import APIServer
import Basics
import Engine
import Explain
import Inspection
import KubeAPI

/// The tests that need only look at the world. `Triage` decides what is unwell, and this puts it in
/// Why's words.
struct Readings {
  private let world: World

  private var triage: Triage { Triage(world) }

  init(_ world: World) { self.world = world }

  func reading(of symptom: Symptom) -> Reading {
    switch symptom {
    case .writes, .kubectl, .newPods, .pages: return .unknown
    case .process(let role, let name):
      guard let host = world.host(named: name), let process = world.process(role, on: host.id)
      else {
        return .absent
      }
      return reading(of: process, on: name)
    case .leader(let role):
      let isLed = !world.leaders(of: role.name).isEmpty || world.outsideLeader(of: role) != nil
      return isLed
        ? .works : .fails(Obstacle.ControlPlane.noLeader(role).short, urgency: .component)
    case .node(let name): return reading(ofNode: name)
    case .manifests(let name):
      guard let host = world.host(named: name) else { return .absent }
      let trouble = triage.manifestTroubles(on: host).first
      return trouble.map { .fails($0.clause, urgency: .noPodReady) } ?? .works
    case .blaming(let culprit, let whole):
      let isAnothers = Culprit(behind: whole, in: world).map { $0 != culprit } == true
      return isAnothers ? .works : reading(of: whole)
    case .names(let client): return reading(ofLookupBy: client)
    case .requests(let target):
      if world.object(target.kind, target.key)?.service?.spec.type == "ExternalName" {
        return .unobserved("the external name of \(target.phrase)")
      }
      guard let reach = world.object(target.kind, target.key).flatMap(world.reach(of:)) else {
        return .absent
      }
      guard triage.trouble(at: reach) != nil, let failure = reach.failure else { return .works }
      let share = reach.percent == 0 ? "all" : "\(100 - reach.percent)% of"
      let partial: Urgency = reach.path == .clusterIP ? .someRequests : .manyRequests
      let total: Urgency = reach.path == .clusterIP ? .manyRequests : .allOutsideRequests
      let urgency = reach.percent == 0 ? total : partial
      let port = reach.port.map { "port \($0) of " } ?? reach.failingPart
      return .fails(
        "\(share) requests to \(port)\(target.phrase) fail (\(failure.words))", urgency: urgency)
    case .request(let client, let service):
      guard world.object(.service, service) != nil,
        let answer = Mechanism(world).chain(for: symptom)
      else {
        return .absent
      }
      let target = ObjectReference(.service, service).phrase
      return answer.isFailing
        ? .fails("requests from \(client.phrase) to \(target) fail", urgency: .requestsOfClient)
        : .works
    case .ownCalls(let client):
      guard let call = failingCall(of: client) else {
        let own = calls(of: client).filter { !$0.isTyped || $0.error == nil }
        return own.isEmpty
          ? .absent
          : own.contains { $0.error == nil }
            ? .works : .unobserved("the calls of \(client.phrase), whose last one failed")
      }
      let target = isAPIServer(call.destination) ? "the API server" : call.destination
      return .fails(
        "calls from \(client.phrase) to \(target) fail (\(call.error ?? ""))", urgency: .ownCalls)
    case .workload(let reference):
      return world.object(reference.kind, reference.key).map(reading(ofWorkload:)) ?? .absent
    case .configuration(let reference):
      return StaleConfiguration(world).reading(ofConfigurationOf: reference)
    case .access(let user, let access):
      guard
        let decision = world.apiServers.lazy.compactMap({ $0.decision(on: access, by: user) }).first
      else { return .absent }
      let what = access.path ?? access.fullResource
      return decision.isAllowed
        ? .works : .fails("the user \(user) may not \(access.verb) \(what)", urgency: .forbidden)
    case .deletion(let reference, let uid):
      guard let found = world.object(reference.kind, reference.key), found.metadata.uid == uid
      else {
        return .works
      }
      return found.metadata.deletionTimestamp == nil
        ? .absent : .fails("\(reference.phrase) is still terminating", urgency: .stillTerminating)
    case .existence(let reference):
      guard world.object(reference.kind, reference.key) == nil else { return .works }
      return AbsenceDiagnosis(world).maker(of: reference) == nil
        ? .unobserved("\(reference.phrase), which does not exist")
        : .fails("\(reference.phrase) does not exist", urgency: .unmetGoal)
    case .staleCaches:
      let stale = triage.staleCaches
      return stale.isEmpty
        ? .works : .fails(Obstacle.ControlPlane.staleCaches(stale).long, urgency: .staleCaches)
    case .etcdData: return triage.emptiedEtcd.map { .fails($0.long, urgency: .lostData) } ?? .works
    case .oneEtcd:
      return triage.etcdSplit.map { .fails($0.long, urgency: .splitEtcd) }
        ?? .works
    case .goal(let goal, let reference):
      guard world.object(reference.kind, reference.key) != nil else { return .absent }
      let answer = WhyNot(goal, in: world)
      return answer.isFailing
        ? .fails("\(reference.phrase): \(answer.unmet?.words ?? "")", urgency: .unmetGoal) : .works
    }
  }

  // MARK: Machines

  private func reading(of process: Process, on host: String) -> Reading {
    guard let state = triage.state(of: process) else { return .works }
    let problem =
      switch state {
      case .down, .misconfigured: ProcessDiagnosis(world).problem(with: process)
      case .notReady, .leaderless: "\(process.role.name) on \(host) \(state.predicate)"
      }
    return .fails(problem, urgency: process.role == .kubeProxy ? .kubeProxy : .component)
  }

  private func reading(ofNode name: String) -> Reading {
    guard let host = world.host(named: name), !host.isRemoved else {
      guard triage.nodesWithoutMachine.contains(name) else { return .absent }
      return .fails("the Node \(name) is NotReady, and no machine has that name", urgency: .node)
    }
    return triage.state(of: host).map { .fails(words(for: $0, of: host), urgency: .node) } ?? .works
  }

  private func words(for state: Trouble.NodeState, of host: Host) -> String {
    let name = host.name
    guard host.isPowered else { return "\(name) is off" }
    if let join = ControlPlaneDiagnosis(world).blockedJoin(of: host.id) { return join.short }
    func message(_ type: String) -> String {
      let node = world.object(.node, ObjectKey(name: name))?.node
      return node?.status.conditions[type].map { ": " + $0.message } ?? ""
    }
    let predicate: String
    switch state {
    case .condition(let type): return "\(name) has \(type)\(message(type))"
    case .unregistered: predicate = "is not a node of the cluster"
    case .notReady: predicate = "is NotReady"
    case .unheard, .lacks: predicate = "is failing"
    default: return Trouble.nodes([name], state).clause
    }
    guard let agent = triage.failingAgent(on: host) else {
      return "\(name) \(predicate)\(message("Ready"))"
    }
    let problem = ProcessDiagnosis(world).problem(with: agent)
    return problem.hasPrefix(name) ? problem : "\(name) \(predicate): \(problem)"
  }

  // MARK: Calls

  func isAPIServer(_ destination: String) -> Bool {
    let host = destination.prefix { $0 != ":" }
    return host.hasPrefix("kubernetes.default")
      || world.object(.service, ObjectKey.apiService)?.service?.spec.clusterIP == String(host)
  }

  func runningPod(of workload: ObjectReference) -> Pod? {
    world.pods(of: workload).last { $0.isActive && $0.status.phase == .running }
  }

  /// Nil if the lookup succeeds.
  func failedLookup(by client: ObjectReference?) -> WhyNot? {
    if let client {
      return runningPod(of: client).flatMap {
        DNSDiagnosis(world).whyNoDNS(in: $0, for: ObjectKey.apiService)
      }
    }
    var pod = Pod()
    pod.metadata.namespace = "default"
    let nodes = world.clientNodes
    let unlucky = nodes.spread(Reach.sampled.nodes).filter(world.losesLookups)
    return (unlucky.prefix(1) + nodes.prefix(3)).lazy.compactMap {
      DNSDiagnosis(world).whyNoDNS(
        in: pod, from: TrafficSource(host: $0), for: ObjectKey.apiService)
    }.first
  }

  private func reading(ofLookupBy client: ObjectReference?) -> Reading {
    if let client {
      // A pod that has opted out of the cluster's DNS may have no use for it.
      guard runningPod(of: client)?.spec.usesClusterDNS == true else { return .absent }
    } else if world.clientNodes.isEmpty {
      return .unobserved("DNS, since no node can make a lookup")
    }
    guard failedLookup(by: client) != nil else { return .works }
    let isPartial = world.clientNodes.contains {
      world.losesLookups(from: $0) && world.resolvesNames(from: $0)
    }
    return .fails(
      "\(client?.phrase ?? "pods") cannot\(isPartial ? " always" : "") look up Services in DNS",
      urgency: client == nil ? .clusterDNS : .workloadDNS)
  }

  /// The latest call of a workload's pods to each destination.
  func calls(of workload: ObjectReference) -> [PodCall] {
    guard !world.calls.isEmpty else { return [] }
    let own = Mechanism(world).pods(behind: workload).filter(\.isActive).map(\.key)
    return world.calls.filter { own.contains($0.pod) }
  }

  func failingCall(of workload: ObjectReference) -> PodCall? {
    triage.failingCall(among: calls(of: workload))
  }

  // MARK: Workloads

  private func reading(ofWorkload object: APIObject) -> Reading {
    let name = object.reference.phrase
    let desired = Int(object.workload?.progress?.desired ?? 1)
    if desired == 0, object.kind != .daemonSet { return .absent }
    switch triage.trouble(ofWorkload: object) {
    case nil: return .works
    case .unstable(_, _, let sign): return .fails(sign.clause(about: name), urgency: .unstablePods)
    case .workload(_, .suspended): return .fails("\(name) starts no jobs", urgency: .suspended)
    case .workload(_, .cannotStartJob):
      return .fails("\(name) cannot start its job", urgency: .unfinishedJob)
    case .workload where object.kind == .cronJob:
      return .fails("the latest job of \(name) has not completed", urgency: .unfinishedJob)
    case .workload(_, .completions):
      return .fails("\(name) has not completed", urgency: .unfinishedJob)
    case .pod where object.pod?.isActive == true:
      return .fails("\(name) is not ready", urgency: .noPodReady)
    case .pod, .workload(_, .jobFailed):
      return .fails("\(name) has failed", urgency: .unfinishedJob)
    case .workload(_, .noPods): return .fails("\(name) has no pods", urgency: .unfinishedRollout)
    default:
      let ready = triage.pods(of: object).count(where: \.isUp)
      guard ready < desired else {
        return .fails("the rollout of \(name) is not complete", urgency: .unfinishedRollout)
      }
      let urgency: Urgency = ready == 0 ? .noPodReady : .somePodsUnready
      return .fails("\(name) has \(ready) of \(desired) pods ready", urgency: urgency)
    }
  }
}

extension PodSpec {
  fileprivate var usesClusterDNS: Bool {
    dnsPolicy == "ClusterFirstWithHostNet" || dnsPolicy == "ClusterFirst" && !hostNetwork
  }
}

extension ContainerStatus {
  /// How long it ran before its last restart; nil if that was long enough to count as stable.
  var lastRun: Span? {
    guard case .terminated(let end) = lastState, let from = end.startedAt, let to = end.finishedAt,
      to - from < .minutes(3)
    else { return nil }
    return to - from
  }
}

extension ObjectKey {
  static let apiService: ObjectKey = ObjectKey(namespace: "default", name: "kubernetes")
}
