import Basics
import Engine
import KubeAPI

/// Finds the values behind a step. They come from its record's `Basis`, and from its objects as etcd
/// held them then. No rule of a component is repeated here.
struct DecisionReading {
  typealias Fact = OpenedDecision.Fact

  let world: World
  private let entry: Trace.Entry?
  var decision: OpenedDecision

  /// How many records may lie between a write and the decision that made it.
  private static let distanceToCause: Int = 4
  /// A controller notes that it has created a pod once the write has been answered.
  private static let distanceToAnswer: UInt64 = 300

  var step: Step { decision.step }
  var note: Note? { entry?.record.note }

  init(_ step: Step, record: TraceID, in world: World) {
    self.world = world
    entry = world.trace[record]
    let names = TargetNames(step.targets, count: step.targetCount, naming: .byWorkload)
    let actor = String(step.actor.subject.trimmingPrefix("The "))
    decision = OpenedDecision(
      step: step, record: record,
      actor: actor.hasCapital ? actor : actor.capitalisedAsName(of: step.role),
      subject: names.objects, outcome: step.deed)
    decision.comparison = note?.basis?.comparison
    read()
    if decision.isEmpty { decision.facts = listedInputs }
  }

  private mutating func read() {
    switch step.kind {
    case .evictionRefused, .requestRefused: readRefusal()
    case .createsReplicaSet: readTemplate(finds: "no ReplicaSet with this template")
    case .returnsToVersion(let version, _):
      readTemplate(finds: "this template in the ReplicaSet of v\(version)")
    case .scalesReplicaSet(let scaling): readScaling(scaling)
    case .createsPod(let missing): readCreation(missing)
    case .deletesPod(let tally): readCount(tally)
    case .releasesPod, .adoptsPod: readOwnership()
    case .reportsRolledOut, .reportsStalled: readProgress()
    case .addsEndpoint(let service), .swapsEndpoints(let service, _),
      .removesEndpoint(let service, _):
      readEndpoints(of: service)
    case .findsNoPod(let service): readEndpoints(of: service)
    case .updatesRules(let changes): readRules(changes)
    case .picksNode, .findsNoNode: readPlacement()
    case .preempts(let preemptor, _): decision.subject = preemptor
    case .reportsReady, .reportsNotReady, .reportsCompleted, .seesExit, .seesProbeFail,
      .stopsContainer,
      .restarts, .delaysRestart, .failsToPull, .failsToStart, .stopsDeletedPod, .removesPod:
      readPod()
    case .registersNode, .reportsNodeReady, .reportsNodeProblem: readNode()
    case .campaigns, .leads: readElection()
    case .asksForPreVotes: readSilence()
    case .skipsServer, .usesServer: readHealthChecks()
    case .takesLease, .losesLease: decision.subject = ""
    case .other: readOwnDecision()
    // These have their comparison in their record, or else list their inputs.
    case .failsToReconcile, .bindsVolume, .warns, .marksNotReady, .schedulesEviction, .evicts,
      .cancelsEviction, .rejectsPod, .stepsDown, .dropsUncommittedEntries, .rejoins:
      break
    case .writes, .runsCommand, .requestUnanswered, .injectsFault, .repairs, .killsProcess,
      .addsMachine, .removesMachine, .setsLoad, .takesRole, .handsBackRole, .seesRequestsFail,
      .seesRequestsRecover:
      break
    }
  }

  /// An object as it was at the step, or just before its deletion.
  func object(_ reference: ObjectReference) -> APIObject? {
    let states = world.revisions(of: reference).filter { $0.object != nil }
    let past = states.last { state in
      guard let revision = note.flatMap({ $0.kind == .write ? $0.revision : nil }) else {
        return state.write.map { $0 <= decision.record } ?? true
      }
      return state.revision <= revision
    }
    return (past ?? states.first)?.object
  }

  var target: APIObject? { step.targets.first.flatMap { object($0.reference) } }

  // MARK: Workloads

  private mutating func readTemplate(finds: String) {
    decision.subject = step.workloads.first ?? decision.subject
    let images = target?.workload?.template.spec.containers.map(\.image) ?? []
    decision.facts = [
      Fact("wants", images.isEmpty ? "pods from its template" : "pods with \(images.listed)"),
      Fact("finds", finds),
    ]
  }

  private mutating func readCreation(_ missing: Step.MissingPod?) {
    let pod = step.targets.first?.reference
    let answer = (1...Self.distanceToAnswer).lazy
      .compactMap { [world, decision] in
        world.trace[TraceID(decision.record.rawValue + $0)]?.record.note
      }
      .first { $0.subject == pod && $0.kind == .decision && $0.controller != nil }
    decision.comparison = answer?.basis?.comparison
    if case .replica(let tally)? = missing { readCount(tally) } else { readCount(nil) }
    decision.facts = wish(lacking: missing)
  }

