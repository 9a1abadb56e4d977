import APIServer
import Basics
import Branching
import Engine
import KubeAPI

/// The steps that one write went through, from kubectl to the watchers.
package struct RequestSteps: Sendable {
  package enum Stage: String, Sendable, CaseIterable {
    case kubectl, authentication, authorization, read, admission, validation
    case forwarding = "etcd follower"
    case leader = "etcd leader"
    case followers, commit, watchers, response
  }

  /// A message between two processes. A nil end is whichever API server the other end uses.
  package struct Hop: Sendable {
    package let from: ProcessID?
    package let to: ProcessID?

    package init(from: ProcessID?, to: ProcessID?) { (self.from, self.to) = (from, to) }
  }

  package struct Step: Sendable {
    package let stage: Stage
    /// Since the request was sent.
    package let elapsed: Span
    package let host: String
    package let summary: String
    package let detail: String
    package let isFailure: Bool
    package let actors: [ProcessID]
    package let hops: [Hop]
  }

  package private(set) var steps: [Step] = []
  private let request: APIRequest
  /// The time and place of the event being described.
  private var place: (elapsed: Span, host: String) = (.zero, "")
  /// Who acts in that event, and the messages that it sends.
  private var actors: [ProcessID] = []
  private var hops: [Hop] = []

  package init(_ replay: RequestReplay) {
    request = replay.request
    let world: World = replay.world
    func host(_ process: ProcessID) -> String { world.hosts[world.processes[process].host].name }
    var revision: Int64?
    var isAccepted: Bool = false
    var watchers: [(at: Span, process: Process, event: WatchEvent)] = []
    var (server, leader): (ProcessID?, ProcessID?) = (nil, nil)
    for (at, process, event) in replay.events {
      if case .received = event { server = process }
      if case .appended = event { leader = process }
      if case .watched(let change) = event {
        watchers.append((at - replay.events[0].at, world.processes[process], change))
        continue
      }
      if case .answered(let answer) = event, !isAccepted {
        hops = []
        addChecks(replay.audit, refusal: answer.refusal)
      }
      place = (at - replay.events[0].at, host(process))
      actors = [process]
      hops = Self.hops(of: event, at: process, server: server, leader: leader, in: replay)
      if case .applied(let made) = event, !request.options.dryRun { revision = made }
      if case .accepted = event {
        isAccepted = true
        addChecks(replay.audit, refusal: nil)
      }
      describe(event, isStored: revision != nil, host)
      if case .received = event, let decision: AccessDecision = replay.audit?.authorization {
        add(decision)
        if decision.isAllowed { addRead() }
      }
    }
    watchers.removeAll { $0.event.object.resourceVersion != revision }
    // One step for each component: a thousand nodes may watch the same object.
    while let first = watchers.first {
      let role: Process.Role = first.process.role
      let count: Int = Set(watchers.filter { $0.process.role == role }.map(\.process.id)).count
      let last: Span = watchers.last { $0.process.role == role }?.at ?? first.at
      actors = Set(watchers.filter { $0.process.role == role }.map(\.process.id)).sorted()
      hops = actors.prefix(60).map { Hop(from: nil, to: $0) }
      watchers.removeAll { $0.process.role == role }
      place = (last, count == 1 ? host(first.process.id) : "\(count) hosts")
      let kind: String = "\(first.event.kind)".uppercased()
      add(
        .watchers, "\(role.name) receives \(kind)",
        "\(role.name) watches \(request.kind.plural), so its API server sends it \(kind) "
          + "\(first.event.object.key.text) at revision \(first.event.object.resourceVersion).")
    }
    steps.sort { $0.elapsed < $1.elapsed }
  }

  private mutating func add(
    _ stage: Stage, _ summary: String, _ detail: String, fails: Bool = false
  ) {
    steps.append(
      Step(
        stage: stage, elapsed: place.elapsed, host: place.host, summary: summary, detail: detail,
        isFailure: fails, actors: actors, hops: hops))
  }

  private static func hops(
    of event: RequestReplay.Event, at process: ProcessID, server: ProcessID?, leader: ProcessID?,
    in replay: RequestReplay
  ) -> [Hop] {
    switch event {
    case .sent:
      let receiver = replay.events.first { if case .received = $0.event { true } else { false } }
      return [Hop(from: process, to: receiver?.process)]
    case .forwarded(let leader): return [Hop(from: process, to: leader)]
    case .appended:
      return replay.world.processes.etcd.filter { $0 != process }.map { Hop(from: process, to: $0) }
    case .acknowledged: return [Hop(from: process, to: leader)]
    case .applied, .conflict, .storageFailed: return [Hop(from: process, to: server)]
    case .answered: return [Hop(from: server, to: process)]
    case .received, .accepted, .committed, .watched: return []
    }
  }

  /// Changing or deleting an object starts from its current state.
  private mutating func addRead() {
    guard [.update, .patch, .delete].contains(request.verb) else { return }
    add(
      .read, "reads the current \(request.kind.kind)",
      "The API server looks up the current state of \(request.name). "
        + "It will write only if the object has not changed in the meantime.")
  }

  private mutating func add(_ decision: AccessDecision) {
    let user: String = decision.user.name
    let summary: String =
      switch decision.verdict {
      case .granted(let grant, _): "\(grant.roleName) allows it"
      case .node: "the Node authorizer allows it"
      case .superuser: "\(user) may do anything"
      case .denied: "no rule allows it"
      }
    let sentence: String =
      "\(user) \(decision.isAllowed ? "may" : "may not") \(decision.access.text): \(decision.explanation)."
    add(.authorization, summary, sentence, fails: !decision.isAllowed)
  }

  private mutating func describe(
    _ event: RequestReplay.Event, isStored: Bool, _ host: (ProcessID) -> String
  ) {
    let member: String = "etcd on \(place.host)"
    switch event {
    case .sent:
      add(
        .kubectl, "sends \(method) \(path)",
        "\(request.clientName) sends \(method) \(path) to "
          + (request.options.origin?.isBalanced == false
            || !["", ControlPlaneEndpoint.url].contains(request.options.server)
            ? "one API server directly." : "the load balancer in front of the API servers."))
    case .received(let user?):
      let acting: String =
        (request.credentials?.impersonated).map { ", acting as \($0.name)" } ?? ""
      add(
        .authentication, "the user is \(user)\(acting)",
        "The API server on \(place.host) receives the request and identifies its sender as \(user)\(acting)."
      )
    case .received(nil):
      add(
        .authentication, "rejects the token", "The bearer token is invalid or has expired.",
        fails: true)
    case .forwarded(let leader):
      add(
        .forwarding, "forwards the write to \(host(leader))",
        "The API server sends a transaction to \(member). That member is a follower, "
          + "so it forwards it to the leader, \(host(leader)).")
    case .appended(let index, let term, let key):
      add(
        .leader, "appends entry \(index) in term \(term)",
        "The leader appends the write of \(key) to its Raft log and starts to replicate it.")
    case .acknowledged(let index):
      add(
        .followers, "acknowledges entry \(index)",
        "\(member) has saved entry \(index) to disk, and its acknowledgement reaches the leader.")
    case .committed(let index, let voters):
      add(
        .commit, "commits entry \(index) (quorum \(voters / 2 + 1) of \(voters))",
        "A majority of the members has entry \(index) on disk, so the leader marks it as committed."
      )
    case .applied where request.options.dryRun:
      add(.commit, "stores nothing (dry run)", "The transaction only checks that the name is free.")
    case .applied(let revision):
      add(
        .commit, "applies it as revision \(revision)",
        "\(member) applies the entry to its store and returns revision \(revision) to the API server."
      )
    case .conflict:
      add(
        .commit, "the transaction's condition fails",
        "The key already exists, or has changed since it was read, so etcd stores nothing.",
        fails: true)
    case .storageFailed(let message):
      add(.commit, message, "\(member) answers the API server: \(message).", fails: true)
    case .answered(let answer):
      guard let status: APIStatus = answer.refusal else {
        return add(
          .response, "\(request.clientName) reports success",
          isStored
            ? "The change is stored. The response does not wait for controllers to act on it."
            : "The request succeeded without a write to etcd.")
      }
      add(
        .response, status.code > 0 ? "\(status.code) \(status.message)" : status.message,
        status.message, fails: true)
    case .accepted, .watched: break
    }
  }

  /// A new object is posted to its collection.
  private var path: String {
    var target: APIRequest = request
    if request.verb == .create, request.subresource == nil { target.name = "" }
    return target.path
  }

  private var method: String {
    switch request.verb {
    case .create: "POST"
    case .update: "PUT"
    case .patch: "PATCH"
    case .delete, .deletecollection: "DELETE"
    case .get, .list, .watch: "GET"
    }
  }

  private mutating func addChanges(by admissions: [RequestAudit.Admission]) {
    for admission in admissions {
      var fields: [String] = []
      for change in FieldDiff.between(admission.before, admission.after) {
        let field: String = String(change.path.prefix { $0 != "[" })
        if !fields.contains(field) { fields.append(field) }
      }
      guard !fields.isEmpty else { continue }
      add(
        .admission, "\(admission.plugin) changes it",
        "The \(admission.plugin) admission plugin changes \(fields.joined(separator: ", ")).")
    }
  }

  /// Adds admission and validation, as far as the request got.
  private mutating func addChecks(_ audit: RequestAudit?, refusal: APIStatus?) {
    guard let admissions: [RequestAudit.Admission] = audit?.admissions else { return }
    if let last = admissions.last, let status: APIStatus = last.refusal {
      if last.isValidating { addChanges(by: admissions) }
      return add(.admission, "\(last.plugin) rejects it", status.message, fails: true)
    }
    guard refusal == nil || refusal?.reason == .invalid else { return }
    let before: Int = steps.count
    addChanges(by: admissions)
    let plugins: [String] = admissions.reduce(into: []) {
      if !$0.contains($1.plugin) { $0.append($1.plugin) }
    }
    if steps.count == before {
      add(
        .admission, "admits it unchanged",
        admissions.isEmpty
          ? "No admission plugin acts on this kind of request."
          : "It passes these admission plugins: \(plugins.joined(separator: ", "))."
      )
    }
    if let refusal {
      add(.validation, "the \(request.kind.kind) is invalid", refusal.message, fails: true)
    } else if method == "DELETE" || request.subresource == .eviction {
      add(
        .validation, "the deletion is allowed",
        "The object exists and the request's preconditions hold.")
    } else {
      add(
        .validation, "the \(request.kind.kind) is valid",
        "The API server checks the fields against the rules for this kind and finds no error.")
    }
  }
}
