import APIServer
import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// The API server's checks of a write, in its order: who asks, whether they may, mutating admission,
/// validation, and validating admission. One that fails is the last.
struct CheckHops {
  private typealias Hop = SlowMotion.Hop

  private var details: [Hop] = []
  private var checks: [SlowMotion.Check] = []
  private let replay: RequestReplay
  private let sender: WriteSender
  private let server: ProcessID
  private let isFromPod: Bool
  @Shared private var world: World

  private var request: APIRequest { replay.request }
  private var hasFailed: Bool { details.last?.isFailure == true }
  private var kind: String { request.subresource == .binding ? "Binding" : request.kind.kind }
  private var isDeletion: Bool { request.verb == .delete || request.subresource == .eviction }
  private var admissions: [RequestAudit.Admission] { replay.audit?.admissions ?? [] }

  /// - Parameter arrival: the moment at which the API server has received the write.
  init(
    _ replay: RequestReplay, from sender: WriteSender, isFromPod: Bool,
    at arrival: RequestReplay.Moment
  ) {
    self.replay = replay
    self.sender = sender
    self.isFromPod = isFromPod
    server = arrival.process
    _world = Shared(wrappedValue: arrival.world)
    addAuthentication()
    if !hasFailed { addAuthorization() }
    guard !hasFailed, request.isMutating, replay.hasGoneToEtcd || replay.answer != nil else {
      return
    }
    let refusal = replay.hasGoneToEtcd ? nil : replay.answer?.refusal
    let isRefusedByPlugin = admissions.last?.refusal != nil
    addRead(refusal: isRefusedByPlugin ? nil : refusal)
    if !hasFailed { addMutatingAdmission() }
    if !hasFailed { addValidation(refusal: isRefusedByPlugin ? nil : refusal) }
    if !hasFailed { addValidatingAdmission() }
  }

  /// All of them as one hop.
  var hop: SlowMotion.Hop {
    let summary = hasFailed ? details[details.count - 1].summary : "passes every check"
    var hop = Hop(.checks, summary, hasFailed ? refusalForms : passForms, by: server, in: world)
    hop.checks = checks
    return hop.failing(hasFailed).standing(for: details)
  }

  private mutating func add(
    _ stage: SlowMotion.Stage, _ summary: String, _ sentences: String..., check: String? = nil,
    fails: Bool = false
  ) {
    if let check {
      checks.removeAll { $0.name == check }
      checks.append(SlowMotion.Check(name: check, isPassed: !fails))
    }
    var hop = Hop(stage, summary, sentences, by: server, in: world)
    hop.checks = checks
    details.append(hop.failing(fails))
  }

  // MARK: The sentences for all checks

  /// From the longest form to the shortest.
  private var whoForms: [String] {
    let user = sender.user ?? ""
    guard !isFromPod else { return ["the token names \(user)"] }
    return (sender.account.map { ["the service account \($0)", $0] } ?? []) + [user]
  }

  private var passForms: [String] {
    let isChecked = checks.contains { $0.name == "valid" }
    let may = sender.decision.map { "They may \($0.access.text)" } ?? "They are taken to be allowed"
    let validity = isDeletion || !isChecked ? "." : ", and the \(kind) is valid."
    let quota = checks.contains { $0.name == "quota" } ? " It fits the quota." : ""
    let verdicts = [may] + (sender.decision == nil ? [] : ["They may do it"])
    let named = whoForms.flatMap { who in
      verdicts.map { "The API server checks who asks: \(who). \($0)\(validity)\(quota)" }
    }
    return (sender.decision?.isAllowed == false ? [] : named)
      + ["The API server checks who asks, whether they may, and whether it makes sense."]
  }

  private var refusalForms: [String] {
    let last = details[details.count - 1]
    switch last.stage {
    case .authentication: return last.sentences
    case .authorization:
      let verdict = "They may not \(sender.decision?.access.text ?? "do that")."
      return whoForms.map { "The API server checks who asks: \($0). \(verdict)" } + last.sentences
    default:
      let opening = "The API server knows who asks, and that they may."
      return last.sentences.map { "\(opening) But \(last.summary): \($0)" }.prefix(1)
        + ["\(opening) But \(last.summary)."]
    }
  }

  // MARK: Who, and whether they may

  private mutating func addAuthentication() {
    guard let user = sender.user else {
      return add(
        .authentication, "rejects the token",
        "The API server does not know who asks: the token is invalid or has expired.",
        check: "who", fails: true)
    }
    let name = user + (request.credentials?.impersonated.map { ", acting as \($0.name)" } ?? "")
    let proof = isFromPod || sender.account != nil ? "the token names" : "it is"
    add(
      .authentication, "the user is \(name)",
      "The API server on \(world.hostName(of: server)) checks who asks: \(proof) \(name).",
      check: "who")
  }