  private mutating func readCount(_ tally: Step.Tally?) {
    guard let first = step.targets.first else { return }
    let version = world.version(ofPod: first.reference).map { " v\($0)" } ?? ""
    let others = step.workloads.dropFirst()
    decision.subject =
      (first.workload ?? first.reference.key.name) + version
      + (others.isEmpty
        ? "" : ", and likewise for \(others.count == 1 ? others.joined() : "others")")
    guard decision.comparison == nil, let tally, let current = tally.current, !tally.isSum else {
      return
    }
    decision.comparison = .count(Basis.Count(current, .pods, wanted: tally.desired))
  }

  private mutating func readOwnership() {
    guard let pod = target, let owner = note?.ownerInQuestion else { return }
    let key = ObjectKey(namespace: pod.key.namespace, name: owner)
    let kinds: [ResourceKind] = [
      .replicaSet, .replicationController, .statefulSet, .daemonSet, .job,
    ]
    let selector = kinds.lazy.compactMap { [self] in
      object(ObjectReference($0, key))?.workload?.selector
    }
    guard let wanted = selector.first else { return }
    decision.facts = [
      Fact("selects", wanted.matchLabels.withoutAutomaticLabels.text),
      Fact("finds", "\(pod.metadata.labels.withoutAutomaticLabels.textOrNone) on the pod"),
    ]
  }

  private mutating func readProgress() {
    guard let deployment = target?.deployment else { return }
    let available = Basis.Count(
      Int(deployment.status.availableReplicas), .availablePods,
      wanted: Int(deployment.spec.replicas ?? 1))
    decision.comparison = .count(available)
    guard step.kind == .reportsStalled, let seconds = deployment.spec.progressDeadlineSeconds else {
      return
    }
    let deadline = Span.seconds(Int(seconds))
    decision.comparison = .time(Basis.Patience(.progress, limit: deadline, elapsed: deadline))
  }

  // MARK: Services

  private mutating func readEndpoints(of service: String?) {
    let causes = world.trace.chain(from: entry?.cause ?? .none, limit: Self.distanceToCause)
    guard let made = causes.first(where: { $0.record.note.subject?.kind == .service })?.record.note,
      let key = made.subject?.key, case .labels(let selection)? = made.basis?.comparison
    else { return }
    decision.subject =
      "the Service \(key.name)" + (service == nil ? ", and likewise for others" : "")
    decision.comparison = .labels(selection)
    guard selection.matching == 0 else { return }
    let pods = world.objects(.pod, in: key.namespace).compactMap(\.pod).filter(\.isLive)
    decision.nearMiss = selection.selector.labelGroups(of: pods).first {
      !selection.selector.isSubset(of: $0.labels)
    }.map { OpenedDecision.NearMiss(labels: $0.labels, pods: $0.pods.count) }
  }

  private mutating func readRules(_ changes: [Note.RouteChange]) {
    guard let change = changes.first else { return }
    let pods = change.pods ?? 0
    let before = pods - change.added.count + change.removed.count
    decision.subject = "the Service " + change.service.name
    decision.facts = [
      Fact(
        "sees",
        change.pods == nil ? "that the Service is gone" : "\(counted(pods, "pod")) to send to"),
      Fact("has", "rules for \(counted(max(before, 0), "pod"))"),
    ]
  }

  // MARK: The scheduler, nodes and etcd

  private mutating func readPlacement() {
    guard let first = step.targets.first else { return }
    let pod = TargetNames([first], count: 1, naming: .byWorkload).objects
    decision.subject = step.targetCount > 1 ? "\(pod), the first of \(step.targetCount)" : pod
    if case .findsNoNode(let message) = step.kind, note?.basis == nil {
      decision.facts = [Fact("sees", message)]
    }
    if let pod = target?.pod { decision.facts += demands(of: pod) }
    guard case .nodeChosen(let choice)? = note?.reason, !step.isAttempt else { return }
    decision.outcome = "writes nodeName: " + choice.node
  }

  /// What keeps a pod from the nodes, where their verdicts do not name it.
  private func demands(of pod: Pod) -> [Fact] {
    guard case .findsNoNode = step.kind else { return [] }
    guard case .room(let room)? = decision.comparison else {
      return pod.claims.map(\.key).filter {
        object(ObjectReference(.persistentVolumeClaim, $0)).map(PersistentVolumeClaim.init)?.isBound
          != true
      }.map { Fact("needs", "a volume for the claim \($0.name), which has none") }
    }
    func rule(_ verb: String, _ terms: PodAffinity?, behind misfit: Basis.Room.Misfit) -> Fact? {
      guard room.places.contains(where: { $0.verdict == .refused(misfit) }),
        let term = terms?.required.only, let labels = term.labelSelector?.matchLabels,
        !labels.isEmpty
      else { return nil }
      return Fact(verb, "pods with \(labels.text) in the same \(term.topologyKey.topologyNoun)")
    }
    let affinity = pod.spec.affinity
    return [
      rule("avoids", affinity?.podAntiAffinity, behind: .antiAffinity),
      rule("needs", affinity?.podAffinity, behind: .podAffinity),
    ].compactMap(\.self)
  }

