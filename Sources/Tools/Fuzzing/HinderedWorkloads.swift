import Basics
import Engine

/// Random workloads of every kind, with their strategies, policies and budgets, and whatever may keep
/// them from what their specs ask for.
struct HinderedWorkloads {
  typealias Action = FuzzWorkloads.Action

  private enum Kind: String, CaseIterable {
    case deployment = "Deployment"
    case replicaSet = "ReplicaSet"
    case replicationController = "ReplicationController"
    case statefulSet = "StatefulSet"
    case daemonSet = "DaemonSet"
    case job = "Job"
    case cronJob = "CronJob"

    var name: String { rawValue.lowercased() }
    var isBatch: Bool { self == .job || self == .cronJob }

    var apiVersion: String {
      switch self {
      case .job, .cronJob: "batch/v1"
      case .replicationController: "v1"
      case .deployment, .replicaSet, .statefulSet, .daemonSet: "apps/v1"
      }
    }
  }

  /// Fields of the pod, and of its container, each of which keeps it from becoming ready or going.
  private static let hindrances: [(pod: String, container: String)] = [
    ("nodeSelector: {disk: none}, ", ""),
    ("schedulingGates: [{name: example.com/gate}], ", ""),
    ("readinessGates: [{conditionType: example.com/ready}], ", ""),
    ("serviceAccountName: nobody, ", ""),
    ("tolerations: [{operator: Exists}], ", ""),
    ("initContainers: [{name: init, image: busybox, command: [sleep, '9999']}], ", ""),
    (
      "volumes: [{name: v, configMap: {name: none}}], ",
      ", volumeMounts: [{name: v, mountPath: /v}]"
    ),
    (
      "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}], ",
      ", volumeMounts: [{name: v, mountPath: /v}]"
    ),
    ("", ", envFrom: [{secretRef: {name: none}}]"),
    ("", ", readinessProbe: {tcpSocket: {port: 81}}"),
    ("", ", resources: {requests: {cpu: '99'}}"),
    ("terminationGracePeriodSeconds: 9999, ", ", lifecycle: {preStop: {sleep: {seconds: 9000}}}"),
  ]

  private var prng: PRNG
  private let workers: [String]
  /// Each workload, with the fields of its spec beside the template.
  private var workloads: [(kind: Kind, settings: String)] = []

  init(_ spec: ClusterSpec) {
    prng = PRNG(seed: spec.seed, stream: 94)
    workers = spec.workers.map(\.name)
  }

  mutating func setUp() -> [Action] {
    for kind in Kind.allCases { workloads.append((kind, settings(of: kind))) }
    var actions = [claim()]
    for (kind, settings) in workloads {
      actions.append(manifest(of: kind, settings, version: 1))
      if prng.chance(Ratio(1, 3)) { actions.append(budget(for: kind)) }
    }
    return actions
  }

  /// One change to each workload, and one to the cluster.
  mutating func changes() -> [Action] {
    workloads.flatMap { change($0.kind, $0.settings) } + [changeOfCluster()]
  }

  private mutating func pick<Choice>(_ choices: [Choice]) -> Choice {
    choices[prng.index(below: choices.count)]
  }

  // MARK: Objects

  private mutating func settings(of kind: Kind) -> String {
    let replicas = "replicas: \(pick([1, 2, 3])), minReadySeconds: \(pick([0, 0, 0, 5, 590])), "
    let rolling = pick(["{maxSurge: 0, maxUnavailable: 1}", "{maxSurge: 1, maxUnavailable: 0}"])
    switch kind {
    case .replicaSet, .replicationController: return replicas
    case .deployment:
      return replicas
        + "strategy: \(pick(["{}", "{type: Recreate}", "{rollingUpdate: \(rolling)}"])), "
    case .statefulSet:
      let strategy = pick(["{}", "{type: OnDelete}", "{rollingUpdate: {partition: 1}}"])
      let order = pick(["OrderedReady", "Parallel"])
      return replicas
        + "serviceName: none, podManagementPolicy: \(order), updateStrategy: \(strategy), "
    case .daemonSet:
      return "updateStrategy: \(pick(["{}", "{type: OnDelete}", "{rollingUpdate: \(rolling)}"])), "
    case .job:
      return pick([
        "", "completions: 3, parallelism: 2, ", "parallelism: 0, ", "suspend: true, ",
        "podReplacementPolicy: Failed, ", "activeDeadlineSeconds: 70, ",
        "completionMode: Indexed, completions: 2, ", "managedBy: example.com/queue, ",
      ])
    case .cronJob:
      let policy = pick(["Allow", "Forbid", "Forbid", "Replace"])
      let extra = pick(["", "", "suspend: true, ", "startingDeadlineSeconds: 0, "])
      return "schedule: '*/2 * * * *', concurrencyPolicy: \(policy), \(extra)"
    }
  }

