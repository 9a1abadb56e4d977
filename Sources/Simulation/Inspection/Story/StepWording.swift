import Basics
import Engine
import KubeAPI

/// Decides which trace records are steps, and words them.
extension Step {
  /// The words of a step, before it is known when and where it happened.
  struct Words {
    var action: String
    var caption: String
    /// What the caption says about the present.
    var claims: [Claim]
    var ground: String
    var form: String?
    var plural: String?
    var workload: String?
    var machine: String?
    var isTrouble: Bool = false
    /// For a write, which does not name its controller.
    var actor: Actor?
    /// For a decision that is noted before its write: what it tries to do.
    var attempt: String?
    var origin: Int?
    var goal: Int?
    var isSurge: Bool = false

    static let readyForm: String = "kubelet reports # pods of @ ready"
    static let newSetForm: String = "deployment creates ReplicaSets for @"
    static let rolledOutForm: String = "deployment reports @ rolled out"

    init(
      _ action: String, _ caption: String, _ claims: [Claim] = [], saw ground: String = "",
      like form: String? = nil, plural: String? = nil, of workload: String? = nil,
      machine: String? = nil, by controller: String? = nil, trying attempt: String? = nil,
      isTrouble: Bool = false
    ) {
      (self.action, self.caption, self.claims, self.ground) = (action, caption, claims, ground)
      (self.form, self.plural) = (form ?? plural, plural)
      (self.workload, self.machine, self.isTrouble) = (workload, machine, isTrouble)
      (actor, self.attempt) = (controller.map(Actor.init(controller:)), attempt)
    }
  }

  /// A record's step, and what it attempts if its write is yet to come. Nil for housekeeping.
  static func told(_ entry: Trace.Entry, in world: World, isSetup: Bool)
    -> (step: Step, attempt: String?)?
  {
    let note = entry.record.note
    let isUser = note.kind == .input || ActionText.author(of: note) == .user
    guard !note.isRoutine || note.subject?.kind == .event,
      isUser || note.subject?.key.isSystemComponent != true
    else { return nil }
    let process = entry.record.process.map { world.processes[$0] }
    var host = process.map { world.hosts[$0.host].name } ?? ""
    guard
      let words = Words(
        entry, by: process, on: host, user: isSetup ? "The setup" : "You", in: world)
    else { return nil }
    let role = isUser ? nil : ActionText.author(of: note) ?? process?.role
    if role == .kubelet, note.kind == .write { host = ActionText.place(of: world.action(entry)) }
    let actor =
      isUser && isSetup
      ? .setup
      : note.controller.map(Actor.init(controller:)) ?? words.actor ?? role.map(Actor.init)
        ?? (isUser ? .user : .machine)
    // A row is history. Only a write leaves a state that it can be checked against.
    var action = Statement(words.action, note.kind == .write ? words.claims : [])
    if note.kind == .write { action.revision = note.revision }
    let step = Step(
      id: entry.id, at: entry.at, record: entry.id, actor: actor, role: role, host: host,
      subjects: [words.machine.map(Claim.node), note.subject].compactMap { $0 }, action: action,
      ground: words.ground, caption: Statement(words.caption, words.claims),
      isTrouble: words.isTrouble,
      isWrite: note.kind == .write || words.attempt != nil || words.origin != nil,
      form: actor.name + " " + (words.form ?? "\(words.action) \(isUser ? entry.id.rawValue : 0)"),
      plural: words.plural, origin: words.origin, goal: words.goal, isSurge: words.isSurge,
      workloads: words.workload.map { [$0] } ?? [])
    return (step, role == .kubelet ? nil : words.attempt)
  }

  /// The users' requests have begun to fail.
  init(dip reach: Reach, after entry: Trace.Entry, in world: World) {
    let name = reach.target.key.name
    let pod = entry.record.note.subject.flatMap { world.object($0.kind, $0.key)?.pod }
    let hasStopped = reach.failure == .refused && pod?.metadata.deletionTimestamp != nil
    let reason = hasStopped ? "a pod has stopped, and its route is still there" : reach.reason
    // The share goes on changing while the nodes' rules catch up, so the caption gives none.
    var caption = Trouble.requests(reach).statement
    caption.text = "Requests to \(name) begin to fail: \(reason)."
    caption.claims = [.not(.requests(reach.target, percent: 100))]
    self.init(
      id: entry.id, at: entry.at, record: entry.id, actor: .callers, role: nil, host: "",
      subjects: [reach.target], action: Statement("see requests to \(name) fail"), ground: reason,
      caption: caption, isTrouble: true, isWrite: false, form: "dip \(reach.target.text)",
      plural: nil, origin: nil, goal: nil, isSurge: false, workloads: [])
  }
}

