import Basics
import Engine
import Inspection
import KubeAPI

// The one wording of each kind of step. A reason never belongs to a kind: see `Clause`.
extension Step.Kind {
  /// A client may never see this code, because the server resets a read whose answer it has begun.
  static let timeoutCode: Int = 504

  func phrase(about names: TargetNames) -> Phrase {
    let objects = names.objects
    switch self {
    case .writes(let change): return change.phrase(about: names)
    case .runsCommand(let line): return Phrase("run", line)
    case .evictionRefused: return Phrase("try", "to evict \(objects)")
    case .requestRefused(let code, let message):
      let answer = code == Self.timeoutCode ? "a timeout" : "error \(code)"
      return Phrase(
        "get", "\(answer) from the API server",
        because: Complaint.meaning(ofCode: code, message: message),
        detail: message)
    case .requestUnanswered(let error):
      return Phrase("get", "no answer from the API server", detail: error)
    case .injectsFault(let fault): return fault.wording.action
    case .repairs(let fault): return fault?.wording.repair ?? Phrase("repair", "every fault")
    case .killsProcess(let process):
      guard let process else {
        // Killing several at once is how `restart` works: their supervisors start them again.
        let amount = names.steps > 1 ? String(names.steps) : "several"
        return Phrase("restart", amount + " processes")
      }
      return Phrase("kill", Fault.Target.process(host: process.host, name: process.name).subject)
    case .addsMachine: return Phrase("add", "\(objects) with kubeadm join")
    case .removesMachine:
      return Phrase("remove", "\(objects) with kubeadm reset, which evicts no pod")
    case .setsLoad(0): return Phrase("turn", "off the load on \(objects)")
    case .setsLoad(let rate): return Phrase("send", "\(rate) requests a second to \(objects)")
    case .takesRole(let role): return Phrase("take", "the place of the \(role.title)")
    case .handsBackRole(let role): return Phrase("give", "the \(role.title) its work back")

    case .createsReplicaSet(let set?) where !names.isPlural:
      let name = set.version.map { "ReplicaSet v\($0)" } ?? "a ReplicaSet"
      return .creation(ofReplicaSet: name, for: names.workloads, replicas: set.replicas)
    case .createsReplicaSet:
      return Phrase(
        "create", "\(names.isPlural ? "ReplicaSets" : "a ReplicaSet") for \(names.workloads)")
    case .returnsToVersion(let version, let renumbered):
      return Phrase("return", "\(names.workloads) to v\(version), now called v\(renumbered)")
    case .scalesReplicaSet(let scaling):
      let set = "\(scaling.versionName ?? scaling.setName) of \(names.workloads)"
      return .scaling(set, from: scaling.from, to: scaling.to)
    case .createsPod: return .creation.about(objects)
    case .deletesPod: return .deletion.about(objects)
    case .releasesPod: return .release.about(objects)
    case .adoptsPod: return .adoption.about(objects)
    case .reportsRolledOut: return Phrase("report", "\(names.workloads) rolled out")
    case .reportsStalled: return Phrase("report", "\(names.workloads) as stalled")
    case .failsToReconcile(let error):
      var phrase = Phrase.failedReconcile.about(names.workloads)
      phrase.reason = Complaint.refusal(in: error)
      phrase.detail = Complaint.withoutPreamble(error)
      return phrase
    case .addsEndpoint(let service?): return Phrase("add", "\(objects) to the Service \(service)")
    case .addsEndpoint: return Phrase("add", "\(names.summed) to \(names.possessive) Services")
    case .swapsEndpoints(let service, let removed):
      var others = removed == 1 ? "another" : "\(removed) others"
      // The same pods may have left each of several Services.
      if service == nil { others = "others" }
      return Phrase(
        "add",
        "\(objects) to \(Self.name(ofService: service, else: names.possessive)), in place of \(others)"
      )
    case .updatesRules(let changes): return changes.phrase
    case .removesEndpoint(let service?):
      return Phrase("take", "\(objects) out of the Service \(service)")
    case .removesEndpoint:
      let whose = names.isPlural ? "their" : "several"
      return Phrase("take", "\(names.summed) out of \(whose) Services")
    case .findsNoPod(let service): return Phrase("write", "no endpoint for the Service \(service)")
    case .bindsVolume:
      return Phrase("give", "\(objects) \(names.isPlural ? "volumes" : "a volume")")
    case .warns(let reason, let message):
      return WarningWording(reason: reason, message: message).phrase(about: objects)

    case .marksNotReady: return .notReadyMark.about(objects)
    case .schedulesEviction: return .plannedEviction.about(objects)
    case .evicts(let node): return .eviction(from: node).about(objects)
    case .cancelsEviction: return .canceledEviction.about(objects)

    case .picksNode(let nodes): return Phrase("pick", "\(nodes?.listed ?? "nodes") for \(objects)")
    case .findsNoNode(let message):
      return Phrase(
        "find", "no node for \(objects)", because: Complaint.reason(forNoNode: message),
        detail: message)
    case .preempts(let node): return Phrase("preempt", "\(objects) on \(node)")

    case .startsContainers(let images):
      let pull = images.isEmpty || names.isBrief ? "" : "pull \(images.only ?? "the images") and "
      return Phrase("have", "the runtime \(pull)start \(names.summed)")
    case .startsInitContainer(let name, let isSidecar):
      return Phrase(
        "start", "the \(isSidecar ? "sidecar" : "init container") \(name) in \(objects)")
    case .seesInitContainerEnd(let name):
      return Phrase("see", "the init container \(name) in \(objects) succeed")
    case .obtains(let requirement): return requirement.phrase(about: objects)
    case .updatesVolume(let source):
      return Phrase("update", "the files from \(source.kind.kind) \(source.key.name) in \(objects)")
    case .seesStartupProbePass: return Phrase("see", "the startup probe of \(objects) pass")
    case .countsAsUnready: return Phrase("count", "\(names.containers) as not ready")
    case .reportsReady: return Phrase("report", "\(objects) ready")
    case .reportsNotReady: return Phrase("report", "\(objects) not ready")
    case .reportsCompleted: return Phrase("report", "\(objects) completed")
    case .seesExit(let code): return Phrase("see", "\(names.containers) exit with code \(code)")
    case .seesProbeFail(let probe, let output):
      return Phrase(
        "see", "the \(probe) probe of \(objects) fail", detail: output.isEmpty ? nil : output)
    case .stopsContainer(let name): return Phrase("stop", "the container \(name) in \(objects)")
    case .restarts: return Phrase("restart", names.containers)
    case .delaysRestart: return Phrase("delay", "the next restart in \(objects)")
    case .failsToPull(let image): return Phrase("fail", "to pull \(image) for \(objects)")
    case .failsToStart(let status): return Phrase("fail", "to start \(objects) (\(status))")
    case .rejectsPod(let message):
      let reason = Complaint.reason(forRejection: message)
      return Phrase("reject", objects, because: reason, detail: message)
    case .stopsDeletedPod: return Phrase("clear", "away " + objects)
    case .removesPod: return Phrase("remove", objects)
    case .registersNode: return Phrase("register", objects + " with the API server")
    case .reportsNodeReady: return Phrase("report", "\(objects) Ready")
    case .reportsNodeProblem(.notReady, let message):
      let reason = names.isPlural ? nil : Complaint.reason(forUnreadyNode: message)
      return Phrase("report", "\(objects) NotReady", because: reason, detail: message)
    case .reportsNodeProblem(.condition(let condition), let message):
      return Phrase("report", "\(condition) on \(objects)", detail: message)

    case .startsComponents(let components, let isRestart):
      return Phrase(isRestart ? "restart" : "start", components.text(isBrief: names.isBrief))
    case .takesLease: return Phrase("take", "the leader's Lease")
    case .losesLease: return Phrase("exit", "as the leader")
    case .skipsServer:
      return Phrase(
        "stop", "sending to \(names.steps > 2 ? "\(names.steps) API servers" : objects)")
    case .usesServer:
      return Phrase(
        "start", "sending to \(names.steps > 2 ? "\(names.steps) API servers" : objects)")
    case .asksForPreVotes: return Phrase("ask", "who would vote for it")
    case .campaigns(let term): return Phrase("ask", "for votes in term \(term)")
    case .leads(let term): return Phrase("lead", "term \(term)")
    case .stepsDown: return Phrase("step", "down")
    case .losesQuorum: return Phrase("notice", "that it has no quorum")
    case .servesAgain: return Phrase("serve", "again")
    case .dropsUncommittedEntries: return Phrase("drop", "its uncommitted entries")
    case .followsLeader: return Phrase("follow", "the leader")

    case .other(let phrase, _, _):
      return phrase.about(phrase.slot?.noun.map(names.called) ?? names.kindsAndNames)
    }
  }

