import APIServer
import Basics
import ControllerRuntime
import Engine
import Explain
import Inspection
import KubeAPI

/// The tests that need only look at the world.
struct Readings {
  private let world: World

  init(_ world: World) { self.world = world }

  func reading(of symptom: Symptom) -> Reading {
    switch symptom {
    case .writes, .kubectl, .newPods, .pages: return .unknown
    case .process(let role, let name):
      guard let host = world.host(named: name), let process = world.process(role, on: host.id)
      else {
        return .absent
      }
      return trouble(with: process).map {
        .fails($0, urgency: role == .kubeProxy ? .kubeProxy : .component)
      }
        ?? .works
    case .node(let name): return reading(ofNode: name)
    case .names(let client): return reading(ofLookupBy: client)
    case .requests(let target):
      if world.object(target.kind, target.key)?.service?.spec.type == "ExternalName" {
        return .unobserved("the external name of \(target.phrase)")
      }
      guard let reach = world.object(target.kind, target.key).flatMap(world.reach(of:)) else {
        return .absent
      }
      guard let failure = reach.failure else { return .works }
      let share = reach.percent == 0 ? "all" : "\(100 - reach.percent)% of"
      let partial: Urgency = reach.path == .clusterIP ? .someRequests : .manyRequests
      let total: Urgency = reach.path == .clusterIP ? .manyRequests : .allOutsideRequests
      let urgency = reach.percent == 0 ? total : partial
      let port = reach.port.map { "port \($0) of " } ?? ""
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
    case .staleCaches:
      let stale = StaleCaches(in: world).holders
      return stale.isEmpty
        ? .works : .fails(Obstacle.ControlPlane.staleCaches(stale).long, urgency: .staleCaches)
    case .oneEtcd:
      return ControlPlaneDiagnosis(world).split.map { .fails($0.long, urgency: .splitEtcd) }
        ?? .works
    case .goal(let goal, let reference):
      guard world.object(reference.kind, reference.key) != nil else { return .absent }
      let answer = WhyNot(goal, in: world)
      return answer.isFailing
        ? .fails("\(reference.phrase): \(answer.unmet?.words ?? "")", urgency: .unmetGoal) : .works
    }
  }

  // MARK: Machines

  private func trouble(with process: Process) -> String? {
    if !process.isRunning || ProcessDiagnosis(world).misconfiguration(of: process) != nil {
      return ProcessDiagnosis(world).problem(with: process)
    }
    let host = world.hosts[process.host].name
    let name = process.role.name
    switch process.role {
    case .apiServer where !world.isAPIServerReady(on: host):
      return "\(name) on \(host) is not ready"
    case .etcd where world.etcd.members[process.index].leader == 0:
      return "\(name) on \(host) has no leader"
    default: return nil
    }
  }

  private func reading(ofNode name: String) -> Reading {
    guard let host = world.host(named: name), !host.isRemoved else { return .absent }
    func fails(_ text: String) -> Reading { .fails(text, urgency: .node) }
    guard host.isPowered else { return fails("\(name) is off") }
    if let join = ControlPlaneDiagnosis(world).blockedJoin(of: host.id) { return fails(join.short) }
    let node = world.object(.node, ObjectKey(name: name))?.node
    let isReady = node?.status.conditions.isTrue("Ready") == true
    let state =
      node == nil ? "is not a node of the cluster" : isReady ? "is failing" : "is NotReady"
    if isReady,
      let pressure = node?.status.conditions.first(where: {
        $0.type.hasSuffix("Pressure") && $0.status == "True"
      })
    {
      return fails("\(name) has \(pressure.type), and is tainted for it: \(pressure.message)")
    }
    let faulty = world.process(.kubelet, on: host.id).flatMap {
      ProcessDiagnosis(world).misconfiguration(of: $0) == nil ? nil : $0
    }
    if let process = faulty ?? EvictionDiagnosis(world).silentProcess(ofNode: name) {
      let problem = ProcessDiagnosis(world).problem(with: process)
      return fails(problem.hasPrefix(name) ? problem : "\(name) \(state): \(problem)")
    }
    guard let node else { return fails("\(name) \(state)") }
    guard
      let bad = node.status.conditions.first(where: {
        ($0.status == "True") != ($0.type == "Ready")
      })
    else { return .works }
    return fails("\(name) \(bad.type == "Ready" ? state : "has " + bad.type): \(bad.message)")
  }

