#if Gateways
  import Basics
  import Dispatch
  import Engine
  import GRPCCore
  import GRPCNIOTransportHTTP2Posix
  import EtcdGateway
  import GatewayCore
  import Session
  import Synchronization

  /// Clients in this process that put through the gateway of a paused world. Each waits for its
  /// response before the next put.
  package struct GatewayLoad: Sendable {
    package struct Result: Sendable {
      package let puts: Int
      /// The puts that were not acknowledged, or that made no revision.
      package let failures: Int
      package let putsPerSecond: Double
      package let virtualSeconds: Double
    }

    private let members: Int
    private let clients: Int
    private let puts: Int
    private let valueBytes: Int
    private static let connections: Int = 10

    package init(members: Int, clients: Int, puts: Int, valueBytes: Int) {
      self.members = members
      self.clients = clients
      self.puts = puts
      self.valueBytes = valueBytes
    }

    /// Blocks until every put has ended, so it must not be called from a task.
    package func run() -> Result {
      var world: World = World(
        ClusterSpec(masters: 0, workers: 0, etcd: .external, etcdMembers: members))
      world.powerOn()
      world.advance(to: world.now + .seconds(30))
      let mailbox: Mailbox = Mailbox()
      let gateway: EtcdListeners = EtcdListeners(at: ListenAddress(port: 0), mailbox: mailbox)
      guard (try? gateway.openBlocking(members: world.etcdHosts)) != nil,
        let leader: EtcdListeners.Endpoint = gateway.endpoints.first(where: {
          world.etcdLeads($0.member)
        })
      else { return Result(puts: 0, failures: puts, putsPerSecond: 0, virtualSeconds: 0) }

      let acknowledged: Mutex<Int?> = Mutex(nil)
      let start: ContinuousClock.Instant = .now
      Task { @Sendable in
        let count: Int = await Self.sum(0..<Self.connections) {
          await drive(connection: $0, port: leader.port)
        }
        acknowledged.withLock { $0 = count }
        mailbox.wakeup.signal()
      }
      var loop: ServeLoop = ServeLoop(
        world, gateway: EtcdDispatcher(gateway, mailbox: mailbox), speed: nil,
        sleep: mailbox.wakeup.wait)
      loop.run(
        clock: { DispatchTime.now().uptimeNanoseconds / 1000 },
        until: { acknowledged.withLock { $0 != nil } })
      let seconds: Double = start.duration(to: .now) / Duration.seconds(1)
      let revisions: Int64 =
        loop.session.timeline.world.monitor.appliedRevision - world.monitor.appliedRevision
      let done: Int = min(acknowledged.withLock { $0 ?? 0 }, Int(revisions))
      return Result(
        puts: puts, failures: puts - done, putsPerSecond: Double(done) / seconds,
        virtualSeconds: Double((loop.session.timeline.now - world.now).microseconds) / 1e6)
    }

    /// Runs one connection's share of the clients, and counts their acknowledged puts.
    private func drive(connection: Int, port: Int) async -> Int {
      let count: Int? = try? await withGRPCClient(
        transport: HTTP2ClientTransport.Posix(
          target: .ipv4(address: "127.0.0.1", port: port), transportSecurity: .plaintext)
      ) { client in
        await Self.sum(stride(from: connection, to: clients, by: Self.connections)) { first in
          var count: Int = 0
          for number in stride(from: first, to: puts, by: clients) {
            guard (try? await put("bench/\(number)", client)) != nil else { continue }
            count += 1
          }
          return count
        }
      }
      return count ?? 0
    }

    private func put(_ key: String, _ client: GRPCClient<HTTP2ClientTransport.Posix>) async throws {
      let codec: PutCodec = PutCodec(valueBytes: valueBytes)
      try await client.unary(
        request: ClientRequest(message: key),
        descriptor: MethodDescriptor(
          fullyQualifiedService: "etcdserverpb.KV", method: "Put", type: .unary),
        serializer: codec, deserializer: codec, options: .defaults
      ) { _ = try $0.message }
    }

    private static func sum(
      _ numbers: some Sequence<Int>, _ work: @escaping @Sendable (Int) async -> Int
    ) async -> Int {
      await withTaskGroup(of: Int.self) { group in
        for number in numbers { group.addTask { await work(number) } }
        return await group.reduce(0, +)
      }
    }
  }

  /// Encodes a `PutRequest` for a key, and skips the response's contents.
  private struct PutCodec: MessageSerializer, MessageDeserializer {
    let valueBytes: Int

    func serialize<Bytes: GRPCContiguousBytes>(_ key: String) throws -> Bytes {
      Bytes(
        field(1, Array(key.utf8)) + field(2, Array(repeating: UInt8(ascii: "v"), count: valueBytes))
      )
    }

    func deserialize<Bytes: GRPCContiguousBytes>(_: Bytes) throws -> String { "" }

    private func field(_ number: UInt8, _ bytes: [UInt8]) -> [UInt8] {
      var head: [UInt8] = [number << 3 | 2]
      var length: Int = bytes.count
      while length >= 0x80 {
        head.append(UInt8(length & 0x7F) | 0x80)
        length >>= 7
      }
      return head + [UInt8(length)] + bytes
    }
  }
#endif
