import Basics
import KubeAPI

/// What an API server did with one request. It is only kept while that request is replayed.
package struct RequestAudit: Sendable {
  package struct Admission: Sendable {
    package let plugin: String
    package let before: APIObject
    package let after: APIObject
    package var refusal: APIStatus?
  }

  let client: APIServer.Client
  /// Nil if authentication failed.
  package let user: String?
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
}

extension APIServer {
  /// Starts auditing a request that is about to arrive.
  package mutating func beginAudit(
    of request: APIRequest, _ connection: ConnectionID, _ id: RequestID, at time: HostTime
  ) {
    var (server, request): (APIServer, APIRequest) = (self, request)
    let isKnown: Bool = server.authenticate(&request, time) == nil
    audit = RequestAudit(
      client: Client(connection: connection, request: id), user: isKnown ? request.user : nil)
  }

  /// Whether the audited request has passed all checks and waits for etcd.
  package var isAuditedRequestCommitting: Bool {
    audit.flatMap { callOfClient[$0.client] }.flatMap { calls[$0] }?.stage == .committing
  }

  func isAudited(_ call: Call) -> Bool { audit.flatMap { callOfClient[$0.client] } == call.id }
}