  private mutating func manifest(of kind: Kind, _ settings: String, version: Int) -> Action {
    let labels = "{app: \(kind.name)}"
    let template =
      "template: {metadata: {labels: \(labels)}, spec: {\(pod(of: kind, version: version))}}"
    let spec =
      switch kind {
      case .job: template
      case .cronJob: "jobTemplate: {spec: {\(template)}}"
      case .replicationController: "selector: \(labels), \(template)"
      default: "selector: {matchLabels: \(labels)}, \(template)"
      }
    return object(kind.apiVersion, kind.rawValue, kind.name, settings + spec)
  }

  private mutating func pod(of kind: Kind, version: Int) -> String {
    let isHindered = prng.chance(Ratio(version == 1 ? 1 : 2, 3))
    let hindrance = isHindered ? pick(Self.hindrances) : (pod: "", container: "")
    let program =
      kind.isBatch
      ? "image: busybox, command: [sh, -c, '\(pick(["sleep 5", "sleep 9999", "sleep 9999", "exit 1"]))']"
      : pick(
        Array(repeating: "image: nginx", count: 6) + ["image: nginx:broken", "image: busybox"])
    let restarts = kind.isBatch ? "restartPolicy: \(pick(["Never", "OnFailure"])), " : ""
    let variable = "env: [{name: VERSION, value: '\(version)'}]"
    return restarts + hindrance.pod
      + "containers: [{name: main, \(program), \(variable)\(hindrance.container)}]"
  }

  private mutating func claim() -> Action {
    let source = pick([
      "", "", "storageClassName: none, ", "storageClassName: '', ", "volumeName: none, ",
    ])
    let spec = source + "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}"
    return object("v1", "PersistentVolumeClaim", "data", spec)
  }

  private mutating func budget(for kind: Kind) -> Action {
    let rule = pick([
      "--max-unavailable=0", "--max-unavailable=1", "--min-available=2", "--min-available=100%",
    ])
    return .kubectl("create pdb \(kind.name) --selector=app=\(kind.name) \(rule)")
  }

  private func object(_ version: String, _ kind: String, _ name: String, _ spec: String) -> Action {
    .apply("{apiVersion: \(version), kind: \(kind), metadata: {name: \(name)}, spec: {\(spec)}}")
  }

  // MARK: Changes

  private mutating func change(_ kind: Kind, _ settings: String) -> [Action] {
    let workload = "\(kind.name) \(kind.name)"
    let deletePods = Action.kubectl("delete pods -l app=\(kind.name) --wait=false")
    let deleteAll = Action.kubectl("delete \(workload) --cascade=foreground --wait=false")
    guard kind != .job else { return pick([[], [], [deletePods], [deleteAll]]) }
    let update = manifest(of: kind, settings, version: 2)
    var choices = [[update], [update], [update], [update, deletePods], [deletePods], [deleteAll]]
    if kind == .deployment {
      choices.append([.kubectl("rollout pause \(workload)"), update])
      choices.append([.kubectl("autoscale \(workload) --max=4")])
    }
    return pick(choices)
  }

  private mutating func changeOfCluster() -> Action {
    let worker = pick(workers)
    return pick([
      .input(.fail(Fault(.host(worker)))), .input(.fail(Fault(.host(worker), .cut))),
      .input(.fail(Fault(.host(worker), .removeNetwork))), .kubectl("cordon \(worker)"),
      .kubectl("create quota pods --hard=pods=6"), .kubectl("delete pvc data --wait=false"),
      .kubectl("taint nodes --all example.com/closed:NoSchedule"), .kubectl("get nodes"),
    ])
  }
}
