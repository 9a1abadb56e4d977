import Basics
import Branching
import Engine
import Etcd
import Inspection
import KubeAPI
import MVCC
import TestSupport
import Testing
import WorldSupport

/// Restoring a snapshot rolls back etcd and nothing else.
struct RestoreTests {
  private static func snapshot(_ world: World) throws -> [UInt8] {
    BackendFile.snapshot(of: try #require(world.etcdState(on: "master-1")))
  }

  private static func restoreAll(
    _ world: inout World, _ bytes: [UInt8], bump: UInt64 = 0, token: String = "etcd-cluster"
  ) throws {
    let cluster = world.etcdInitialCluster
    for (host, _) in cluster {
      try world.apply(
        .etcdRestore(
          EtcdRestore(host: host, cluster: cluster, token: token, snapshot: bytes, bump: bump)))
    }
  }

  private static func pods(_ world: World, _ app: String) -> Int {
    world.objects(.pod).count { $0.metadata.labels["app"] == app }
  }

  private static func deployment(_ name: String, _ replicas: Int) -> String {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: \(name)}
    spec:
      replicas: \(replicas)
      selector: {matchLabels: {app: \(name)}}
      template:
        metadata: {labels: {app: \(name)}}
        spec: {containers: [{name: c, image: "nginx:1.27"}]}
    """
  }

  /// Takes a snapshot while `web` and `old` run, then creates `api` and deletes `old`.
  private static func prepared() throws -> (World, [UInt8]) {
    var world = try World.booted(workers: 2)
    try world.create(yaml: deployment("web", 3))
    try world.create(yaml: deployment("old", 2))
    world.converge(deadline: world.now + .minutes(3))
    let bytes = try snapshot(world)
    try world.create(yaml: deployment("api", 2))
    _ = try world.ask(APIRequest(.delete, .deployment, namespace: "default", name: "old"))
    world.converge(deadline: world.now + .minutes(3))
    #expect(pods(world, "api") == 2 && pods(world, "old") == 0)
    return (world, bytes)
  }

  /// A restore replaces the revision history, so a comparison gives only an upper bound for when a
  /// difference began.
  @Test(.enabled(if: Repository.playsLongTests)) func whatARestoreTookAwayDiffersSinceBeforeTheEnd()
    throws
  {
    let (world, bytes) = try Self.prepared()
    var timeline = Timeline(world)
    timeline.advance(to: timeline.now + .seconds(5))
    let fork = timeline.now
    timeline.advance(to: fork + .seconds(5))
    let cluster = timeline.world.etcdInitialCluster
    for (host, _) in cluster {
      try timeline.apply(
        .etcdRestore(
          EtcdRestore(
            host: host, cluster: cluster, token: "etcd-cluster", snapshot: bytes, bump: 0)))
    }
    let restored = timeline.now
    timeline.advance(to: restored + .seconds(60))
    let end = timeline.now
    timeline.rewind(to: fork)
    try timeline.apply(.kill(host: "worker-1", process: "kube-proxy"))
    timeline.advance(to: end)
    let found = try #require(timeline.compare(0, 1))
    let lost = try #require(found.differences.first { $0.object.text == "deployment/default/api" })
    #expect(lost.kind == .onlyInSecond)
    guard case .before(let limit) = lost.since else { throw WorldProblem("\(lost.since)") }
    #expect(limit >= restored && limit <= end)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func everyObjectSurvivesTheFile() throws {
    let (world, _) = try Self.prepared()
    let file = try BackendFile(snapshot: try Self.snapshot(world))
    // Values that an API server wrote are restored as decoded objects, not raw bytes.
    for kv in file.revisions where !kv.isTombstone {
      guard let object = try? APIObject(decoding: kv.value.encoded()) else { continue }
      #expect(object.encoded() == kv.value.encoded(), "\(kv.key)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func withABumpEverybodyStartsOver() throws {
    var (world, bytes) = try Self.prepared()
    let before = try #require(world.store).revision
    try Self.restoreAll(&world, bytes, bump: 1_000_000_000)
    world.advance(to: world.now + .minutes(2))
    #expect(world.etcdHealth.healthy == 3)
    #expect(world.etcdHealth.revision > before + 1_000_000_000 - 1_000)
    world.converge(deadline: world.now + .minutes(5))
    #expect(Self.pods(world, "api") == 0)
    #expect(Self.pods(world, "old") == 2)
    #expect(ClusterFacts(world).phantoms.isEmpty, "\(ClusterFacts(world).phantoms)")
    #expect(world.monitor.violations.isEmpty, "\(world.monitor.violations)")
  }

  @Test func withoutABumpCachesStayBehind() throws {
    var (world, bytes) = try Self.prepared()
    try Self.restoreAll(&world, bytes)
    for host in ["master-1", "master-2", "master-3"] {
      try world.apply(.kill(host: host, process: "kube-apiserver"))
    }
    world.advance(to: world.now + .seconds(30))
    #expect(world.etcdHealth.healthy == 3)
    #expect(Self.pods(world, "api") == 0)
    // The containers of `api` keep running, because no kubelet saw its pods being deleted.
    #expect(ClusterFacts(world).phantoms.count == 2, "\(ClusterFacts(world).phantoms)")
    #expect(world.monitor.violations.isEmpty, "\(world.monitor.violations)")
  }

  @Test func aMemberLeftBehindIsOfAnotherCluster() throws {
    var (world, bytes) = try Self.prepared()
    let cluster = world.etcdInitialCluster
    for host in ["master-1", "master-2"] {
      try world.apply(
        .etcdRestore(EtcdRestore(host: host, cluster: cluster, snapshot: bytes)))
    }
    world.advance(to: world.now + .seconds(20))
    #expect(world.etcdHealth.healthy == 2 && world.etcdHealth.hasQuorum)
    #expect(
      !world.actions(1, where: { $0.message.contains("due to cluster ID mismatch") }).isEmpty)
    try world.apply(
      .etcdRestore(EtcdRestore(host: "master-3", cluster: cluster, snapshot: bytes)))
    world.advance(to: world.now + .seconds(20))
    #expect(world.etcdHealth.healthy == 3)
    #expect(world.monitor.violations.isEmpty, "\(world.monitor.violations)")
  }

  /// Restoring every member once counts as one restore. Restoring a member again starts a second
  /// one, even with no writes in between.
  @Test func eachRestoreIsReportedOnce() throws {
    var (world, bytes) = try Self.prepared()
    let cluster = world.etcdInitialCluster
    func restore(_ hosts: String...) throws {
      for host in hosts {
        try world.apply(
          .etcdRestore(EtcdRestore(host: host, cluster: cluster, snapshot: bytes)))
      }
    }
    try restore("master-1", "master-2")
    // The restored majority keeps writing, and restoring the third member does not lose those
    // writes.
    world.advance(to: world.now + .seconds(20))
    let lease = ObjectReference(
      .lease, ObjectKey(namespace: "kube-system", name: "kube-scheduler"))
    let recorded = world.revisions(of: lease).count { $0.write != nil }
    #expect(recorded > 2)
    try restore("master-3")
    #expect(world.restores.count == 1)
    // The records of those writes are kept too.
    #expect(world.revisions(of: lease).count { $0.write != nil } == recorded)
    world.advance(to: world.now + .seconds(20))
    try restore("master-3", "master-1", "master-2")
    try restore("master-2")
    #expect(world.restores.map(\.host) == ["master-1", "master-3", "master-2"])
    #expect(try #require(world.restores.last).losses.isEmpty)
    for report in world.restores {
      let record = try #require(world.trace[report.record]).record
      #expect(record.note.message.hasPrefix("etcd on \(report.host) is restored"))
      #expect(record.note.basis?.rule == "etcdutl snapshot restore")
    }
  }

  @Test func aReportGivesTheBumpedRevision() throws {
    var world = try World.booted(workers: 2)
    let saved = try #require(world.etcdState(on: "master-1")).store.revision
    try Self.restoreAll(&world, Self.snapshot(world), bump: 1000)
    let report = try #require(world.restores.last)
    let basis = try #require(world.trace[report.record]?.record.note.basis)
    let revision = Basis.Input("revision after the restore", .count(Int(saved) + 1000), .server)
    #expect(basis.inputs.contains(revision))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aRestoreIsReplayed() throws {
    let (world, bytes) = try Self.prepared()
    var timeline = Timeline(world)
    let start = timeline.now
    let cluster = world.etcdInitialCluster
    for (host, _) in cluster {
      try timeline.apply(
        .etcdRestore(EtcdRestore(host: host, cluster: cluster, snapshot: bytes)))
    }
    let end = start + .seconds(12)
    timeline.advance(to: end)
    let digest = timeline.world.digest()
    timeline.rewind(to: start)
    timeline.advance(to: end)
    #expect(timeline.world.digest() == digest)
  }

  @Test func aDeadMemberIsReplaced() throws {
    var world = try World.booted(workers: 1)
    try world.apply(.fail(Fault(.disk("master-3"), .lost)))
    world.advance(to: world.now + .seconds(20))
    #expect(
      !world.actions(1, where: { $0.message.contains("has already been bootstrapped") }).isEmpty)
    #expect(world.etcdHealth.healthy == 2)
    let client = try #require(try world.apply(.etcdOpen(member: "master-1")))
    func ask(_ request: EtcdRequest) throws -> EtcdResponse? {
      try world.apply(.etcdRequest(client: client, request))
      let deadline = world.now + .seconds(10)
      while world.now < deadline {
        world.advance(to: world.now + .milliseconds(5))
        for case .response(_, let response) in world.takeEtcdEvents(client) { return response }
      }
      return nil
    }
    // With one of three members down, the dead member must be removed before another can be added.
    let newcomer = ClusterMember(id: 0, peerURLs: ["https://master-3:2390"])
    guard case .failure(.unhealthy)? = try ask(.memberAdd(newcomer)) else {
      Issue.record("strict reconfiguration let a fourth member in")
      return
    }
    guard case .members? = try ask(.memberRemove(id: 0x9666904b97065604)) else {
      Issue.record("a dead member could not be removed")
      return
    }
    let again = ClusterMember(id: 0, peerURLs: ["https://master-3:2380"])
    guard case .members(let members)? = try ask(.memberAdd(again)) else {
      Issue.record("no member could be added")
      return
    }
    #expect(members.count == 3)
    try world.apply(.etcdJoin(host: "master-3"))
    world.advance(to: world.now + .seconds(20))
    #expect(world.etcdHealth.healthy == 3)
    let state = try #require(world.etcdState(on: "master-3"))
    #expect(state.store.revision == world.store?.revision)
    #expect(state.members.allSatisfy { !$0.name.isEmpty })
    #expect(world.monitor.violations.isEmpty, "\(world.monitor.violations)")
  }
}
