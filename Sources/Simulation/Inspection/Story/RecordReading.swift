import Basics
import Branching
import Engine
import KubeAPI

/// Decides whether one trace record is a step, and of which kind.
struct RecordReading {
  /// A step, before it is known who made it and where.
  struct Draft {
    var kind: Step.Kind
    /// Nil for the record's own subject.
    var targets: [Step.Target]?
    var claims: [Claim] = []
    var machine: String?
    /// For a write, which does not name its controller.
    var controller: String?
    /// Whether it takes effect only once a write has been committed.
    var precedesWrite: Bool = false

    init(
      _ kind: Step.Kind, about targets: [Step.Target]? = nil, claims: [Claim] = [],
      machine: String? = nil, by controller: String? = nil, precedesWrite: Bool = false
    ) {
      self.kind = kind
      self.targets = targets
      self.claims = claims
      self.machine = machine
      self.controller = controller
      self.precedesWrite = precedesWrite
    }
  }

  /// A client of the API that is not one of the cluster's components.
  struct Client {
    let actor: Actor
    /// The record of its request.
    let request: TraceID?
  }

  struct Election: Sendable {
    let at: Tick
    let leader: String
    let term: UInt64
    /// Whether its winner has stepped down.
    var isOver: Bool = false
  }

  let entry: Trace.Entry
  let world: World
  /// The inputs, for the command lines that made them.
  let inputs: ArraySlice<Timeline.Recorded>
  /// Who stands for the user: at first, that is the opening.
  let user: Actor
  /// Why the record's container last ended, if it has run before.
  let lastEnd: Step.RestartReason?
  /// etcd's last election, if that has been read.
  let election: Election?

  /// How many inputs are searched for the command behind a request.
  static let recentInputs: Int = 200

  var note: Note { entry.record.note }
  private var process: Process? { entry.record.process.map { world.processes[$0] } }
  private var host: String { process.map { world.hosts[$0.host].name } ?? "" }

  /// Nil for housekeeping.
  func step() -> (step: Step, precedesWrite: Bool)? {
    let client = client()
    guard client?.actor == user || note.subject?.key.isSystemComponent != true,
      let draft = draft(by: client)
    else { return nil }
    let role = client == nil ? ActionText.author(of: note) ?? process?.role : nil
    let actor =
      client?.actor ?? (note.controller ?? draft.controller).map(Actor.init(controller:))
      ?? role.map(Actor.init) ?? .machine
    let isKubeletsWrite = role == .kubelet && note.kind == .write
    var step = Step(
      draft.kind, by: actor, on: isKubeletsWrite ? ActionText.place(of: world.action(entry)) : host,
      about: draft.targets ?? note.subject.map { [world.target($0)] } ?? [], record: entry.id,
      at: entry.at)
    step.role = role
    step.machine = draft.machine
    step.claims = draft.claims
    step.revision = note.kind == .write ? note.revision : nil
    step.isWrite = note.kind == .write || draft.precedesWrite
    if case .scalesReplicaSet = draft.kind {
      // The controller notes it once its write has been answered.
      step.isWrite = true
      step.revision = world.trace[entry.cause].flatMap(\.revisionWritten)
    }
    step.request = client?.request
    if client?.actor == user { step.command = command(behind: client?.request ?? entry.id) }
    return (step, draft.precedesWrite && role != .kubelet)
  }

  /// The first record of the command line that has led to a record, or else of all that the user did
  /// at that very moment.
  private func command(behind record: TraceID) -> TraceID {
    let recent = inputs.suffix(Self.recentInputs).filter { $0.record != TraceID.none }
    guard let own = recent.last(where: { $0.record <= record }) else { return record }
    let first =
      own.command == nil
      ? recent.first { $0.events == own.events }
      : inputs.first { $0.command === own.command && $0.record != TraceID.none }
    return first?.record ?? record
  }

