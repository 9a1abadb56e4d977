import CClass
import Crypto
import GatewayCore
import HTTPTypes
import HummingbirdCore
import KubeAPI
import Logging
import NIOCore
import Platform

/// Serves the page, and lets learners in. No route acts as the teacher.
struct WebServer: ServerChildChannel {
  let address: ClassAddress
  let room: NIOLoopBound<Room>
  let listener: Listener

  private struct Reply {
    var status: Int = 200
    var type: String = "text/plain"
    var text: String
    var cookie: String?
  }

  private struct Application: Decodable {
    let name: String
    let code: String
  }

  private static let files: [String: (type: String, text: String)] = [
    "/": ("text/html", String(cString: orrery_class_html())),
    "/class.css": ("text/css", String(cString: orrery_class_css())),
    "/class.js": ("text/javascript", String(cString: orrery_class_script())),
  ]

  /// Returns once the port accepts connections.
  func start() async throws {
    let bound: EventLoopPromise<any Channel> = room.eventLoop.makePromise()
    let server = Server(
      childChannelSetup: self,
      configuration: ServerConfiguration(
        address: .hostname(address.listen.host, port: listener.port), backlog: 1_024),
      onServerRunning: { bound.succeed($0) }, eventLoopGroup: room.eventLoop,
      logger: Logger(label: "orrery") { _ in SwiftLogNoOpLogHandler() })
    Task {
      do { try await server.run() } catch { bound.fail(error) }
    }
    listener.didBind(try await bound.futureResult.get())
  }

  func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
    listener.accept(channel)
    let http = HTTP1Channel(
      responder: { _, _, _ in },
      configuration: HTTP1Channel.Configuration(idleTimeout: .seconds(10)))
    return channel.setOption(.allowRemoteHalfClosure, value: false).flatMap {
      http.setup(channel: channel, logger: logger)
    }
  }

  func handle(value: HTTP1Channel.Value, logger: Logger) async {
    if listener.connectionCount > Limits.connections { value.channel.close(promise: nil) }
    await HTTP1Channel(responder: { request, writer, channel in
      let reply: Reply?
      do { reply = try await respond(to: request, on: channel) } catch let refusal as Refusal {
        reply = Reply(status: refusal.status, text: refusal.text)
      }
      guard let reply else { return try await channel.closeFuture.get() }
      var body = try await writer.writeHead(head(of: reply))
      if request.method != .head { try await body.write(ByteBuffer(string: reply.text)) }
      try await body.finish(nil)
    }).handle(value: value, logger: logger)
  }

  private func head(of reply: Reply) -> HTTPResponse {
    var fields: HTTPFields = [
      .contentType: reply.type + "; charset=utf-8", .contentLength: String(reply.text.utf8.count),
      .cacheControl: "no-store", .xContentTypeOptions: "nosniff",
      .contentSecurityPolicy:
        "default-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'",
    ]
    fields[.setCookie] = reply.cookie
    return HTTPResponse(status: HTTPResponse.Status(code: reply.status), headerFields: fields)
  }

  private func inRoom<Value: Sendable>(_ body: @escaping @Sendable (Room) throws -> Value)
    async throws -> Value
  {
    try await room.eventLoop.submit { try body(room.value) }.get()
  }

  /// Nil once the connection has become a WebSocket.
  private func respond(to request: Request, on channel: any Channel) async throws -> Reply? {
    let (host, path) = (request.head.authority ?? "", request.uri.path)
    guard address.admits(host: host) else {
      throw Refusal(
        421, "This class has another address. The teacher can name this one with --url.")
    }
    if let file = Self.files[path], request.method == .get || request.method == .head {
      return Reply(type: file.type, text: file.text)
    }
    guard ["/join", "/seat", "/socket"].contains(path) else { throw Refusal(404, "No such page.") }
    guard address.admits(origin: request.headers[.origin], host: host) else {
      throw Refusal(
        403, "The request comes from another site. Behind a proxy, the class needs --url.")
    }
    guard request.method == (path == "/socket" ? .get : .post) else {
      throw Refusal(405, "Wrong method.")
    }
    if path == "/join" { return try await join(request, from: channel) }
    let cookies = request.headers[values: .cookie].flatMap { $0.split { $0 == ";" || $0 == " " } }
    let seat = try await inRoom { try $0.seat(among: cookies.map(String.init)) }
    if path == "/seat" { return Reply(text: "") }
    guard request.headers[.upgrade]?.lowercased() == "websocket",
      let key = request.headers[.secWebSocketKey]
    else { throw Refusal(400, "Expected a WebSocket.") }
    let proof = Insecure.SHA1.hash(data: Array((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").utf8))
    let accept = Base64.encode(Array(proof))
    try await inRoom { $0.connect(try PageSocket(upgrading: channel, accept: accept), to: seat) }
    return nil
  }

  private func join(_ request: Request, from channel: any Channel) async throws -> Reply {
    guard let body = try? await request.body.collect(upTo: 4_096),
      let form = Application(json: Array(buffer: body))
    else { throw Refusal(400, "Expected a name and a code.") }
    let peer = channel.remoteAddress?.ipAddress ?? ""
    let (cookie, writer) = try await inRoom {
      (try $0.admit(form.name, code: form.code, from: peer), $0.writer)
    }
    await withCheckedContinuation { done in writer.whenWritten { done.resume() } }
    return Reply(
      text: "",
      cookie: cookie + "; Max-Age=\(200 * 86_400); HttpOnly; SameSite=Strict"
        + (address.isSecure ? "; Secure" : ""))
  }
}
