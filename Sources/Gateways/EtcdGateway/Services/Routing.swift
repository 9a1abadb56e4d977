import GRPCCore
import GRPCProtobuf
import SwiftProtobuf

/// The names of etcd's services on the wire.
enum ServiceName {
  static let kv: String = "etcdserverpb.KV"
  static let watch: String = "etcdserverpb.Watch"
  static let lease: String = "etcdserverpb.Lease"
  static let cluster: String = "etcdserverpb.Cluster"
  static let maintenance: String = "etcdserverpb.Maintenance"
  static let auth: String = "etcdserverpb.Auth"
  static let health: String = "grpc.health.v1.Health"
}

enum MessageLimit {
  /// etcd's `--max-request-bytes` of 1.5 MiB plus its allowance of 512 KiB for gRPC.
  static let bytes: Int = 2 << 20
}

/// Rejects oversized and malformed requests with the status that etcd's clients expect.
private struct RequestDeserializer<Request: SwiftProtobuf.Message>: MessageDeserializer {
  func deserialize<Bytes: GRPCContiguousBytes>(_ bytes: Bytes) throws -> Request {
    guard bytes.count <= MessageLimit.bytes else {
      throw RPCError(
        code: .resourceExhausted,
        message:
          "grpc: received message larger than max (\(bytes.count) vs. \(MessageLimit.bytes))")
    }
    do { return try ProtobufDeserializer<Request>().deserialize(bytes) } catch {
      throw RPCError(
        code: .internalError,
        message: "grpc: error unmarshalling request: proto: cannot parse invalid wire-format data"
      )
    }
  }
}

extension RPCRouter {
  mutating func unary<Request: SwiftProtobuf.Message, Response: SwiftProtobuf.Message>(
    _ service: String, _ method: String,
    _ handle: @escaping @Sendable (Request, Metadata) async throws -> Response
  ) {
    registerHandler(
      forMethod: MethodDescriptor(fullyQualifiedService: service, method: method, type: .unary),
      deserializer: RequestDeserializer<Request>(), serializer: ProtobufSerializer<Response>()
    ) { stream, _ in
      let request: ServerRequest<Request> = try await ServerRequest(stream: stream)
      let response: Response = try await handle(request.message, request.metadata)
      return StreamingServerResponse(single: ServerResponse(message: response))
    }
  }

  mutating func streaming<Request: SwiftProtobuf.Message, Response: SwiftProtobuf.Message>(
    _ service: String, _ method: String,
    _ handle:
      @escaping @Sendable (StreamingServerRequest<Request>, RPCWriter<Response>) async throws ->
      Void
  ) {
    registerHandler(
      forMethod: MethodDescriptor(fullyQualifiedService: service, method: method),
      deserializer: RequestDeserializer<Request>(), serializer: ProtobufSerializer<Response>()
    ) { request, _ in
      StreamingServerResponse { writer in
        try await handle(request, writer)
        return [:]
      }
    }
  }
}
