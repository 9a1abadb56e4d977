import Basics
import Engine
import Foundation
import GRPCCore
import SwiftProtobuf
import TestSupport
import Testing

@testable import EtcdGateway
@testable import GatewayCore

/// Sends the same requests to the gateway and to the system's real etcd, and compares the
/// responses.
@Suite(.serialized)
struct DifferentialTests {
  /// A difference caused by the version: Debian ships etcd 3.4 or 3.5, and the simulator models
  /// 3.6. Records the real response, the affected requests and the reason.
  struct KnownDifference: Sendable {
    let versions: [String]
    let real: String
    let reason: String
    let applies: @Sendable (Operation, _ compactRevision: Int64) -> Bool
  }

  static let knownDifferences = [
    KnownDifference(
      versions: ["3.4", "3.5"],
      real: "outOfRange: etcdserver: mvcc: required revision has been compacted",
      reason: """
        the hash at the compacted revision itself is refused there; 3.6 refuses only those below \
        (server/storage/mvcc/kvstore.go, hashByRev)
        """,
      applies: { operation, compactRevision in
        if case .hashKV(let request) = operation {
          request.revision == compactRevision
        } else {
          false
        }
      })
  ]

  @Test(
    "2,100 operations and 28 watches", .enabled(if: RealEtcd.binary != nil, "needs etcd"),
    arguments: [1] as [UInt64])
  func sameAnswers(seed: UInt64) async throws {
    let real = try #require(try await RealEtcd())
    defer { real.stop() }
    // Run faster than real time, so that simulated timers do not slow the test down.
    try await GatewayUnderTest.with(
      spec: .etcdOnly(members: 1, seed: seed), perMille: 20_000
    ) { gateway in try await compare(real, gateway, seed: seed) }
  }

  private func compare(_ real: RealEtcd, _ gateway: GatewayUnderTest, seed: UInt64) async throws {
    try await real.waitUntilServing()
    var run = Run(version: real.version, source: OperationSource(seed: seed))
    // Real etcd resets the stream of each completed request, and the client treats 200 resets as an
    // attack. Reconnect before reaching that limit.
    for chunk in 0..<14 {
      run = try await WireClient.with(port: real.port) { realClient in
        try await WireClient.with(port: gateway.port(0)) { gatewayClient in
          var run = run
          try await run.operations(150, real: realClient, gateway: gatewayClient)
          if chunk % 2 == 1 { try await run.watches(4, real: realClient, gateway: gatewayClient) }
          return run
        }
      }
    }
    #expect(run.count >= 2000)
    #expect(run.refusals > 100, "errors are compared too")
  }

  /// One run against both servers.
  struct Run: Sendable {
    let version: String
    var source: OperationSource
    var count = 0
    var refusals = 0
    var mismatches = 0

    mutating func operations(
      _ number: Int, real: WireClient, gateway: WireClient
    ) async throws {
      for _ in 0..<number {
        let operation = source.next()
        count += 1
        async let ours = gateway.outcome(operation)
        async let theirs = real.outcome(operation)
        let (found, wanted) = (try await ours, try await theirs)
        if wanted.isRefusal { refusals += 1 }
        let before = source.revision
        source.revision = max(source.revision, wanted.revision)
        if case .compact(let request) = operation, !wanted.isRefusal {
          source.compactRevision = request.revision
        }
        guard found.text != wanted.text, !isKnown(operation, wanted.text) else { continue }
        let request = operation.message.textFormatString()
        Issue.record(
          """
          operation \(count): \(type(of: operation.message))
          \(request)
          etcd \(version): \(wanted.text)
          gateway: \(found.text)
          """)
        // Once the stores diverge, every later response would differ too.
        mismatches += 1
        if mismatches == 8 || max(found.revision, wanted.revision) > before { throw Stop() }
      }
    }

    struct Stop: Error {}

    private func isKnown(_ operation: Operation, _ wanted: String) -> Bool {
      DifferentialTests.knownDifferences.contains {
        $0.versions.contains(version) && $0.real == wanted
          && $0.applies(operation, source.compactRevision)
      }
    }

    /// Opens watches on both servers and compares their events up to the current revision.
    mutating func watches(_ number: Int, real: WireClient, gateway: WireClient) async throws {
      for _ in 0..<number {
        let request = source.watch()
        async let ours = gateway.watch(request)
        async let theirs = real.watch(request)
        let (found, wanted) = (try await ours, try await theirs)
        #expect(
          found == wanted, "watch \(request.textFormatString()) at \(source.revision)")
      }
    }
  }
}

/// A response or an error, without the fields that always differ: the responder's IDs and the term.
struct Outcome: Sendable {
  let text: String
  let isRefusal: Bool
  let revision: Int64
}

extension WireResponseHeader {
  var revisionAlone: WireResponseHeader {
    var header = WireResponseHeader()
    header.revision = revision
    return header
  }
}

