import KubeAPI
import KubeREST
import NIOCore

/// `pods/portforward` over SPDY/3.1. The client opens an error stream and a data stream for each
/// connection that it accepts, and each connection carries one HTTP request. It runs on the
/// socket's event loop.
final class PortForwarding {
  private enum ControlFrame: UInt16 {
    case synStream = 1
    case synReply, reset, settings
    case ping = 6
    case windowUpdate = 9
  }

  private struct Forward {
    let port: String
    var errorStream: UInt32?
    var dataStream: UInt32?
    var head: [UInt8] = []
    var request: RelayedRequest?
    /// The bytes of the body that are still to come. They are discarded.
    var remaining: Int = 0
    var isRelayed: Bool = false
  }

  private let socket: UpgradedSocket
  private let relay: @Sendable (RelayedRequest) async throws -> APIResponse
  private let headers: SPDYHeaders = SPDYHeaders()
  private var unread: ByteBuffer = ByteBuffer()
  /// By the client's request ID.
  private var forwards: [String: Forward] = [:]

  private static let connectionLimit: Int = 512
  private static let headLimit: Int = 16 << 10
  private static let frameLimit: Int = 1 << 20
  private static let version: UInt32 = 0x8003
  private static let finalFlag: UInt32 = 1 << 24
  private static let refusedStream: UInt32 = 3

  init(
    _ socket: UpgradedSocket,
    relay: @escaping @Sendable (RelayedRequest) async throws -> APIResponse
  ) {
    self.socket = socket
    self.relay = relay
  }

  // MARK: Frames

  func receive(_ bytes: [UInt8]) {
    unread.writeBytes(bytes)
    defer { unread.discardReadBytes() }
    while let (first, second) = unread.peekMultipleIntegers(as: (UInt32, UInt32).self) {
      let length = Int(second & 0xFF_FFFF)
      guard length <= Self.frameLimit else { return socket.close() }
      guard var payload = unread.readSlice(length: 8 + length) else { return }
      payload.moveReaderIndex(forwardBy: 8)
      guard first >> 16 == Self.version else {
        read(payload, from: first, isFinal: second & Self.finalFlag != 0)
        continue
      }
      switch ControlFrame(rawValue: UInt16(truncatingIfNeeded: first)) {
      case .synStream:
        guard let stream = payload.readInteger(as: UInt32.self),
          payload.readSlice(length: 6) != nil,
          let fields = headers.read(Array(buffer: payload))
        else { return socket.close() }
        open(stream & 0x7FFF_FFFF, fields)
      case .reset:
        let stream = payload.readInteger(as: UInt32.self) ?? 0
        if let (id, forward) = forward(of: stream), !forward.isRelayed { finish(id) }
      case .ping: send(.ping, payload)
      case .settings, .windowUpdate: break
      case .synReply, nil: return socket.close()
      }
    }
  }

  private func send(_ type: ControlFrame, _ payload: ByteBuffer) {
    send(Self.version << 16 | UInt32(type.rawValue), flags: 0, payload.readableBytesView)
  }

  private func send(_ first: UInt32, flags: UInt32, _ payload: some Collection<UInt8>) {
    var frame = ByteBuffer()
    frame.writeMultipleIntegers(first, flags | UInt32(payload.count))
    frame.writeBytes(payload)
    socket.send(Array(buffer: frame))
  }

  // MARK: Streams

  private func forward(of stream: UInt32) -> (key: String, value: Forward)? {
    forwards.first { $1.dataStream == stream || $1.errorStream == stream }
  }

  private func open(_ stream: UInt32, _ fields: [String: String]) {
    var reply = ByteBuffer(integer: stream)
    guard let id = fields["requestid"], let port = fields["port"].flatMap({ UInt16($0) }),
      forwards[id] != nil || forwards.count < Self.connectionLimit
    else {
      reply.writeInteger(Self.refusedStream)
      return send(.reset, reply)
    }
    let path = fields["streamtype"] == "error" ? \Forward.errorStream : \Forward.dataStream
    forwards[id, default: Forward(port: String(port))][keyPath: path] = stream
    reply.writeBytes(headers.emptyBlock())
    send(.synReply, reply)
  }

  private func read(_ data: ByteBuffer, from stream: UInt32, isFinal: Bool) {
    guard case (let id, var forward)? = forward(of: stream), stream == forward.dataStream,
      !forward.isRelayed
    else { return }
    if forward.request == nil {
      forward.head += data.readableBytesView
      let head = HTTPHead(Array(forward.head.prefix(Self.headLimit)))
      forward.request = head?.request(to: forward.port)
      if let head, let headers = forward.request?.headers {
        // A client that expects a 100 holds back its body.
        let length = headers["expect"] == nil ? UInt32(headers["content-length"] ?? "") : nil
        forward.remaining = head.length + Int(length ?? 0) - forward.head.count
      } else if head != nil || forward.head.count > Self.headLimit
        || !forward.head.prefix(3).allSatisfy((UInt8(ascii: "A")...UInt8(ascii: "Z")).contains)
      {
        return finish(id, error: "Orrery simulates only HTTP/1 requests, with 16 KiB of headers")
      }
    } else {
      forward.remaining -= data.readableBytes
    }
    forward.isRelayed = forward.request != nil && forward.remaining <= 0
    forwards[id] = forward
    guard forward.isRelayed, let request = forward.request else {
      if isFinal { finish(id) }
      return
    }
    socket.channel.eventLoop.makeFutureWithTask { [relay] in try await relay(request) }
      .assumeIsolated().whenComplete { [self] result in
        guard let answer = try? result.get() else { return socket.close() }
        if case .output(let output) = answer { return finish(id, response: output.stdout) }
        finish(id, error: answer.refusal?.message ?? "the pod sent no response")
      }
  }

  private func finish(_ id: String, response: String = "", error: String? = nil) {
    guard let forward = forwards.removeValue(forKey: id) else { return }
    let prefix = "error forwarding port \(forward.port) to pod: "
    let problem = error.map { $0.hasPrefix("error forwarding") ? $0 : prefix + $0 }
    for case (let stream?, let text) in [
      (forward.errorStream, problem ?? ""), (forward.dataStream, response),
    ] {
      let bytes = Array(text.utf8)
      for start in stride(from: 0, to: bytes.count, by: Self.frameLimit) {
        send(stream, flags: 0, bytes[start...].prefix(Self.frameLimit))
      }
      send(stream, flags: Self.finalFlag, [])
    }
  }
}
