import APIServer
import Basics
import Branching
import Engine
import KubeAPI

/// The hops of one write, from its client to the watchers. One that fails is the last.
struct WriteHops {
  typealias Hop = SlowMotion.Hop
  private typealias Message = SlowMotion.Message

  private(set) var hops: [Hop] = []
  private let replay: RequestReplay
  /// The pod in which the user's command ran, if it did.
  private let pod: ObjectKey?
  /// The moment that is being described.
  private var moment: RequestReplay.Moment
  private var leader: ProcessID?
  private var isAccepted: Bool = false

  private var request: APIRequest { replay.request }
  private var host: String { moment.world.hostName(of: moment.process) }
  private var balancer: Process? { moment.world.process(.loadBalancer, on: 0) }
  private var server: String { replay.server.map(moment.world.hostName) ?? "" }

  init(_ replay: RequestReplay, from pod: ObjectKey?) {
    self.replay = replay
    self.pod = pod
    moment = replay.moments[0]
    let end = Self.deadEnd(of: replay)
    for next in replay.moments.prefix(end.map { $0 + 1 } ?? .max) {
      if case .answered(let answer) = next.event, !isAccepted { addChecks(refusal: answer.refusal) }
      moment = next
      describe()
    }
    if end == nil { addWatchers() } else { addDeadEnd() }
  }

  /// The last moment of a write that gets stuck; nil if an API server or etcd has decided on it.
  private static func deadEnd(of replay: RequestReplay) -> Int? {
    var last = 0
    for (index, moment) in replay.moments.enumerated() {
      switch moment.event {
      case .committed, .applied, .conflict: return nil
      case .answered(let answer) where !answer.isTimeout: return nil
      case .answered, .storageFailed: return last
      default: last = index
      }
    }
    return last
  }

  private mutating func add(
    _ stage: SlowMotion.Stage, _ summary: String, _ sentences: String..., fails: Bool = false,
    by actor: ProcessID? = nil, sends messages: [Message] = []
  ) {
    let actor = actor ?? moment.process
    var hop = Hop(
      stage: stage, host: moment.world.hostName(of: actor), summary: summary, sentences: sentences,
      world: moment.world)
    hop.isFailure = fails
    hop.actors = [actor]
    hop.messages = messages
    if let pod, actor == replay.client {
      hop.actors = []
      hop.subjects = [ObjectReference(.pod, pod)]
    }
    hops.append(hop)
  }

  private mutating func describe() {
    switch moment.event {
    case .sent: addSending()
    case .received(let user): addArrival(from: user)
    case .accepted:
      isAccepted = true
      addChecks(refusal: nil)
    case .answered(let answer): add(answer)
    case .watched: break
    default: describeInsideEtcd()
    }
  }

  // MARK: The client

  private var clientName: String {
    let role = moment.world.processes[replay.client].role
    if let pod { return "\(request.clientName) in the pod \(pod.name)" }
    guard role != .user else { return request.clientName }
    return "\(Actor(role).subject) on \(moment.world.hostName(of: replay.client))"
  }

  /// Where the client's messages begin and end. A pod's kubelet stands for its machine.
  private var origin: ProcessID {
    let world = moment.world
    let node = pod.flatMap { world.object(.pod, $0)?.pod?.spec.nodeName }.flatMap(
      world.host(named:))
    return node.flatMap { world.process(.kubelet, on: $0.id)?.id } ?? replay.client
  }

  /// A new object is posted to its collection.
  private var call: String {
    var target = request
    if request.verb == .create, request.subresource == nil { target.name = "" }
    let method =
      switch request.verb {
      case .create: "POST"
      case .update: "PUT"
      case .patch: "PATCH"
      case .delete, .deletecollection: "DELETE"
      case .get, .list, .watch: "GET"
      }
    return "\(method) \(target.path)"
  }

  private mutating func addSending() {
    let isBalanced = replay.isBalanced != false
    add(
      .client, "sends \(call)", "\(clientName) makes a REST call: \(call).",
      "\(clientName) sends \(call).",
      sends: [Message(from: origin, to: isBalanced ? nil : replay.server)])
    guard isBalanced, replay.server != nil else { return }
    add(
      .balancer, "passes it to \(server)",
      "The load balancer passes it to the API server on \(server).",
      by: balancer?.id, sends: [Message(from: nil, to: replay.server)])
  }

  private mutating func add(_ answer: APIResponse) {
    let back = [Message(from: replay.server, to: origin)]
    guard let status = answer.refusal else {
      let isStored = replay.revision != nil && !request.options.dryRun
      return add(
        .response, "gets its answer",
        isStored
          ? "\(clientName) hears that the change is stored. Nobody has acted on it yet."
          : "\(clientName) hears that all is well. Nothing had to be stored.", sends: back)
    }
    let words = status.code > 0 ? "\(status.code) \(status.message)" : status.message
    add(
      .response, words, "\(clientName) gets the error \(words)",
      "\(clientName) gets the error \(status.code).",
      fails: true, sends: back)
  }