  private func client() -> Client? {
    switch note.reason {
    case .requestRefused(_, _, _, let name), .requestUnanswered(_, _, let name):
      let sent = world.trace.chain(from: entry.cause, limit: 2).first {
        if case .requestSent = $0.record.note.reason { true } else { false }
      }
      return Client(actor: actor(ofClient: name), request: sent?.id)
    case .write:
      // Beyond another write lies the request that a component has only reacted to.
      for cause in world.trace.chain(from: entry.cause, limit: 2).prefix(while: {
        $0.record.note.kind != .write
      }) {
        guard case .requestSent(_, let name) = cause.record.note.reason else { continue }
        return Client(actor: actor(ofClient: name), request: cause.id)
      }
      return ActionText.author(of: note) == .user ? Client(actor: user, request: nil) : nil
    default: return note.kind == .input ? Client(actor: user, request: nil) : nil
    }
  }

  /// A client's name in the trace is its program, and then any user but the administrator.
  private func actor(ofClient name: String) -> Actor {
    let program = String(name.prefix { $0 != " " })
    return ["kubectl", "curl"].contains(program) ? user : Actor(outside: program)
  }

  private func draft(by client: Client?) -> Draft? {
    switch note.reason {
    case .write(let change, _):
      return client.map { draft(of: change, by: $0) } ?? draftOfComponentsWrite(change)
    case .controller(let controller, let action): return draft(of: action, by: controller)
    case .member(let member, let event): return draft(of: event, on: member)
    case .process(let name, let host, let event): return draft(of: event, name: name, host: host)
    case .requestRefused, .requestUnanswered:
      // A program meets conflicts and missing objects all the time, and deals with them.
      return client?.actor == user ? draftOfFailedRequest() : nil
    default: return draftOfInput() ?? draftOfScheduling() ?? draftOfKubelet() ?? draftOfLeadership()
    }
  }

  // MARK: The user

  private func draftOfFailedRequest() -> Draft? {
    let tooManyRequests = 429
    switch note.reason {
    case .requestRefused(_, tooManyRequests, _, _) where note.subject?.kind == .pod:
      return Draft(.evictionRefused)
    case .requestRefused(_, let code, let message, _):
      return Draft(.requestRefused(code: code, message: message))
    case .requestUnanswered(_, let error, _): return Draft(.requestUnanswered(error: error))
    default: return nil
    }
  }

  private func draftOfInput() -> Draft? {
    switch note.reason {
    case .faultInjected(let target, let description):
      let recent = world.recordedInputs.suffix(50)
      guard case .fail(let fault)? = recent.last(where: { $0.record == entry.id })?.input else {
        return other(Phrase("break", "something", because: description))
      }
      return Draft(.injectsFault(fault), about: [], machine: Fault.Target(target)?.machine)
    case .faultHealed(let text):
      guard let target = Fault.Target(text) else { return Draft(.repairs(nil), about: []) }
      guard !isOneOfSeveralRepairs else {
        return Draft(.repairs(nil), about: target.machine.map { [Step.Target(node: $0)] } ?? [])
      }
      return Draft(.repairs(lastFault(of: target)), about: [], machine: target.machine)
    case .machineAdded(let name, _): return Draft(.addsMachine, about: [Step.Target(node: name)])
    case .machineRemoved(let name): return Draft(.removesMachine, about: [Step.Target(node: name)])
    case .loadChanged(let rate): return Draft(.setsLoad(rate: rate))
    case .etcdRequestSent(let command, _): return Draft(.runsCommand("etcdctl " + command))
    case .roleChanged(let role, let isTaken):
      return Draft(isTaken ? .takesRole(role) : .handsBackRole(role))
    case .nodeAction: return other(Phrase(summary: note.summary))
    case .valueCorrupted(let path, let host):
      return other(Phrase("corrupt", "the value of \(path) on \(host)"))
    case .messageIntercepted: return other(Phrase("intercept", "a message", because: note.summary))
    default: return nil
    }
  }

  /// Whether the user has healed all faults at once, and there were several.
  private var isOneOfSeveralRepairs: Bool {
    guard
      case .healAll? = inputs.suffix(Self.recentInputs).last(where: { $0.at == entry.at })?.input
    else { return false }
    let nearby: UInt64 = 50
    let records = (entry.id.rawValue - min(entry.id.rawValue, nearby)...entry.id.rawValue + nearby)
      .compactMap { world.trace[TraceID($0)] }
    let repairs = records.count {
      if case .faultHealed = $0.record.note.reason { $0.at == entry.at } else { false }
    }
    return repairs > 1
  }

