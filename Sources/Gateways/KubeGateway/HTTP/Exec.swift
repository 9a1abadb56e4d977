import Basics
import HTTPTypes
import HummingbirdCore
import KubeAPI
import KubeREST
import NIOCore
import NIOHTTP1
import NIOSSL
import NIOWebSocket

/// `pods/exec` over a WebSocket. The command gets all its input first, and its output comes at its end.
extension RequestHandler {
  private static let protocols: [String] = ["v5.channel.k8s.io", "v4.channel.k8s.io"]

  func exec(
    _ call: RESTCall, for caller: Caller, _ request: Request, _ writer: consuming ResponseWriter
  ) async throws {
    // Check this first, because after a refusal kubectl retries with SPDY and prints only the
    // second error.
    if let refusal: APIStatus = try await precheck(call.request, for: caller) {
      return try await send(RESTResponse(refusal), to: request, writer)
    }
    guard let upgrade: HTTPResponse = await upgradeResponse(to: request) else {
      let refusal: APIStatus = .badRequest(
        "Upgrade request required: Orrery serves exec over WebSocket, not SPDY")
      return try await send(RESTResponse(refusal), to: request, writer)
    }
    let channel: any Channel = connection.channel
    let input: EventLoopFuture<String?> = try await channel.eventLoop.submit {
      try ExecSocket.install(on: channel)
    }.get()
    try await writer.writeInformationalHead(upgrade)
    var answer: APIResponse = .status(.bodyTooLarge)
    if let text: String = call.sendsInput ? try await input.get() : "",
      case .exec(var options)? = call.request.body
    {
      options.stdin = text
      (answer, _) = try await perform(.exec(in: call.request.key, options), for: caller)
    }
    let messages: [[UInt8]] = call.execFrames(answer)
    try await channel.eventLoop.submit { [limit = server.limits.stall] in
      try ExecSocket.finish(channel, with: messages, within: limit)
    }.get()
    try await channel.closeFuture.get()
  }

  /// Why the caller may not run the command, found without running it.
  private func precheck(_ request: APIRequest, for caller: Caller) async throws -> APIStatus? {
    guard case .exec(var options)? = request.body else { return nil }
    if !options.command.isEmpty { options.command = ["true"] }
    let probe: APIRequest = .exec(in: request.key, options)
    for await case .access(let refusal, _) in ask(.precheck(probe), for: caller).replies {
      return refusal
    }
    throw Disconnected()
  }

  /// Nil unless the request is a WebSocket handshake for a known protocol.
  private func upgradeResponse(to request: Request) async -> HTTPResponse? {
    let headers: HTTPHeaders = HTTPHeaders(request.headers.map { ($0.name.rawName, $0.value) })
    let offered: [Substring] = headers[canonicalForm: "sec-websocket-protocol"]
    guard request.headers[.upgrade]?.lowercased() == "websocket",
      let chosen: String = Self.protocols.first(where: { offered.contains($0[...]) })
    else { return nil }
    let upgrader: NIOWebSocketServerUpgrader = NIOWebSocketServerUpgrader(
      shouldUpgrade: { channel, _ in
        channel.eventLoop.makeSucceededFuture(["Sec-WebSocket-Protocol": chosen])
      },
      upgradePipelineHandler: { channel, _ in channel.eventLoop.makeSucceededVoidFuture() })
    let accepted: HTTPHeaders? = try? await upgrader.buildUpgradeResponse(
      channel: connection.channel,
      upgradeRequest: HTTPRequestHead(
        version: .http1_1, method: .GET, uri: "/", headers: headers),
      initialResponseHeaders: [:]
    ).get()
    return accepted.map { HTTPResponse(101, $0.map { RESTHeader($0.name, $0.value) }) }
  }
}

/// Takes over a connection below its HTTP handlers, and collects standard input.
private final class ExecSocket: ChannelInboundHandler {
  typealias InboundIn = WebSocketFrame
  typealias OutboundOut = WebSocketFrame

  /// The collected standard input; nil if it is too large.
  private let input: EventLoopPromise<String?>
  private var bytes: [UInt8] = []

  /// A terminal never closes its input, so a pause ends it too.
  private static let inputPause: TimeAmount = .seconds(2)
  private static let inputChannel: UInt8 = 0
  private static let closeSignal: UInt8 = 255

  private init(on loop: any EventLoop) { input = loop.makePromise() }

  static func install(on channel: any Channel) throws -> EventLoopFuture<String?> {
    let pipeline: ChannelPipeline.SynchronousOperations = channel.pipeline.syncOperations
    let tls: NIOSSLServerHandler = try pipeline.handler(type: NIOSSLServerHandler.self)
    let socket: ExecSocket = ExecSocket(on: channel.eventLoop)
    let limit: Int = RESTRequest.bodyLimit
    let handlers: [any ChannelHandler] = [
      IdleStateHandler(readTimeout: inputPause),
      ByteToMessageHandler(WebSocketFrameDecoder(maxFrameSize: limit)),
      NIOWebSocketFrameAggregator(
        minNonFinalFragmentSize: 1, maxAccumulatedFrameCount: 1_024,
        maxAccumulatedFrameSize: limit),
      socket,
    ]
    for handler in handlers.reversed() { try pipeline.addHandler(handler, position: .after(tls)) }
    return socket.input.futureResult
  }

  /// Sends the messages and starts the closing handshake.
  static func finish(_ channel: any Channel, with messages: [[UInt8]], within limit: TimeAmount)
    throws
  {
    let pipeline: ChannelPipeline.SynchronousOperations = channel.pipeline.syncOperations
    let context: ChannelHandlerContext = try pipeline.context(handlerType: ExecSocket.self)
    try pipeline.addHandler(WebSocketFrameEncoder(), position: .before(context.handler))
    func write(_ opcode: WebSocketOpcode, _ data: ByteBuffer) {
      context.write(
        wrapOutboundOut(WebSocketFrame(fin: true, opcode: opcode, data: data)), promise: nil)
    }
    for message in messages { write(.binary, ByteBuffer(bytes: message)) }
    write(.connectionClose, ByteBuffer(integer: UInt16(webSocketErrorCode: .normalClosure)))
    context.flush()
    let timer: Scheduled<Void> = channel.eventLoop.scheduleTask(in: limit) {
      channel.close(promise: nil)
    }
    channel.closeFuture.whenComplete { _ in timer.cancel() }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let frame: WebSocketFrame = unwrapInboundIn(data)
    if frame.opcode == .connectionClose { return context.close(promise: nil) }
    guard frame.opcode == .binary || frame.opcode == .text else { return }
    let message: ByteBufferView = frame.unmaskedData.readableBytesView
    if message.first == Self.closeSignal { endInput() }
    guard message.first == Self.inputChannel else { return }
    guard bytes.count + message.count <= RESTRequest.bodyLimit else { return input.succeed(nil) }
    bytes += message.dropFirst()
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if event is IdleStateHandler.IdleStateEvent { endInput() }
  }

  func errorCaught(context: ChannelHandlerContext, error _: any Error) {
    context.close(promise: nil)
  }

  func handlerRemoved(context _: ChannelHandlerContext) { input.fail(ChannelError.alreadyClosed) }

  private func endInput() { input.succeed(String(decoding: bytes, as: UTF8.self)) }
}