extension Step.Words {
  /// - Parameter user: the subject of a sentence about an input or the administrator's write.
  fileprivate init?(
    _ entry: Trace.Entry, by process: Process?, on host: String, user: String, in world: World
  ) {
    let (note, time) = (entry.record.note, entry.at)
    let name = note.subject?.key.name ?? ""
    let role = process?.role
    func workload() -> String { note.subject.map(world.workloadName(ofPod:)) ?? name }
    switch note.reason {
    case .write: self.init(write: note, user: user, in: world)
    case .controller(let controller, let action): self.init(action, of: controller, note, in: world)
    case .member(let member, let event):
      // A member that starts goes through its log again.
      let isReplay =
        process.map { time - $0.startedAt < .seconds(3) && time >= $0.startedAt } ?? false
      self.init(event, of: member, note, isReplay: isReplay, in: world)
    case .faultInjected(let text, _), .faultHealed(let text):
      let target = Fault.Target(text)
      let machine = target.flatMap { [.host, .process].contains($0.kind) ? $0.place : nil }
      if case .faultHealed = note.reason {
        let what = target?.noun ?? "all faults"
        self.init("healed " + what, "\(user) heal \(what).", machine: machine)
      } else {
        let input = world.recordedInputs.suffix(50).last { $0.record == entry.id }?.input
        let deed = if case .fail(let fault)? = input { fault.deed } else { String?.none }
        self.init(deed ?? "caused a fault: " + note.summary, note.summary + ".", machine: machine)
      }
    case .nodeChosen(let choice):
      self.init(
        "picks \(choice.node) for \(name)",
        "The scheduler picks \(choice.node) for a pod of \(workload()): \(choice.feasible) of \(counted(choice.total, "node")) \(choice.feasible == 1 ? "fits" : "fit").",
        saw:
          "\(choice.feasible) of \(counted(choice.total, "node")) \(choice.feasible == 1 ? "fits" : "fit")",
        plural: "picks nodes for # pods of @", of: workload())
    case .unschedulable(let message):
      let reasons = Complaint.withoutPreemption(message)
      self.init(
        "finds no node for \(name)",
        "The scheduler finds no node for a pod of \(workload()). \(reasons)",
        [.unscheduled(atLeast: 1)], saw: reasons, like: "unschedulable " + workload(),
        of: workload(),
        isTrouble: true)
    case .leaderElected where role != .cloudControllerManager:
      self.init(
        "\(host) takes the Lease and leads",
        "The \(role?.plainName ?? "") on \(host) takes the free Lease and leads.",
        role.map { [.leads($0, on: host)] } ?? [])
    case .leadershipLost where role != .cloudControllerManager:
      self.init(
        "\(host) cannot renew the Lease and exits",
        "The \(role?.plainName ?? "") on \(host) cannot renew its Lease, so it exits.",
        isTrouble: true)
    case .backendDown(let master, _):
      self.init(
        "stops sending to \(master)",
        "\(master) fails its health checks, so the load balancer skips it.",
        saw: "health checks fail", plural: "stops sending to # API servers", machine: master)
    case .backendUp(let master):
      self.init(
        "sends to \(master)", "\(master) passes its health checks, so the load balancer uses it.",
        saw: "health checks pass", plural: "sends to # API servers", machine: master)
    case .containerExited(let container, let code, let reason) where code != 0:
      guard let pod = note.subject.flatMap({ world.object(.pod, $0.key) }),
        pod.metadata.deletionTimestamp == nil
      else { return nil }
      self.init(
        "sees \(name) exit with code \(code)",
        "The container \(container) of \(name) exits with code \(code)\(reason == "Error" ? "" : " (\(reason))").",
        like: "exit \(workload()) \(code)",
        plural: "sees containers of @ exit with code \(code), # times",
        of: workload(), isTrouble: true)
    // `StepReader` has left out first starts.
    case .containerStarted:
      self.init(
        "restarts \(name)", "The kubelet on \(host) restarts \(name) by itself.",
        saw: "a container has stopped", like: "restart " + workload(),
        plural: "restarts containers of @, # times", of: workload(), isTrouble: true)
    case .process(let program, let place, .killed):
      self.init(
        note.kind == .input ? "killed \(program) on \(place)" : "on \(place) is killed",
        note.message + ".", like: note.kind == .input ? "killed" : nil,
        plural: note.kind == .input ? "killed # processes" : nil)
    case .process(_, let place, .exited), .process(_, let place, .failedProbe):
      self.init(
        "on \(place) \(note.summary)", note.message + (note.message.last == "." ? "" : "."),
        isTrouble: note.kind == .failure)
    case .machineAdded(let machine, _):
      self.init("added \(machine) with kubeadm join", note.message + ".", machine: machine)
    case .machineRemoved(let machine):
      self.init("removed \(machine) with kubeadm reset", note.message + ".", machine: machine)
    case .loadChanged(let rate):
      let deed =
        rate == 0 ? "turned off the load on \(name)" : "sent \(rate) requests a second to \(name)"
      self.init(deed, "\(user) \(deed).")
    case .etcdRequestSent: self.init("ran " + note.summary, note.message + ".")
    case .requestRefused(_, 429, _, _) where note.subject?.kind == .pod:
      self.init(
        "tried to evict \(name)", "A disruption budget forbids evicting \(name).",
        saw: "a budget refuses", plural: "tried to evict pods, # times", isTrouble: true)
    case .preempting, .podRejected, .nodeRegistered, .valueCorrupted, .nodeAction,
      .messageIntercepted, .requestRefused, .requestUnanswered:
      self.init(
        note.summary, note.message + (note.message.hasSuffix(".") ? "" : "."),
        isTrouble: note.kind == .failure)
    default: return nil
    }
  }

