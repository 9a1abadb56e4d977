import CClass
import GatewayCore
import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOWebSocket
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
    let browser: String?
  }

  /// Returns once the port accepts connections.
  func start() async throws {
    guard let tls = address.tls else { return try await start(self) }
    try await start(tls.securing(self))
  }

  private func start(_ child: some ServerChildChannel) async throws {
    let bound: EventLoopPromise<any Channel> = room.eventLoop.makePromise()
    let server = Server(
      childChannelSetup: child,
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
      var head = head(of: reply)
      // SwiftNIO's decoder reads nothing after such a request.
      if request.headers[.upgrade] != nil || request.method == .connect {
        head.headerFields[.connection] = "close"
        channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
      }
      var body = try await writer.writeHead(head)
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
    if reply.status == 426 { fields[.secWebSocketVersion] = "13" }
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
    if let file = orrery_class_file(path), request.method == .get || request.method == .head {
      let type = path == "/" ? "html" : path.hasSuffix(".css") ? "css" : "javascript"
      return Reply(type: "text/" + type, text: String(cString: file))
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
    let claim = Room.Claim(cookies: cookies.map(String.init), address: client(of: request, channel))
    let seat = try await inRoom { try $0.seat(for: claim).number }
    if path == "/seat" { return Reply(text: "") }
    var headers = try await handshake(request, on: channel)
    let isSecure = address.isSecure
    if let cookie = try await issuing({ try $0.newCookie(for: claim, isSecure: isSecure) }) {
      headers.add(name: "Set-Cookie", value: cookie)
    }
    try await inRoom { [headers] in
      // The seat may have been taken or released meanwhile.
      _ = try $0.seat(for: claim)
      $0.connect(
        try PageSocket(upgrading: channel, headers: headers), to: seat, from: claim.address)
    }
    return nil
  }

  /// The header for a new cookie, once the class's file has it.
  private func issuing(_ make: @escaping @Sendable (Room) throws -> String?) async throws -> String?
  {
    let (cookie, writer) = try await inRoom { (try make($0), $0.writer) }
    await withCheckedContinuation { done in writer.whenWritten { done.resume() } }
    return cookie.map {
      $0 + "; Max-Age=\(200 * 86_400); HttpOnly; SameSite=Strict"
        + (address.isSecure ? "; Secure" : "")
    }
  }

  private func client(of request: Request, _ channel: any Channel) -> String {
    let forwarded = request.headers.filter { $0.name.canonicalName == "x-forwarded-for" }
    return address.client(
      at: channel.remoteAddress?.ipAddress ?? "", forwardedFor: forwarded.map(\.value))
  }

  /// The headers that accept a WebSocket (RFC 6455, section 4.2).
  private func handshake(_ request: Request, on channel: any Channel) async throws -> HTTPHeaders {
    let headers = HTTPHeaders(request.headers.map { ($0.name.canonicalName, $0.value) })
    func has(_ name: String, _ token: String) -> Bool {
      headers[canonicalForm: name].contains { $0.lowercased() == token }
    }
    guard has("upgrade", "websocket"), has("connection", "upgrade"),
      request.headers[.secWebSocketKey]?.wholeMatch(of: /[A-Za-z0-9+\/]{22}==/) != nil
    else { throw Refusal(400, "Expected a WebSocket.") }
    let upgrader = NIOWebSocketServerUpgrader(
      shouldUpgrade: { channel, _ in channel.eventLoop.makeSucceededFuture([:]) },
      upgradePipelineHandler: { channel, _ in channel.eventLoop.makeSucceededVoidFuture() })
    let head = HTTPRequestHead(version: .http1_1, method: .GET, uri: "/socket", headers: headers)
    do {
      return try await upgrader.buildUpgradeResponse(
        channel: channel, upgradeRequest: head, initialResponseHeaders: [:]
      ).get()
    } catch {
      throw Refusal(426, "Expected version 13 of the WebSocket protocol.")
    }
  }

  private func join(_ request: Request, from channel: any Channel) async throws -> Reply {
    guard let body = try? await request.body.collect(upTo: 4_096),
      let form = Application(json: Array(buffer: body))
    else { throw Refusal(400, "Expected a name and a code.") }
    let visitor = Visitor(address: client(of: request, channel), browser: form.browser)
    let cookie = try await issuing { [isSecure = address.isSecure] in
      try $0.admit(form.name, code: form.code, from: visitor, isSecure: isSecure)
    }
    return Reply(text: "", cookie: cookie)
  }
}
