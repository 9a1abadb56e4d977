#if Doors
  import GRPCCore
  import GRPCNIOTransportHTTP2Posix
  import NIOCore
  import Synchronization

  /// A gRPC server on one port, which closes and reopens as a simulated process stops and starts.
  final class Listener: Sendable {
    private typealias Transport = HTTP2ServerTransport.Posix

    private struct State {
      var port: Int
      var isAccepting: Bool = true
      var isReopening: Bool = false
      /// The socket that `bind` is opening.
      var pending: (any Channel)?
      var socket: (any Channel)?
      var connections: [ObjectIdentifier: any Channel] = [:]
    }

    private let address: ListenAddress
    private let services: [any RegistrableRPCService]
    private let state: Mutex<State>

    /// Time to write the last responses, such as that of a member that removed itself.
    private static let dropDelay: TimeAmount = .milliseconds(100)
    private static let bindRetryInterval: Duration = .milliseconds(500)

    init(_ address: ListenAddress, services: [any RegistrableRPCService]) {
      self.address = address
      self.services = services
      state = Mutex(State(port: address.port))
    }

    /// A port that the system chose is kept from the first `bind` on.
    var port: Int { state.withLock { $0.port } }

    /// Opens the port, and returns once it accepts connections.
    func bind() async throws {
      guard port <= 65_535 else {
        throw ListenAddress.Problem(description: "the highest port is 65535")
      }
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
      guard let socket: any Channel = state.withLock({ $0.pending.take() }) else { return }
      let boundPort: Int = socket.localAddress?.port ?? port
      let isAccepting: Bool = state.withLock { state in
        state.socket = socket
        state.port = boundPort
        return state.isAccepting
      }
      socket.closeFuture.whenComplete { [self] _ in
        state.withLock { $0.socket = nil }
        reopenIfNeeded()
      }
      if !isAccepting { try? await socket.close() }
    }

    /// Reopens the port, or closes it and drops its connections.
    func setAccepting(_ isAccepting: Bool) {
      let current: State = state.withLock { state in
        state.isAccepting = isAccepting
        return state
      }
      guard !isAccepting else { return reopenIfNeeded() }
      current.socket?.close(promise: nil)
      for connection in current.connections.values {
        connection.eventLoop.scheduleTask(in: Self.dropDelay) { connection.close(promise: nil) }
      }
    }

    private func reopenIfNeeded() {
      let isNeeded: Bool = state.withLock { state in
        guard state.isAccepting, state.socket == nil, !state.isReopening else { return false }
        state.isReopening = true
        return true
      }
      guard isNeeded else { return }
      Task {
        // Another program may have taken the port in the meantime.
        do { try await bind() } catch { try? await Task.sleep(for: Self.bindRetryInterval) }
        state.withLock { $0.isReopening = false }
        reopenIfNeeded()
      }
    }

    private func accept(_ connection: any Channel) throws {
      try ControlFrameFilter.install(on: connection)
      let id: ObjectIdentifier = ObjectIdentifier(connection)
      let isAccepting: Bool = state.withLock { state in
        state.connections[id] = connection
        return state.isAccepting
      }
      connection.closeFuture.whenComplete { [self] _ in state.withLock { $0.connections[id] = nil }
      }
      if !isAccepting {
        connection.eventLoop.scheduleTask(in: Self.dropDelay) { connection.close(promise: nil) }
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
        state.withLock { $0.pending = socket }
        return socket.eventLoop.makeSucceededVoidFuture()
      }
      config.channelDebuggingCallbacks.onAcceptTCPConnection = { [self] connection in
        connection.eventLoop.makeCompletedFuture { try accept(connection) }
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
#endif
