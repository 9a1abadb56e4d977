import Basics
import Engine
import Inspection
import KubeAPI

extension Trouble {
  /// A few words, for the header.
  package var brief: String {
    switch self {
    case .controlPlane(let obstacle): obstacle.brief
    case .undecodable: "1 key undecodable"
    case .refusedManifest: "manifest refused"
    case .refusedMirror: "mirror pod refused"
    case .nodes(let names, let state):
      "\(names.count == 1 ? names[0] : "\(names.count) machines") \(state.brief)"
    case .component(let role, let host, _): "\(role.longName) on \(host) unavailable"
    case .workload(let workload, let shortfall): "\(workload.key.name) \(shortfall.brief)"
    case .unstable(let workload, _, let sign): "\(workload.key.name) \(sign.brief)"
    case .pod(let pod, let status): "\(pod.name) \(status == .running ? "not ready" : status.text)"
    case .lostPod(let pod): "\(pod.name) gone"
    case .refused(let object, _): "\(object.key.name) refused"
    case .unreportedExit: "a container stopped"
    case .noDNS: "CoreDNS unavailable"
    case .lookupsFail: "DNS lookups fail"
    case .requests: "requests fail"
    case .notUpYet(let service): "\(service.key.name) not up yet"
    case .noBalancer(let service, _): "\(service.key.name) without a load balancer"
    case .callsFail(let client, _, _): "\(client.key.name)'s calls fail"
    case .awaitsReaction: "reconciling"
    case .unboundClaim(let claim): "\(claim.key.name) not bound"
    case .misscaled(let target, _, let has, let needs, _):
      "\(target.key.name) waits to scale \(needs > has ? "up" : "down")"
    case .atMaximum(let target, _, _, _): "\(target.key.name) at its maximum"
    case .notScaling(let autoscaler): "autoscaler \(autoscaler.key.name) held up"
    case .uncountableBudget(let budget): "budget \(budget.key.name) unusable"
    case .drainBlocked: "eviction blocked"
    case .deleting(let count, let example):
      "\(count) \(count == 1 ? example.kind.singular : example.kind.plural) Terminating"
    }
  }

  /// A whole sentence, without its obstacle.
  package var statement: Statement {
    guard case .controlPlane(let obstacle) = self, let consequence = obstacle.consequence else {
      return Statement(clause.asSentence, claim)
    }
    return Statement("\(clause), so \(consequence)".asSentence, claim)
  }

  package var clause: String {
    switch self {
    case .controlPlane(let obstacle): obstacle.short
    case .undecodable(let key): "the value of \(key) cannot be decoded"
    case .nodes(let names, let state): state.clause(about: names)
    case .refusedManifest(let node, let path, let error):
      Obstacle.Component(
        role: .kubelet, host: node, problem: .manifestRefused(path: path, error: error)
      ).long
    case .refusedMirror(let pod, let error):
      "the static pod \(pod.name) has no mirror pod, so kubectl does not list it: \(error)"
    case .component(let role, let host, let state): "\(role.name) on \(host) \(state.predicate)"
    case .workload(let workload, let shortfall): shortfall.clause(about: workload.key.name)
    case .unstable(let workload, _, let sign): sign.clause(about: workload.key.name)
    case .pod(let pod, let status): "the pod \(pod.name) \(Self.predicate(ofStatus: status))"
    case .refused(let object, let message):
      "the \(object.kind.kind) \(object.key.name) was refused: \(message)"
    case .lostPod(let pod): "the pod \(pod.name) is gone, and has no controller to replace it"
    case .unreportedExit(_, let node):
      "a container on \(node) has stopped, and its pod is still marked ready"
    case .noDNS: "CoreDNS has no available pod"
    case .lookupsFail: "DNS lookups fail"
    case .requests(let reach): "\(reach.clause): \(reach.reason)"
    case .notUpYet(let service): "the \(service.kind.kind) \(service.key.name) is not up yet"
    case .noBalancer(_, let missing?): missing.shortClause
    case .noBalancer(let service, nil): "the Service \(service.key.name) has no load balancer yet"
    case .callsFail(let client, let destination, let error):
      "calls from \(client.key.name) to \(destination) fail: \(error)"
    // Several may have been woken, and it is not known yet which of them will act.
    case .awaitsReaction(let actor) where actor.isController:
      "the controllers have yet to react to the last change"
    case .awaitsReaction(let actor): "\(actor.inSentence) has yet to react to the last change"
    case .unboundClaim(let claim): "the claim \(claim.key.name) is not bound"
    case .misscaled(let target, _, let has, let needs, let metrics):
      "\(target.key.name) has \(counted(has, "pod")), but its load (\(metrics)) calls for "
        + (needs > has ? "more" : "fewer")
    case .atMaximum(let target, _, let most, let metrics):
      "\(target.key.name) may have only \(counted(most, "pod")), but its load (\(metrics)) calls for more"
    case .notScaling(let autoscaler): "the autoscaler \(autoscaler.key.name) is held up"
    case .uncountableBudget(let budget): "the budget \(budget.key.name) does not work"
    case .drainBlocked(let node): "\(node) is cordoned, but not drained"
    case .deleting(1, let object): "the \(object.kind.singular) \(object.key.name) is being deleted"
    case .deleting(let count, let object): "\(count) \(object.kind.plural) are being deleted"
    }
  }

