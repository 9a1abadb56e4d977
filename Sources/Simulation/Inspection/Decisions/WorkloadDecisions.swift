import Basics
import Controllers
import Engine
import KubeAPI

// The fields of a workload's spec on which its controller has acted.

extension DecisionReading {
  /// The workload that the step is about, or that controls its pod.
  private var workload: APIObject? {
    guard let target, target.kind == .pod else { return target }
    guard let owner = target.metadata.controller else { return nil }
    let kinds: [ResourceKind] = [.job, .statefulSet, .daemonSet]
    let key = ObjectKey(namespace: target.key.namespace, name: owner.name)
    return kinds.first { $0.kind == owner.kind }.flatMap { object(ObjectReference($0, key)) }
  }

  private var job: Job? { workload?.view() }
  private var statefulSet: StatefulSet? { workload?.view() }
  private var daemonSet: DaemonSet? { workload?.view() }

  /// What a workload asks for besides a number of pods.
  func wish(lacking missing: Step.MissingPod?) -> [Fact] {
    switch missing {
    case .completion?:
      guard let job, let all = job.completions else { return [] }
      return [
        Fact("needs", "\(counted(Int(all), "completion")), from \(job.parallelism) at a time")
      ]
    case .ordinal? where statefulSet?.isOrdered == true:
      return [Fact("goes", "in order: each pod waits until the one before it is ready")]
    case .daemon?: return [daemonsPlaces]
    default: return []
    }
  }

  private var daemonsPlaces: Fact {
    let labels = daemonSet?.template.spec.nodeSelector ?? StringMap()
    let nodes = labels.isEmpty ? "that accepts it" : "with " + labels.text
    return Fact("wants", "one pod on each node " + nodes)
  }

  mutating func readScaling(_ scaling: Step.Scaling) {
    decision.comparison = .count(scaling.rule.count(from: scaling.from, to: scaling.to))
    switch scaling.rule {
    case .recreate:
      decision.facts = [Fact("allows", "no old pod beside a new one (strategy: Recreate)")]
    case .unavailable, .rolloutComplete: decision.facts = statedReason
    case .maxSurge, .minAvailable, .replicas, .proportional: break
    }
  }

  mutating func readOwnDecision() {
    guard case .controller(_, .other(let own))? = note?.reason else { return }
    if let decision = own.base as? WorkloadDecision { read(decision) }
    if let decision = own.base as? AutoscalerDecision { read(decision) }
  }

  /// A controller notes its count of pods with each of these, whatever has made it act.
  private mutating func read(_ own: WorkloadDecision) {
    switch own {
    case .completesJob(let succeeded, let wanted):
      decision.comparison = .count(Basis.Count(succeeded, .completions, wanted: wanted))
    case .backsOff(let failures, let delay):
      decision.comparison = .time(
        Basis.Patience(.backoff(failures: failures), limit: delay, elapsed: .zero))
    case .deletes(.expired(let limit)):
      decision.comparison = .time(Basis.Patience(.timeToLive, limit: limit, elapsed: limit))
    case .deletes(let cause): replaceCount(with: facts(ofDeletion: cause))
    case .failsJob(let reason): replaceCount(with: facts(ofJobsEnd: reason))
    case .createdJob(let schedule):
      replaceCount(with: [
        Fact("wants", "a Job at each time of \"\(schedule)\""),
        Fact("finds", "such a time that has had none"),
      ])
    case .postponesRun(let active):
      replaceCount(with: [
        Fact("allows", "one Job at a time (concurrencyPolicy: Forbid)"),
        Fact("sees", "that \(active) still runs"),
      ])
    case .createdRevision, .restoresRevision, .createdDaemonPod, .createdClaim, .setsClaimOwner,
      .restoresIdentity, .awaitsReady, .awaitsTermination:
      break
    }
  }

  private mutating func replaceCount(with facts: [Fact]) {
    decision.comparison = nil
    decision.facts = facts.isEmpty ? statedReason : facts
  }

  private func facts(ofDeletion cause: WorkloadDecision.DeletionCause) -> [Fact] {
    switch cause {
    case .outdated:
      let facts = [
        Fact("wants", "pods from its new template"), Fact("finds", "this pod, from an old one"),
      ]
      guard let statefulSet else { return facts }
      let partition = statefulSet.partition ?? 0
      let end = partition > 0 ? "to \(partition) (partition)" : "to the lowest"
      return facts + [Fact("goes", "one by one, from the highest number down " + end)]
    case .nodeIneligible(let node):
      return [daemonsPlaces, Fact("finds", "a pod on \(node), which is no longer such a node")]
    case .jobEnding(let reason): return facts(ofJobsEnd: reason)
    case .finished, .duplicate, .jobSuspended, .surplusIndex, .replacedByNextRun, .expired:
      return []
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
    let written = world.revisions(of: job.reference).first { $0.revision == step.revision }
    let failed = written?.object.map(Job.init)?.failed ?? 0
    return [
      Fact("allows", "\(counted(Int(job.backoffLimit), "failure")) (backoffLimit)"),
      Fact("counts", failed > job.backoffLimit ? counted(Int(failed), "failed pod") : "more"),
    ]
  }

  private mutating func read(_ own: AutoscalerDecision) {
    switch own {
    case .holds(_, _, let wanted, let span, _):
      let wait = "\(span.brief) before it goes to \(wanted) (stabilization window)"
      decision.facts = [Fact("waits", wait)]
    case .scales:
      guard let scaler = target.map(HorizontalPodAutoscaler.init) else { return }
      var range = "\(scaler.minReplicas) to \(scaler.maxReplicas) pods"
      if let uncapped = note?.basis?.alternatives.first {
        range += ", and the load calls for " + uncapped.option
      }
      decision.facts = [Fact("allows", range)]
    case .fails: break
    }
  }
}
