import Basics
import Engine
import Testing

/// Measures how long etcd has no leader after the leader is killed and kept down, in a full world
/// with network, disks and processes.
struct EtcdElectionTests {
  private func election(seed: UInt64) throws -> Span {
    var world = World(
      ClusterSpec(masters: 0, workers: 0, etcd: .external, etcdMembers: 3, seed: seed))
    world.powerOn()
    // Vary the kill time relative to ticks and heartbeats. 37 is coprime to 1000, so each seed gets
    // a different millisecond.
    let part = Int64(seed * 37 % 1000)
    world.advance(to: world.now + Span(microseconds: 25_000_000 + part * 1000))
    let members = world.etcdHosts
    let old = try #require(members.first { world.etcdLeads($0) })
    let killed = world.now
    try world.apply(.fail(Fault(.process(host: old, name: "etcd"))))
    let others = members.filter { $0 != old }
    let found = world.advance(to: killed + .seconds(10), every: .milliseconds(1)) { world in
      others.contains { world.etcdLeads($0) }
    }
    try #require(found, "seed \(seed): nobody leads")
    return world.now - killed
  }

  /// A follower campaigns 1000 to 1990 ms after the last heartbeat (`randomizedElectionTimeout`: 10
  /// ticks of 100 ms plus a random part). For the earlier of two followers the median random part
  /// is 1 - 1/sqrt(2) = 29%, which gives 1290 ms. The last heartbeat came up to 100 ms before the
  /// kill, and pre-vote and vote take a few milliseconds, so expect a median of 1000 to 1400 ms.
  /// The maximum is 2 s unless the vote is split.
  @Test func `A killed leader is replaced in little more than a second, in a whole world`() throws {
    var spans: [Span] = []
    for seed in 1...60 as ClosedRange<UInt64> { spans.append(try election(seed: seed)) }
    spans.sort()
    let median = spans[spans.count / 2]
    #expect(median >= .milliseconds(1000) && median <= .milliseconds(1400), "\(median)")
    #expect(spans[spans.count - 1] < .seconds(2), "\(spans.suffix(3))")
  }
}
