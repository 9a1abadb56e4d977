import NIOCore
import NIOHTTP2

/// Handles a client's PING and RST_STREAM frames before SwiftNIO's HTTP/2 handler counts them.
///
/// SwiftNIO closes a connection after 200 of either in 30 seconds, and grpc-swift-nio-transport
/// has no setting for that. Ordinary etcd clients exceed both: grpc-go pings after each response
/// to estimate bandwidth, and resets a stream for each cancelled call. The limits defend public
/// servers; the gateway's clients are on loopback or have a trusted certificate.
final class ControlFrameFilter: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer
  typealias InboundOut = ByteBuffer
  typealias OutboundOut = ByteBuffer

  /// RFC 9113, section 4.1.
  private struct FrameHeader {
    static let size: Int = 9
    static let flagsOffset: Int = 4
    static let ackFlag: UInt8 = 1

    let length: Int
    let type: UInt8
    let flags: UInt8
    let stream: HTTP2StreamID

    init?(peeking buffer: ByteBuffer) {
      var buffer: ByteBuffer = buffer
      guard let fields: (UInt32, UInt8, UInt32) = buffer.readMultipleIntegers() else {
        return nil
      }
      length = Int(fields.0 >> 8)
      type = UInt8(truncatingIfNeeded: fields.0)
      flags = fields.1
      stream = HTTP2StreamID(Int(fields.2 & 0x7FFF_FFFF))
    }

    // Malformed frames match neither, and are left for SwiftNIO to reject.
    var isPing: Bool { type == 6 && length == 8 && flags == 0 && stream == .rootStream }
    var isReset: Bool { type == 3 && length == 4 && stream != .rootStream }
  }

  private var unread: ByteBuffer = ByteBuffer()
  /// The bytes before the next frame header; at first, the connection preface.
  private var bytesToForward: Int = 24
  private var streams: [HTTP2StreamID: any Channel] = [:]

  static func install(on connection: any Channel) throws {
    let pipeline: ChannelPipeline.SynchronousOperations = connection.pipeline.syncOperations
    try pipeline.addHandler(
      ControlFrameFilter(), position: .before(pipeline.handler(type: NIOHTTP2Handler.self)))
  }

  /// Tells the filter of the stream's connection which channel a reset has to close.
  static func register(stream: any Channel) throws {
    guard
      let filter: ControlFrameFilter = try stream.parent?.pipeline.syncOperations.handler(
        type: ControlFrameFilter.self),
      let id: HTTP2StreamID = try stream.syncOptions?.getOption(
        HTTP2StreamChannelOptions.streamID)
    else { throw ChannelError.operationUnsupported }
    filter.streams[id] = stream
    stream.closeFuture.assumeIsolated().whenComplete { _ in filter.streams[id] = nil }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if unread.readableBytes == 0 {
      unread = unwrapInboundIn(data)
    } else {
      unread.discardReadBytes()
      unread.writeImmutableBuffer(unwrapInboundIn(data))
    }
    while unread.readableBytes > 0, context.channel.isActive, readNext(context) {}
  }

  /// Returns false if more bytes are needed.
  private func readNext(_ context: ChannelHandlerContext) -> Bool {
    if bytesToForward > 0,
      let bytes: ByteBuffer = unread.readSlice(length: min(bytesToForward, unread.readableBytes))
    {
      bytesToForward -= bytes.readableBytes
      context.fireChannelRead(wrapInboundOut(bytes))
      return true
    }
    guard let header: FrameHeader = FrameHeader(peeking: unread) else { return false }
    let size: Int = FrameHeader.size + header.length
    // A client that does not read its socket stays subject to SwiftNIO's limits.
    guard header.isPing || header.isReset, context.channel.isWritable else {
      bytesToForward = size
      return true
    }
    guard var frame: ByteBuffer = unread.readSlice(length: size) else { return false }
    if header.isPing {
      frame.setInteger(FrameHeader.ackFlag, at: FrameHeader.flagsOffset)
      context.writeAndFlush(wrapOutboundOut(frame), promise: nil)
    } else {
      // To the client this looks as if both sides had reset the stream at once.
      streams[header.stream]?.close(promise: nil)
    }
    return true
  }
}
