import KubeAPI
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import SwiftASN1
import Testing

@testable import KubeGateway

/// One connection to a served cluster.
final class HTTPSClient {
  let channel: any Channel
  var token: String?
  private var parts: AsyncStream<HTTPClientResponsePart>.Iterator
  private var unread: [UInt8] = []

  private final class Receiver: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    let parts: AsyncStream<InboundIn>.Continuation
    init(_ parts: AsyncStream<InboundIn>.Continuation) { self.parts = parts }
    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      parts.yield(unwrapInboundIn(data))
    }
    func handlerRemoved(context: ChannelHandlerContext) { parts.finish() }
  }

  /// - Parameter issuer: who issued the user's certificate, if not the cluster.
  init(
    _ cluster: ServedCluster, master: String? = nil, user: String? = "kubernetes-admin",
    issuer: ClusterPKI? = nil
  ) async throws {
    let pki = cluster.gateway.pki
    var tls = TLSConfiguration.makeClientConfiguration()
    tls.trustRoots = .certificates([
      try NIOSSLCertificate(bytes: pki.authority.derBytes, format: .der)
    ])
    if let keys = (issuer ?? pki).clients.first(where: { $0.user.name == user })?.keys {
      tls.certificateChain = [
        .certificate(try NIOSSLCertificate(bytes: keys.certificate.derBytes, format: .der))
      ]
      tls.privateKey = .privateKey(
        try NIOSSLPrivateKey(bytes: Array(keys.key.utf8), format: .pem))
    }
    let context = try NIOSSLContext(configuration: tls)
    let (stream, continuation) = AsyncStream<HTTPClientResponsePart>.makeStream()
    parts = stream.makeAsyncIterator()
    channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          let pipeline = channel.pipeline.syncOperations
          try pipeline.addHandler(
            NIOSSLClientHandler(context: context, serverHostname: "kubernetes"))
          try pipeline.addHTTPClientHandlers()
          try pipeline.addHandler(Receiver(continuation))
        }
      }.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: cluster.port(of: master))).get()
  }

  deinit { channel.close(promise: nil) }

  /// Sends a request and returns the status code, leaving the body to `next`.
  @discardableResult
  func start(
    _ method: HTTPMethod, _ path: String, _ body: [UInt8] = [], type: String = "application/json"
  ) async throws -> UInt {
    var head = HTTPRequestHead(version: .http1_1, method: method, uri: path)
    head.headers = [
      "Host": "kubernetes", "User-Agent": "tester/1.0", "Content-Type": type,
      "Content-Length": "\(body.count)",
    ]
    if let token { head.headers.add(name: "Authorization", value: "Bearer " + token) }
    for part in [
      HTTPClientRequestPart.head(head), .body(.byteBuffer(ByteBuffer(bytes: body))), .end(nil),
    ] {
      channel.writeAndFlush(part, promise: nil)
    }
    guard case .head(let response)? = await parts.next() else { throw ChannelError.eof }
    return response.status.code
  }

  /// The next event of a watch; nil at its end.
  func next() async throws -> JSONValue? {
    while unread.last != 10 {
      guard case .body(let buffer)? = await parts.next() else { return nil }
      unread += buffer.readableBytesView
    }
    let line = Array(unread.prefix { $0 != 10 })
    unread.removeFirst(line.count + 1)
    return try JSONParser.parse(line)
  }

  func send(
    _ method: HTTPMethod, _ path: String, _ body: [UInt8] = [], type: String = "application/json"
  ) async throws -> (code: UInt, json: JSONValue) {
    let code = try await start(method, path, body, type: type)
    var bytes: [UInt8] = []
    while case .body(let buffer)? = await parts.next() { bytes += buffer.readableBytesView }
    return (code, (try? JSONParser.parse(bytes)) ?? .null)
  }

  func get(_ path: String) async throws -> (code: UInt, json: JSONValue) {
    try await send(.GET, path)
  }

  @discardableResult
  func create(_ path: String, _ json: String) async throws -> JSONValue {
    let response = try await send(.POST, path, Array(json.utf8))
    try #require(response.code == 201, "\(response.json)")
    return response.json
  }

  /// Starts a watch at the current resource version.
  func watch(_ path: String) async throws {
    let revision = try await get(path).json.revision
    try #require(try await start(.GET, path + "?watch=true&resourceVersion=\(revision)") == 200)
  }

  func newToken() async throws -> String {
    try await create(
      "/api/v1/namespaces/default/serviceaccounts/default/token",
      #"{"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","spec":{"expirationSeconds":600}}"#
    )["status"]?.string("token") ?? ""
  }
}

let configMaps = "/api/v1/namespaces/default/configmaps"

func configMap(_ name: String, size: Int = 1) -> String {
  #"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"\#(name)"},"data":{"k":"\#(String(repeating: "v", count: size))"}}"#
}

extension JSONValue {
  /// The name of an object, or of the object in a watch event.
  var objectName: String { (self["object"] ?? self)["metadata"]?.string("name") ?? "" }
  var revision: String { (self["object"] ?? self)["metadata"]?.string("resourceVersion") ?? "" }
}
