import Basics

extension Note {
  /// The record as a log line, with its actor where it has one.
  public var message: String {
    if let writer { return Wording.rendered("\(text) at revision \(revision) for \(writer)") }
    guard let name: String = self.actor else { return summary }
    switch reason {
    case .controller, .member, .process, .nodeRegistered: return Wording.rendered("\(name) \(text)")
    default: return Wording.rendered("\(name): \(text)")
    }
  }

  /// What happened, without the actor: `bound pod default/web-1 to worker-3`.
  public var summary: String { Wording.rendered(text) }

  /// The name that `message` begins with, if any.
  public var actor: String? {
    switch reason {
    case .controller(let name, _): name
    case .member(let host, _): "etcd on \(host)"
    case .process(let name, let host, _): "\(name) on \(host)"
    case .nodeRegistered: "kubelet"
    case .backendUp, .backendDown: "load balancer"
    case .requestSent(_, let client), .requestRefused(_, _, _, let client),
      .requestSlow(_, _, let client), .requestUnanswered(_, _, let client):
      client
    default: nil
    }
  }

  private var key: String { subject?.key.text ?? "" }
  private var objectText: String { subject.map { "\($0.kind.singular) \(key)" } ?? "an object" }

  private var text: String {
    switch reason {
    case .write(let action, _): action.text(object: objectText, subresource: subresource)
    case .controller(_, let decision):
      DecisionWording(about: subject).words(for: decision).logLine(about: subject)
    case .member(_, let event): event.text
    case .process(_, _, let event): event.text
    case .machineAdded(let host, let isMaster):
      "\(host) is added with kubeadm join\(isMaster ? " --control-plane" : "")"
    case .machineRemoved(let host): "\(host) is removed with kubeadm reset"
    case .nodeAction(let action, let host): "\(action.text) on \(host)"
    case .poweredOn(let host): "\(host) is powered on"
    case .compactionRequested(let revision): "compacts etcd to revision \(revision)"
    case .backendUp(let host): "kube-apiserver on \(host) is up"
    case .backendDown(let host, let failedChecks):
      "kube-apiserver on \(host) is down after \(failedChecks) failed checks"
    case .leaderElected(let identity): "\(identity) became leader"
    case .leaderObserved(let identity, let holder): "\(identity) sees leader \(holder)"
    case .leadershipLost(let identity, let error): "\(identity) stops: \(error)"
    case .leaseReleased(let identity): "\(identity) released the lease"
    case .nodeChosen(let choice): choice.text(pod: key)
    case .unschedulable(let message): message
    case .preempting(let victims, let node):
      "preempting \(victims.map(\.text).joined(separator: ", ")) on \(node) for pod \(key)"
    case .preemptionFailed(let error): "could not preempt pod \(key): \(error)"
    case .nodeRegistered: "registered node \(key)"
    case .nodeReadiness(let isReady, let message):
      "node \(key) is \(isReady ? "ready" : "not ready"): \(message)"
    case .podRejected(let message): "pod \(key) rejected: \(message)"
    case .podTerminated: "pod \(key) is terminated"
    case .orphanedPodKilled: "kills pod \(key): it no longer exists in the API"
    case .addressAssigned(let ip): "sandbox of pod \(key) has the address \(ip)"
    case .containerStarted(let container, _): "container \(container) of pod \(key) started"
    case .containerExited(let container, let code, let reason, _):
      "container \(container) of pod \(key) exited with code \(code) (\(reason))"
    case .containerKilled(let container, let reason):
      "stops container \(container) of pod \(key): \(reason.text)"
    case .pod(let event): event.text(pod: key)
    case .roleChanged(let role, let isTaken):
      isTaken ? "you take the \(role.title)'s place" : "the \(role.title) takes over again"
    case .loadChanged(let rate): "set the load on \(objectText) to \(rate) requests/s"
    case .requestSent(let request, _): request
    case .requestRefused(let request, let code, let message, _):
      "\(request) was answered \(code): \(message)"
    case .authorization(let user, let access, let isAllowed, let explanation):
      "\(user) \(isAllowed ? "may" : "may not") \(access.text): \(explanation)"
    case .requestSlow(let request, let latency, _): "\(request) took \(latency.brief)"
    case .requestUnanswered(let request, let error, _): "\(request) got no answer: \(error)"
    case .etcdRequestSent(let command, let member): "etcdctl \(command) on etcd@\(member)"
    case .faultInjected(_, let description): description
    case .faultHealed(let target): "\(target) is healed"
    case .valueCorrupted(let path, let host): "the value of \(path) is corrupt on \(host) only"
    case .messageIntercepted(let action, let recipient, let message):
      "message to \(recipient) \(action.text): \(message)"
    }
  }
}

extension Note.Write {
  func text(object: String, subresource: APIRequest.Subresource?) -> String {
    let part: String = subresource.map { "\($0.rawValue) of \(object)" } ?? object
    return switch self {
    case .created: "created \(object)"
    case .updated: "updated \(part)"
    case .patched: "patched \(part)"
    case .applied: "applied \(part)"
    case .deleted: "deleted \(object)"
    case .finalized: "removed the last finalizer and deleted \(object)"
    case .markedTerminating: "marked \(object) for deletion (Terminating)"
    case .markedForDeletion(let graceSeconds):
      "marked \(object) for deletion (grace period \(graceSeconds)s)"
    case .awaitsFinalizers(let names):
      "marked \(object) for deletion (finalizers \(names.joined(separator: ", ")))"
    case .createdDefaults(let kind, let count): "created the \(count) default \(kind.plural)"
    case .bound(let node): "bound \(object) to \(node)"
    case .scaled(let replicas): "scaled \(object) to \(replicas)"
    }
  }
}

extension Note.NodeChoice {
  func text(pod: String) -> String {
    var text: String = "chose \(node) for pod \(pod): \(feasible) of \(total) nodes feasible"
    if wasNominated { return text + ", it was nominated there" }
    if feasible > 1 { text += ", score \(score)" }
    if feasible > 1, tied > 1 { text += ", drawn from \(tied) with that score" }
    return evaluated < total ? text + " (\(evaluated) evaluated)" : text
  }
}

extension Note.ProcessEvent {
  var text: String {
    switch self {
    case .started: "started"
    case .ready: "is ready"
    case .killed: "is killed"
    case .exited(let code, let error): "exits with code \(code): \(error)"
    case .failedProbe(let kind, let error): "fails its \(kind) probe and is stopped: \(error)"
    case .logged(let line): "logs: \(line)"
    case .syncedRules(let services, let endpoints, _):
      "synced \(services) services, \(endpoints) endpoints"
    }
  }
}

extension Note.Interception {
  var text: String {
    switch self {
    case .released: "is released"
    case .delivered: "is delivered at once"
    case .held: "is held back"
    case .dropped: "is lost"
    case .connectionReset: "is lost and its connection is reset"
    }
  }
}

extension Note.KillReason {
  public var text: String {
    func times(_ count: Int) -> String { count == 1 ? "once" : "\(count) times" }
    return switch self {
    case .livenessProbe(let failures): "its liveness probe failed \(times(failures))"
    case .startupProbe(let failures): "its startup probe failed \(times(failures))"
    case .postStartHook: "its postStart hook failed"
    case .changedDefinition: "its definition has changed"
    case .restartRule: "a restart rule restarts all containers"
    }
  }
}