  // MARK: The API server

  private mutating func addArrival(from user: String?) {
    guard let user else {
      return add(
        .authentication, "rejects the token",
        "The API server does not know who asks: the token is invalid or has expired.", fails: true)
    }
    let name = user + ((request.credentials?.impersonated).map { ", acting as \($0.name)" } ?? "")
    add(
      .authentication, "the user is \(name)",
      "The API server on \(host) checks who asks: \(pod == nil ? "it is" : "the token names") \(name)."
    )
    guard let decision = replay.audit?.authorization else { return }
    // The controllers share one identity here, and their requests are not checked against it.
    let isWaived = !decision.isAllowed && moment.world.processes[replay.client].role != .user
    if isWaived {
      add(
        .authorization, "assumed to be allowed",
        "Orrery assumes that it may. In a real cluster, a role of its own allows that.")
    } else {
      add(decision)
    }
    guard decision.isAllowed || isWaived, [.update, .patch, .delete].contains(request.verb) else {
      return
    }
    add(
      .read, "reads the current \(request.kind.kind)",
      "It looks up \(request.name), and will write only if that has not changed in the meantime.")
  }

  private mutating func add(_ decision: AccessDecision) {
    let user = decision.user.name
    let summary =
      switch decision.verdict {
      case .granted(let grant, _): "\(grant.roleName) allows it"
      case .node: "the Node authorizer allows it"
      case .superuser: "\(user) may do anything"
      case .denied: "no rule allows it"
      }
    let verdict = "\(user) \(decision.isAllowed ? "may" : "may not") \(decision.access.text)"
    add(
      .authorization, summary, "\(verdict): \(decision.explanation).", verdict + ".",
      "It checks whether \(user) may do that: \(decision.isAllowed ? "yes" : "no").",
      fails: !decision.isAllowed)
  }

  private mutating func addChanges(by admissions: [RequestAudit.Admission]) {
    for admission in admissions {
      let fields = FieldDiff.between(admission.before, admission.after).map {
        String($0.path.prefix { $0 != "[" })
      }.unique
      guard !fields.isEmpty else { continue }
      add(
        .admission, "\(admission.plugin) changes it",
        "The \(admission.plugin) admission plugin changes \(fields.joined(separator: ", ")).")
    }
  }

  /// Adds admission and validation, as far as the request got.
  private mutating func addChecks(refusal: APIStatus?) {
    guard let admissions = replay.audit?.admissions else { return }
    if let last = admissions.last, let status = last.refusal {
      if last.isValidating { addChanges(by: admissions) }
      return add(.admission, "\(last.plugin) rejects it", status.message, fails: true)
    }
    guard refusal == nil || refusal?.reason == .invalid else { return }
    let before = hops.count
    addChanges(by: admissions)
    if hops.count == before {
      let plugins = admissions.map(\.plugin).unique.joined(separator: ", ")
      let none = "No admission plugin objects to it, or changes it."
      add(
        .admission, "admits it unchanged",
        admissions.isEmpty ? none : "It passes these admission plugins: \(plugins).", none)
    }
    let kind = request.subresource == .binding ? "Binding" : request.kind.kind
    if let refusal {
      add(
        .validation, "the \(kind) is invalid", refusal.message,
        "It checks whether the request makes sense: it does not.", fails: true)
    } else if request.verb == .delete || request.subresource == .eviction {
      add(.validation, "the deletion is allowed", "The object exists, and it may be deleted.")
    } else {
      add(
        .validation, "the \(kind) is valid",
        "It checks whether the fields make sense for a \(kind), and finds no error.")
    }
  }

  // MARK: etcd

  private mutating func describeInsideEtcd() {
    let member = "etcd on \(host)"
    let own = moment.process
    switch moment.event {
    case .forwarded(let leader):
      let name = moment.world.hostName(of: leader)
      add(
        .forwarding, "forwards the write to \(name)",
        "The API server gives the write to \(member). That is a follower, so it passes it to the leader, \(name).",
        "\(member) is a follower, so it passes the write to the leader, \(name).",
        sends: [Message(from: own, to: leader)])
    case .appended(let index, let term, _):
      leader = own
      let others = moment.world.processes.etcd.filter { $0 != own }
      let sends = others.isEmpty ? "" : ", and sends it to its followers"
      add(
        .leader, "appends entry \(index) in term \(term)",
        "Every write goes through the leader: \(member) adds it to its log as entry \(index)\(sends).",
        "The leader, \(host), adds the write to its log\(sends).",
        sends: others.map { Message(from: own, to: $0) })
      hops[hops.count - 1].isVerdictOfRaft = true
    case .acknowledged(let index):
      add(
        .followers, "acknowledges entry \(index)",
        "\(member) has saved entry \(index) to its disk, and tells the leader.",
        "\(member) has saved its copy, and tells the leader.",
        sends: [Message(from: own, to: leader)])
    case .committed(let index, let voters):
      let majority = "\(voters / 2 + 1) of \(voters)"
      add(
        .commit, "commits entry \(index) (quorum \(majority))",
        "A quorum, \(majority) members, has entry \(index), so the leader commits it. Now it counts.",
        "Now \(majority) members have it, so the leader lets it count.")
      hops[hops.count - 1].isVerdictOfRaft = true
    default: describeAnswerOfEtcd(member)
    }
  }

