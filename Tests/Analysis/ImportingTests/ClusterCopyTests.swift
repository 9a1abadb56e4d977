import Basics
import Engine
import Foundation
import KubeAPI
import Manifests
import Scenarios
import TestSupport
import Testing

/// The copy starts as the real cluster was, and then behaves as that would.
struct ClusterCopyTests {
  private static let first: String = "ip-10-0-1-1.ec2.internal"
  private static let shared: String = Repository.shared("cases/import/dump.yaml")

  @Test func `No free text reaches the file or the report`() throws {
    let imported = try Imported(Imported.managed)
    #expect(!imported.text.contains("canary") && !imported.report.contains("canary"))
    #expect(imported.text.contains("{startup: 40s, ports: any}"))
    #expect(imported.text.contains("orrery/behavior.migrate: '{runFor: 9s}'"))
    #expect(imported.text.contains(/sleep:\s+seconds: 10/))
    for line in [
      "4 nodes in 2 zones", "master-3 in third-zone", "but cordoned: lost",
      "not replaceable: other/queue-0 (StatefulSet)", "surplus pods: shop/web-new2-c",
      "unless shared: shop/data-db-1",
    ] {
      #expect(imported.report.contains(line), "\(imported.report)")
    }
    #expect(!imported.report.contains("Invalid"), "\(imported.report)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func `Every pod stays on its node, and its controller can replace it`() throws {
    let scenario = try Imported(Imported.managed).scenario(
      steps: """

          - kubectl: -n shop delete pod db-0 web-old1-b
          - until: converged
        """)
    var runner = ScenarioRunner(scenario)
    let world = runner.world
    #expect(world.convergence().missing == [])
    let recorded = [
      "web-old1-a": Self.first, "web-old1-b": "b", "db-0": Self.first, "db-1": "b",
      "train-a": "gpu",
      "queue-0": "b", "cni-b": "b", "kube-proxy-b": "b", "coredns-6f9-a": "b",
    ]
    #expect(world.placement.filter { recorded[$0.key] != nil } == recorded)
    #expect(world.placement.keys.count { $0.hasPrefix("kube-proxy-") } == 7)
    // Only the DaemonSet adds pods, on the three other nodes and on no master.
    let added = world.userObjects(.pod).compactMap(\.pod).filter {
      recorded[$0.metadata.name] == nil
    }
    #expect(added.map(\.spec.nodeName).sorted() == ["gpu", Self.first, "lost"])
    #expect(
      world.objects(.pod).compactMap(\.pod).allSatisfy {
        $0.status.containerStatuses.allSatisfy { $0.restartCount == 0 }
      })
    let node = try #require(world.object(.node, ObjectKey(name: Self.first))?.node)
    #expect(
      node.status.allocatable.cpuMilli == 1930 && node.status.allocatable.memoryBytes == 7 << 30)
    #expect(node.metadata.labels["kubernetes.io/arch"] == "arm64")
    #expect(node.metadata.labels["kubernetes.io/hostname"] == "ip-10-0-1-1")
    #expect(world.object(.node, ObjectKey(name: "lost"))?.node?.spec.unschedulable == true)
    let queue = world.object(.pod, ObjectKey(namespace: "other", name: "queue-0"))
    #expect(queue?.metadata.annotations["orrery/unknown-controller"] == "StatefulSet/queue")

    try runner.run()
    #expect(runner.failed.isEmpty && runner.world.monitor.violations.isEmpty)
    let replaced = runner.world.object(.pod, ObjectKey(namespace: "shop", name: "db-0"))?.pod
    #expect(replaced?.spec.nodeName == Self.first)
    #expect(replaced?.spec.containers.map(\.name) == ["db", "mesh"])

    let recording = try ScenarioReader.read(bytes: Array(runner.recordingText.utf8), file: "r.yaml")
    #expect(recording.cluster == scenario.cluster)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func `A volume keeps its pod in its zone`() throws
  {
    var runner = ScenarioRunner(
      try Imported(Imported.managed).scenario(
        steps: """

            - kubectl: cordon b
            - kubectl: -n shop delete pod db-1
            - wait: 30s
          """))
    try runner.run()
    #expect(runner.world.placement["db-1"] == "")
  }

  @Test func `A cluster's own master keeps its name and its pods`() throws {
    let scenario = try Imported(
      """
      apiVersion: v1
      kind: Node
      metadata: {name: k3s, labels: {node-role.kubernetes.io/control-plane: "true"}}
      status: {allocatable: {cpu: "1", memory: 2Gi, pods: "110"}}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: db-0
        labels: {app: db}
        ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
      spec:
        nodeName: k3s
        containers: [{name: db, image: redis, resources: {requests: {cpu: 700m}}}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]

      """
    ).scenario(steps: "\n  - kubectl: delete pod db-0\n  - until: converged")
    #expect(scenario.cluster.machines.map(\.name) == ["k3s"])
    var runner = ScenarioRunner(scenario)
    try runner.run()
    #expect(runner.failed.isEmpty && runner.world.placement["db-0"] == "k3s")
    #expect(runner.world.objects(.persistentVolumeClaim).map(\.key.name) == ["data-db-0"])
  }

  @Test(.enabled(if: FileManager.default.fileExists(atPath: shared), "needs ../shared"))
  func `A real control plane's dump keeps its placement`() throws {
    let dump = try String(contentsOfFile: Self.shared, encoding: .utf8)
    let imported = try Imported(dump)
    for secret in ["canary", "c2VjcmV0"] {
      #expect(dump.contains(secret) && !imported.text.contains(secret))
    }
    let pods = try ManifestReader.read(path: Self.shared).compactMap(\.object.pod)
    let world = ScenarioRunner(try imported.scenario()).world
    #expect(world.convergence().isConverged && world.userObjects(.pod).count == 9)
    for pod in pods { #expect(world.placement[pod.metadata.name] == pod.spec.nodeName) }
  }

  @Test(arguments: [
    ("pods: [{nodes: {a: nowhere}, spec: {containers: [{name: a, image: a}]}}]", "not a node"),
    ("pods: [{nodes: {a: worker-1}, spec: {}}]", "spec.containers: Required"),
    (
      "pods: [{owner: {apiVersion: apps/v1, kind: Deployment, name: a}, nodes: {a: ''}, spec: {containers: [{name: a, image: a}]}}]",
      "not a workload under objects"
    ),
    ("objects: [{apiVersion: v1, kind: Node, metadata: {name: a}}]", "cluster.machines"),
  ])
  func `A mistake in an edited file is named`(section: String, message: String) {
    let text = "apiVersion: orrery/v1\nkind: Scenario\n" + section
    let problem = #expect(throws: ManifestProblem.self) {
      try ScenarioReader.read(bytes: Array(text.utf8), file: "a.yaml")
    }
    #expect(
      problem?.location.line == 3 && problem?.message.contains(message) == true,
      "\(problem?.message ?? "")")
  }
}
