import Basics
import Etcd
import TestSupport
import Testing

/// Measures the time without a leader after the leader is killed. Uses etcd's default timings: a
/// 100 ms heartbeat and an election timeout randomised between 1 and 2 s.
@Suite struct ElectionTests {
  /// The time from the kill until a new leader is elected.
  static func election(seed: UInt64) throws -> Span {
    let cluster = Cluster(seed: seed)
    // Stagger the starts so that the members' ticks are not aligned.
    for id in cluster.ids {
      cluster.run(for: .microseconds(cluster.random.index(below: 400_000)))
      cluster.kill(id)
      cluster.start(id)
    }
    let old = try #require(cluster.elect())
    cluster.run(for: .seconds(2) + .microseconds(cluster.random.index(below: 1_000_000)))
    try #require(cluster.leader == old)
    let killed = cluster.now
    cluster.kill(old)
    cluster.run(until: killed + .seconds(10)) { cluster.leader == nil }
    try #require(cluster.leader != nil)
    return cluster.now - killed
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func `A killed leader is replaced in little more than a second`() throws {
    var spans: [Span] = []
    for seed in 1...400 as ClosedRange<UInt64> { spans.append(try Self.election(seed: seed)) }
    spans.sort()
    let median = spans[spans.count / 2]
    let longest = spans[spans.count - 1]
    print("elections: \(spans[0].seconds) s, median \(median.seconds) s, \(longest.seconds) s")
    #expect(median >= .milliseconds(1000) && median <= .milliseconds(1400), "\(median.seconds) s")
    #expect(longest < .seconds(2), "\(spans.suffix(5).map(\.seconds)) s")
  }
}
