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

  let client: APIServer.Client
  /// Nil if authentication failed.
  package let user: String?
  package internal(set) var authorization: AccessDecision?
  /// The plugins that ran in the latest attempt, in order.
  package internal(set) var admissions: [Admission] = []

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

  /// Whether the audited request has passed all checks and waits for etcd.
  package var isAuditedRequestCommitting: Bool {
    audit.flatMap { callOfClient[$0.client] }.flatMap { calls[$0] }?.stage == .committing
  }

  func isAudited(_ call: Call) -> Bool { audit.flatMap { callOfClient[$0.client] } == call.id }
}
