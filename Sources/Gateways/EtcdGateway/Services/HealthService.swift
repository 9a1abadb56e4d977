import GRPCCore
import SwiftProtobuf

/// `grpc.health.v1.Health`. As in etcd, a running member is serving with or without a quorum, and
/// only the empty service name is known.
struct HealthService: RegistrableRPCService {
  // The health messages have one field each, and the same encoding as these wrappers.
  typealias Request = Google_Protobuf_StringValue
  typealias Response = Google_Protobuf_Int32Value

  private static let serving: Response = Response(1)
  private static let serviceUnknown: Response = Response(3)

  func registerMethods<Transport>(with router: inout RPCRouter<Transport>) {
    router.unary(ServiceName.health, "Check", check)
    router.streaming(ServiceName.health, "Watch", watch)
  }

  @Sendable private func check(_ request: Request, _: Metadata) async throws -> Response {
    guard request.value.isEmpty else {
      throw RPCError(code: .notFound, message: "unknown service")
    }
    return Self.serving
  }

  /// The status never changes: a member that stops drops the connection.
  @Sendable private func watch(
    _ stream: StreamingServerRequest<Request>, _ writer: RPCWriter<Response>
  ) async throws {
    let request: Request = try await ServerRequest(stream: stream).message
    try await writer.write(request.value.isEmpty ? Self.serving : Self.serviceUnknown)
    let (end, continuation): (AsyncStream<Void>, AsyncStream<Void>.Continuation) =
      AsyncStream.makeStream()
    await withRPCCancellationHandler {
      for await _ in end {}
    } onCancelRPC: {
      continuation.finish()
    }
    throw RPCError(code: .deadlineExceeded, message: "context deadline exceeded")
  }
}
