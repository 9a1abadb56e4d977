import Basics
import KubeAPI

/// What an API server did with one request. It is only kept while that request is replayed.
package struct RequestAudit: Sendable {
  package struct Admission: Sendable {
    package let plugin: String
    package let before: APIObject
    package let after: APIObject
    package var refusal: APIStatus?
    /// The plugin runs after validation.
    package var isValidating: Bool = false
  }

  package struct Change: Sendable {
    /// Nil for a new object.
    package let before: APIObject?
    /// Nil if the object is removed.
    package let after: APIObject?
  }

  let client: APIServer.Client
  /// Nil if authentication failed.
  package let user: String?
  package internal(set) var authorization: AccessDecision?
  /// The plugins that ran in the latest attempt, in order.
  package internal(set) var admissions: [Admission] = []
  /// What the latest attempt would store; nil if none has got past validation.
  package internal(set) var change: Change?

  mutating func add(
    _ plugin: any AdmissionPlugin, _ original: APIObject, _ result: APIObject, _ outcome: Outcome?
  ) {
    let type: String = "\(type(of: plugin))"
    var admission: Admission = Admission(
      plugin: type.hasSuffix("Admission") ? String(type.dropLast("Admission".count)) : type,
      before: admissions.last?.after ?? original, after: result)
    if case .refuse(let status)? = outcome { admission.refusal = status }
    admissions.append(admission)
  }

  mutating func add(check plugin: String, of object: APIObject, _ outcome: Outcome?) {
    var admission: Admission = Admission(
      plugin: plugin, before: object, after: object, isValidating: true)
    if case .refuse(let status)? = outcome { admission.refusal = status }
    admissions.append(admission)
  }

  mutating func add(_ proposal: Proposal, to current: APIObject?) {
    change = Change(before: current, after: proposal.action == .remove ? nil : proposal.object)
  }

  mutating func add(failedWebhook status: APIStatus, of object: APIObject, isMutating: Bool) {
    admissions.append(
      Admission(
        plugin: isMutating ? "MutatingAdmissionWebhook" : "ValidatingAdmissionWebhook",
        before: object, after: object, refusal: status, isValidating: !isMutating))
  }
}

extension APIServer {
  /// Starts auditing a request that is about to arrive.
  package mutating func beginAudit(
    of request: APIRequest, _ connection: ConnectionID, _ id: RequestID, at time: HostTime
  ) {
    let sender: UserInfo? = identify(request.user, request.credentials, at: time.wall)
    audit = RequestAudit(
      client: Client(connection: connection, request: id), user: sender?.name,
      authorization: sender.map {
        decide($0, as: request.credentials?.impersonated, AccessAttributes(request))
      })
  }

  /// The decision that this server would make if it checked a trusted component's request.
  package func auditedDecision(on access: AccessAttributes, by user: UserInfo) -> AccessDecision {
    decide(user.withImpliedGroups, access)
  }

  /// Whether the audited request has passed all checks and waits for etcd.
  package var isAuditedRequestCommitting: Bool {
    audit.flatMap { callOfClient[$0.client] }.flatMap { calls[$0] }?.stage == .committing
  }

  func isAudited(_ call: Call) -> Bool { audit.flatMap { callOfClient[$0.client] } == call.id }
}
