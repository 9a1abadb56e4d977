import Basics
import Engine
import GRPCCore
import NIOCore
import Testing

@testable import EtcdGateway
@testable import GatewayCore

/// What real clients see when members fail.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct OutageTests {
  @Test(arguments: [
    Fault(.host("etcd-1")), Fault(.host("etcd-1"), .cut),
    Fault(.process(host: "etcd-1", name: "etcd"), .stop),
  ])
  func aDeadMemberDropsAndRefusesConnectionsUntilItReturns(fault: Fault) async throws {
    try await GatewayUnderTest.with(spec: .etcdOnly(members: 1), perMille: 20_000) { gateway in
      let port = gateway.port(0)
      try await WireClient.with(port: port) { client in
        try await client.put("before")
        gateway.apply(.fail(fault))
        #expect(try await eventually { !client.channel.isActive })
      }
      // The port closes on its own thread, and another test's child process may have inherited it.
      try #require(try await eventually { !Port.isOpen(port) })
      gateway.apply(.healAll)
      try #require(try await eventually { Port.isOpen(port) })
      try await WireClient.with(port: port) { try await $0.put("after") }
    }
  }

  @Test(.enabled(if: EtcdctlTests.binary != nil, "needs etcdctl"))
  func noPutFailsWithOneOfThreeMembersDown() async throws {
    try await GatewayUnderTest.with(spec: .etcdOnly(members: 3), prepare: powerOff(["etcd-1"])) {
      gateway in
      let etcdctl = EtcdctlTests.Etcdctl(
        binary: try #require(EtcdctlTests.binary), endpoints: gateway.addresses)
      for number in 1...20 {
        let put = try await etcdctl("put", "k", "\(number)")
        #expect(put.output == "OK\n", "\(put.errors)")
      }
    }
  }

  @Test func aStreamThatRequiresALeaderIsRefusedAsItOpens() async throws {
    try await GatewayUnderTest.with(
      spec: .etcdOnly(members: 3), prepare: powerOff(["etcd-1", "etcd-2"])
    ) { gateway in
      try await WireClient.with(port: gateway.port(2)) { client in
        let responses = try await client.watch([.create("k")]) { _ in true }
        #expect(responses.map(\.created) == [true])
        var strict = client
        strict.headers = [("hasleader", "true")]
        for (service, method) in [
          (ServiceName.watch, "Watch"), (ServiceName.lease, "LeaseKeepAlive"),
        ] {
          await #expect(throws: RPCError(code: .unavailable, message: "etcdserver: no leader")) {
            try await strict.exchange(
              service, method, [WireWatchRequest](), WireWatchResponse.self
            ) { _ in true }
          }
        }
      }
    }
  }

  @Test func aMasterThatJoinsGetsAPort() async throws {
    try await GatewayUnderTest.with(spec: ClusterSpec(masters: 1, workers: 0), perMille: 20_000) {
      gateway in
      gateway.apply(.addMachine(ClusterSpec.Machine(name: "", role: .master)))
      try #require(try await eventually { gateway.endpoints.count == 2 && gateway.port(1) != 0 })
      #expect(gateway.endpoints[1].member == "master-2" && Port.isOpen(gateway.port(1)))
    }
  }

  private func powerOff(_ hosts: [String]) -> (inout World) throws -> Void {
    { world in
      for host in hosts { try world.apply(.fail(Fault(.host(host)))) }
      world.advance(to: world.now + .seconds(10))
    }
  }
}
