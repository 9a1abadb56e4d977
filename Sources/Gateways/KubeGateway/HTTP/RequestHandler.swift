import APIServer
import Basics
import HTTPTypes
import HummingbirdCore
import KubeAPI
import KubeREST
import NIOCore
import NIOHTTP1

/// Serves one HTTP request. Decoding and encoding happen here, off the main loop.
struct RequestHandler: Sendable {
  /// Closes the connection.
  struct Disconnected: Error {}

  let server: HTTPSServer
  let connection: ClientConnection

  func respond(to request: Request, _ writer: consuming ResponseWriter) async throws {
    try await route(request, writer)
    // The HTTP decoder reads nothing more after a request for an upgrade.
    if request.headers[.upgrade] != nil { throw Disconnected() }
  }

  private func route(_ request: Request, _ writer: consuming ResponseWriter) async throws {
    let peer: Caller.Peer = try await connection.peer(in: server.pki)
    guard let caller: Caller = Caller(request.headers, peer: peer, seal: server.seal) else {
      return try await send(RESTResponse(.unauthorized), to: request, writer)
    }
    if request.headers[.expect]?.lowercased() == "100-continue" {
      try await writer.writeInformationalHead(HTTPResponse(status: .continue))
    }
    let response: RESTResponse
    switch try await decode(request, from: caller) {
    case .refusal(let problem):
      let resource = AccessAttributes(
        method: request.method.rawValue, target: request.head.path ?? "/")
      let path = AccessAttributes(
        verb: request.method.rawValue.lowercased(), path: request.uri.path)
      let refusal: APIStatus? = try await access(resource ?? path, caller).refusal
      let takesPrecedence: Bool = resource != nil || refusal?.code == 401 || caller.isAnonymous
      response = refusal.flatMap { takesPrecedence ? RESTResponse($0) : nil } ?? problem
    case .document(let document) where document.isHealthCheck:
      let (answer, _): (APIResponse, Timestamp) = try await perform(document.request, for: caller)
      response = document.response(answer)
    case .document(let document):
      let (refusal, version): (APIStatus?, String) = try await access(
        AccessAttributes(verb: "get", path: document.path), caller)
      response =
        refusal.map { RESTResponse($0) }
        ?? document.content(version: version)
    case .call(let call) where call.terminal != nil || call.request.subresource == .portforward:
      return try await upgrade(call, for: caller, request, writer)
    case .call(let call) where call.request.verb == .watch:
      return try await watch(call, for: caller, request, writer)
    case .call(let call)
    where call.followsLog || call.request.subresource == .log && request.headers[.upgrade] != nil:
      return try await streamLog(call, for: caller, request, writer)
    case .call(let call):
      let (answer, now): (APIResponse, Timestamp) = try await perform(call.request, for: caller)
      response = call.response(answer, now: now, encoder: .parallel)
    }
    try await send(response, to: request, writer)
  }

  private func decode(_ request: Request, from caller: Caller) async throws -> RESTRoute {
    var body: [UInt8] = []
    for try await part in request.body {
      guard body.count + part.readableBytes <= RESTRequest.bodyLimit else {
        return .refusal(RESTResponse(.bodyTooLarge))
      }
      body.append(contentsOf: part.readableBytesView)
    }
    // The main loop publishes the registry before its first reply.
    if registry == nil { _ = try await access(AccessAttributes(verb: "get", path: "/"), caller) }
    let router: RESTRouter = RESTRouter(
      registry: registry ?? ResourceRegistry(),
      serverAddress: "\(server.host):\(server.listener.port)")
    return router.route(
      RESTRequest(
        method: request.method.rawValue, target: request.head.path ?? "/",
        headers: request.headers.map { RESTHeader($0.name.canonicalName, $0.value) }, body: body))
  }

  private var registry: ResourceRegistry? { server.inbox.registry.withLock { $0 } }

  // MARK: Asking the main loop

  func ask(
    _ question: Exchange.Question, for caller: Caller
  ) -> (exchange: Exchange, replies: Exchange.Replies) {
    let (replies, continuation): (Exchange.Replies, Exchange.Replies.Continuation) =
      Exchange.Replies.makeStream(bufferingPolicy: .bufferingOldest(server.limits.watchBacklog))
    let exchange: Exchange = Exchange(
      question, from: caller, on: connection, replies: continuation)
    server.inbox.post(.exchange(exchange))
    return (exchange, replies)
  }

  func perform(_ request: APIRequest, for caller: Caller) async throws -> (APIResponse, Timestamp) {
    let replies: Exchange.Replies = ask(.request(server.seal.opened(request)), for: caller)
      .replies
    for await case .response(let response, let now) in replies {
      return (server.seal.sealed(response), now)
    }
    throw Disconnected()
  }

  private func access(
    _ attributes: AccessAttributes, _ caller: Caller
  ) async throws -> (refusal: APIStatus?, version: String) {
    for await case .access(let refusal, let version) in ask(
      .access(attributes), for: caller
    )
    .replies {
      return (refusal, version)
    }
    throw Disconnected()
  }

  // MARK: Writing

  func send(_ response: RESTResponse, to request: Request, _ writer: consuming ResponseWriter)
    async throws
  {
    var response = response
    response.indent(ifWantedBy: request.headers[.userAgent] ?? "", target: request.head.path ?? "/")
    var head: HTTPResponse = response.head
    head.headerFields[.contentLength] = String(response.body.count)
    let body: ByteBuffer =
      request.method == .head ? ByteBuffer() : ByteBuffer(bytes: response.body)
    let timer: Scheduled<Void> = stallTimer()
    defer { timer.cancel() }
    try await writer.write(response: head, body: ResponseBody(byteBuffer: body))
  }

  func send(_ bytes: [UInt8], _ body: inout any ResponseBodyWriter) async throws {
    if bytes.isEmpty { return }
    let timer: Scheduled<Void> = stallTimer()
    defer { timer.cancel() }
    try await body.write(ByteBuffer(bytes: bytes))
  }

  func finish(_ body: any ResponseBodyWriter) async throws {
    let timer: Scheduled<Void> = stallTimer()
    defer { timer.cancel() }
    try await body.finish(nil)
  }

  /// Disconnects a client that has stopped reading, unless it is cancelled in time.
  private func stallTimer() -> Scheduled<Void> {
    connection.channel.eventLoop.scheduleTask(in: server.limits.stall) { [connection] in
      connection.close()
    }
  }
}

extension RESTResponse {
  var head: HTTPResponse { HTTPResponse(status, headers) }
}

extension HTTPResponse {
  init(_ code: Int, _ headers: [RESTHeader]) {
    self.init(
      status: Status(code: code, reasonPhrase: HTTPResponseStatus(statusCode: code).reasonPhrase))
    for header in headers {
      guard let name: HTTPField.Name = HTTPField.Name(header.name) else { continue }
      headerFields.append(HTTPField(name: name, value: header.value))
    }
  }
}
