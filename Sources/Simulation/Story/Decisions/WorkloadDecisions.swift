import Basics
import Engine
import KubeAPI

// The fields of a workload's spec on which its controller has acted.

extension DecisionReading {
  /// The workload that the controller was reconciling.
  var workload: APIObject? { step.grounds?.circumstances?.reconciled }

  private var job: Job? { workload?.view() }
  private var statefulSet: StatefulSet? { workload?.view() }
  private var daemonSet: DaemonSet? { workload?.view() }

  /// What a workload asks for besides a number of pods.
  var wishes: [Fact] {
    if let job, let all = job.completions, job.spec["successPolicy"] == nil {
      let pace = all > 1 ? ", at most \(job.parallelism) at a time" : ""
      return [Fact("needs", counted(Int(all), "completion") + pace)]
    }
    if let statefulSet {
      let order = Fact("goes", "in order, each after the last is ready")
      return claimsByNumber + (statefulSet.isOrdered && statefulSet.replicas > 1 ? [order] : [])
    }
    return daemonSet == nil ? [] : [daemonsPlaces]
  }

  private var claimsByNumber: [Fact] {
    guard let pod = step.grounds?.written?.after?.pod else { return [] }
    let kept = step.grounds?.circumstances?.namesRead(of: .persistentVolumeClaim) ?? []
    guard kept.isEmpty else { return kept.map { Fact("finds", "the claim \($0), and reuses it") } }
    let own = Array(pod.claims.map(\.key.name).filter { $0.hasSuffix(pod.key.name) })
    return own.isEmpty
      ? [] : [Fact("gives", "\(pod.key.name) the claim \(own.listed)")]
  }

  private var daemonsPlaces: Fact {
    let labels = daemonSet?.template.spec.nodeSelector ?? StringMap()
    let nodes = labels.isEmpty ? "node" : "node with " + labels.text
    return Fact("keeps", "one pod on each \(nodes) that accepts it")
  }

  mutating func readScaling(_ scaling: Step.Scaling) {
    switch scaling.rule {
    case .recreate:
      decision.facts = [Fact("allows", "no old pod beside a new one (strategy: Recreate)")]
    case .proportional(_, let desired):
      decision.facts = [
        Fact("wants", "\(counted(desired, "pod")), shared among its ReplicaSets by their size")
      ]
    case .maxSurge(let limit, let current):
      let leavesRoom = current + scaling.to - scaling.from < limit
      guard leavesRoom, workload?.deployment?.spec.replicas.map(Int.init) == scaling.to else {
        return
      }
      decision.limits = [Fact("wants", "only \(scaling.to) (replicas)")]
    case .minAvailable, .replicas, .unavailable, .rolloutComplete: break
    }
  }

  /// The workload's spec adds to the decision's own words.
  mutating func readOwnDecision() {
    switch note?.decision {
    case nil: break
    case .deletes(let cause)?: decision.facts = facts(ofDeletion: cause)
    case .failsJob(let reason)?: decision.facts = facts(ofJobsEnd: reason)
    case _ where daemonSet != nil && !step.isWrite: decision.facts = [daemonsPlaces] + statedReason
    default: decision.facts = ownWords?.facts ?? []
    }
  }

  private func facts(ofDeletion cause: ControllerDecision.DeletionCause) -> [Fact] {
    switch cause {
    case .outdated:
      let facts = [
        Fact("wants", "pods from its new template"), Fact("finds", "this pod, from an old one"),
      ]
      guard let statefulSet else { return facts }
      let partition = statefulSet.partition ?? 0
      let lowest = statefulSet.ordinals.lowerBound + Int(partition)
      let end = partition > 0 ? "to \(lowest) (partition)" : "to the lowest"
      return facts + [Fact("goes", "from the highest number down " + end)]
    case .nodeIneligible(let node):
      return [daemonsPlaces, Fact("finds", "a pod on \(node), which is no longer such a node")]
    case .jobEnding(let reason): return facts(ofJobsEnd: reason)
    default: return []
    }
  }

  private func facts(ofJobsEnd reason: String) -> [Fact] {
    guard let job else { return [] }
    if reason == "DeadlineExceeded", let seconds = job.spec["activeDeadlineSeconds"]?.integerValue {
      return [
        Fact("allows", "the Job \(seconds)s in all (activeDeadlineSeconds)"),
        Fact("sees", "that this time is up"),
      ]
    }
    guard reason == "BackoffLimitExceeded" else { return [] }
    // The status that the controller writes with its verdict has the failures that it has counted.
    let written: Job? = step.grounds?.written?.after?.view()
    let failed = written?.failed ?? 0
    let limit = Fact("allows", "\(counted(Int(job.backoffLimit), "failure")) (backoffLimit)")
    guard failed <= job.backoffLimit else {
      return [limit, Fact("counts", counted(Int(failed), "failed pod"))]
    }
    let countsRestarts = job.template.spec.restartPolicy == "OnFailure"
    let restarts = countsRestarts ? [Fact("counts", "container restarts too")] : []
    return [limit] + restarts + [Fact("sees", "that this limit is reached")]
  }
}
