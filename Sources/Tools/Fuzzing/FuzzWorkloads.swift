import Basics
import Engine
import KubeAPI

/// The workloads that a fuzz run adds to its Deployments, and random user actions on them.
struct FuzzWorkloads: Sendable {
  enum Action: Sendable {
    /// One object, as a line of YAML.
    case apply(String)
    case kubectl(String)
    case etcdctl(String)
    /// A machine and a shell command.
    case ssh(String, String)
    case input(Input)
  }

  private enum Kind: CaseIterable {
    case statefulSet, daemonSet, job, cronJob, replicationController, claim, budget, quota,
      autoscaler
  }

  private static let claimSpec: String =
    "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
  private static let mount: String = "image: nginx, volumeMounts: [{name: data, mountPath: /data}]"

  private var prng: PRNG
  private let kinds: [Kind]
  private let workers: [String]
  private var jobs: Int = 0
  /// Commands that undo whatever would keep the cluster from converging.
  private(set) var repairs: [String] = []

  init(_ spec: ClusterSpec) {
    var prng: PRNG = PRNG(seed: spec.seed, stream: 98)
    kinds = Kind.allCases.filter { _ in prng.chance(Ratio(1, 2)) }
    workers = spec.workers.map(\.name)
    self.prng = prng
  }

  mutating func setUp() -> [Action] { kinds.flatMap { create($0) } }

  /// The next action to perform between two faults, if any.
  mutating func next() -> Action? {
    guard !kinds.isEmpty, prng.chance(Ratio(2, 3)) else { return nil }
    let count: Int = prng.index(below: 5)
    let worker: String = pick(workers)
    switch pick(kinds) {
    case .statefulSet:
      return .kubectl(
        pick([
          "scale statefulset db --replicas=\(count)", "rollout restart statefulset db",
          "delete pod db-\(count % 2) --wait=false", "delete pod db-0 --wait=false --force",
        ]))
    case .daemonSet:
      return .kubectl(
        pick(["rollout restart daemonset agent", "delete pods -l app=agent --wait=false"]))
    case .job:
      jobs += 1
      return .kubectl("create job task-\(jobs) --image=busybox -- sleep \(10 * count)")
    case .cronJob: return .kubectl("delete jobs --all --wait=false")
    case .replicationController: return .kubectl("scale rc legacy --replicas=\(count)")
    case .claim where count == 0:
      return temporarily(
        "taint node \(worker) \(Taint.outOfService):NoExecute",
        until: "taint node \(worker) \(Taint.outOfService)-")
    case .claim:
      return .kubectl("delete pods -l app=files --wait=false" + pick(["", " --force"]))
    case .budget:
      return temporarily(
        "drain \(worker) --ignore-daemonsets --force", until: "uncordon \(worker)")
    case .quota:
      return temporarily(
        "scale deployment capped -n team --replicas=\(2 * count)",
        until: "scale deployment capped -n team --replicas=2")
    case .autoscaler:
      let target: ObjectReference = ObjectReference(
        .deployment, ObjectKey(namespace: "default", name: "elastic"))
      return .input(.load(Load(target, rate: 50 * count)))
    }
  }

  private mutating func create(_ kind: Kind) -> [Action] {
    let replicas: String = "replicas: \(1 + prng.index(below: 3))"
    switch kind {
    case .statefulSet:
      let spec: String =
        "\(replicas), serviceName: db, podManagementPolicy: \(pick(["OrderedReady", "Parallel"])), "
        + "volumeClaimTemplates: [{metadata: {name: data}, spec: \(Self.claimSpec)}], "
      return [Self.app("StatefulSet", "db", spec, container: Self.mount)]
    case .daemonSet: return [Self.app("DaemonSet", "agent")]
    case .job: return [job()]
    case .cronJob:
      let spec: String =
        "{schedule: '*/2 * * * *', concurrencyPolicy: \(pick(["Allow", "Forbid", "Replace"])), "
        + "jobTemplate: {spec: {\(task(exitCode: 0))}}}"
      return [Self.object("batch/v1", "CronJob", "report", spec)]
    case .replicationController:
      return [
        Self.object(
          "v1", "ReplicationController", "legacy",
          "{\(replicas), \(Self.template("legacy", "image: nginx"))}")
      ]
    case .claim:
      return [
        Self.object("v1", "PersistentVolumeClaim", "files", Self.claimSpec),
        Self.app(
          "Deployment", "files", container: Self.mount,
          pod: "volumes: [{name: data, persistentVolumeClaim: {claimName: files}}], "),
      ]
    case .budget:
      let rule: String = pick(["--max-unavailable=1", "--min-available=2", "--min-available=50%"])
      return [.kubectl("create pdb app-0 --selector=app=app-0 \(rule)")]
    case .quota:
      return [
        .kubectl("create namespace team"), .kubectl("create quota pods -n team --hard=pods=4"),
        .kubectl("create deployment capped -n team --image=nginx --replicas=2"),
      ]
    case .autoscaler:
      return [
        Self.app(
          "Deployment", "elastic", container: "image: nginx, resources: {requests: {cpu: 50m}}"),
        .kubectl("autoscale deployment elastic --max=5"),
      ]
    }
  }

  private mutating func pick<Choice>(_ choices: [Choice]) -> Choice {
    choices[prng.index(below: choices.count)]
  }

  private mutating func temporarily(_ command: String, until repair: String) -> Action {
    if !repairs.contains(repair) { repairs.append(repair) }
    return .kubectl(command)
  }

  private mutating func job() -> Action {
    let spec: String =
      "{completions: \(pick([1, 4])), parallelism: \(pick([1, 2])), backoffLimit: 2, "
      + "completionMode: \(pick(["Indexed", "NonIndexed"])), \(task(exitCode: pick([0, 0, 1])))}"
    return Self.object("batch/v1", "Job", "batch", spec)
  }

  private mutating func task(exitCode: Int) -> String {
    Self.template(
      "task", "image: busybox, command: [sh, -c, 'sleep \(pick([2, 30])); exit \(exitCode)']",
      pod: "restartPolicy: \(pick(["Never", "OnFailure"])), ")
  }

  private static func object(_ version: String, _ kind: String, _ name: String, _ spec: String)
    -> Action
  {
    .apply("{apiVersion: \(version), kind: \(kind), metadata: {name: \(name)}, spec: \(spec)}")
  }

  static func app(
    _ kind: String, _ name: String, _ spec: String = "", container: String = "image: nginx",
    pod: String = ""
  ) -> Action {
    object(
      "apps/v1", kind, name,
      "{\(spec)selector: {matchLabels: {app: \(name)}}, \(template(name, container, pod: pod))}")
  }

  private static func template(_ app: String, _ container: String, pod: String = "") -> String {
    "template: {metadata: {labels: {app: \(app)}}, spec: {\(pod)containers: [{name: main, \(container)}]}}"
  }
}
