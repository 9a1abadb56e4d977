import Basics
import Engine
import KubeAPI

// The one wording of each kind of step.
extension Step.Kind {
  func phrase(about names: TargetNames) -> Phrase {
    let objects = names.objects
    switch self {
    case .writes(let change): return change.phrase(about: names)
    case .runsCommand(let line): return Phrase("run", line)
    case .evictionRefused:
      return Phrase("try", "to evict \(objects)", because: "a disruption budget refuses that")
    case .requestRefused(let code, let message):
      return Phrase(
        "get", "error \(code) from the API server", because: Complaint.meaning(ofCode: code),
        detail: message)
    case .requestUnanswered(let error):
      return Phrase("get", "no answer from the API server", detail: error)
    case .injectsFault(let fault): return fault.phrase
    case .repairs(let fault): return fault?.repair ?? Phrase("repair", "everything")
    case .killsProcess(let process):
      let several = (names.steps > 1 ? String(names.steps) : "several") + " processes"
      return Phrase("kill", process.map { "\($0.name) on \($0.host)" } ?? several)
    case .addsMachine: return Phrase("add", "\(objects) with kubeadm join")
    case .removesMachine: return Phrase("remove", "\(objects) with kubeadm reset")
    case .setsLoad(0): return Phrase("turn", "off the load on \(objects)")
    case .setsLoad(let rate): return Phrase("send", "\(rate) requests a second to \(objects)")
    case .takesRole(let role): return Phrase("take", "the place of the \(role.title)")
    case .handsBackRole(let role): return Phrase("give", "the \(role.title) its work back")

    case .createsReplicaSet:
      return Phrase(
        "create", "\(names.isPlural ? "ReplicaSets" : "a ReplicaSet") for \(names.workloads)",
        because: "the pod template is new")
    case .returnsToVersion(let version, let renumbered):
      return Phrase(
        "return", "\(names.workloads) to v\(version), now called v\(renumbered)",
        because: "v\(version)'s ReplicaSet has the wanted template")
    case .scalesReplicaSet(let scaling):
      let start = names.areMore ? "further," : "from \(scaling.from)"
      return Phrase(
        "scale", "\(scaling.setName) of \(names.workloads) \(start) to \(scaling.to)",
        because: scaling.reason)
    case .createsPod(let missing):
      return Phrase("create", objects, because: missing?.reason ?? "there are too few")
    case .deletesPod(let tally):
      return Phrase("delete", objects, because: tally?.reason ?? "there are too many")
    case .releasesPod:
      return Phrase("release", objects, because: "the labels no longer match its selector")
    case .adoptsPod: return Phrase("adopt", objects, because: "the labels match its selector")
    case .reportsRolledOut: return Phrase("report", "\(names.workloads) rolled out")
    case .reportsStalled:
      return Phrase(
        "report", "\(names.workloads) as stalled",
        because: "the progress deadline has passed. Nothing is rolled back")
    case .failsToReconcile(let error):
      return Phrase(
        "fail", "to reconcile \(names.workloads)", because: Complaint.refusal(in: error),
        detail: Complaint.withoutPreamble(error))
    case .addsEndpoint(let service):
      return Phrase(
        "add", "\(objects) to \(Self.name(ofService: service))",
        because: names.isPlural ? "they are ready" : "it is ready")
    case .swapsEndpoints(let service, let removed):
      let others = removed == 1 ? "another" : "\(removed) others"
      return Phrase(
        "add", "\(objects) to \(Self.name(ofService: service)), in place of \(others)",
        because: "only ready pods get requests")
    case .updatesRules(let changes): return changes.phrase
    case .removesEndpoint(let service, let loss):
      return Phrase(
        "take", "\(objects) out of \(Self.name(ofService: service))",
        because: loss?.reason(isPlural: names.isPlural))
    case .findsNoPod(let service):
      return Phrase(
        "write", "no endpoint for the Service \(service)", because: "its selector matches no pod")
    case .bindsVolume(let isNew):
      let origin = isNew.map { $0 ? "the CSI provisioner has created" : "the claim matches" }
      return Phrase(
        "give", "\(objects) \(names.isPlural ? "volumes" : "a volume")",
        because: origin.map { $0 + (names.isPlural ? " them" : " it") })
    case .warns(let reason, let message):
      return WarningWording(reason: reason, message: message).phrase(about: objects)

    case .marksNotReady(let silence):
      let time = silence.map { "for \($0.wholeSeconds) seconds" } ?? "in time"
      return Phrase("mark", "\(objects) NotReady", because: "no heartbeat came \(time)")
    case .schedulesEviction(let node, let delay):
      let time = delay?.humanDuration ?? "a limited time"
      return Phrase(
        "schedule", "the eviction of \(objects)",
        because: "\(node)'s taint is tolerated for \(time)")
    case .evicts(let node, let tolerated):
      let reason =
        switch tolerated {
        case nil: "the node is tainted"
        case Span.zero?: "the node's taint is not tolerated"
        case let span?: "the toleration of \(span.humanDuration) has run out"
        }
      return Phrase("evict", "\(objects) from \(node)", because: reason)
    case .cancelsEviction(let node):
      return Phrase(
        "cancel", "the eviction of \(objects)", because: "the taint is gone from \(node)")

    case .picksNode(nil): return Phrase("pick", "nodes for \(objects)", because: Self.bestFit)
    case .picksNode(let choice?):
      let fit = choice.feasible.map {
        "\($0) of \(counted(choice.total, "node")) \($0 == 1 ? "fits" : "fit")"
      }
      return Phrase(
        "pick", "\(choice.nodes.joined(separator: " and ")) for \(objects)",
        because: fit ?? Self.bestFit)
    case .findsNoNode(let message):
      return Phrase("find", "no node for \(objects)", detail: message)
    case .preempts(let preemptor, let node):
      return Phrase(
        "preempt", "\(objects) on \(node)",
        because: "\(preemptor) has a higher priority, and needs the room")

    case .reportsReady(let isProbed):
      let reason = isProbed == true ? "the readiness probe passes" : "all containers run"
      return Phrase("report", "\(objects) ready", because: reason)
    case .reportsNotReady: return Phrase("report", "\(objects) not ready")
    case .reportsCompleted:
      return Phrase("report", "\(objects) completed", because: "all containers have succeeded")
    case .seesExit(let code, let isOutOfMemory):
      return Phrase(
        "see", "\(objects) exit with code \(code)",
        because: isOutOfMemory ? "a container ran out of memory (OOMKilled)" : nil)
    case .seesProbeFail(let probe, let output):
      return Phrase(
        "see", "the \(probe) probe of \(objects) fail", detail: output.isEmpty ? nil : output)
    case .stopsContainer(let name, let reason):
      return Phrase("stop", "the container \(name) in \(objects)", because: reason.text)
    case .restarts(let reason):
      return Phrase("restart", names.containers, because: (reason ?? .stopped).text)
    case .delaysRestart:
      return Phrase(
        "delay", "the next restart in \(objects)",
        because: "a container keeps exiting (CrashLoopBackOff)")
    case .failsToPull(let image): return Phrase("fail", "to pull \(image) for \(objects)")
    case .failsToStart(let status): return Phrase("fail", "to start \(objects) (\(status))")
    case .rejectsPod(let message):
      let reason = Complaint.reason(forRejection: message)
      return Phrase("reject", objects, because: reason, detail: message)
    case .stopsDeletedPod:
      return Phrase("stop", objects, because: "the API server no longer has the pod")
    case .removesPod: return Phrase("remove", objects, because: "no container runs any more")
    case .registersNode: return Phrase("register", objects + " with the API server")
    case .reportsNodeReady: return Phrase("report", "\(objects) Ready")
    case .reportsNodeProblem("NotReady", let message):
      return Phrase("report", "\(objects) NotReady", detail: message)
    case .reportsNodeProblem(let condition, let message):
      return Phrase("report", "\(condition) on \(objects)", detail: message)

    case .takesLease:
      return Phrase("take", "the leader's Lease", because: "nobody else renews it")
    case .losesLease: return Phrase("exit", "as the leader", because: "it cannot renew its Lease")
    case .skipsServer:
      let servers = names.steps > 2 ? "\(names.steps) API servers" : objects
      return Phrase("stop", "sending to \(servers)", because: "the health checks fail")
    case .usesServer: return Phrase("send", "to \(objects)", because: "the health checks pass")
    case .asksForPreVotes(let hearsNoLeader):
      return Phrase(
        "ask", "who would vote for it", because: hearsNoLeader ? "it hears no leader" : nil)
    case .campaigns(let term): return Phrase("ask", "for votes in term \(term)")
    case .leads(let term):
      return Phrase("lead", "term \(term)", because: "it has a majority of the votes")
    case .stepsDown: return Phrase("step", "down", because: "it hears from no majority")
    case .dropsUncommittedEntries:
      return Phrase("drop", "its uncommitted entries", because: "the leader's log differs")
    case .rejoins(let leader):
      return Phrase("rejoin", "the cluster", because: "\(leader) sends what it has missed")

    case .seesRequestsFail(let reason):
      return Phrase("see", "requests to \(objects) fail", because: reason)
    case .seesRequestsRecover: return Phrase("see", "all requests to \(objects) succeed")
    case .other(let phrase, _, _): return phrase
    }
  }

