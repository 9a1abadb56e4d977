import Basics
import Engine
import KubeAPI
import NIOCore
import NIOHTTP1
import NIOPosix
import Testing

@testable import KubeGateway

@Suite(.serialized, .timeLimit(.minutes(5)))
struct BadClientTests {
  @Test func badBodiesGetAStatusAndKeepTheirConnection() async throws {
    try await ServedCluster.with { cluster in
      let client = try await HTTPSClient(cluster)
      let json = "application/json"
      let cases: [(body: [UInt8], type: String, code: UInt)] = [
        (Array(configMap("large", size: 3 << 20).utf8), json, 413),
        (Array(String(repeating: #"{"a":"#, count: 100_000).utf8), json, 400),
        ([0x7B, 0xFF, 0xFE, 0x7D], json, 400),
        (
          Array("k8s\0".utf8) + [0x0A, 0x40, 0x0A, 0x02], "application/vnd.kubernetes.protobuf",
          400
        ),
      ]
      for (body, type, code) in cases {
        let response = try await client.send(.POST, configMaps, body, type: type)
        #expect(response.code == code && response.json.string("kind") == "Status", "\(response)")
      }
      #expect(try await cluster.timeline { $0.inputs.count } == 0)
      try await client.create(configMaps, configMap("good"))
    }
  }

  @Test func anotherAuthoritysCertificateGets401() async throws {
    try await ServedCluster.with { cluster in
      let client = try await HTTPSClient(
        cluster, issuer: ClusterPKI(host: "127.0.0.1", users: [.admin], earlier: nil))
      let response = try await client.get("/version")
      #expect(response.code == 401 && response.json.string("reason") == "Unauthorized")
    }
  }

  @Test func onlyUnexpiredTokensFromTheGatewayAuthenticate() async throws {
    try await ServedCluster.with { cluster in
      let token = try await HTTPSClient(cluster).newToken()
      let client = try await HTTPSClient(cluster, master: "master-1", user: nil)
      // The second candidate is only the part of the token that can be predicted from the seed.
      for (candidate, code) in [
        ("nonsense", 401), (String(token.dropLast(43)), 401), (token, 403),
      ] {
        client.token = candidate
        #expect(try await client.get(configMaps).code == code)
      }
      #expect(try await client.get("/apis").code == 200)
      try await cluster.timeline {
        try $0.apply(.fail(Fault(.clock("master-1"), .jump(.hours(1)))))
      }
      for path in [configMaps, "/apis"] { #expect(try await client.get(path).code == 401) }
    }
  }

  @Test func rbacDecides() async throws {
    try await ServedCluster.with { cluster in
      let anonymous = try await HTTPSClient(cluster, user: nil)
      for (path, code) in [
        ("/version", 200), ("/readyz", 200), ("/apis", 403), (configMaps, 403),
        (configMaps + "?watch=1", 403),
      ] {
        #expect(try await anonymous.get(path).code == code, "\(path)")
      }
      #expect(try await anonymous.send(.POST, configMaps, Array(configMap("a").utf8)).code == 403)
      #expect(try await cluster.timeline { $0.inputs.count } == 0)

      let jane = try await HTTPSClient(cluster, user: "jane")
      #expect(
        try await jane.get(configMaps).json.string("message").contains(
          #"User "jane" cannot list"#))
      try await HTTPSClient(cluster).create(
        "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings",
        """
        {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"name":"dev"},
         "roleRef":{"kind":"ClusterRole","name":"view"},"subjects":[{"kind":"Group","name":"dev"}]}
        """)
      #expect(try await jane.get(configMaps).code == 200)
      #expect(try await jane.send(.POST, configMaps, Array(configMap("a").utf8)).code == 403)
    }
  }

  @Test func aSlowReaderIsCutOffAndResumesWithoutAGap() async throws {
    var limits = ConnectionLimits()
    limits.watchBacklog = 2
    try await ServedCluster.with(limits: limits) { cluster in
      let (slow, writer) = (try await HTTPSClient(cluster), try await HTTPSClient(cluster))
      try await slow.channel.setOption(.socketOption(.so_rcvbuf), value: 1 << 17).get()
      try await slow.watch(configMaps)
      try await slow.channel.setOption(.autoRead, value: false).get()
      let names = (0..<16).map { "map-\($0)" }
      for name in names { try await writer.create(configMaps, configMap(name, size: 600_000)) }
      try await slow.channel.setOption(.autoRead, value: true).get()
      var events: [JSONValue] = []
      while events.count < names.count, let event = try await slow.next() { events.append(event) }
      try #require(events.count < names.count)
      try await slow.start(
        .GET, configMaps + "?watch=1&resourceVersion=" + #require(events.last).revision)
      while events.count < names.count, let event = try await slow.next() { events.append(event) }
      #expect(events.map(\.objectName) == names)
    }
  }

  @Test func aThousandIdleWatchesAllGetTheNextEvent() async throws {
    try await ServedCluster.with { cluster in
      var watchers: [HTTPSClient] = []
      for _ in 0..<1000 {
        let watcher = try await HTTPSClient(cluster)
        try await watcher.start(.GET, configMaps + "?watch=1&fieldSelector=metadata.name%3Dnews")
        watchers.append(watcher)
      }
      try await HTTPSClient(cluster).create(configMaps, configMap("news"))
      for watcher in watchers { #expect(try await watcher.next()?.objectName == "news") }
    }
  }

  @Test func aHalfOpenHandshakeBlocksNobodyAndIsClosed() async throws {
    func stall(_ cluster: ServedCluster) async throws -> any Channel {
      let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        .connect(to: SocketAddress(ipAddress: "127.0.0.1", port: cluster.port())).get()
      channel.writeAndFlush(ByteBuffer(bytes: [0x16, 3, 1, 2, 0, 1]), promise: nil)
      return channel
    }
    try await ServedCluster.with { cluster in
      let stalled = try await stall(cluster)
      #expect(try await HTTPSClient(cluster).get(configMaps).code == 200)
      stalled.close(promise: nil)
    }
    var limits = ConnectionLimits()
    limits.stall = .seconds(1)
    try await ServedCluster.with(limits: limits) { cluster in
      let stalled = try await stall(cluster)
      #expect(try await eventually { !stalled.isActive })
    }
  }
}
