import Basics
import Engine
import Foundation
import GRPCCore
import NIOCore
import TestSupport
import Testing

@testable import EtcdGateway
@testable import GatewayCore

/// Busy, slow and long-lived clients.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct StreamTests {
  /// Runs `body` against one paused member, then checks that the connection still works.
  private func withClient(
    mailbox: Mailbox = Mailbox(), _ body: (WireClient, GatewayUnderTest) async throws -> Void
  ) async throws {
    try await GatewayUnderTest.with(spec: .etcdOnly(members: 1), mailbox: mailbox) { gateway in
      try await WireClient.with(port: gateway.port(0)) { client in
        try await body(client, gateway)
        try await client.put("still-connected")
      }
    }
  }

  @Test func aSlowWatcherGetsEveryEvent() async throws {
    try await withClient { client, _ in
      // 100 watches and 150 puts make 15,000 responses, all before the first is read.
      let responses = try await client.watch((0..<100).map { _ in .create("k") }) { seen in
        if seen.count == 100 { for _ in 0..<150 { try await client.put("k") } }
        return seen.count == 15_100
      }
      let watches = Dictionary(grouping: responses, by: \.watchID).values
      #expect(watches.count == 100)
      for watch in watches {
        #expect(watch.flatMap(\.events).map(\.kv.version) == Array(1...150))
      }
    }
  }

  @Test func aWatcherBeyondItsBacklogGetsAnErrorAndNoGap() async throws {
    try await withClient(mailbox: Mailbox(watchBacklog: 10)) { client, _ in
      let versions = Locked<[Int64]>([])
      let error = await #expect(throws: RPCError.self) {
        try await client.watch([.create("k")]) { seen in
          if seen.count == 1 {
            for _ in 0..<80 { try await client.put("k", String(repeating: "v", count: 20_000)) }
          }
          versions.change { $0 = seen.flatMap(\.events).map(\.kv.version) }
          return seen.count == 81
        }
      }
      #expect(error?.code == .unavailable)
      #expect(versions.value.count >= 10)
      #expect(versions.value == versions.value.indices.map { Int64($0 + 1) })
    }
  }

  @Test func aThousandWatchStreamsAreCancelled() async throws {
    try await withClient { client, gateway in
      for _ in 0..<1_000 {
        let responses = try await client.watch([.create("k")]) { _ in true }
        try #require(responses.map(\.created) == [true])
      }
      #expect(try await eventually { gateway.closedClients.value == 1_000 })
    }
  }

  @Test func aThousandWatchesOnOneStreamAreCancelled() async throws {
    try await withClient { client, _ in
      let requests = (1...1_000).flatMap { (id: Int64) -> [WireWatchRequest] in
        [.create("k", id: id), .with { $0.cancelRequest.watchID = id }]
      }
      let responses = try await client.watch(requests) { $0.count == 2_000 }
      #expect(responses.filter(\.canceled).map(\.watchID) == Array(1...1_000))
    }
  }

  @Test func pipelinedKeepAlivesAreAllAnswered() async throws {
    try await withClient { client, _ in
      let lease = try await client.call(
        ServiceName.lease, "LeaseGrant", WireLeaseGrantRequest.with { $0.ttl = 60 },
        WireLeaseGrantResponse.self)
      let requests = Array(
        repeating: WireLeaseKeepAliveRequest.with { $0.id = lease.id }, count: 3_000)
      let responses = try await client.exchange(
        ServiceName.lease, "LeaseKeepAlive", requests, WireLeaseKeepAliveResponse.self
      ) { $0.count == 3_000 }
      #expect(responses.count { $0.ttl == 60 } == 3_000)
    }
  }

  /// etcdctl pings after each event. It would hide a reconnect, which closes its simulated client.
  @Test(.enabled(if: EtcdctlTests.binary != nil, "needs etcdctl"))
  func aLongEtcdctlWatchKeepsItsConnection() async throws {
    try await withClient { client, gateway in
      let etcdctl = EtcdctlTests.Etcdctl(
        binary: try #require(EtcdctlTests.binary), endpoints: gateway.addresses)
      let watcher = try Watcher(etcdctl, gateway.addresses, ["watch", "k", "--rev=1"])
      defer { watcher.stop() }
      try await client.put("k")
      try #require(try await watcher.waits(for: "PUT\nk\nv\n"))
      for _ in 1..<600 { try await client.put("k") }
      #expect(try await watcher.waits(for: String(repeating: "PUT\nk\nv\n", count: 600)))
      #expect(gateway.closedClients.value == 0)
    }
  }

  @Test func largeResponsesAreFragmentedOnRequest() async throws {
    try await withClient { client, _ in
      for _ in 0..<3 { try await client.put("k", String(repeating: "v", count: 800_000)) }
      for fragment in [true, false] {
        let responses = try await client.watch([.create("k", from: 1, fragment: fragment)]) {
          $0.flatMap(\.events).count == 3
        }.dropFirst()
        #expect(responses.map(\.events.count) == (fragment ? [2, 1] : [3]))
        #expect(responses.map(\.fragment) == (fragment ? [true, false] : [false]))
      }
    }
  }

  @Test func anOversizedRequestNamesTheLimit() async throws {
    try await withClient { client, _ in
      let error = await #expect(throws: RPCError.self) {
        try await client.put("k", String(repeating: "v", count: 3 << 20))
      }
      #expect(error?.code == .resourceExhausted)
      #expect(error?.message.hasSuffix("vs. 2097152)") == true)
    }
  }

  @Test func healthIsServing() async throws {
    typealias Request = HealthService.Request
    typealias Response = HealthService.Response
    let service = "grpc.health.v1.Health"
    try await withClient { client, _ in
      #expect(try await client.call(service, "Check", Request(), Response.self).value == 1)
      let error = await #expect(throws: RPCError.self) {
        try await client.call(service, "Check", Request("other"), Response.self)
      }
      #expect(error?.code == .notFound)
      for (name, status) in [("", 1 as Int32), ("other", 3)] {
        let first = Locked<Int32?>(nil)
        try await client.open(service, "Watch") { send in
          try await send(Request(name), true)
        } onMessage: { (response: Response) in
          first.change { $0 = response.value }
          return false
        }
        #expect(first.value == status)
      }
    }
  }
}
