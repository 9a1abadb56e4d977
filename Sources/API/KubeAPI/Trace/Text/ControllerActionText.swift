import Basics

extension Note.ControllerAction {
  func text(about subject: ObjectReference?) -> String {
    let name: String = subject?.key.name ?? ""
    let object: String = "\(subject?.kind.singular ?? "object") \(name)"
    return switch self {
    case .retries(let error): "will retry \(subject?.text ?? name): \(error)"
    case .givesUp(let retries, let error):
      "drops \(subject?.text ?? name) after \(retries) retries: \(error)"
    case .adopts(let owner): "adopts \(object) for \(owner): its labels match"
    case .releases(let owner): "releases \(object): its labels no longer match \(owner)"
    case .createsMissing(let kind, let named): "creates \(kind) \(named) in \(name)"
    case .repairs(let kind, let named): "repairs \(kind) \(named) in \(name)"
    case .createdReplica(let desired, let current):
      "created \(object): want \(desired), have \(current)"
    case .deletesReplica(let desired, let current):
      "deletes \(object): want \(desired), have \(current)"
    case .deletes(let cause): "deletes \(object): \(cause.text)"
    case .other(let decision): decision.base.text(about: subject)
    case .createsReplicaSet(let set, let replicas):
      "creates replica set \(set) with \(Wording.count(replicas, "replica")) for a new template"
    case .scaled(let set, let from, let to, let rule):
      "scaled \(to > from ? "up" : "down") replica set \(set) from \(from) to \(to): \(rule.text)"
    case .hashCollision(let set): "found a hash collision on \(set)"
    case .marksUnknown(let silence, let grace, let clockLag):
      Self.unknownText(name, silence: silence, grace: grace, clockLag: clockLag)
    case .addsTaint(let key, let effect): "taints \(name) with \(key):\(effect)"
    case .removesTaint(let key, let effect): "removes taint \(key):\(effect) from \(name)"
    case .suspendsEvictions:
      "stops all evictions: no node in any zone is ready (master disruption mode)"
    case .resumesEvictions: "leaves master disruption mode: some nodes are ready again"
    case .zoneChanged(let zone, let state, let notReady, let size, let interval):
      "puts zone \"\(zone)\" in state \(state): \(notReady) of \(size) nodes not ready; taints "
        + Self.rateText(interval)
    case .assignsPodCIDR(let cidr): "assigns pod CIDR \(cidr) to \(name)"
    case .schedulesEviction(let node, let delay):
      "will delete pod \(name) from \(node) in \(delay.wholeSeconds)s"
    case .evicts(let node, let tolerated):
      "deletes pod \(name) from \(node): " + Self.tolerationText(tolerated)
    case .cancelsEviction(let cause): "cancels the deletion of pod \(name): \(cause.text)"
    case .nodeMissing(let quarantine):
      "cannot find node \(name) and will delete its pods in \(quarantine.brief)"
    case .orphans(let dependents): "orphans \(Wording.count(dependents, "dependent")) of \(name)"
    case .awaitsDependents(let count): "waits for \(Wording.count(count, "dependent")) of \(name)"
    case .finishesDeletion: "finishes deleting \(name): no dependents are left"
    case .dropsMissingOwners:
      "keeps \(name), which has another owner, and removes its stale owner references"
    case .emptiesNamespace: "empties namespace \(name), pods first"
    case .awaitsEmptyNamespace(let retry):
      "finds objects left in \(name) and will check again in \(retry.brief)"
    case .finalizesNamespace: "finalizes namespace \(name): it is empty"
    case .issuesToken(let account): "writes a token for \(account) to secret \(name)"
    case .writesEndpoints(_, _, let changes): "writes the endpoints of \(name): \(changes)"
    case .ensuresLoadBalancer(let nodes):
      "ensures the load balancer of \(name) for \(Wording.count(nodes, "node"))"
    case .deletesLoadBalancer: "deletes the load balancer of \(name)"
    case .publishesAddress(let ip): "publishes address \(ip) of \(name)"
    case .createsRoute(let cidr): "routes \(cidr) to \(name)"
    case .initializesNode(let providerID, let zone):
      "initializes \(name) as \(providerID) in zone \"\(zone)\" and removes the uninitialized taint"
    case .addsShutdownTaint: "taints \(name): its machine is shut down"
    case .removesShutdownTaint: "removes the shutdown taint from \(name): it is ready again"
    case .instanceLookupFailed(let error): "could not look up instance \(name): \(error)"
    }
  }

