import Engine
import Inspection
import KubeAPI

extension Trouble {
  /// A few words, for the header.
  package var brief: String {
    switch self {
    case .controlPlane(let obstacle): obstacle.brief
    case .nodes(let names, let state): "\(Self.name(ofNodes: names)) \(state.brief)"
    case .workload(let workload, let shortfall): "\(workload.key.name) \(shortfall.brief)"
    case .pods(let count, let status, _): "\(counted(count, "pod")) \(status)"
    case .unreportedExit: "1 container stopped"
    case .noDNS: "CoreDNS unavailable"
    case .other(let text): text
    case .requests: "requests fail"
    case .notUpYet(let service): "\(service.key.name) not up yet"
    case .unstable(let workload, let sign): "\(workload.key.name) \(sign.brief)"
    case .awaitsReaction: "reconciling"
    case .lookupsFail: "DNS lookups fail"
    case .componentBroken(.kubeProxy, _): "kube-proxy missing"
    case .componentBroken(let role, _): "1 \(role.longName) down"
    case .membersDown(let names): counted(names.count, "etcd member") + " down"
    case .membersCutOff(let names): counted(names.count, "etcd member") + " cut off"
    case .machinesOff(let names): Self.name(ofNodes: names) + " off"
    case .jobFailed(let job): "\(job.key.name) failed"
    case .unboundClaim: "1 claim Pending"
    case .callsFail(let client, _, _): "\(client.key.name)'s calls fail"
    case .systemPodsFail(let workload): "\(workload.key.name)'s pods fail"
    case .misscaled(let target, let has, let needs, _):
      "\(target.key.name) waits to scale \(needs > has ? "up" : "down")"
    case .atMaximum(let target, _, _): "\(target.key.name) at its maximum"
    case .notScaling(let autoscaler): "\(autoscaler.key.name) not autoscaled"
    case .drainBlocked: "eviction blocked"
    case .deleting(let count, let example):
      (count == 1 ? "1 " + example.kind.singular : "\(count) objects") + " Terminating"
    }
  }

  /// A whole sentence, without its obstacle.
  package var statement: Statement {
    var text = clause
    if case .controlPlane(let obstacle) = self, let consequence = obstacle.consequence {
      text += ", so " + consequence
    }
    var statement = Statement(text.asSentence, claims)
    statement.isReason = true
    return statement
  }

  var clause: String {
    switch self {
    case .controlPlane(let obstacle): obstacle.short
    case .nodes(let names, let state): state.clause(about: names)
    case .workload(let workload, let shortfall): shortfall.clause(about: workload.key.name)
    case .pods(1, let status, let pod): "the pod \(pod.name) \(Self.predicate(ofStatus: status))"
    case .pods(let count, let status, _) where Self.startingStatuses.contains(status):
      "\(count) pods are not running yet"
    case .pods(let count, let status, _): "\(count) pods show the status \(status)"
    case .unreportedExit(_, let node):
      "a container on \(node) has stopped, and its pod is still marked ready"
    case .noDNS: "CoreDNS has no available pod"
    case .other(let text): "the cluster has not converged: \(text)"
    case .componentBroken(let role, let host): "the \(role.longName) on \(host) does not run"
    case .notUpYet(let service): "the \(service.kind.kind) \(service.key.name) is not up yet"
    case .unstable(let workload, let sign): sign.clause(about: workload.key.name)
    // Several may have been woken, and it is not known yet which of them will act.
    case .awaitsReaction(let actor) where actor.isController:
      "the controllers have yet to react to the last change"
    case .awaitsReaction(let actor): "\(actor.inSentence) has yet to react to the last change"
    case .lookupsFail: "some DNS lookups fail"
    case .requests(let reach): String(reach.sentence.dropLast())
    case .membersDown(let names), .membersCutOff(let names):
      names.count == 1
        ? "etcd on \(names[0]) is unavailable"
        : "\(names.count) etcd members are unavailable"
    case .machinesOff(let names):
      "\(Self.name(ofNodes: names)) \(names.count == 1 ? "is" : "are") off"
    case .jobFailed(let job): "the Job \(job.key.name) has failed for good"
    case .unboundClaim(let claim): "the claim \(claim.key.name) is Pending"
    case .callsFail(let client, let destination, let error):
      "calls from \(client.key.name) to \(destination) fail: \(error)"
    case .systemPodsFail(let workload):
      "pods of \(workload.key.name), in \(workload.key.namespace), keep failing"
    case .misscaled(let target, let has, let needs, let metrics):
      "\(target.key.name) has \(counted(has, "pod")), but its load (\(metrics)) calls for \(needs)"
    case .atMaximum(let target, let most, let metrics):
      "\(target.key.name) has its maximum of \(counted(most, "pod")), but its load (\(metrics)) calls for more"
    case .notScaling(let autoscaler): "the autoscaler \(autoscaler.key.name) cannot scale"
    case .drainBlocked(let node): "\(node) cannot be drained"
    case .deleting(1, let object): "the \(object.kind.singular) \(object.key.name) is being deleted"
    case .deleting(let count, let object):
      "\(count) objects are being deleted, such as the \(object.kind.singular) \(object.key.name)"
    }
  }

