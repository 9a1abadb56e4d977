import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import NIOPosix

/// Plain HTTP on loopback, for `orrery service`.
public enum TunnelServer {
  public typealias Headers = [(name: String, value: String)]
  public typealias Responder =
    @Sendable (_ method: String, _ path: String, Headers, _ body: String) -> (
      status: Int, Headers, body: [UInt8]
    )

  private static let bodyLimit: Int = 64 << 10

  /// Serves until the process ends. `respond` may block.
  public static func run(
    port: Int, didBind: @escaping @Sendable (Int) -> Void, respond: @escaping Responder
  ) async throws {
    let channel = HTTP1Channel(responder: { request, writer, _ in
      var body = ""
      for try await part in request.body where body.utf8.count <= bodyLimit {
        body += String(buffer: part)
      }
      let (head, text) = (request.head, body)
      // A web page must not reach the tunnel through a name of its own.
      let isLocal = ["127.0.0.1", "localhost"].contains(head.authority?.prefix { $0 != ":" })
      let (status, headers, content) =
        !isLocal || body.utf8.count > bodyLimit
        ? (isLocal ? 413 : 403, [], [])
        : try await NIOThreadPool.singleton.runIfActive {
          respond(
            head.method.rawValue, head.path ?? "/",
            head.headerFields.map { ($0.name.canonicalName, $0.value) }, text)
        }
      var fields: HTTPFields = [.contentLength: String(content.count)]
      for (name, value) in headers {
        if let name = HTTPField.Name(name), name != .contentLength { fields[name] = value }
      }
      var stream = try await writer.writeHead(
        HTTPResponse(
          status: HTTPResponse.Status(code: min(max(status, 200), 599)), headerFields: fields))
      try await stream.write(ByteBuffer(bytes: content))
      try await stream.finish(nil)
    })
    try await Server(
      childChannelSetup: channel,
      configuration: ServerConfiguration(address: .hostname("127.0.0.1", port: port)),
      onServerRunning: { didBind($0.localAddress?.port ?? port) },
      eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
      logger: Logger(label: "orrery") { _ in SwiftLogNoOpLogHandler() }
    ).run()
  }
}