  private static func name(ofService service: String?, else determiner: String) -> String {
    service.map { "the Service " + $0 } ?? determiner + " Services"
  }
}

extension Step.Change {
  fileprivate func phrase(about names: TargetNames) -> Phrase {
    switch self {
    case .create: Phrase("create", names.kindsAndNames)
    case .edit(let field): Phrase("change", names.kindsAndNames + (field.map { " (\($0))" } ?? ""))
    case .delete: Phrase("delete", names.kindsAndNames)
    case .evict: Phrase("evict", names.kindsAndNames)
    case .cordon: Phrase("cordon", names.objects)
    case .uncordon: Phrase("uncordon", names.objects)
    case .scale(let replicas): Phrase("scale", "\(names.kindsAndNames) to \(replicas)")
    case .bind(let node): Phrase("bind", "\(names.objects) to \(node ?? "nodes")")
    }
  }
}

extension [Step.Component] {
  /// `etcd and the API server on master-1`, `kube-proxy on 5 machines`.
  fileprivate func text(isBrief: Bool) -> String {
    let roles = map(\.role).unique
    let hosts = map(\.host).unique.sorted()
    let place = hosts.count > 2 ? "\(hosts.count) machines" : hosts.listed
    let areAlikeOnAll = roles.count * hosts.count == count
    let isControlPlane = roles.count > 3 && roles.allSatisfy(\.isControlPlane)
    if isControlPlane { return "the \(isBrief ? "" : "control plane's ")static pods on \(place)" }
    let mostNamed = isBrief ? 1 : 3
    guard areAlikeOnAll, roles.count <= mostNamed else { return "\(count) components on \(place)" }
    return "\(roles.map { Actor($0).inSentence }.listed) on \(place)"
  }
}

extension Step.Scaling {
  /// As the picture calls it during a rollout.
  var versionName: String? {
    if case .replicas = rule { nil } else { version.map { "v\($0)" } }
  }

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
}

extension Note.Requirement {
  fileprivate func phrase(about pods: String) -> Phrase {
    switch self {
    case .volumes: Phrase("mount", "the volumes that \(pods) lacked")
    case .configuration: Phrase("find", "the configuration that \(pods) lacked")
    case .image: Phrase("get", "an image for \(pods)")
    case .network: Phrase("set", "up the network that \(pods) lacked")
    }
  }
}
