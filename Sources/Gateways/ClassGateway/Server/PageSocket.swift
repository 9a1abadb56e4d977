import NIOCore
import NIOWebSocket

/// A browser's WebSocket, below the HTTP handlers of its connection.
final class PageSocket: ChannelInboundHandler {
  typealias InboundIn = WebSocketFrame

  var onMessage: ([UInt8]) -> Void = { _ in }
  /// Called when the browser falls behind or catches up, and when it is gone.
  var onChange: () -> Void = {}
  private var context: ChannelHandlerContext?
  private var unsent: Int = 0
  private var heardAt: NIODeadline = .now()
  private var burst: (start: NIODeadline, count: Int) = (.now(), 0)
  private var heartbeat: RepeatedTask?

  private static let patience: TimeAmount = .seconds(45)
  private static let backlogLimit: Int = 8 << 20

  init(upgrading channel: any Channel, accept: String) throws {
    let handlers: [any ChannelHandler] = [
      ByteToMessageHandler(WebSocketFrameDecoder(maxFrameSize: Limits.message)),
      NIOWebSocketFrameAggregator(
        minNonFinalFragmentSize: 1, maxAccumulatedFrameCount: 1_024,
        maxAccumulatedFrameSize: Limits.message), self,
    ]
    try channel.pipeline.syncOperations.addHandlers(handlers, position: .first)
    write(
      ByteBuffer(
        string: "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
          + "Sec-WebSocket-Accept: \(accept)\r\n\r\n"))
    let own = NIOLoopBound(self, eventLoop: channel.eventLoop)
    heartbeat = channel.eventLoop.scheduleRepeatedTask(
      initialDelay: .seconds(10), delay: .seconds(10)
    ) { _ in own.value.beat() }
    channel.closeFuture.assumeIsolated().whenComplete { _ in self.ended() }
  }

  var isOpen: Bool { context != nil }

  var isKeepingUp: Bool { context?.channel.isWritable ?? false }

  /// A script sees no pings, so it gets an empty message too.
  private func beat() {
    if .now() - heardAt > Self.patience { context?.close(promise: nil) }
    write(.ping, [])
    send(Array("{}".utf8))
  }

  private func ended() {
    heartbeat?.cancel()
    let notify = onChange
    (context, onMessage, onChange) = (nil, { _ in }, {})
    notify()
  }

  func send(_ json: [UInt8]) { write(.text, json) }

  func send(_ output: PageOutput) { send(output.json) }

  func close(reason: String) {
    send(.closed(reason: reason))
    write(.connectionClose, [0x03, 0xE8])
    guard let channel = context?.channel else { return }
    ended()
    channel.eventLoop.scheduleTask(in: .seconds(1)) { channel.close(promise: nil) }
  }

  private func write(_ opcode: WebSocketOpcode, _ payload: [UInt8]) {
    var frame = ByteBuffer(integer: 0x80 | UInt8(webSocketOpcode: opcode))
    switch payload.count {
    case ..<126: frame.writeInteger(UInt8(payload.count))
    case ..<65_536: frame.writeMultipleIntegers(UInt8(126), UInt16(payload.count))
    default: frame.writeMultipleIntegers(UInt8(127), UInt64(payload.count))
    }
    frame.writeBytes(payload)
    write(frame)
  }

  private func write(_ bytes: ByteBuffer) {
    guard let context else { return }
    guard unsent < Self.backlogLimit else { return context.close(promise: nil) }
    let cost = bytes.readableBytes + 256
    unsent += cost
    context.writeAndFlush(NIOAny(bytes)).assumeIsolated().whenComplete { _ in self.unsent -= cost }
  }

  func handlerAdded(context: ChannelHandlerContext) { self.context = context }

  func channelWritabilityChanged(context: ChannelHandlerContext) {
    context.eventLoop.assumeIsolated().execute { self.onChange() }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let frame = unwrapInboundIn(data)
    heardAt = .now()
    if heardAt - burst.start > .seconds(1) { burst = (heardAt, 0) }
    burst.count += 1 + frame.length / 4_096
    guard burst.count <= Limits.messagesPerSecond else {
      return close(reason: "The page sent too much at once.")
    }
    switch frame.opcode {
    case .text: onMessage(Array(buffer: frame.unmaskedData))
    case .ping: write(.pong, Array(buffer: frame.unmaskedData))
    case .pong: break
    default: context.close(promise: nil)
    }
  }

  func errorCaught(context: ChannelHandlerContext, error _: any Error) {
    context.close(promise: nil)
  }
}
