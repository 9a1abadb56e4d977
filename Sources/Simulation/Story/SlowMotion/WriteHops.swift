import APIServer
import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// The hops of one write: the call, the checks, etcd, the answer and the watchers.
struct WriteHops {
  typealias Hop = SlowMotion.Hop
  private typealias Message = SlowMotion.Message
  private typealias Moment = RequestReplay.Moment

  private(set) var hops: [Hop] = []
  private let replay: RequestReplay
  private let sender: WriteSender
  private let label: WriteLabel
  /// The pod in which the user's command ran, if it did.
  private let pod: ObjectKey?

  private static let mostMessages: Int = 60
  private static let mostChanges: Int = 4

  private var request: APIRequest { replay.request }
  private var start: World { replay.moments[0].world }
  private var balancer: Process? { start.process(.loadBalancer, on: 0) }

  var title: String {
    let noun = request.subresource == .binding ? "Binding" : request.kind.singular
    return "Write: \(sender.verb.rawValue) \(noun)"
      + (request.subresource == .status ? " status" : "")
  }

  /// - Parameter present: the cluster as it is now.
  init(_ replay: RequestReplay, from pod: ObjectKey?, present: World) {
    self.replay = replay
    self.pod = pod
    sender = WriteSender(replay, from: pod)
    label = WriteLabel(replay)
    let end = Self.deadEnd(of: replay)
    let moments = replay.moments.prefix(end.map { $0 + 1 } ?? .max)
    hops = [call]
    if let arrival = moments.first(where: \.isArrival) {
      hops.append(CheckHops(replay, from: sender, isFromPod: pod != nil, at: arrival).hop)
    }
    var transaction = RaftHops(replay, label: label.forms)
    for moment in moments {
      if moment.beginsTransaction, transaction.isDecided {
        add(transaction)
        transaction = RaftHops(replay, label: label.forms)
      }
      transaction.add(moment)
    }
    add(transaction)
    if end == nil {
      hops += [answer, watchers].compactMap(\.self)
    } else {
      hops.append(transaction.deadEnd(present: present) ?? deadEnd(in: moments[end ?? 0].world))
    }
    hops = hops.showing(transaction.entry)
  }

  /// The last moment of a write that gets stuck; nil if an API server or etcd has decided on it.
  private static func deadEnd(of replay: RequestReplay) -> Int? {
    let isRefusedByPlugin = replay.audit?.admissions.last?.refusal != nil
    var last = 0
    for (index, moment) in replay.moments.enumerated() {
      switch moment.event {
      case .committed, .applied, .conflict: return nil
      case .answered(let answer) where !answer.isTimeout || isRefusedByPlugin: return nil
      case .answered, .storageFailed: return last
      default: last = index
      }
    }
    return last
  }

  private mutating func add(_ transaction: RaftHops) {
    hops += transaction.hops + [transaction.rejection].compactMap(\.self)
    hops = hops.showing(transaction.entry)
  }

  // MARK: The client

  /// Where the client's messages begin and end. A pod's kubelet stands for its machine.
  private var origin: ProcessID {
    let node = pod.flatMap { start.object(.pod, $0)?.pod?.spec.nodeName }.flatMap(
      start.host(named:))
    return node.flatMap { start.process(.kubelet, on: $0.id)?.id } ?? replay.client
  }

  private func clientHop(
    _ stage: SlowMotion.Stage, _ summary: String, _ sentences: [String], in world: World
  ) -> Hop {
    var hop = Hop(stage, summary, sentences, by: replay.client, in: world)
    guard let pod else { return hop }
    hop.actors = []
    hop.subjects = [ObjectReference(.pod, pod)]
    return hop
  }

  /// A new object is posted to its collection.
  private var requestLine: String {
    var target = request
    if request.verb == .create, request.subresource == nil { target.name = "" }
    let method =
      switch sender.verb {
      case .create: "POST"
      case .update: "PUT"
      case .patch: "PATCH"
      case .delete, .deletecollection: "DELETE"
      case .get, .list, .watch: "GET"
      }
    return "\(method) \(target.path)"
  }

  private var call: Hop {
    let sentences = [
      "\(sender.name) makes a REST call: \(requestLine).", "\(sender.name) sends \(requestLine).",
    ]
    let fate: Message.Fate = replay.server == nil ? .isLost : .arrives
    let whole = clientHop(.client, "sends \(requestLine)", sentences, in: start)
      .sending([Message(from: origin, to: replay.server, label: label.forms, fate: fate)])
    let fields = label.changes.prefix(Self.mostChanges).joined(separator: ", ")
    let change = fields.isEmpty ? [] : ["\(sender.name) sends \(requestLine), with \(fields)."]
    let own = clientHop(.client, whole.summary, change + sentences, in: start)
    guard replay.isBalanced == true, let server = replay.server else {
      return whole.standing(for: [own.sending(whole.messages)])
    }
    let name = start.hostName(of: server)
    let passing = Hop(
      .balancer, "passes it to \(name)",
      ["The load balancer passes it to the API server on \(name)."], by: balancer?.id, in: start)
    return whole.standing(for: [
      own.sending([Message(from: origin, to: nil, label: label.forms)]),
      passing.sending([Message(from: nil, to: server, label: label.forms)]),
    ])
  }