  private func lastFault(of target: Fault.Target) -> Fault {
    var faults: [Fault] = []
    for earlier in world.recordedInputs.reversed() where earlier.record < entry.id {
      if case .heal(target) = earlier.input, !faults.isEmpty { break }
      if case .fail(let fault) = earlier.input, fault.target == target { faults.append(fault) }
    }
    // A machine that is off has no other trouble that matters.
    return (faults.first { $0.use?.impact == .stops } ?? faults.first) ?? Fault(target)
  }

  // MARK: Components

  private func draftOfScheduling() -> Draft? {
    switch note.reason {
    case .nodeChosen(let choice):
      let placement = Step.Placement(
        nodes: [choice.node], feasible: choice.feasible, total: choice.total)
      return Draft(.picksNode(placement), precedesWrite: true)
    case .unschedulable(let message):
      return Draft(
        .findsNoNode(message: Complaint.withoutPreemption(message)),
        claims: [.unscheduled(atLeast: 1)])
    case .preempting(let victims, let node):
      let preemptor = note.subject.map(world.target)
      let name = preemptor?.workload ?? preemptor?.reference.key.name ?? ""
      return Draft(
        .preempts(preemptor: name, node: node),
        about: victims.map { world.target(ObjectReference(.pod, $0)) }, machine: node)
    default: return nil
    }
  }

  private func draftOfKubelet() -> Draft? {
    switch note.reason {
    case .containerExited(_, let code, let reason) where code != 0:
      // The step in which the kubelet stopped the container has told why it ends.
      if case .killed? = lastEnd { return nil }
      guard let pod = note.subject.flatMap({ world.object(.pod, $0.key) }),
        pod.metadata.deletionTimestamp == nil
      else { return nil }
      return Draft(.seesExit(code: code, isOutOfMemory: reason == "OOMKilled"))
    case .containerKilled(let name, let reason): return Draft(.stopsContainer(name, reason))
    case .containerStarted: return lastEnd.map { Draft(.restarts($0)) }
    case .podRejected(let message): return Draft(.rejectsPod(message: message))
    case .orphanedPodKilled: return Draft(.stopsDeletedPod)
    case .nodeRegistered: return Draft(.registersNode)
    default: return nil
    }
  }

  private func draftOfLeadership() -> Draft? {
    switch (note.reason, process?.role) {
    case (_, .cloudControllerManager?): return nil
    case (.leaderElected, let role?): return Draft(.takesLease, claims: [.leads(role, on: host)])
    case (.leadershipLost, _): return Draft(.losesLease)
    case (.backendDown(let master, _), _):
      return Draft(.skipsServer, about: [Step.Target(node: master)])
    case (.backendUp(let master), _): return Draft(.usesServer, about: [Step.Target(node: master)])
    default: return nil
    }
  }

  private func draft(of event: Note.ProcessEvent, name: String, host: String) -> Draft? {
    switch event {
    case .killed where note.kind == .input:
      return Draft(.killsProcess(Step.ProcessName(name: name, host: host)))
    case .killed: return other(Phrase("be", "killed"))
    case .syncedRules(_, _, let changes): return draft(of: changes)
    case .exited(let code, let error):
      // Losing the Lease is a step of its own, and the cloud controllers' leadership is none.
      guard !Complaint.isLostLease(error), process?.role != .cloudControllerManager else {
        return nil
      }
      let reason = Complaint.reason(forExit: error)
      return other(
        Phrase("exit", "with code \(code)", because: reason, detail: error), isTrouble: true)
    case .failedProbe(let probe, let error):
      let reason = "its \(probe) probe keeps failing"
      return other(
        Phrase("be", "stopped for a restart", because: reason, detail: error), isTrouble: true)
    default: return nil
    }
  }