  private mutating func describeAnswerOfEtcd(_ member: String) {
    let back = [Message(from: moment.process, to: replay.server)]
    switch moment.event {
    case .applied where request.options.dryRun:
      add(
        .commit, "stores nothing (dry run)", "etcd only checks that the name is free.", sends: back)
    case .applied(let revision):
      add(
        .commit, "applies it as revision \(revision)",
        "\(member) stores it as revision \(revision), and answers the API server.",
        "\(member) has stored it, and answers the API server.", sends: back)
    case .conflict:
      add(
        .commit, "the transaction's condition fails",
        "The key already exists, or has changed since it was read, so etcd stores nothing.",
        fails: true, sends: back)
    case .storageFailed(let message):
      add(
        .commit, message, "\(member) answers the API server: \(message).", fails: true, sends: back)
    default: break
    }
  }

  /// One hop for each kind of component: a thousand nodes may watch the same object.
  private mutating func addWatchers() {
    var watchers = replay.moments.compactMap {
      moment -> (moment: RequestReplay.Moment, change: WatchEvent)? in
      guard case .watched(let change) = moment.event, !request.options.dryRun,
        change.object.resourceVersion == replay.revision
      else { return nil }
      return (moment, change)
    }
    let mostMessages = 60
    while let first = watchers.first {
      let processes = first.moment.world.processes
      let role = processes[first.moment.process].role
      let like = watchers.map(\.moment.process).filter { processes[$0].role == role }.unique
      watchers.removeAll { processes[$0.moment.process].role == role }
      // The answer and the watchers are reached side by side, and the picture does not go back.
      if first.moment.world.now > moment.world.now { moment = first.moment }
      let place = like.count == 1 ? moment.world.hostName(of: like[0]) : "\(like.count) nodes"
      add(
        .watchers, "\(role.name) receives \("\(first.change.kind)".uppercased())",
        "\(Actor(role).subject) on \(place) watches \(request.kind.plural), so an API server tells it of the change.",
        by: like[0], sends: like.prefix(mostMessages).map { Message(from: nil, to: $0) })
      hops[hops.count - 1].actors = like
      hops[hops.count - 1].host = place
    }
  }

  // MARK: A write that gets stuck

  private mutating func addDeadEnd() {
    let world = moment.world
    switch moment.event {
    case .sent:
      let isRunning = balancer?.isRunning == true
      add(
        .balancer, "reaches no API server",
        isRunning
          ? "It goes no further: no API server is ready and within reach."
          : "It goes no further: the load balancer is down.", fails: true,
        by: balancer?.id)
    case .appended, .acknowledged:
      let holders = 1 + hops.count { $0.stage == .followers }
      let count = "\(holders) of \(world.etcdVoters)"
      add(
        .leader, "has no quorum (\(count))",
        "It stops at the leader: only \(count) members \(holders == 1 ? "has" : "have") it, which is no quorum. It is not committed.",
        "It stops at the leader: \(count) members is no quorum.", fails: true, by: leader)
    case .forwarded(let leader):
      add(
        .leader, "does not get it",
        "It stops here: the leader, \(world.hostName(of: leader)), is out of reach.", fails: true)
    default:
      let member = replay.server.map {
        world.etcdProcess(world.etcd.endpoints[world.processes[$0].index])
      }
      let isRunning = member.map { world.processes[$0].isRunning } ?? false
      add(
        .forwarding, isRunning ? "has no leader" : "does not answer",
        isRunning
          ? "It stops at etcd, which has no leader with a quorum. The API server gets no answer."
          : "It stops at the API server: its etcd does not run.", fails: true,
        by: isRunning ? member : replay.server)
    }
  }
}

extension APIResponse {
  /// Whether it only says that no verdict has come.
  fileprivate var isTimeout: Bool {
    let serverErrors = 500
    return refusal.map { $0.code == 0 || $0.code >= serverErrors } ?? false
  }
}