  private var answerMoment: Moment? {
    replay.moments.first { if case .answered = $0.event { true } else { false } }
  }

  private var answer: Hop? {
    guard let world = answerMoment?.world else { return nil }
    func hop(_ summary: String, _ sentences: String..., says label: [String]) -> Hop {
      clientHop(.response, summary, sentences, in: world)
        .sending([Message(from: replay.server, to: origin, label: label)])
    }
    if let status = replay.answer?.refusal {
      let words = status.code > 0 ? "\(status.code) \(status.message)" : status.message
      let code =
        status.code > 0 ? ["\(status.code) \(status.reason.rawValue)", "\(status.code)"] : []
      return hop(
        words, "\(sender.name) gets the error \(words)",
        "\(sender.name) gets the error \(status.code).", says: code + ["error"]
      ).failing()
    }
    guard replay.revision != nil, !request.options.dryRun else {
      return hop(
        "gets its answer", "\(sender.name) hears that all is well. Nothing had to be stored.",
        says: ["OK"])
    }
    return hop(
      "gets its answer",
      "\(sender.name) hears that the change is stored. Nobody has acted on it yet.",
      says: request.verb == .create ? ["201 Created", "201"] : ["200 OK", "200"])
  }

  // MARK: The watchers

  /// It has a detail for each kind of component: a thousand nodes may watch the same object.
  private var watchers: Hop? {
    var rest = replay.moments.compactMap { moment -> (moment: Moment, change: WatchEvent)? in
      guard case .watched(let change) = moment.event, !request.options.dryRun,
        change.object.resourceVersion == replay.revision
      else { return nil }
      return (moment, change)
    }
    var details: [Hop] = []
    var names: [String] = []
    var world = answerMoment?.world ?? start
    while let first = rest.first {
      let processes = first.moment.world.processes
      let role = processes[first.moment.process].role
      let like = rest.map(\.moment.process).filter { processes[$0].role == role }.unique
      rest.removeAll { processes[$0.moment.process].role == role }
      // The answer and the watchers are reached side by side, and the picture does not go back.
      if first.moment.world.now > world.now { world = first.moment.world }
      details.append(hop(to: like, of: first.change, in: world))
      names.append(like.count == 1 ? Actor(role).inSentence : "\(like.count) \(role.pluralName)")
    }
    guard details.count > 1 else { return details.first }
    let sentence =
      "An API server tells all that watch \(request.kind.plural) of the change: \(names.listed)."
    var hop = Hop(.watchers, "\(names.listed) hear of it", [sentence], by: nil, in: world)
    hop.actors = details.flatMap(\.actors)
    return hop.sending(details.flatMap(\.messages)).standing(for: details)
  }

  private func hop(to watchers: [ProcessID], of change: WatchEvent, in world: World) -> Hop {
    let role = world.processes[watchers[0]].role
    let place = watchers.count == 1 ? world.hostName(of: watchers[0]) : "\(watchers.count) nodes"
    let sentence =
      "\(Actor(role).subject) on \(place) watches \(request.kind.plural), "
      + "so an API server tells it of the change."
    let summary = "\(role.name) receives \("\(change.kind)".uppercased())"
    var hop = Hop(.watchers, summary, [sentence], by: nil, in: world)
    hop.host = place
    hop.actors = watchers
    return hop.sending(
      watchers.prefix(Self.mostMessages).map {
        let connection = world.api.connections[Int(world.processes[$0].connection)]
        return Message(from: connection?.server, to: $0, label: label.forms)
      })
  }

  // MARK: A write that does not reach a leader

  private func deadEnd(in world: World) -> Hop {
    guard let server = replay.server else {
      let sentence =
        balancer?.isRunning == true
        ? "It goes no further: no API server is ready and within reach."
        : "It goes no further: the load balancer is down."
      return Hop(.balancer, "reaches no API server", [sentence], by: balancer?.id, in: world)
        .failing()
    }
    let members = world.etcdMembers(of: world.processes[server])
    if members.count > 1, world.etcdAccess(of: server) == .working {
      let sentence = "It stops at the API server: the etcd member whose turn it is does not answer."
      return Hop(.forwarding, "does not answer", [sentence], by: server, in: world).failing()
    }
    guard let member = members.first(where: \.isRunning)?.id else {
      let sentence = "It stops at the API server: its etcd does not run."
      return Hop(.forwarding, "does not answer", [sentence], by: server, in: world).failing()
    }
    let sentence =
      "It stops at etcd, which has no leader with a quorum. The API server gets no answer."
    return Hop(.forwarding, "has no leader", [sentence], by: member, in: world).failing()
  }
}

extension RequestReplay.Moment {
  fileprivate var isArrival: Bool { if case .received = event { true } else { false } }

  fileprivate var beginsTransaction: Bool {
    switch event {
    case .forwarded, .appended: true
    default: false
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

extension Process.Role {
  fileprivate var pluralName: String { self == .kubeProxy ? "kube-proxies" : longName + "s" }
}
