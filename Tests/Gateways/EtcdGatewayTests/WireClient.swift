import Foundation
import GRPCCore
import NIOCore
import NIOHPACK
import NIOHTTP2
import NIOPosix
import NIOSSL
import SwiftProtobuf
import TestSupport

@testable import EtcdGateway
@testable import GatewayCore

/// A minimal etcd gRPC client on NIO's HTTP/2, used for both real etcd and the gateway. Unlike
/// grpc-swift's client it never reconnects, so tests can see a dropped connection.
struct WireClient: Sendable {
  private typealias Payload = HTTP2Frame.FramePayload
  private let streams: NIOHTTP2Handler.AsyncStreamMultiplexer<Void>
  let channel: any Channel
  var headers: [(String, String)] = []

  /// Runs `body` with a client connected to a port of loopback.
  static func with<Result: Sendable>(
    port: Int, tls: TLSConfiguration? = nil, _ body: (WireClient) async throws -> Result
  ) async throws -> Result {
    let context = try tls.map { try NIOSSLContext(configuration: $0) }
    let (channel, streams) = try await ClientBootstrap(
      group: MultiThreadedEventLoopGroup.singletonMultiThreadedEventLoopGroup
    ).connect(host: "127.0.0.1", port: port) { channel in
      channel.eventLoop.makeCompletedFuture {
        let pipeline = channel.pipeline.syncOperations
        if let context {
          try pipeline.addHandler(NIOSSLClientHandler(context: context, serverHostname: nil))
        }
        // grpc-go does not limit the resets that it receives.
        var configuration = NIOHTTP2Handler.Configuration()
        configuration.stream.streamResetFrameRateLimit.maximumCount = 10_000
        let streams = try pipeline.configureAsyncHTTP2Pipeline(
          mode: .client, configuration: configuration
        ) { stream in
          stream.eventLoop.makeSucceededVoidFuture()
        }
        return (channel, streams)
      }
    }
    do {
      let result = try await body(WireClient(streams: streams, channel: channel))
      try? await channel.close()
      return result
    } catch {
      try? await channel.close()
      throw error
    }
  }

  func call<Request: Message, Response: Message>(
    _ service: String, _ method: String, _ request: Request, _: Response.Type,
    timeout: Duration = .seconds(20)
  ) async throws -> Response {
    try await withThrowingTaskGroup(of: Response.self) { group in
      group.addTask {
        let answers = Locked<[Response]>([])
        try await open(service, method) { send in
          try await send(request, true)
        } onMessage: { (answer: Response) in
          answers.change { $0.append(answer) }
          return true
        }
        guard let answer = answers.value.first else {
          throw RPCError(code: .internalError, message: "no message")
        }
        return answer
      }
      group.addTask {
        try await Task.sleep(for: timeout)
        throw RPCError(code: .deadlineExceeded, message: "no answer within \(timeout)")
      }
      defer { group.cancelAll() }
      guard let first = try await group.next() else { throw CancellationError() }
      return first
    }
  }

  /// Sends `requests` on one stream and passes each response to `onMessage` until that signals it
  /// is done.
  func stream<Request: Message, Response: Message>(
    _ service: String, _ method: String, _ requests: AsyncStream<Request>, _: Response.Type,
    onMessage: @escaping @Sendable (Response) async throws -> Bool
  ) async throws {
    try await open(service, method) { send in
      for await request in requests { try await send(request, false) }
    } onMessage: {
      try await onMessage($0)
    }
  }

  /// Makes one call on its own stream and sends `requests`. Throws if the final status is not OK.
  func open<Request: Message, Response: Message>(
    _ service: String, _ method: String,
    requests:
      @escaping @Sendable ((Request, _ isLast: Bool) async throws -> Void) async throws ->
      Void,
    onMessage: @escaping @Sendable (Response) async throws -> Bool
  ) async throws {
    let stream = try await streams.openStream { channel in
      channel.eventLoop.makeCompletedFuture {
        try NIOAsyncChannel<Payload, Payload>(wrappingChannelSynchronously: channel)
      }
    }
    try await stream.executeThenClose { inbound, outbound in
      let head = HPACKHeaders(
        [
          (":method", "POST"), (":scheme", "http"), (":path", "/\(service)/\(method)"),
          (":authority", "127.0.0.1"), ("content-type", "application/grpc"), ("te", "trailers"),
        ] + headers)
      try await outbound.write(.headers(.init(headers: head)))
      try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask {
          try await requests { request, isLast in
            let bytes: [UInt8] = try request.serializedBytes()
            var buffer = ByteBuffer()
            buffer.writeInteger(0 as UInt8)
            buffer.writeInteger(UInt32(bytes.count))
            buffer.writeBytes(bytes)
            try await outbound.write(
              .data(.init(data: .byteBuffer(buffer), endStream: isLast)))
          }
        }
        defer { group.cancelAll() }
        var unread = ByteBuffer()
        for try await payload in inbound {
          switch payload {
          case .data(let data):
            if case .byteBuffer(var part) = data.data { unread.writeBuffer(&part) }
            while let message = try Self.nextMessage(&unread, as: Response.self) {
              guard try await onMessage(message) else { return }
            }
          case .headers(let headers) where headers.endStream:
            if let refusal = Self.refusal(in: headers.headers) { throw refusal }
            return
          default: break
          }
        }
      }
    }
  }

  private static func nextMessage<Response: Message>(
    _ unread: inout ByteBuffer, as _: Response.Type
  ) throws -> Response? {
    let start = unread.readerIndex
    guard unread.readInteger(as: UInt8.self) != nil,
      let length = unread.readInteger(as: UInt32.self),
      let bytes = unread.readBytes(length: Int(length))
    else {
      unread.moveReaderIndex(to: start)
      return nil
    }
    return try Response(serializedBytes: bytes)
  }

  private static func refusal(in trailers: HPACKHeaders) -> RPCError? {
    let status = trailers.first(name: "grpc-status").flatMap { Int($0) }
    guard status != 0 else { return nil }
    let code = status.flatMap { Status.Code(rawValue: $0) }.flatMap { RPCError.Code($0) }
    let message = trailers.first(name: "grpc-message") ?? ""
    return RPCError(
      code: code ?? .unknown, message: message.removingPercentEncoding ?? message)
  }
}
