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
    var form: String?
    var plural: String?
    var workload: String?
    var machine: String?
    var isTrouble: Bool = false
    /// For a write, which does not name its controller.
    var actor: String?

    static let readyForm: String = "kubelet reports # pods of @ ready"

    init(
      _ action: String, _ caption: String, _ claims: [Claim] = [], like form: String? = nil,
      plural: String? = nil, of workload: String? = nil, machine: String? = nil,
      by actor: String? = nil, isTrouble: Bool = false
    ) {
      self.action = action
      self.caption = caption
      self.claims = claims
      self.form = form ?? plural
      self.plural = plural
      self.workload = workload
      self.machine = machine
      self.actor = actor
      self.isTrouble = isTrouble
    }
  }

  /// Nil for housekeeping.
  init?(_ entry: Trace.Entry, in world: World, isSetup: Bool) {
    let note = entry.record.note
    let isUser = note.kind == .input || ActionText.author(of: note) == .user
    guard !note.isRoutine || note.subject?.kind == .event,
      isUser || note.subject?.key.isSystemComponent != true
    else { return nil }
    let process = entry.record.process.map { world.processes[$0] }
    var host = process.map { world.hosts[$0.host].name } ?? ""
    let user = isSetup ? "The setup" : "You"
    guard var words = Words(note, by: process, on: host, at: entry.at, user: user, in: world) else {
      return nil
    }
    if isUser, isSetup { words.actor = "setup" }
    let role = isUser ? nil : ActionText.author(of: note) ?? process?.role
    if role == .kubelet, note.kind == .write { host = ActionText.place(of: world.action(entry)) }
    let actor =
      note.controller?.replacing("-controller", with: "") ?? words.actor ?? role?.plainName ?? "you"
    // A row is history. Only a write leaves a state that it can be checked against.
    var action = Statement(words.action, note.kind == .write ? words.claims : [])
    if note.kind == .write { action.revision = note.revision }
    self.init(
      id: entry.id, at: entry.at, lastAt: entry.at, actor: actor, role: role, host: host,
      subjects: [words.machine.map(Claim.node), note.subject].compactMap { $0 }, action: action,
      caption: Statement(words.caption, words.claims), isTrouble: words.isTrouble,
      form: actor + " " + (words.form ?? "\(words.action) \(isUser ? entry.id.rawValue : 0)"),
      plural: words.plural, workloads: words.workload.map { [$0] } ?? [])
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
      id: entry.id, at: entry.at, lastAt: entry.at, actor: "users", role: nil, host: "",
      subjects: [reach.target], action: Statement("see requests to \(name) fail"), caption: caption,
      isTrouble: true, form: "dip \(reach.target.text)", plural: nil, workloads: [])
  }
}

extension Step.Words {
  /// - Parameter user: the subject of a sentence about an input or the administrator's write.
  fileprivate init?(
    _ note: Note, by process: Process?, on host: String, at time: Tick, user: String,
    in world: World
  ) {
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
        let action = target.map { "heal " + $0.noun } ?? "heal all faults"
        self.init(action, "\(user) \(action).", machine: machine)
      } else {
        self.init(note.summary, note.summary + ".", machine: machine)
      }
    case .nodeChosen(let choice):
      self.init(
        "picks \(choice.node) for \(name)",
        "The scheduler picks \(choice.node) for a pod of \(workload()): \(choice.feasible) of \(counted(choice.total, "node")) \(choice.feasible == 1 ? "fits" : "fit").",
        plural: "places # pods of @", of: workload())
    case .unschedulable(let message):
      let reasons = Complaint.withoutPreemption(message)
      self.init(
        "finds no node for \(name)",
        "The scheduler finds no node for a pod of \(workload()). \(reasons)",
        [.unscheduled(atLeast: 1)], like: "unschedulable " + workload(), of: workload(),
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
        plural: "stops sending to # API servers", machine: master)
    case .backendUp(let master):
      self.init(
        "sends to \(master)", "\(master) passes its health checks, so the load balancer uses it.",
        plural: "sends to # API servers", machine: master)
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
    case .process(_, _, .killed), .process(_, _, .exited), .preempting, .podRejected,
      .nodeRegistered,
      .machineAdded, .machineRemoved, .loadChanged, .etcdRequestSent, .valueCorrupted, .nodeAction,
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
      let cause = if case .timeout = trigger { "hears no leader" } else { "wants to lead" }
      self.init(
        "\(member) asks for pre-votes",
        "etcd on \(member) \(cause), and asks who would vote for it.",
        like: "pre-vote " + member, isTrouble: true)
    case .campaign(let term, _):
      self.init(
        "\(member) stands for term \(term)", "\(member) starts term \(term) and asks for votes.")
    case .becameLeader(let term):
      self.init(
        "\(member) leads term \(term)",
        "\(member) has the votes of a majority, and leads term \(term).",
        [.leads(.etcd, on: member)])
    case .lostQuorum:
      self.init(
        "\(member) steps down", "etcd on \(member) hears from no majority, so it steps down.",
        [.not(.leads(.etcd, on: member))], isTrouble: true)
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

extension Process.Role {
  /// As the documentation of Kubernetes writes it in a sentence.
  package var plainName: String {
    switch self {
    case .apiServer: "API server"
    case .scheduler: "scheduler"
    case .controllerManager: "controller manager"
    case .cloudControllerManager: "cloud controller manager"
    case .loadBalancer: "load balancer"
    case .user: "you"
    default: name
    }
  }
}