  private init?(
    _ event: Note.MemberEvent, of member: String, _ note: Note, isReplay: Bool, in world: World
  ) {
    switch event {
    case .preVote(_, let trigger):
      let hasTimedOut = if case .timeout = trigger { true } else { false }
      let cause = hasTimedOut ? "hears no leader" : "wants to lead"
      self.init(
        "\(member) asks for pre-votes",
        "etcd on \(member) \(cause), and asks who would vote for it.",
        saw: hasTimedOut ? "it hears no leader" : "", like: "pre-vote " + member, isTrouble: true)
    case .campaign(let term, _):
      self.init(
        "\(member) stands for term \(term)", "\(member) starts term \(term) and asks for votes.")
    case .becameLeader(let term):
      self.init(
        "\(member) leads term \(term)",
        "\(member) has the votes of a majority, and leads term \(term).",
        [.leads(.etcd, on: member)], saw: "it has a majority of the votes")
    case .lostQuorum:
      self.init(
        "\(member) steps down", "etcd on \(member) hears from no majority, so it steps down.",
        [.not(.leads(.etcd, on: member))], saw: "it hears from no majority", isTrouble: true)
    case .entriesReplaced:
      self.init(
        "\(member) drops its uncommitted entries",
        "\(member) drops what it never committed, and copies the leader's entries.")
    case .memberAdded, .memberPromoted, .memberRemoved:
      guard !isReplay else { return nil }
      self.init("\(member) \(note.summary)", note.message + ".", like: note.summary)
    case .alarmRaised:
      self.init(
        "\(member) \(note.summary)", note.message + ".", like: note.summary, isTrouble: true)
    case .restored, .forcedNewCluster, .snapshotInstalled, .transfersLeadership, .lostElection:
      self.init("\(member) \(note.summary)", note.message + ".")
    default: return nil
    }
  }
}

extension Fault {
  /// What the user does, for the commonest faults.
  fileprivate var deed: String? {
    switch (target, effect) {
    case (.host(let name), .powerOff): "cut the power of \(name)"
    case (.host(let name), .cut): "cut \(name) off the network"
    case (.process(let host, let name), .stop): "stopped \(name) on \(host)"
    case (.link(let from, let to, _), .cut): "cut the link from \(from) to \(to)"
    default: nil
    }
  }
}
