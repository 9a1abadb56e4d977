import NIOCore
import NIOPosix

/// The server's end of a seat's socket. The process lives as long as the socket is open.
final class SeatProcess: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  var onPacket: (Packet) -> Void = { _ in }
  var onExit: () -> Void = {}
  private let starter: SeatStarterLink
  private let number: Int64
  private var channel: (any Channel)?
  private var unread: [UInt8] = []
  private var early: [Packet] = []
  private var unsent: Int = 0
  private var isStopped: Bool = false

  /// Nil if the system refuses another process.
  init?(from starter: SeatStarterLink, on loop: any EventLoop) {
    guard let (number, socket) = starter.startSeat() else { return nil }
    self.starter = starter
    self.number = number
    let handler = NIOLoopBound(self, eventLoop: loop)
    ClientBootstrap(group: loop).channelInitializer { channel in
      loop.makeCompletedFuture { try channel.pipeline.syncOperations.addHandler(handler.value) }
    }.withConnectedSocket(socket).whenComplete { result in
      loop.execute { handler.value.opened(try? result.get()) }
    }
  }

  private func opened(_ channel: (any Channel)?) {
    guard let channel else { return ended() }
    self.channel = channel
    channel.closeFuture.assumeIsolated().whenComplete { _ in self.ended() }
    if isStopped { channel.close(promise: nil) }
    early.forEach(send)
    early = []
  }

  private func ended() {
    starter.endSeat(number)
    if !isStopped { onExit() }
    (onPacket, onExit, channel, isStopped) = ({ _ in }, {}, nil, true)
  }

  /// Whether the seat has stopped reading what it is sent.
  var isBehind: Bool { unsent > 2 * Limits.message }

  func send(_ order: SeatOrder) { send(Packet(.order, order.json)) }

  func send(_ packet: Packet) {
    // Even a tiny write holds a buffer and a promise.
    let cost = packet.kind == .input ? packet.body.count + 256 : 0
    guard let channel else { return early.append(packet) }
    unsent += cost
    channel.writeAndFlush(ByteBuffer(bytes: packet.bytes)).assumeIsolated()
      .whenComplete { _ in self.unsent -= cost }
  }

  func stop() {
    isStopped = true
    channel?.close(promise: nil)
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    unread += unwrapInboundIn(data).readableBytesView
    do {
      while !isStopped, let packet = try Packet.take(from: &unread, limit: Limits.savedFile) {
        onPacket(packet)
      }
    } catch {
      context.close(promise: nil)
    }
  }

  func errorCaught(context: ChannelHandlerContext, error _: any Error) {
    context.close(promise: nil)
  }
}
