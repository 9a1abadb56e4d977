import Basics
import Engine
import Foundation
import KubeAPI
import Kubectl
import Scenarios
import TestSupport
import Testing

/// A restore keeps every object, and a value that cannot be read is reported by its key.
struct RestoreTests {
  private let folder: TemporaryFolder
  private var snapshot: String { folder.url.path + "/backup.db" }
  private var saveAndRestore: String {
    """
    - etcdctl: snapshot save \(snapshot)
    - etcdutl: snapshot restore \(snapshot) --bump-revision 1000000 --mark-compacted
    """
  }

  init() throws { folder = try TemporaryFolder() }

  private func database(_ typeFields: String = "") -> String {
    """
    - apply:
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          selector: {matchLabels: {app: db}}
          template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: redis}]}}
          volumeClaimTemplates:
          - {\(typeFields)metadata: {name: data},
             spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
    - until: {pods: {selector: app=db, ready: 1}}
    """
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["", "apiVersion: v1, kind: PersistentVolumeClaim, "])
  func aStatefulSetWithAClaimTemplateSurvives(typeFields: String) throws {
    try expectPasses(
      """
      \(database(typeFields))
      \(saveAndRestore)
      - wait: 60s
      - expect: {pods: {selector: app=db, ready: 1}}
      - {kubectl: get statefulset db, output: 1/1}
      """)
  }

  @Test func aStatefulSetWithAClaimTemplateCanBeReplacedByItsExport() throws {
    var world = try expectPasses(database()).world
    let text = world.kubectl("get statefulset db -o yaml").text
    let file = try folder.write(
      "db.yaml", Data(text.replacing("\n  replicas: 1\n  rev", with: "\n  replicas: 2\n  rev").utf8)
    )
    #expect(world.kubectl("replace -f \(file.path)").text == "statefulset.apps/db replaced\n")
    #expect(world.kubectl("get statefulset db -o jsonpath={.spec.replicas}").text.hasPrefix("2"))
  }

  /// Takes a snapshot between two groups of steps, and restores it.
  private func expectAfterRestore(before: String, lost: String, then: String) throws {
    try expectPasses(
      """
      \(before)
      - etcdctl: snapshot save \(snapshot)
      \(lost)
      - etcdutl: snapshot restore \(snapshot) --bump-revision 1000000 --mark-compacted
      \(then)
      """)
  }

  @Test func theKubeletCorrectsARestoredPodStatus() throws {
    try expectAfterRestore(
      before: "- kubectl: run web --image=nginx\n- wait: 500ms", lost: "- until: converged",
      then: "- wait: 70s\n- expect: {pods: {selector: run=web, ready: 1}}")
  }

  @Test func theKubeletCorrectsARestoredNodeStatus() throws {
    try expectAfterRestore(
      before: "", lost: "- kubectl: run web --image=nginx\n- until: converged\n- wait: 20s",
      then: "- wait: 70s\n- {kubectl: get node worker-1 -o yaml, output: nginx}")
  }

  @Test func aPodRestoredWhileItStopsStartsAgain() throws {
    try expectAfterRestore(
      before: """
        - apply:
            apiVersion: v1
            kind: Pod
            metadata: {name: slow}
            spec:
              terminationGracePeriodSeconds: 90
              containers: [{name: main, image: busybox, command: [sleep, "9999"]}]
        - until: converged
        """,
      lost: """
        - kubectl: delete pod slow --wait=false
        - wait: 1s
        - etcdctl: del /registry/pods/default/slow
        - wait: 1s
        """,
      then: "- wait: 2m\n- {kubectl: exec slow -- echo alive, output: alive}")
  }

  @Test func aRestoreMayRemoveAnEphemeralContainer() throws {
    try expectAfterRestore(
      before: "- kubectl: run web --image=nginx\n- until: converged",
      lost: """
        - request: {verb: patch, kind: pods, namespace: default, name: web,
            subresource: ephemeralcontainers, patch: {format: merge,
            document: {spec: {ephemeralContainers: [{name: d, image: busybox, stdin: true}]}}}}
        - wait: 15s
        - {kubectl: get pod web -o yaml, output: ephemeralContainerStatuses}
        """,
      then: """
        - wait: 70s
        - kubectl: label pod web a=b
        - until: converged
        - {kubectl: delete pod web, timeout: 1m}
        """)
  }

  @Test func anUnreadableOwnerIsNotAbsent() throws {
    let key = "/registry/statefulsets/default/db"
    let reads = """
      - {kubectl: get statefulset db, exitCode: 1, output: "Key: \(key),"}
      - {kubectl: get statefulsets -A, exitCode: 1, output: "Key: \(key),"}
      - {kubectl: get statefulsets -n kube-system, output: No resources found}
      - {kubectl: delete statefulset db, exitCode: 1, output: "Key: \(key),"}
      - expect: {pods: {selector: app=db, ready: 1}}
      """
    let runner = try expectPasses(
      """
      \(database())
      - etcdctl: put \(key) garbage
      - wait: 70s
      \(reads)
      \(saveAndRestore)
        output: \(key) cannot be decoded
      - kill: process/master-1/kube-controller-manager
      - wait: 90s
      \(reads)
      - kubectl: create deployment web --image=nginx
      - until: {deployment: web, available: 1}
      """)
    #expect(runner.world.convergence().missing.first == "\(key) cannot be decoded")
    let absent = Scenarios.Predicate.object(
      .statefulSet, ObjectKey(namespace: "default", name: "db"), isPresent: false)
    #expect(!absent.evaluate(runner.world).holds)
  }

  @Test func deletingAnUnreadableKeyRepairsItsKind() throws {
    try expectPasses(
      """
      - kubectl: create configmap a
      - etcdctl: put /registry/configmaps/default/a garbage
      - kubectl: create configmap b
      - {kubectl: get configmaps, exitCode: 1, output: failed to read one or more configmaps}
      - {kubectl: label configmap a x=y, exitCode: 1, output: corrupt object}
      - {kubectl: create configmap a, exitCode: 1, output: already exists}
      - etcdctl: del /registry/configmaps/default/ --prefix
      - {kubectl: get configmap a, exitCode: 1, output: not found}
      - kubectl: get configmaps
      - until: converged
      """)
  }

  @Test func aRealClustersSnapshotIsRefusedExceptByEtcdAlone() throws {
    let restore = "etcdutl: snapshot restore \(snapshot)"
    try expectPasses(
      """
      - etcdctl: "put /registry/namespaces/kube-system k8s\\0"
      - etcdctl: snapshot save \(snapshot) --endpoints etcd-1
      - \(restore)
      """, cluster: "masters: 0, workers: 0, etcd: external")
    let runner = try expectPasses(
      "- {\(restore), exitCode: 1, output: /registry/namespaces/kube-system is protobuf}")
    #expect(runner.world.restores.isEmpty)
  }
}
