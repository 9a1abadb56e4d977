import Basics
import KubeAPI

extension Step {
  /// A few words for a narrow row, whose cells show the rest. Nil if the usual ones are short.
  var tersePhrase: Phrase? {
    let some = pods.count == 1 ? "a pod" : counted(pods.count, "pod")
    return switch kind {
    case .createsReplicaSet: Phrase("add", workloads.count > 1 ? "ReplicaSets" : "a ReplicaSet")
    case .scalesReplicaSet(let scaling) where workloads.count == 1:
      Phrase(
        "ask",
        "for "
          + (scaling.versionName.map { "\(scaling.to) of \($0)" } ?? counted(scaling.to, "pod")))
    case .scalesReplicaSet: Phrase("scale", "ReplicaSets")
    case .returnsToVersion(let version, _): Phrase("return", "to v\(version)")
    case .reportsRolledOut: Phrase("finish", "a rollout")
    case .reportsStalled: Phrase("report", "a stall")
    case .failsToReconcile: Phrase("fail", "to reconcile")
    case .addsEndpoint: Phrase("add", some)
    case .removesEndpoint: Phrase("take", some + " out")
    case .swapsEndpoints: Phrase("swap", "endpoints")
    case .findsNoPod: Phrase("list", "no pod")
    case .picksNode, .writes(.bind): Phrase("place", some)
    case .startsContainers: Phrase("start", some)
    case .reportsReady: Phrase("see", some + " ready")
    case .reportsNotReady, .countsAsUnready: Phrase("see", some + " unready")
    case .reportsCompleted: Phrase("see", some + " end")
    case .seesExit: Phrase("see", "an exit")
    case .seesProbeFail: Phrase("see", "a probe fail")
    case .stopsContainer: Phrase("stop", "a container")
    case .restarts: Phrase("restart", some)
    case .delaysRestart: Phrase("delay", "a restart")
    case .failsToPull: Phrase("fail", "to pull")
    case .failsToStart: Phrase("fail", "to start")
    case .stopsDeletedPod: Phrase("stop", some)
    case .reportsNodeReady: Phrase("report", "Ready")
    case .reportsNodeProblem(.notReady, _): Phrase("report", "NotReady")
    case .findsNoNode: Phrase("find", "no node")
    case .preempts: Phrase("preempt", some)
    case .takesLease: Phrase("take", "the Lease")
    case .updatesRules(let changes):
      changes.only?.pods.map { Phrase("route", "to " + counted($0, "pod")) }
        ?? Phrase("update", "its rules")
    default: nil
    }
  }
}