  private mutating func addAuthorization() {
    guard let decision = sender.decision else {
      return add(
        .authorization, "assumed to be allowed",
        "Orrery assumes that it may. In a real cluster, this add-on brings a role of its own.",
        check: "may")
    }
    let user = decision.user.name
    guard decision.isAllowed || sender.isEnforced else {
      return add(
        .authorization, "is let through without a role",
        "No role lets \(user) \(decision.access.text). Orrery does not enforce that for it.")
    }
    let summary =
      switch decision.verdict {
      case .granted(let grant, _): "\(grant.roleName) allows it"
      case .node: "the Node authorizer allows it"
      case .superuser: "\(user) may do anything"
      case .denied: "no rule allows it"
      }
    let verdict = "\(user) \(decision.isAllowed ? "may" : "may not") \(decision.access.text)"
    add(
      .authorization, summary, "\(verdict): \(decision.explanation).",
      "\(summary.startingASentence): \(decision.access.text).",
      "It checks whether \(user) may do that: \(decision.isAllowed ? "yes" : "no").", check: "may",
      fails: !decision.isAllowed)
  }

  // MARK: Whether it makes sense

  private mutating func addRead(refusal: APIStatus?) {
    switch refusal?.reason {
    case .notFound:
      add(.read, "it finds no such object", refusal?.message ?? "", check: "found", fails: true)
    case .conflict:
      add(.read, "the object has changed", refusal?.message ?? "", check: "current", fails: true)
    case _ where [.update, .patch, .delete].contains(request.verb):
      add(
        .read, "reads the current \(request.kind.kind)",
        "It looks up \(request.name), and will write only if that has not changed in the meantime.")
    default: break
    }
  }

  private mutating func addMutatingAdmission() {
    let mutating = admissions.filter { !$0.isValidating }
    let before = details.count
    for admission in mutating {
      if let status = admission.refusal { return addRefusal(status, by: admission) }
      let fields = FieldDiff.between(admission.before, admission.after).map {
        String($0.path.prefix { $0 != "[" })
      }.unique
      guard !fields.isEmpty else { continue }
      add(
        .admission, "\(admission.plugin) changes it",
        "The \(admission.plugin) admission plugin changes \(fields.joined(separator: ", ")).")
    }
    guard details.count == before else { return }
    add(.admission, "admits it unchanged", "No admission plugin changes it.")
  }

  private mutating func addValidation(refusal: APIStatus?) {
    switch refusal {
    case let status? where status.reason == .tooManyRequests && isDeletion:
      add(.validation, "a budget forbids it", status.message, check: "budget", fails: true)
    case let status? where status.reason == .invalid:
      add(
        .validation, "the \(kind) is invalid", status.message,
        "It checks whether the request makes sense: it does not.", check: "valid", fails: true)
    case let status?:
      add(.validation, "it refuses the request", status.message, check: "valid", fails: true)
    case nil where isDeletion:
      add(
        .validation, "the deletion is allowed", "The object exists, and it may be deleted.",
        check: "found")
    case nil:
      add(
        .validation, "the \(kind) is valid",
        "It checks whether the fields make sense for a \(kind), and finds no error.", check: "valid"
      )
    }
  }

  private mutating func addValidatingAdmission() {
    let validating = admissions.filter(\.isValidating)
    let passed = validating.filter { $0.refusal == nil }
    if let last = validating.last, let status = last.refusal {
      return addRefusal(status, by: last)
    }
    guard let last = passed.last else { return }
    let plugins = passed.map(\.plugin).unique.joined(separator: ", ")
    add(
      .admission, "passes \(plugins)", "Then it passes these admission plugins: \(plugins).",
      check: last.checkName)
  }

  private mutating func addRefusal(_ status: APIStatus, by admission: RequestAudit.Admission) {
    add(
      .admission, "\(admission.plugin) rejects it", status.message, check: admission.checkName,
      fails: true)
  }
}

extension RequestAudit.Admission {
  fileprivate var checkName: String { plugin == "ResourceQuota" ? "quota" : "policy" }
}

extension RequestReplay {
  /// Whether it has passed every check, and gone to etcd.
  fileprivate var hasGoneToEtcd: Bool {
    moments.contains { if case .accepted = $0.event { true } else { false } }
  }
}

extension String {
  fileprivate var startingASentence: String { hasPrefix("the ") ? "T" + dropFirst() : self }
}
