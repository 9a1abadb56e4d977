import Basics
import Engine
import KubeAPI
import TestSupport
import Testing

/// The figures are those of a real control plane whose external follower loses power.
struct LostMemberTests {
  /// Reads and writes on each API server every second, after the cut.
  private struct Trial {
    private static let slow: Span = .seconds(2)

    private(set) var world: World
    /// The slow requests' servers, and when they ended.
    private(set) var slowRequests: [(server: Int, end: Span)] = []
    private var open: [(id: UInt64, server: Int, sentAt: Tick, isRead: Bool)] = []
    private let cutAt: Tick

    init(seed: UInt64) throws {
      var world = World(ClusterSpec(masters: 3, workers: 1, etcd: .external, seed: seed))
      world.powerOn()
      world.converge(deadline: world.now + .minutes(2))
      let leaders = world.leaders(of: "etcd")
      let follower = world.etcdHosts.filter { !leaders.contains($0) }[Int(seed % 2)]
      try world.apply(.fail(Fault(.host(follower))))
      self.world = world
      cutAt = world.now
    }

    mutating func run() throws {
      for tenth in 0..<200 {
        let server = tenth % 10 + 1
        if server <= 3 { try ask(server, name: "map-\(tenth)") }
        world.advance(to: world.now + .milliseconds(100))
        collect()
      }
      let unanswered = open.count
      #expect(unanswered == 0)
    }

    private mutating func ask(_ server: Int, name: String) throws {
      let read = APIRequest(.get, .configMap, namespace: "default", name: "kube-root-ca.crt")
      var write = APIRequest(.create, .configMap, namespace: "default", name: name)
      write.body = .object(ConfigMap(name: name, namespace: "default").boxed)
      for var request in [read, write] {
        request.options.server = "https://master-\(server):6443"
        let id = try world.apply(.request(request))
        open.append((try #require(id), server, world.now, request.verb == .get))
      }
    }

    private mutating func collect() {
      for request in open {
        guard let answer = world.takeAnswer(request.id) else { continue }
        open.removeAll { $0.id == request.id }
        let isSlow = world.now - request.sentAt > Self.slow
        if isSlow { slowRequests.append((request.server, world.now - cutAt)) }
        // A read is repeated on another member, and a write is not.
        if isSlow { #expect((answer.refusal == nil) == request.isRead) }
      }
    }

    /// What each leader lacked when it lost its Lease.
    var exits: [Circumstances.Dependency?] {
      let records = world.trace.newest(3, scanning: 20_000) {
        if case .leadershipLost = $0.record.note.reason { true } else { false }
      }
      return records.map { $0.record.note.circumstances?.lacked }
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func everyServerStallsForAboutTenSeconds() throws {
    var runsWithExit = 0
    for seed: UInt64 in 1...20 {
      var trial = try Trial(seed: seed)
      try trial.run()
      let slow = trial.slowRequests
      #expect(Set(slow.map(\.server)) == [1, 2, 3], "seed \(seed)")
      let lastEnd = try #require(slow.last).end
      #expect(lastEnd >= .seconds(10) && lastEnd <= .seconds(14), "seed \(seed)")
      let exits = trial.exits
      #expect(exits.allSatisfy { $0 == .oneOfEtcdMembers }, "seed \(seed)")
      if !exits.isEmpty { runsWithExit += 1 }
      let violations = trial.world.monitor.violations.map(\.evidence)
      #expect(violations == [], "seed \(seed)")
    }
    #expect((1..<10).contains(runsWithExit))
  }
}