  private static let bestFit: String = "each gets the best node that fits"

  private static func name(ofService service: String?) -> String {
    service.map { "the Service " + $0 } ?? "their Services"
  }
}

extension Step.Change {
  fileprivate func phrase(about names: TargetNames) -> Phrase {
    switch self {
    case .create: Phrase("create", names.kindsAndNames)
    case .edit: Phrase("change", names.kindsAndNames)
    case .delete: Phrase("delete", names.kindsAndNames)
    case .evict: Phrase("evict", names.kindsAndNames, because: "no disruption budget forbids it")
    case .cordon: Phrase("cordon", names.objects)
    case .uncordon: Phrase("uncordon", names.objects)
    case .scale(let replicas): Phrase("scale", "\(names.kindsAndNames) to \(replicas)")
    case .bind(let node): Phrase("bind", "\(names.objects) to \(node ?? "nodes")")
    }
  }
}

extension Step.Scaling {
  /// The rule tells which it is. The revisions do not, because a rollback renumbers them.
  var setName: String {
    switch rule {
    case .maxSurge: "the new ReplicaSet"
    case .minAvailable, .unavailable, .rolloutComplete: "the old ReplicaSet"
    case .recreate: to > from ? "the new ReplicaSet" : "the old ReplicaSet"
    case .replicas: "the ReplicaSet"
    case .proportional: "a ReplicaSet"
    }
  }