  private mutating func readNode() {
    guard let node = target?.node else { return }
    let offers = ["cpu", "memory"].compactMap { name in
      node.status.allocatable[name].map { "\($0.text) \(name == "cpu" ? "CPUs" : "of memory")" }
    }
    var condition = "Ready"
    if case .reportsNodeProblem(let type, _) = step.kind, type != "NotReady" { condition = type }
    decision.facts =
      step.kind == .registersNode
      ? [Fact("finds", "no Node named \(node.metadata.name)"), Fact("offers", offers.listed)]
      : node.status.conditions[condition].map { [Fact("sees", $0.message)] } ?? []
  }

  /// A candidate begins with its own vote, and leads as soon as it has a majority.
  private mutating func readElection() {
    let majority = world.etcdVoters / 2 + 1
    decision.subject = ""
    let votes = if case .leads = step.kind { majority } else { 1 }
    decision.comparison = .count(Basis.Count(votes, .votes, wanted: majority, .atLeast))
  }

  private mutating func readSilence() {
    decision.subject = ""
    guard let silence = note?.basis?.absence?.silence else {
      let majority = counted(world.etcdVoters / 2 + 1, "vote")
      decision.facts = [Fact("knows", "no leader"), Fact("needs", majority + " to lead")]
      return
    }
    decision.comparison = .time(Basis.Patience(.heartbeats, limit: silence, elapsed: silence))
  }

  private mutating func readHealthChecks() {
    let check = Fact("probes", "GET /healthz every \(LoadBalancer.interval.brief)")
    guard case .backendDown(_, let failures)? = note?.reason else {
      decision.facts = [check, Fact("needs", counted(LoadBalancer.rise, "answer") + " in a row")]
      return
    }
    decision.facts = [check]
    decision.comparison = .count(
      Basis.Count(failures, .failures, wanted: LoadBalancer.fall, .atMost))
  }

  // MARK: The API server

  private mutating func readRefusal() {
    decision.actor = "API server"
    guard case .requestRefused(let code, let message) = step.kind else {
      decision.outcome = "refuses the eviction"
      if decision.comparison == nil {
        decision.facts = [Fact("sees", "a disruption budget that allows none")]
      }
      return
    }
    decision.outcome = "answers \(code)" + (Complaint.meaning(ofCode: code).map { ": " + $0 } ?? "")
    guard decision.comparison == nil else { return }
    if case .requestRefused(let request, _, _, _)? = note?.reason {
      decision.facts = [Fact("gets", request)]
    }
    decision.facts.append(Fact("finds", message))
  }

  // MARK: Any other decision

  /// The reason that the step's caption gives, and the component's own message.
  var statedReason: [Fact] {
    let names = TargetNames(step.targets, count: step.targetCount, naming: .byWorkload)
    let phrase = step.kind.phrase(about: names)
    let reason = phrase.reason.map { Fact("because", $0) }
    let detail = phrase.detail.map { Fact("sees", $0) }
    return [reason, detail].compactMap(\.self)
  }

  private var listedInputs: [Fact] {
    var facts = statedReason
    if facts.isEmpty, let (desired, current) = note?.comparison {
      facts = [Fact("wants", desired), Fact("sees", current)]
    }
    if let basis = note?.basis {
      facts += basis.absence.map { [Fact("misses", "\($0.what) for \($0.silence.brief)")] } ?? []
      facts += basis.inputs.map { Fact("reads", "\($0.what): \($0.value.text)") }
      facts += basis.parameters.map { Fact("uses", "\($0.name): \($0.value.text)") }
      facts += basis.alternatives.map {
        Fact($0.isChosen ? "takes" : "rejects", "\($0.option): \($0.reason.text)")
      }
    }
    guard facts.isEmpty else { return facts }
    let trigger = world.trace.chain(from: entry?.cause ?? .none, limit: Self.distanceToCause).first
    return trigger.map { [Fact("follows", $0.record.note.message)] } ?? []
  }
}

extension Note {
  fileprivate var ownerInQuestion: String? {
    switch reason {
    case .controller(_, .adopts(let owner)), .controller(_, .releases(let owner)): owner
    default: nil
    }
  }
}

extension String {
  fileprivate var hasCapital: Bool { first?.isUppercase == true }

  /// `node`, `zone`.
  fileprivate var topologyNoun: String {
    self == "kubernetes.io/hostname" ? "node" : String(split(separator: "/").last ?? "")
  }

  /// etcd and kube-proxy keep their small letters.
  fileprivate func capitalisedAsName(of role: Process.Role?) -> String {
    [.etcd, .kubeProxy, .containerRuntime].contains(role)
      ? self : prefix(1).uppercased() + dropFirst()
  }
}

extension StringMap {
  fileprivate var textOrNone: String { isEmpty ? "no labels" : text }
}