  var comparison: (desired: String, current: String)? {
    switch self {
    case .createdReplica(let desired, let current), .deletesReplica(let desired, let current),
      .scaled(_, let current, let desired, _):
      (Wording.count(desired, "pod"), String(current))
    case .writesEndpoints(let desired, let current, _):
      (Wording.count(desired, "ready endpoint"), String(current))
    case .other(let decision): decision.base.comparison
    case .createsReplicaSet: ("1 replica set", "0")
    case .createsMissing(let kind, _): ("1 \(kind)", "0")
    case .marksUnknown(let silence, let grace, _):
      ("heartbeat within \(grace.brief)", "none for \(silence.wholeSeconds)s")
    case .addsTaint, .addsShutdownTaint: ("tainted", "no taint")
    case .removesTaint, .removesShutdownTaint: ("no taint", "tainted")
    case .evicts(let node, _): ("evicted", "on \(node)")
    case .deletes, .deletesLoadBalancer: ("deleted", "exists")
    case .adopts: ("owned", "no owner")
    case .assignsPodCIDR: ("pod CIDR", "none")
    case .createsRoute: ("route", "none")
    case .issuesToken: ("token", "none")
    case .initializesNode: ("initialized", "uninitialized")
    default: nil
    }
  }

  private static func unknownText(_ node: String, silence: Span, grace: Span, clockLag: Span?)
    -> String
  {
    let missed: String = clockLag == nil ? "heartbeat" : "newer heartbeat"
    let lag: String = clockLag.map { "; its Lease has a renewTime \($0.brief) behind" } ?? ""
    return "marks \(node) Ready=Unknown: no \(missed) for \(silence.wholeSeconds)s, "
      + "grace \(grace.wholeSeconds)s\(lag)"
  }

  private static func rateText(_ interval: Span?) -> String {
    interval.map { "one node per \($0.wholeSeconds)s" } ?? "no nodes"
  }

  private static func tolerationText(_ span: Span) -> String {
    span > .zero ? "toleration of \(span.wholeSeconds)s ran out" : "it does not tolerate the taint"
  }
}

extension Note.DeletionCause {
  var text: String {
    switch self {
    case .instanceGone: "its machine no longer exists"
    case .nodeGone: "its node no longer exists"
    case .nodeOutOfService(let node): "it is terminating on \(node), which is out of service"
    case .neverScheduled: "it is terminating and was never scheduled"
    case .tooManyFinished(let limit): "more than \(limit) pods have finished"
    case .historyLimit(let limit): "history is limited to \(limit)"
    case .accountGone(let account): "service account \(account) is gone"
    case .ownerDeleted(let owner, let isGone, let policy):
      "\(owner) is \(isGone ? "gone" : "being deleted") (\(policy))"
    }
  }
}

extension Note.CancellationCause {
  var text: String {
    switch self {
    case .taintsRemoved(let node): "the taints are gone from \(node)"
    case .podGone: "the pod is gone"
    case .evictedNow: "it is evicted immediately"
    case .toleratedForever: "it tolerates the taints indefinitely"
    case .rescheduled: "its toleration has changed"
    }
  }
}

extension Note.ScalingRule {
  public var text: String {
    switch self {
    case .replicas(let desired): "want \(desired)"
    case .maxSurge(let limit, let current): "at most \(limit) pods, have \(current)"
    case .unavailable(let count): "\(Wording.count(count, "old pod")) not available"
    case .minAvailable(let minimum, let current): "\(current) available, \(minimum) must stay"
    case .recreate: "strategy Recreate"
    case .rolloutComplete: "the new replica set is complete"
    case .proportional(let change, let desired):
      "its share of \(change > 0 ? "+" : "")\(change) to reach \(desired)"
    }
  }
}