  private func draft(of all: [Note.RouteChange]) -> Draft? {
    let changes = all.filter { change in
      let isAboutToCrash = change.added.allSatisfy {
        world.object(.pod, $0)?.pod?.mayCrashAgain == true
      }
      return !change.service.isSystemComponent && (!change.removed.isEmpty || !isAboutToCrash)
    }
    guard !changes.isEmpty else { return nil }
    let pods = changes.flatMap { $0.added + $0.removed }
    return Draft(
      .updatesRules(changes), about: pods.map { world.target(ObjectReference(.pod, $0)) },
      claims: changes.map { .routes($0.service, on: host, pods: $0.pods ?? 0) })
  }

  private func draft(of event: Note.MemberEvent, on member: String) -> Draft? {
    switch event {
    // The only member has nobody to ask.
    case .preVote where world.etcdVoters == 1, .campaign where world.etcdVoters == 1: return nil
    case .preVote(_, .timeout): return Draft(.asksForPreVotes(hearsNoLeader: true))
    case .preVote: return Draft(.asksForPreVotes(hearsNoLeader: false))
    case .campaign(let term, _): return Draft(.campaigns(term: term))
    case .becameLeader(let term):
      return Draft(.leads(term: term), claims: [.leads(.etcd, on: member)])
    case .lostQuorum: return Draft(.stepsDown, claims: [.not(.leads(.etcd, on: member))])
    case .follows(let leader, let term) where leader != member: return rejoining(leader, in: term)
    case .sawHigherTerm(let term, let peer)
    where peer == election?.leader && term == election?.term:
      return rejoining(peer, in: term)
    case .entriesReplaced: return Draft(.dropsUncommittedEntries)
    case .memberAdded, .memberPromoted, .memberRemoved:
      // A member that starts goes through its log again.
      let replayTime = Span.seconds(3)
      let uptime = process.map { entry.at - $0.startedAt } ?? replayTime
      guard uptime < .zero || uptime >= replayTime else { return nil }
      return Draft(.other(Phrase(summary: note.summary), topic: note.summary, isTrouble: false))
    case .alarmRaised:
      return Draft(.other(Phrase(summary: note.summary), topic: note.summary, isTrouble: true))
    case .restored where note.kind == .input:
      return other(Phrase("restore", "etcd on \(member) from a snapshot"))
    case .forcedNewCluster where note.kind == .input:
      return other(Phrase("restart", "etcd on \(member) with --force-new-cluster"))
    case .restored, .forcedNewCluster, .snapshotInstalled, .transfersLeadership, .lostElection:
      return other(Phrase(summary: note.summary))
    default: return nil
    }
  }

  /// After an election, everybody who can hear the new leader follows it at once. That is no step.
  private func rejoining(_ leader: String, in term: UInt64) -> Draft? {
    // A message of a former leader may arrive late, and only a leader sends entries.
    let hasSteppedDown = election?.term == term && election?.isOver == true
    let isPresent = world.now - entry.at < .seconds(1)
    guard !hasSteppedDown, !isPresent || world.leaders(of: "etcd").contains(leader) else {
      return nil
    }
    let isLate = election.map { entry.at - $0.at > .seconds(1) } ?? true
    return isLate ? Draft(.rejoins(leader: leader)) : nil
  }

  /// A step that is like no other but its own repeats.
  private func other(_ phrase: Phrase, isTrouble: Bool = false) -> Draft {
    let topic = "\(host) \(phrase.verb.base) \(phrase.object)"
    return Draft(.other(phrase, topic: topic, isTrouble: isTrouble || note.kind == .failure))
  }
}

extension Step.Target {
  init(node name: String) { self.init(Claim.node(name)) }
}

extension World {
  /// An object with the name of its workload, even just after it was deleted.
  func target(_ reference: ObjectReference) -> Step.Target {
    guard reference.kind == .pod || reference.kind == .replicaSet else {
      return Step.Target(reference)
    }
    let owner = lastKnown(reference).map(workload(of:))
    return Step.Target(reference, of: owner == reference ? nil : owner?.key.name)
  }
}

extension Fault.Target {
  fileprivate var machine: String? { [.host, .process].contains(kind) ? place : nil }
}

extension Trace.Entry {
  /// Nil unless it is the record of a write.
  var revisionWritten: Int64? { record.note.kind == .write ? record.note.revision : nil }
}