  fileprivate var reason: String? {
    switch rule {
    case .maxSurge(let limit, _): "maxSurge allows \(counted(limit, "pod")) in all"
    case .minAvailable(let minimum, _): "\(minimum) must stay available"
    case .unavailable: "the outdated pods are not available"
    case .recreate: "the strategy is Recreate"
    case .rolloutComplete: "the new one is complete"
    case .replicas, .proportional: nil
    }
  }
}

extension Step.Tally {
  fileprivate var reason: String {
    guard !isSum else {
      return "together they want \(desired)" + (current.map { " and count \($0)" } ?? "")
    }
    let set = version.map { "v\($0)" } ?? "it"
    return "\(set) wants \(desired)" + (current.map { " and counts \($0)" } ?? "")
  }
}

extension Step.MissingPod {
  fileprivate var reason: String {
    switch self {
    case .replica(let tally): tally.reason
    case .completion: "a completion is missing"
    case .ordinal: "it is the next one that is missing"
    case .daemon: "each node that qualifies needs one"
    }
  }
}

extension Step.EndpointLoss {
  fileprivate func reason(isPlural: Bool) -> String {
    switch self {
    case .notReady: "\(isPlural ? "they are" : "it is") no longer ready"
    case .deleted: "\(isPlural ? "they are" : "it is") being deleted"
    case .notSelected: "the selector does not match"
    case .serviceDeleted: "the Service is gone"
    }
  }
}

extension Step.RestartReason {
  fileprivate var text: String {
    switch self {
    case .exited(let code): "the last run ended with code \(code)"
    case .killed(let reason): reason.text
    case .stopped: "the last run has ended"
    }
  }
}
