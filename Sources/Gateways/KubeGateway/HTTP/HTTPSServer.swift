import GatewayCore
import HummingbirdCore
import HummingbirdTLS
import Logging
import NIOCore
import NIOPosix
import NIOSSL

/// The limits beyond which a client is disconnected.
public struct ConnectionLimits: Sendable {
  /// Per port.
  var connections: Int = 4_096
  /// How long a handshake, a request or a response may stall. It exceeds the 90 s for which Go
  /// clients keep an idle connection.
  var stall: TimeAmount = .seconds(120)
  /// The batches of events that a watch may leave unread.
  var watchBacklog: Int = 1_000

  public init() {}
}

/// The HTTPS server on one port.
struct HTTPSServer: ServerChildChannel {
  let listener: Listener
  /// Nil for the load balancer.
  let master: String?
  let host: String
  let inbox: Inbox
  let pki: ClusterPKI
  let seal: TokenSeal
  let limits: ConnectionLimits

  /// Returns once the port accepts connections.
  func start(on address: String) async throws {
    // An unknown certificate passes the handshake and gets a 401, as it does from kube-apiserver.
    let tls: TLSChannelConfiguration = TLSChannelConfiguration(
      tlsConfiguration: try pki.serverConfiguration,
      customVerificationCallback: { _, result in result.succeed(.certificateVerified) })
    let group: MultiThreadedEventLoopGroup = .singleton
    let child: TLSChannel<HTTPSServer> = try TLSChannel(self, configuration: tls)
    let bound: EventLoopPromise<any Channel> = group.any().makePromise()
    let server: Server<TLSChannel<HTTPSServer>> = Server(
      childChannelSetup: child,
      configuration: ServerConfiguration(
        address: .hostname(address, port: listener.port), backlog: 1_024),
      onServerRunning: { bound.succeed($0) }, eventLoopGroup: group,
      logger: Logger(label: "orrery") { _ in SwiftLogNoOpLogHandler() })
    Task {
      do { try await server.run() } catch { bound.fail(error) }
    }
    listener.didBind(try await bound.futureResult.get())
  }

  func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
    listener.accept(channel)
    let http: HTTP1Channel = HTTP1Channel(
      responder: { _, _, _ in },
      configuration: HTTP1Channel.Configuration(idleTimeout: limits.stall))
    // A client that hangs up must end its watch.
    return channel.setOption(.allowRemoteHalfClosure, value: false).flatMap {
      http.setup(channel: channel, logger: logger)
    }
  }

  func handle(value: HTTP1Channel.Value, logger: Logger) async {
    let connection: ClientConnection = ClientConnection(value.channel, master: master)
    if listener.connectionCount > limits.connections { connection.close() }
    await HTTP1Channel(responder: { request, writer, _ in
      try await RequestHandler(server: self, connection: connection).respond(to: request, writer)
    }).handle(value: value, logger: logger)
    inbox.post(.closed(connection))
  }
}
