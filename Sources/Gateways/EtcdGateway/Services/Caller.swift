import Etcd
import GRPCCore
import MVCC

/// Sends a service's requests to one member, through the main loop.
struct Caller: Sendable {
  let member: String
  let mailbox: Mailbox
  /// The gateway's URLs by member name.
  let memberURLs: @Sendable () -> [String: String]

  func ask(_ request: EtcdRequest, _ metadata: Metadata) async throws -> Answer {
    typealias Answers = AsyncThrowingStream<Answer, any Error>
    let (answers, continuation): (Answers, Answers.Continuation) = Answers.makeStream()
    let call: UnaryCall = UnaryCall(
      member: member, request, requiresLeader: metadata.requiresLeader
    ) {
      continuation.yield(with: $0.mapError { $0 as any Error })
    }
    guard mailbox.post(.call(call)) else { throw EtcdError.tooManyRequests }
    return try await withRPCCancellationHandler {
      for try await answer in answers { return answer }
      throw EtcdError.callExpired
    } onCancelRPC: {
      call.resolve(.failure(.callExpired))
    }
  }

  /// Throws if the client requires a leader and the member has none.
  func checkLeader(_ metadata: Metadata) async throws {
    if metadata.requiresLeader { _ = try await ask(.status, metadata) }
  }

  func unexpected(_ answer: Answer) -> RPCError {
    RPCError(code: .internalError, message: "unexpected response: \(answer.response)")
  }
}

extension EtcdError {
  /// The status of a cancelled call. A client sees it only if its deadline caused the cancellation.
  static let callExpired: EtcdError = EtcdError(.deadlineExceeded, "context deadline exceeded")
}

extension EtcdError: RPCErrorConvertible {
  public var rpcErrorCode: RPCError.Code {
    Status.Code(rawValue: code.rawValue).flatMap { RPCError.Code($0) } ?? .unknown
  }
  public var rpcErrorMessage: String { message }
}

extension Metadata {
  /// Set by `clientv3.WithRequireLeader`.
  var requiresLeader: Bool { self[stringValues: "hasleader"].contains("true") }
}