extension WireClient {
  func outcome(_ operation: Operation) async throws -> Outcome {
    do {
      switch operation {
      case .range(let request):
        var answer = try await call(
          "etcdserverpb.KV", "Range", request, WireRangeResponse.self)
        answer.header = answer.header.revisionAlone
        return Self.told(answer, answer.header)
      case .put(let request):
        var answer = try await call("etcdserverpb.KV", "Put", request, WirePutResponse.self)
        answer.header = answer.header.revisionAlone
        return Self.told(answer, answer.header)
      case .deleteRange(let request):
        var answer = try await call(
          "etcdserverpb.KV", "DeleteRange", request, WireDeleteRangeResponse.self)
        answer.header = answer.header.revisionAlone
        return Self.told(answer, answer.header)
      case .txn(let request):
        var answer = try await call("etcdserverpb.KV", "Txn", request, WireTxnResponse.self)
        answer.header = answer.header.revisionAlone
        return Self.told(answer, answer.header)
      case .compact(let request):
        var answer = try await call(
          "etcdserverpb.KV", "Compact", request, WireCompactionResponse.self)
        answer.header = answer.header.revisionAlone
        return Self.told(answer, answer.header)
      case .grant(let request):
        var answer = try await call(
          "etcdserverpb.Lease", "LeaseGrant", request, WireLeaseGrantResponse.self)
        answer.header = answer.header.revisionAlone
        return Self.told(answer, answer.header)
      case .revoke(let request):
        var answer = try await call(
          "etcdserverpb.Lease", "LeaseRevoke", request, WireLeaseRevokeResponse.self)
        answer.header = answer.header.revisionAlone
        return Self.told(answer, answer.header)
      case .timeToLive(let request):
        var answer = try await call(
          "etcdserverpb.Lease", "LeaseTimeToLive", request, WireLeaseTimeToLiveResponse.self)
        answer.header = answer.header.revisionAlone
        // Remaining TTLs differ because the clocks do; expiry is tested elsewhere. Real etcd
        // returns a lease's keys in no particular order.
        if answer.ttl > 0 { answer.ttl = answer.grantedTtl }
        answer.keys.sort { $0.lexicographicallyPrecedes($1) }
        return Self.told(answer, answer.header)
      case .leases:
        var answer = try await call(
          "etcdserverpb.Lease", "LeaseLeases", WireLeaseLeasesRequest(),
          WireLeaseLeasesResponse.self)
        answer.header = answer.header.revisionAlone
        // Real etcd orders leases by expiry, the gateway by ID.
        answer.leases.sort { $0.id < $1.id }
        return Self.told(answer, answer.header)
      case .hashKV(let request):
        var answer = try await call(
          "etcdserverpb.Maintenance", "HashKV", request, WireHashKVResponse.self)
        answer.header = answer.header.revisionAlone
        // Only etcd 3.6 and later set this field.
        answer.hashRevision = 0
        return Self.told(answer, answer.header)
      }
    } catch let error as RPCError {
      return Outcome(
        text: "\(error.code): \(error.message)", isRefusal: true, revision: 0)
    }
  }

  private static func told(_ message: some Message, _ header: WireResponseHeader) -> Outcome {
    Outcome(text: message.textFormatString(), isRefusal: false, revision: header.revision)
  }

  /// The events of one watch, one per line, collected until no more arrive.
  func watch(_ create: WireWatchCreateRequest) async throws -> [String] {
    var request = WireWatchRequest()
    request.createRequest = create
    let (requests, continuation) = AsyncStream<WireWatchRequest>.makeStream()
    continuation.yield(request)
    let lines = Lines()
    try await withThrowingTaskGroup(of: Void.self) { group in
      group.addTask {
        try await stream(
          "etcdserverpb.Watch", "Watch", requests, WireWatchResponse.self
        ) { response in
          lines.add(response)
          return true
        }
      }
      // Until nothing new has come for a while.
      var before = -1
      while lines.count != before || lines.count == 0 {
        before = lines.count
        try await Task.sleep(for: .milliseconds(250))
      }
      continuation.finish()
      group.cancelAll()
      while (try? await group.next()) != nil {}
    }
    return lines.all
  }
}

/// A watch's events as text, ignoring how they were batched into responses.
private final class Lines: Sendable {
  private let lines = Locked<[String]>([])

  func add(_ response: WireWatchResponse) {
    lines.change { lines in
      if response.created || response.canceled {
        lines.append(
          "created \(response.created) canceled \(response.canceled) watch \(response.watchID) "
            + "revision \(response.header.revision) compacted \(response.compactRevision) "
            + response.cancelReason)
      }
      lines += response.events.map { $0.textFormatString() }
    }
  }

  var count: Int { lines.value.count }
  var all: [String] { lines.value }
}