  private static func predicate(ofStatus status: PodSummary.Status) -> String {
    switch status {
    case .pending: "is Pending"
    case .containerCreating: "is not running yet"
    case .running: "is not available"
    default: "shows " + status.text
    }
  }
}

extension Trouble.NodeState {
  fileprivate var brief: String {
    switch self {
    case .off: "off"
    case .offButReady: "off but Ready"
    case .cutOff: "cut off"
    case .unheard: "unheard but Ready"
    case .lacks(let role): "without " + role.name
    case .unregistered: "not registered"
    case .notReady: "NotReady"
    case .condition(let type): type
    case .uninitialized: "not initialized"
    case .starting: "starting"
    case .shuttingDown: "shutting down"
    case .joining: "joining etcd"
    case .kubeadmFailed: "not joined"
    case .leaving: "being removed"
    }
  }

  fileprivate func clause(about names: [String]) -> String {
    let nodes = names.namedMachines
    let verb = names.count == 1 ? "is" : "are"
    return switch self {
    case .offButReady: "\(nodes) \(verb) off, but still marked Ready"
    case .unheard: "\(nodes) \(verb) silent, but still marked Ready"
    case .lacks(let role): "\(role == .kubelet ? "the " : "")\(role.name) does not run on \(nodes)"
    case .condition(let type): "\(nodes) \(names.count == 1 ? "has" : "have") \(type)"
    case .uninitialized: "\(nodes) \(verb) waiting for the cloud controller manager"
    case .kubeadmFailed(let command): "kubeadm \(command.rawValue) has failed on \(nodes)"
    case .off, .cutOff, .unregistered, .notReady, .joining, .leaving, .starting, .shuttingDown:
      "\(nodes) \(verb) \(brief)"
    }
  }
}

extension Trouble.ComponentState {
  package var predicate: String {
    switch self {
    case .down: "is not running"
    case .misconfigured: "is misconfigured"
    case .notReady: "is not ready"
    case .leaderless: "has no leader"
    }
  }
}

extension Trouble.Shortfall {
  fileprivate var brief: String {
    switch self {
    case .pods(let ready, let desired): "\(ready)/\(desired) ready"
    case .uncounted, .generationNotObserved: "not settled"
    case .rollingOut: "rolling out"
    case .stalled: "stalled"
    case .beingDeleted: "being deleted"
    case .noPods: "without pods"
    case .completions(let done, let desired?, _): "\(done)/\(desired) complete"
    case .completions: "not complete"
    case .jobFailed: "failed"
    case .suspended: "suspended"
    case .cannotStartJob: "starts no Job"
    }
  }

  fileprivate func clause(about name: String) -> String {
    switch self {
    case .pods(let ready, let desired) where ready < desired:
      "\(name) has \(ready) of \(counted(desired, "pod")) ready"
    case .pods(let ready, let desired):
      "\(name) has \(counted(ready, "ready pod")), and wants \(desired)"
    case .uncounted: "the status of \(name) does not match its spec yet"
    case .rollingOut: "the rollout of \(name) is not complete"
    case .stalled: "the rollout of \(name) has stalled"
    case .generationNotObserved: "\(name) has a new spec"
    case .beingDeleted: "\(name) is being deleted"
    case .noPods: "\(name) has no ready pod"
    case .completions(let done, let desired, let failed):
      "the Job \(name) has \(Self.progress(done, of: desired))"
        + (failed > 0 ? " and \(counted(failed, "failure"))" : "")
    case .jobFailed: "the Job \(name) has failed for good"
    case .suspended, .cannotStartJob: "the CronJob \(name) starts no Job"
    }
  }

  /// `2 of 4 completions`.
  static func progress(_ done: Int, of desired: Int?) -> String {
    desired.map { "\(done) of \(counted($0, "completion"))" } ?? counted(done, "completion")
  }
}

extension Trouble.Instability {
  package func clause(about name: String) -> String {
    switch self {
    case .ailing(.restarted(times: 1)): "a container of \(name) has just been restarted"
    case .ailing(.restarted(let times)): "a container of \(name) has been restarted \(times) times"
    case .ailing(.failsProbe(let kind)): "a container of \(name) is failing its \(kind) probe"
    case .ailing(.beingEvicted): "the kubelet is evicting a pod of \(name)"
    case .dueForEviction(let node): "a pod of \(name) is due for eviction: \(node) is tainted"
    case .evicted(let message): "a pod of \(name) was evicted: \(message)"
    }
  }

  fileprivate var brief: String {
    switch self {
    case .ailing(.restarted): "restarted"
    case .ailing(.failsProbe): "fails a probe"
    case .evicted, .dueForEviction, .ailing(.beingEvicted): "evicted"
    }
  }
}

extension [String] {
  /// `worker-1 and worker-2`, or `3 machines`.
  var namedMachines: String { count > 2 ? "\(count) machines" : joined(separator: " and ") }
}