  // MARK: Calls

  func isAPIServer(_ destination: String) -> Bool {
    let host = destination.prefix { $0 != ":" }
    return host.hasPrefix("kubernetes.default")
      || world.object(.service, ObjectKey.apiService)?.service?.spec.clusterIP == String(host)
  }

  func runningPod(of workload: ObjectReference) -> Pod? {
    world.pods(of: workload).last { $0.isLive && $0.status.phase == "Running" }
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
    return world.clientNodes.prefix(3).lazy.compactMap {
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
    return .fails(
      "\(client?.phrase ?? "pods") cannot look up Services in DNS",
      urgency: client == nil ? .clusterDNS : .workloadDNS)
  }

  /// The latest call of a workload's pods to each destination.
  func calls(of workload: ObjectReference) -> [PodCall] {
    guard !world.calls.isEmpty else { return [] }
    let own = Mechanism(world).pods(behind: workload).filter(\.isLive).map(\.key)
    return world.calls.filter { own.contains($0.pod) }
  }

  func failingCall(of workload: ObjectReference) -> PodCall? {
    calls(of: workload).last(where: world.isFailing)
  }

  // MARK: Workloads

  /// A CronJob's latest Job. A Job's name ends in its scheduled time.
  func latestJob(of cron: APIObject) -> APIObject? {
    world.objects(.job, in: cron.key.namespace, prefix: cron.key.name).last {
      $0.metadata.controller?.uid == cron.metadata.uid
    }
  }

  private func reading(ofWorkload object: APIObject) -> Reading {
    let name = object.reference.phrase
    if object.kind == .cronJob {
      if object.json()["spec"]?.isTrue("suspend") == true {
        return .fails("\(name) starts no jobs", urgency: .suspended)
      }
      if ControllerWaits(world).on(object.reference).contains(where: { $0.error != nil }) {
        return .fails("\(name) cannot start its job", urgency: .unfinishedJob)
      }
      guard latestJob(of: object).map(reading(ofWorkload:))?.isFailure == true else {
        return .works
      }
      return .fails("the latest job of \(name) has not completed", urgency: .unfinishedJob)
    }
    if let job: Job = object.view() {
      let live = world.pods(of: object.reference).filter(\.isLive)
      let isRunningWell =
        job.outcome == nil && job.failed == 0 && !live.isEmpty
        && live.allSatisfy { $0.status.conditions.isTrue("Ready") && PodSummary($0).restarts == 0 }
        && !WhyNot(.reconciled(object.reference), in: world).isFailing
      if job.conditions.isTrue("Complete") || isRunningWell { return .works }
      return .fails(
        "\(name) has \(job.outcome == nil ? "not completed" : "failed")", urgency: .unfinishedJob)
    }
    if let pod = object.pod, !pod.isLive {
      return pod.status.phase == "Failed"
        ? .fails("\(name) has failed", urgency: .unfinishedJob) : .works
    }
    let pods = world.pods(of: object.reference).filter(\.isLive)
    let instability = UnstablePods(world).sign(in: object.reference)
    let unstable = instability.map { Reading.fails($0.clause(about: name), urgency: .unstablePods) }
    // Between two evictions it looks well.
    if case .evicted? = instability, let unstable { return unstable }
    let progress = object.workload?.progress
    let ready = pods.count { $0.status.conditions.isTrue("Ready") }
    let desired = Int(progress?.desired ?? 1)
    if desired == 0, object.kind != .daemonSet { return .absent }
    if ready < desired {
      let state = progress == nil ? "is not ready" : "has \(ready) of \(desired) pods ready"
      let isDown = ready == 0
      return .fails("\(name) \(state)", urgency: isDown ? .noPodReady : .somePodsUnready)
    }
    if progress?.isComplete == false {
      return .fails("the rollout of \(name) is not complete", urgency: .unfinishedRollout)
    }
    if desired == 0 { return .fails("\(name) has no pods", urgency: .unfinishedRollout) }
    return unstable ?? .works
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
