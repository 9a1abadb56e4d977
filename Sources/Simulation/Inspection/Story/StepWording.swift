import Basics
import Engine
import KubeAPI

/// Decides which trace records are steps, and words them.
extension Step {
  /// The words of a step, before it is known when and where it happened.
  struct Words {
    var action: String
    var caption: String
    var form: String?
    var plural: String?
    var machine: String?
    var isTrouble: Bool = false

    init(
      _ action: String, _ caption: String, like form: String? = nil, plural: String? = nil,
      machine: String? = nil, isTrouble: Bool = false
    ) {
      (self.action, self.caption, self.form) = (action, caption, form ?? plural)
      (self.plural, self.machine, self.isTrouble) = (plural, machine, isTrouble)
    }
  }

  /// Nil for housekeeping.
  init?(_ entry: Trace.Entry, in world: World) {
    let note = entry.record.note
    let isUser = note.kind == .input || ActionText.author(of: note) == .user
    guard !note.isRoutine, isUser || note.subject?.key.isSystemComponent != true else { return nil }
    let process = entry.record.process.map { world.processes[$0] }
    var host = process.map { world.hosts[$0.host].name } ?? ""
    guard let words = Words(note, by: process?.role, on: host, in: world) else { return nil }
    let role = isUser ? nil : ActionText.author(of: note) ?? process?.role
    if role == .kubelet, note.kind == .write { host = ActionText.place(of: world.action(entry)) }
    (id, at, self.role, self.host) = (entry.id, entry.at, role, host)
    lastAt = entry.at
    // A write does not name its controller, and only one writes a Deployment's status.
    let writer =
      role == .controllerManager && note.subject?.kind == .deployment ? "deployment" : nil
    actor =
      note.controller?.replacing("-controller", with: "") ?? writer ?? role?.plainName ?? "you"
    subjects = [words.machine.map { ObjectReference(.node, ObjectKey(name: $0)) }, note.subject]
      .compactMap { $0 }
    (action, caption, isTrouble) = (words.action, words.caption, words.isTrouble)
    (form, plural) = (
      actor + " " + (words.form ?? "\(words.action) \(isUser ? entry.id.rawValue : 0)"),
      words.plural
    )
  }
}

extension Step.Words {
  fileprivate init?(_ note: Note, by role: Process.Role?, on host: String, in world: World) {
    let name = note.subject?.key.name ?? ""
    func workload() -> String { note.subject.map(world.workloadName(ofPod:)) ?? name }
    switch note.reason {
    case .write: self.init(write: note, in: world)
    case .controller(let controller, let action): self.init(action, of: controller, note, in: world)
    case .member(let member, let event): self.init(event, of: member, note)
    case .faultInjected(let target, _), .faultHealed(let target):
      let machine = Fault.Target(target).flatMap { target -> String? in
        switch target {
        case .host(let name), .process(let name, _): name
        default: nil
        }
      }
      let isFault = if case .faultInjected = note.reason { true } else { false }
      self.init(
        note.summary,
        note.summary + "." + (isFault ? " Nothing in the cluster knows that yet." : ""),
        machine: machine)
    case .nodeChosen(let choice):
      self.init(
        "places \(name) on \(choice.node)",
        "The scheduler sees a pod of \(workload()) without a node. \(choice.feasible) of "
          + "\(counted(choice.total, "node")) can take it, and it chooses \(choice.node).",
        plural: "places # pods of \(workload())")
    case .unschedulable(let message):
      self.init(
        "finds no node for \(name)",
        "The scheduler finds no node for a pod of \(workload()): \(message.split(separator: " preemption:")[0])",
        like: "unschedulable " + workload(), isTrouble: true)
    case .leaderElected where role != .cloudControllerManager:
      self.init(
        "\(host) takes the Lease and leads",
        "The \(role?.plainName ?? "") on \(host) finds the leader's Lease free, takes it, and starts to work. "
          + "The others stand by.")
    case .leadershipLost where role != .cloudControllerManager:
      self.init(
        "\(host) cannot renew the Lease and exits",
        "The \(role?.plainName ?? "") on \(host) could not renew its Lease in time. It exits, so that two "
          + "can never lead at once.", isTrouble: true)
    case .backendDown(let master, let checks):
      self.init(
        "stops sending to \(master)",
        "The API server on \(master) has failed \(counted(checks, "health check")), so the load "
          + "balancer sends it no more requests.", machine: master)
    case .backendUp(let master):
      self.init(
        "sends to \(master) again",
        "The API server on \(master) passes its health checks, so the load balancer sends it requests.",
        machine: master)
    case .containerExited(let container, let code, let reason) where code != 0:
      guard note.subject.flatMap({ world.object(.pod, $0.key) })?.metadata.deletionTimestamp == nil
      else { return nil }
      self.init(
        "sees \(name) exit with code \(code)",
        "The container \(container) of \(name) exits with code \(code) (\(reason)). The kubelet on \(host) "
          + "applies the pod's restart policy.", like: "exit \(workload()) \(code)", isTrouble: true
      )
    case .process(_, _, .killed), .process(_, _, .exited), .preempting, .podRejected,
      .nodeRegistered,
      .machineAdded, .machineRemoved, .loadChanged, .etcdRequestSent, .valueCorrupted,
      .messageIntercepted, .requestRefused, .requestUnanswered:
      self.init(note.summary, note.message + ".", isTrouble: note.kind == .failure)
    default: return nil
    }
  }

