import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GatewayCore
import NIOCore

/// The gRPC server of one etcd member.
struct MemberServer: Sendable {
  private typealias Transport = HTTP2ServerTransport.Posix

  let address: ListenAddress
  let services: [any RegistrableRPCService]
  let listener: Listener

  func start() async throws {
    let port: Int = listener.port
    let transport: Transport = Transport(
      address: address.host.contains(":")
        ? .ipv6(host: address.host, port: port) : .ipv4(host: address.host, port: port),
      transportSecurity: security, config: config)
    let server: GRPCServer<Transport> = GRPCServer(transport: transport, services: services)
    let serving: Task<Void, any Error> = Task { try await server.serve() }
    do { _ = try await transport.listeningAddress } catch {
      // The server's error has the reason.
      try await serving.value
      throw error
    }
  }

  private var config: Transport.Config {
    var config: Transport.Config = .defaults
    config.http2.maxConcurrentStreams = 10_000
    config.http2.targetWindowSize = 4 << 20
    // Above `MessageLimit.bytes`, because the library resets the stream without giving a reason.
    config.rpc.maxRequestPayloadSize = 64 << 20
    config.connection.keepalive.clientBehavior.allowWithoutCalls = true
    config.connection.keepalive.clientBehavior.minPingIntervalWithoutCalls = .zero
    // These callbacks are the library's only access to its channels.
    config.channelDebuggingCallbacks.onBindTCPListener = { [self] socket in
      listener.didBind(socket)
      return socket.eventLoop.makeSucceededVoidFuture()
    }
    config.channelDebuggingCallbacks.onAcceptTCPConnection = { [self] connection in
      connection.eventLoop.makeCompletedFuture {
        if address.admitsOwnerOnly, !LocalPeer.isOwner(of: connection) {
          return connection.close(promise: nil)
        }
        try ControlFrameFilter.install(on: connection)
        listener.accept(connection)
      }
    }
    config.channelDebuggingCallbacks.onAcceptHTTP2Stream = { stream in
      stream.eventLoop.makeCompletedFuture { try ControlFrameFilter.register(stream: stream) }
    }
    return config
  }

  /// As in etcd, a trusted authority makes client certificates mandatory.
  private var security: Transport.TransportSecurity {
    guard let certFile: String = address.certFile, let keyFile: String = address.keyFile else {
      return .plaintext
    }
    return .tls(
      certificateChain: [.file(path: certFile, format: .pem)],
      privateKey: .file(path: keyFile, format: .pem)
    ) { tls in
      guard let authority: String = address.trustedCAFile else { return }
      tls.trustRoots = .certificates([.file(path: authority, format: .pem)])
      tls.clientCertificateVerification = .noHostnameVerification
    }
  }
}
