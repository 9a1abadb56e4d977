import Foundation
import TestSupport
import Testing

/// Files named on the command line are accepted as users write them, and their contents are never
/// lost.
@Suite(.serialized) struct UserFileTests {
  let folder: TemporaryFolder
  static let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
  static let header = "apiVersion: orrery/v1\nkind: Scenario\ntimeline:\n"

  init() throws {
    folder = try TemporaryFolder()
    try write("work/shop.yaml", Self.map)
  }

  func write(_ name: String, _ text: String, _ encoding: String.Encoding = .utf8) throws {
    let url = folder.url.appendingPathComponent(name)
    try FileManager.default.createDirectory(
      at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
    try text.write(to: url, atomically: false, encoding: encoding)
  }

  func read(_ name: String) throws -> String {
    try String(contentsOf: folder.url.appendingPathComponent(name), encoding: .utf8)
  }

  /// Runs a command line in the folder `work`, on the smallest cluster.
  func orrery(_ line: String) throws -> OrreryCommand {
    let hasNoCluster = ["fuzz", "examples", "import"].contains(where: line.hasPrefix)
    let size = hasNoCluster ? "" : " --masters 1 --workers 1"
    return try OrreryCommand(
      (line + size).components(separatedBy: " "), after: "cd '\(folder.url.path)/work'")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("--record shop.yaml", "--force"), ("--cast shop.yaml", "--force"),
      ("--plain --record shop.yaml", "--force"), ("fuzz --history shop.yaml", "--force"),
      ("run shop.yaml --record ./shop.yaml", "an input"), ("run . --trace shop.yaml", "an input"),
      ("run . --record a --trace a", "the same file"), ("--record no/a", "No such file"),
      ("--cast a.GIF", ".cast or .svg"), ("run . --record a.mp4", ".yaml"),
      ("--plain --cast a", "--plain"), ("run . --for 9000h", "8760h"),
      ("run . --flag kubelet.node-status-update-frequency=9000h", "8760h"),
      ("run . --flag kube-apiserver.event-ttl=900000h", "876000h"),
      ("run . --flag kube-scheduler.kube-api-burst=9223372036854775807", "1000000"),
      ("run . -n No", "lower-case"), ("run \u{1B}c", "^[c"),
    ])
  func aRefusalChangesNothing(line: String, words: String) throws {
    let run = try orrery(line)
    #expect(run.exitCode == 2 && run.errorLines.count == 1)
    #expect(run.errors.contains(words), "\(run.errors)")
    #expect(try read("work/shop.yaml") == Self.map)
    #expect(
      try FileManager.default.contentsOfDirectory(atPath: folder.url.path + "/work") == [
        "shop.yaml"
      ])
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      (header + "- {fail: clock/worker-1, offset: -900000h}", "876000h"),
      (header + "- wait: 1s\n---\n" + map, "one document"),
      ("apiVersion: apps/v1\nkind: Deployment\nspec: {replicas: 3000000000}", "150000"),
      ("apiVersion: v1\nkind: ReplicationController\nspec: {replicas: 150001}", "150000"),
      ("apiVersion: batch/v1\nkind: Job\nspec: {parallelism: 150001}", "150000"),
      (
        "apiVersion: batch/v1\nkind: CronJob\nspec: {jobTemplate: {spec: {parallelism: 150001}}}",
        "150000"
      ),
      (
        header + "- wait: 1s\ncluster:\n  machines:\n"
          + (1...8).map { "  - {name: m\($0), role: master}\n" }.joined(), "at most 7"
      ),
    ])
  func aFileBeyondALimitIsRefused(text: String, words: String) throws {
    let run = try OrreryCommand(["run", "-"], input: Data(text.utf8))
    #expect(run.exitCode == 2 && run.errors.contains(words), "\(run.errors)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func anOutputReplacesItsOwnType() throws {
    try write("work/r", "notes")
    #expect(try orrery("run . --record r --trace t --force").exitCode == 0)
    #expect(try orrery("run . --record r --trace t").exitCode == 0)
    #expect(try orrery("run r --record r").exitCode == 2)
    try write("work/r", try read("work/r") + "  - expect: converged\n")
    #expect(try orrery("run . --record r").exitCode == 2)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func runKeepsWhatItCannotMakeAgain() throws {
    #expect(try orrery("run . --record edited").exitCode == 0)
    try write("work/edited", try read("work/edited").replacing("\"seed\":", with: "\"seed\":7"))
    #expect(try orrery("--plain --paused --empty --record own").exitCode == 0)
    for name in ["edited", "own"] {
      let text = try read("work/" + name)
      let run = try orrery("run . --record " + name)
      #expect(run.exitCode == 2 && run.errors.contains("--force"), "\(run.errors)")
      #expect(try read("work/" + name) == text)
    }
  }

  @Test func anImportIsReplacedOnlyWhileItIsUnchanged() throws {
    try write(
      "dump.yaml",
      """
      apiVersion: v1
      kind: Node
      metadata: {name: n1}
      status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}
      """)
    for _ in 1...2 { #expect(try orrery("import ../dump.yaml --to copy.yaml").exitCode == 0) }
    let edited = try read("work/copy.yaml").replacing("8Gi", with: "9Gi")
    try write("work/copy.yaml", edited)
    #expect(try orrery("import ../dump.yaml --to copy.yaml").errors.contains("--force"))
    #expect(try read("work/copy.yaml") == edited)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aScenarioFindsItsFilesAndDisclosesOthers()
    throws
  {
    try write("secret", "token=1")
    try write("lab/app.yaml", Self.map)
    let steps = """
      - kubectl: apply -f app.yaml
      - kubectl: create cm b --from-file=app.yaml,k=../secret
      - {etcdctl: snapshot save shop.yaml, exitCode: 5, output: not an etcd snapshot}
      - etcdctl: snapshot save ../lab/own.db
      - etcdctl: snapshot save ../lab/own.db
      - etcdutl: snapshot status own.db
      - etcdctl: "put k \\ec"
      - etcdctl: get k
      """
    let text = String(repeating: "# A long licence header.\n", count: 400) + Self.header + steps
    try write("lab/s.yaml", text.replacing("\n", with: "\r\n"), .utf16)
    let run = try orrery("run ../lab/s.yaml")
    #expect(run.exitCode == 0, "\(run.output)\(run.errors)")
    #expect(run.errorLines.count == 1 && run.errors.contains("s.yaml:405: reads ../secret"))
    #expect(run.output.contains("put k ^[c") && !run.output.utf8.contains(0x1B))
    #expect(try read("work/shop.yaml") == Self.map)
  }

  @Test func aDirectoryGoesIntoANamespace() throws {
    try write("work/empty.yml", "# nothing yet\n")
    try write("work/README.md", "{{")
    try write("work/more/b.yaml", Self.map.replacing("name: a", with: "name: b"))
    let run = try orrery(
      "run . -R -n shop --record r --flag kubelet.node-status-update-frequency=1.5s")
    #expect(run.exitCode == 0, "\(run.output)\(run.errors)")
    for name in ["a", "b"] {
      #expect(try read("work/r").contains(#""name":"\#(name)","namespace":"shop""#))
    }
  }

  @Test(arguments: ["../prod", "../prod/kustomization.yaml"])
  func aKustomizationGetsTheWorkingForm(path: String) throws {
    try write("prod/kustomization.yaml", "resources: [../work]\n")
    let run = try orrery("run " + path)
    #expect(run.exitCode == 2 && run.errorLines.count == 1)
    #expect(
      run.errors.hasSuffix("kubectl kustomize ../prod | orrery run - --masters 1 --workers 1\n"))
  }

  @Test func aFolderOpensWithoutTheFilesOfOtherTools() throws {
    try write("work/Taskfile.yaml", "version: '3'\n")
    try write("work/cluster.yaml", "{apiVersion: kind.x-k8s.io/v1alpha4, kind: Cluster}")
    try write("work/play.yml", "- hosts: all\n")
    try write("work/tsconfig.json", "// a comment\n{}")
    try write(
      "work/pod.yaml",
      """
      {apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: acme/api}]}}
      """)
    let run = try orrery("run . --masters 1 --workers 1")
    #expect(run.exitCode == 0 && run.errorLines.count == 1, "\(run.errors)")
    #expect(run.errors.contains(/skipped .*Taskfile.*cluster.*play.*tsconfig/))
    for text in ["acme/api is not simulated", "pod default/p is Pending", "--until converged"] {
      #expect(run.output.contains(text), "\(run.output)")
    }
  }

  @Test(arguments: [
    "kind: Pod\nmetadata: {name: p}", "apiversion: v1\nKind: Pod", "apiVersion: v1\n kind: Pod",
    "apiVersion:v1\nkind:Pod", "- {apiVersion: v1, kind: Pod}",
  ])
  func aBrokenManifestInAFolderIsAnError(text: String) throws {
    try write("work/broken.yaml", text)
    let run = try orrery("run .")
    #expect(run.exitCode == 2 && run.errors.contains("broken.yaml:"), "\(run.errors)")
  }

  @Test func examplesNeverReplaceAFile() throws {
    try write("work/lose-a-worker.yaml", "mine")
    #expect(try orrery("examples --write .").exitCode == 0)
    #expect(try read("work/lose-a-worker.yaml") == "mine")
    #expect(try read("work/k8s/shop.yaml").contains("kind: Deployment"))
  }

  @Test func anExportFromAnotherClusterRuns() throws {
    let text = """
      apiVersion: v1
      kind: List
      items:
      - apiVersion: v1
        kind: Pod
        metadata:
          <<: &saved {name: web, namespace: prod, resourceVersion: "77"}
          ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u1, controller: true}]
        spec: {nodeName: ip-10-0-1-5, containers: [{name: web, image: nginx}]}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {<<: *saved, uid: u1}
        spec:
          selector: {matchLabels: {app: web}}
          template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}
      - apiVersion: v1
        kind: Service
        metadata: *saved
        spec: {clusterIP: 172.20.4.4, clusterIPs: [172.20.4.4], ports: [{port: 80}]}
      """
    try write("all.yaml", text)
    let run = try orrery("run ../all.yaml --until converged")
    #expect(run.exitCode == 0, "\(run.output)\(run.errors)")
    #expect(run.output.contains("service/web created") && !run.output.contains("pod/web"))
  }

  @Test func hugeNumbersInObjectsDoNotTrap() throws {
    let steps = """
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: a}
          spec:
            terminationGracePeriodSeconds: 9223372036854775807
            tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 9223372036854775807}]
            containers: [{name: a, image: debian, command: [sleep, 999999999d]}]
      - {fail: clock/worker-1, rate: 990000}
      - kubectl: taint node worker-1 a=b:NoExecute
      - until: {pods: {name: a, ready: 1}}
      - kubectl: delete pod a --wait=false
      - kubectl: create deploy c --image=nginx --replicas=2
      - kubectl: >-
          patch deploy c -p 'spec: {strategy: {rollingUpdate: {maxSurge: 9223372036854775807%}}}'
      - kubectl: rollout restart deploy c
      - wait: 5s
      - {kubectl: get pod a, output: Terminating}
      - {kubectl: create deploy b --image=nginx --replicas=150001, exitCode: 1, output: "150000"}
      """
    try write("s.yaml", Self.header + steps)
    let run = try orrery("run ../s.yaml")
    #expect(run.exitCode == 0, "\(run.output)\(run.errors)")
  }
}