  /// The user's writes, and the status changes that matter.
  private init?(write note: Note, in world: World) {
    guard let subject = note.subject else { return nil }
    if ActionText.author(of: note) == .user {
      let action = note.summary.replacing(" default/", with: " ")
      self.init(
        action,
        "You \(action). The API server has stored that in etcd, and tells the components that watch for it.",
        like: note.summary.filter { !$0.isNumber }.prefix { $0 != "/" } + "")
      return
    }
    guard [.pod, .deployment, .node].contains(subject.kind) else { return nil }
    let name = subject.key.name
    if case .write(let change, _) = note.reason, subject.kind == .pod,
      change == .finalized || change == .deleted && ActionText.author(of: note) == .kubelet
    {
      let workload = world.workloadName(ofPod: subject)
      self.init(
        "removes \(name)",
        "The containers of \(name) have stopped, so the pod is removed from etcd.",
        plural: "removes # pods of \(workload)")
      return
    }
    guard note.subresource == .status else { return nil }
    let states = world.revisions(of: subject).filter { $0.revision <= note.revision }.suffix(2)
    guard states.count == 2, let old = states.first?.object, let new = states.last?.object else {
      return nil
    }
    if let old = old.pod, let new = new.pod {
      guard ActionText.author(of: note) == .kubelet, new.metadata.deletionTimestamp == nil else {
        return nil
      }
      self.init(from: old, to: new, of: world.workloadName(ofPod: subject))
    } else if let old = old.node, let new = new.node {
      guard new.status.conditions.isTrue("Ready"), !old.status.conditions.isTrue("Ready") else {
        return nil
      }
      self.init(
        "reports \(name) Ready",
        "The kubelet on \(name) reports that its node is Ready, so it can take pods.",
        plural: "reports # nodes Ready")
    } else {
      let reasons = [old, new].map { $0.deployment?.status.conditions["Progressing"]?.reason }
      guard reasons[0] != reasons[1] else { return nil }
      switch reasons[1] {
      case "NewReplicaSetAvailable":
        self.init(
          "reports \(name) rolled out",
          "Every pod of \(name) is up to date and available, so its rollout is complete.")
      case "ProgressDeadlineExceeded":
        self.init(
          "reports \(name) stalled",
          "The rollout of \(name) has made no progress within its deadline. It is reported as stalled, and nothing is rolled back.",
          isTrouble: true)
      default: return nil
      }
    }
  }

  private init?(from old: Pod, to new: Pod, of workload: String) {
    let (name, node) = (new.metadata.name, new.spec.nodeName)
    let (wasReady, isReady) = (
      old.status.conditions.isTrue("Ready"), new.status.conditions.isTrue("Ready")
    )
    let status = PodSummary(new).status
    if isReady, !wasReady {
      self.init(
        "reports \(name) ready",
        "The kubelet on \(node) has started the containers of \(name), and reports that the pod is ready.",
        plural: "reports # pods of \(workload) ready")
    } else if status == "Completed", PodSummary(old).status != status {
      self.init(
        "reports \(name) completed",
        "The containers of \(name) have finished, and the kubelet on \(node) reports that.",
        plural: "reports # pods of \(workload) completed")
    } else if PodHealth(status: status, isReady: isReady) == .failing,
      PodSummary(old).status != status
    {
      self.init(
        "reports \(status) for \(name)",
        "The kubelet on \(node) cannot keep \(name) running, and reports \(status).",
        like: "\(workload) \(status)", isTrouble: true)
    } else if wasReady, !isReady {
      self.init(
        "reports \(name) not ready",
        "The kubelet on \(node) reports that \(name) is no longer ready.",
        like: "not ready " + workload, isTrouble: true)
    } else {
      return nil
    }
  }

  private init?(_ event: Note.MemberEvent, of member: String, _ note: Note) {
    switch event {
    case .preVote(_, let trigger):
      let cause =
        if case .timeout(let span) = trigger { "has heard from no leader for \(span.brief)" } else {
          "wants to lead"
        }
      self.init(
        "\(member) asks for pre-votes",
        "etcd on \(member) \(cause). It asks the others whether they would vote for it.",
        like: "pre-vote " + member, isTrouble: true)
    case .campaign(let term, _):
      self.init(
        "\(member) stands for term \(term)",
        "etcd on \(member) starts term \(term), votes for itself, and asks the others for their votes. A majority makes it the leader."
      )
    case .becameLeader(let term):
      self.init(
        "\(member) leads term \(term)",
        "etcd on \(member) has the votes of a majority, and leads term \(term). Writes can be committed again."
      )
    case .lostQuorum:
      self.init(
        "\(member) steps down",
        "etcd on \(member) no longer hears from a majority, so it steps down. Without a leader, nothing can be written.",
        isTrouble: true)
    case .alarmRaised, .restored, .forcedNewCluster, .memberAdded, .memberPromoted, .memberRemoved,
      .snapshotInstalled, .transfersLeadership, .lostElection:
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