  var claims: [Claim] {
    let mostNodes = 3
    return switch self {
    case .controlPlane(let obstacle): obstacle.claims
    case .nodes(let names, let state): names.prefix(mostNodes).flatMap(state.claims)
    case .workload(let workload, let shortfall): shortfall.claims(about: workload)
    case .pods(_, let status, let pod): [.podStatus(pod, status)]
    case .unreportedExit(let pod, let node):
      [.ready(ObjectReference(.pod, pod)), .not(.containerRuns(pod, on: node))]
    case .other: [.not(.converged)]
    case .requests(let reach): [.requests(reach.target, percent: reach.percent)]
    case .machinesOff(let names): names.prefix(mostNodes).map { .not(.powered($0)) }
    case .jobFailed(let job): [.jobFailed(job)]
    case .unboundClaim(let claim): [.exists(claim)]
    case .callsFail(let workload, _, _), .systemPodsFail(let workload), .notScaling(let workload),
      .notUpYet(let workload):
      [.exists(workload)]
    case .deleting(_, let object): [.terminating(object)]
    case .noDNS, .lookupsFail, .componentBroken, .membersDown, .membersCutOff, .misscaled,
      .atMaximum,
      .drainBlocked, .unstable, .awaitsReaction:
      []
    }
  }

  fileprivate static func name(ofNodes names: [String]) -> String {
    names.count == 1 ? names[0] : "\(names.count) nodes"
  }

  private static let startingStatuses: [String] = ["Pending", "ContainerCreating"]

  private static func predicate(ofStatus status: String) -> String {
    startingStatuses.contains(status) ? "is not running yet" : "shows " + status
  }
}

extension Trouble.NodeState {
  fileprivate var brief: String {
    switch self {
    case .off: "off but Ready"
    case .unheard: "unheard but Ready"
    case .unregistered: "not registered"
    case .notReady: "NotReady"
    case .underPressure: "under pressure"
    }
  }

  fileprivate func clause(about names: [String]) -> String {
    let nodes = Trouble.name(ofNodes: names)
    let verb = names.count == 1 ? "is" : "are"
    return switch self {
    case .off: "\(nodes) \(verb) off, but still marked Ready"
    case .unheard: "no heartbeat arrives from \(nodes), which \(verb) still marked Ready"
    case .unregistered: "\(nodes) \(verb) not registered"
    case .notReady: "\(nodes) \(verb) NotReady"
    case .underPressure: "\(nodes) \(verb) under pressure, so the kubelet evicts pods"
    }
  }

  fileprivate func claims(about name: String) -> [Claim] {
    let ready = Claim.ready(Claim.node(name))
    return switch self {
    case .off: [ready, .not(.powered(name))]
    case .unheard: [ready, .powered(name)]
    case .unregistered: [.not(.exists(Claim.node(name)))]
    case .notReady: [.not(ready)]
    case .underPressure: [.exists(Claim.node(name))]
    }
  }
}

extension Trouble.Shortfall {
  fileprivate var brief: String {
    switch self {
    case .pods(_, let available, let desired): "\(available)/\(desired) available"
    case .rollingOut: "rolling out"
    case .stalled: "stalled"
    case .paused: "paused"
    case .generationNotObserved: "changed"
    case .beingDeleted: "being deleted"
    case .completions(let done, let desired, _): "\(done)/\(desired) complete"
    case .other(let state): state
    }
  }

  fileprivate func clause(about name: String) -> String {
    switch self {
    case .pods(let ready, _, let desired) where ready < desired:
      "\(name) has \(ready) of \(counted(desired, "pod")) ready"
    case .pods(let ready, _, let desired) where ready > desired:
      "\(name) has \(counted(ready, "ready pod")), and wants \(desired)"
    case .pods(_, let available, let desired) where available > desired:
      "\(name) is going down to \(counted(desired, "pod"))"
    case .pods: "\(name)'s pods are ready, but not yet counted as available"
    case .rollingOut: "the rollout of \(name) is not complete"
    case .stalled: "the rollout of \(name) has stalled"
    case .paused: "\(name) is not up to date"
    case .generationNotObserved: "\(name) has been changed"
    case .beingDeleted: "\(name) is being deleted"
    case .completions(let done, let desired, let failed):
      "the Job \(name) has \(done) of \(counted(desired, "completion"))"
        + (failed > 0 ? " and \(counted(failed, "failure"))" : "")
    case .other(let state): "\(name) is \(state)"
    }
  }

  fileprivate func claims(about workload: ObjectReference) -> [Claim] {
    switch self {
    case .pods(let ready, let available, let desired):
      [.readyPods(workload, ready), .available(workload, available, of: desired)]
    case .rollingOut, .stalled: [.not(.rolledOut(workload))]
    case .beingDeleted: [.terminating(workload)]
    case .completions: [.exists(workload), .not(.jobFailed(workload))]
    case .paused, .generationNotObserved, .other: [.exists(workload)]
    }
  }
}
