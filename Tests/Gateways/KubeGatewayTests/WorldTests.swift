import Basics
import Engine
import FileAccess
import Foundation
import KubeAPI
import NIOHTTP1
import Scenarios
import Testing

@testable import KubeGateway

@Suite(.serialized, .timeLimit(.minutes(5)))
struct WorldTests {
  @Test func readingThePastChangesNothing() async throws {
    try await ServedCluster.with { cluster in
      let before = try await cluster.timeline {
        $0.rewind(to: $0.now - .seconds(1))
        return $0.world.digest().value
      }
      let client = try await HTTPSClient(cluster)
      #expect(try await client.get("/api/v1/nodes").json["items"]?.arrayValue?.count == 5)
      #expect(try await client.get("/api/v1/nodes/worker-1").code == 200)
      try await client.create(configMaps + "?dryRun=All", configMap("dry"))
      try await client.create(
        "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
        """
        {"apiVersion":"authorization.k8s.io/v1","kind":"SelfSubjectAccessReview",
         "spec":{"resourceAttributes":{"verb":"list","resource":"pods"}}}
        """)
      try await client.watch("/api/v1/events")
      let after = try await cluster.timeline { $0 }
      #expect(
        after.world.digest().value == before && after.inputs.isEmpty && after.branchCount == 1)
    }
  }

  @Test func aListOfSeveralSlicesIsWholeAndInOrder() async throws {
    try await ServedCluster.with { cluster in
      let client = try await HTTPSClient(cluster)
      let names = (1000..<1520).map { "map-\($0)" }
      for name in names { try await client.create(configMaps, configMap(name)) }
      let listed = try await client.get(configMaps).json.items("items")
      #expect(listed.compactMap { $0["metadata"]?.string("name") } == ["kube-root-ca.crt"] + names)
    }
  }

  @Test func aWatchFollowsTheStepsOfAPausedWorld() async throws {
    try await ServedCluster.with { cluster in
      let watcher = try await HTTPSClient(cluster)
      try await watcher.watch("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases")
      try await cluster.pass(seconds: 11)
      #expect(try await watcher.next()?.string("type") == "MODIFIED")
    }
  }

  @Test func aRewindEndsWatchesWith410() async throws {
    try await ServedCluster.with { cluster in
      let (client, watcher) = (try await HTTPSClient(cluster), try await HTTPSClient(cluster))
      // There must be a second of history before the write, or the rewind stops at the write.
      try await cluster.pass(seconds: 2)
      try await watcher.watch(configMaps)
      let revision = try await client.create(configMaps, configMap("undone")).revision
      #expect(try await watcher.next()?.objectName == "undone")
      try await cluster.timeline { $0.rewind(to: $0.now - .seconds(1)) }
      #expect(try await watcher.next()?["object"]?["code"] == .integer(410))
      #expect(try await watcher.next() == nil)
      #expect(try await client.get(configMaps + "?resourceVersion=" + revision).code == 410)
      #expect(try await client.get(configMaps + "/undone").code == 404)

      // A write in the past starts a branch, and the new watch carries on there.
      try await watcher.watch(configMaps)
      try await client.create(configMaps, configMap("instead"))
      #expect(try await watcher.next()?.objectName == "instead")
      #expect(try await cluster.timeline { $0.branchCount } == 2)
    }
  }

  @Test func writesAreTracedAndReplayWithoutCredentials() async throws {
    try await ServedCluster.with { cluster in
      let admin = try await HTTPSClient(cluster, master: "master-2")
      try await admin.create(configMaps, configMap("kept"))
      let account = try await HTTPSClient(cluster, user: nil)
      let token = try await admin.newToken()
      account.token = token
      #expect(try await account.send(.DELETE, configMaps + "/kept").code == 403)

      let timeline = try await cluster.timeline { $0 }
      let actors = timeline.world.recordedInputs.map {
        timeline.world.trace[$0.record]?.record.note.actor
      }
      #expect(actors == ["tester", "tester (system:serviceaccount:default:default)"])
      let text = Recording.text(of: timeline, name: "served")
      #expect(!text.contains(token.suffix(43)))
      var runner = ScenarioRunner(
        try ScenarioReader.read(bytes: Array(text.utf8), file: "served.yaml"))
      try runner.run()
      #expect(runner.world.digest().value == timeline.world.digest().value)
    }
  }

  @Test func aDeadMastersPortRefusesUntilItIsBack() async throws {
    try await ServedCluster.with { cluster in
      let leader = try await cluster.timeline {
        $0.etcdHosts.first(where: $0.world.etcdLeads) ?? ""
      }
      let watcher = try await HTTPSClient(cluster, master: leader)
      try await watcher.watch(configMaps)
      try await cluster.powerOff(leader)
      #expect(try await watcher.next() == nil)
      #expect(try await eventually { (try? await HTTPSClient(cluster, master: leader)) == nil })
      for _ in 0..<3 { #expect(try await HTTPSClient(cluster).get(configMaps).code == 200) }
      try await cluster.timeline { try $0.apply(.healAll) }
      try await cluster.pass(seconds: 30)
      #expect(
        try await eventually {
          (try? await HTTPSClient(cluster, master: leader).get(configMaps).code) == 200
        })
    }
  }

  @Test func aDeadNodeHasNoLogsOrMetrics() async throws {
    try await ServedCluster.with(speed: 20) { cluster in
      let client = try await HTTPSClient(cluster, master: "master-1")
      let log = "/api/v1/namespaces/kube-system/pods/kube-scheduler-master-3/log"
      #expect(try await client.get(log).code == 200)
      try await cluster.powerOff("master-3")
      #expect(try await client.get(log).json.string("message").contains(":10250"))
      let nodes = try await client.get("/apis/metrics.k8s.io/v1beta1/nodes").json["items"]?
        .arrayValue
      #expect(nodes?.map(\.objectName) == ["master-1", "master-2", "worker-1", "worker-2"])
    }
  }

  @Test func withoutQuorumOnlyTheCacheAnswers() async throws {
    try await ServedCluster.with(speed: 200) { cluster in
      // Otherwise the kubelet would kill the API server before the last answer.
      let kubelet = Fault(.process(host: "master-1", name: "kubelet"))
      try await cluster.timeline { try $0.apply(.fail(kubelet)) }
      for master in ["master-2", "master-3"] { try await cluster.powerOff(master) }
      let client = try await HTTPSClient(cluster, master: "master-1")
      #expect(try await client.get("/api/v1/nodes?resourceVersion=0").code == 200)
      #expect(try await client.get("/readyz").code == 500)
      #expect(try await client.get("/api/v1/nodes").code == 504)
      #expect(try await client.send(.POST, configMaps, Array(configMap("a").utf8)).code == 504)
    }
  }

  @Test func theKubeconfigIsPrivateAndReplacesOnlyItsOwnKind() async throws {
    try await ServedCluster.with { cluster in
      let path = cluster.folder + "/kubeconfig"
      chmod(path, 0o644)
      _ = try KubeconfigFile(cluster.gateway.kubeconfig, at: OutputFile(path, as: .kubeconfig))
      #expect(try await cluster.shell("ls -l kubeconfig").hasPrefix("-rw-------"))
      let other = "clusters:\n- cluster:\n    server: https://production.example\n"
      for text in [other, try InputFile.text(path) + other] {
        try text.write(toFile: path, atomically: false, encoding: .utf8)
        #expect(throws: FileProblem.self) { try OutputFile(path, as: .kubeconfig) }
      }
    }
  }
}
