import Basics
import Engine

/// Changes the workers' labels and pod limits, and restarts their kubelets, which then reject pods
/// that are running. Half of the runs have it.
struct FuzzReadmissions: Sendable {
  private let workers: [String]
  private var prng: PRNG
  /// The kubectl commands that take the labels off again.
  private(set) var repairs: [String] = []
  /// The workers on which `limitRepair` has to run.
  private(set) var limitedWorkers: [String] = []

  private static let removeLimit: String = "sed -i /^maxPods/d " + NodePath.kubeletConfig
  private static let restart: String = "systemctl restart kubelet"
  static let limitRepair: String = removeLimit + "; " + restart

  init(_ spec: ClusterSpec) {
    prng = PRNG(seed: spec.seed, stream: 95)
    workers = prng.chance(Ratio(1, 2)) ? spec.workers.map(\.name) : []
  }

  /// A Deployment whose pods do not run on a node with the label `retired`.
  var setUp: [FuzzWorkloads.Action] {
    guard !workers.isEmpty else { return [] }
    let terms = "[{matchExpressions: [{key: retired, operator: DoesNotExist}]}]"
    let affinity =
      "{nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: \(terms)}}}"
    return [
      FuzzWorkloads.app(
        "Deployment", "choosy", "replicas: \(workers.count), ", pod: "affinity: \(affinity), ")
    ]
  }

  /// The actions to perform between two faults.
  mutating func next() -> [FuzzWorkloads.Action] {
    guard !workers.isEmpty else { return [] }
    let worker = workers[prng.index(below: workers.count)]
    let kill = FuzzWorkloads.Action.input(.kill(host: worker, process: "kubelet"))
    switch prng.index(below: 8) {
    case 0, 1:
      let repair = "label node \(worker) retired-"
      if !repairs.contains(repair) { repairs.append(repair) }
      return [.kubectl("label node \(worker) retired=yes --overwrite"), kill]
    case 2:
      if !limitedWorkers.contains(worker) { limitedWorkers.append(worker) }
      let limit = "echo maxPods: \(1 + prng.index(below: 3)) >> " + NodePath.kubeletConfig
      return [.ssh(worker, [Self.removeLimit, limit, Self.restart].joined(separator: "; "))]
    case 3: return [kill]
    case 4: return [.kubectl("delete pods -l app=choosy --wait=false")]
    default: return []
    }
  }
}
