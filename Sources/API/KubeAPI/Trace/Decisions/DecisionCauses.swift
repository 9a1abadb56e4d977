import Basics

extension ControllerDecision {
  /// Why a controller deletes an object.
  public enum DeletionCause: Sendable, Equatable {
    case instanceGone
    case nodeGone
    case nodeOutOfService(String)
    case neverScheduled
    case tooManyFinished(limit: Int)
    case historyLimit(Int)
    case accountGone(String)
    case ownerDeleted(String, isGone: Bool, policy: String)
    case outdated
    case finished(phase: PodPhase)
    case duplicate(node: String)
    case nodeIneligible(String)
    /// A StatefulSet's pod goes for its number, while another number has no pod.
    case ordinalOutOfRange
    case jobSuspended
    case jobEnding(reason: String)
    case surplusIndex
    case replacedByNextRun
    case expired(Basis.Patience)
  }

  /// Why a scheduled eviction is canceled.
  public enum CancellationCause: Sendable, Equatable {
    case taintsRemoved(node: String)
    case podGone
    case evictedNow
    case toleratedForever
    case rescheduled
  }

  public enum DetachCause: Sendable, Equatable { case unmounted, outOfService, timedOut(Span) }

  /// The rule that set a ReplicaSet's size.
  public enum ScalingRule: Sendable, Equatable {
    case replicas(Int)
    case maxSurge(limit: Int, current: Int)
    case unavailable(Int)
    case minAvailable(Int, current: Int)
    case recreate
    case rolloutComplete
    case proportional(change: Int, desired: Int)

    /// What was counted for a change of size; nil if the rule counts nothing.
    func count(from size: Int) -> Basis.Count? {
      switch self {
      case .maxSurge(let limit, let current):
        Basis.Count(current, .replicas, wanted: limit, .atMost)
      case .minAvailable(let least, let current):
        Basis.Count(current, .availablePods, wanted: least, .atLeast)
      case .replicas(let wanted): Basis.Count(size, .replicas, wanted: wanted)
      case .unavailable, .recreate, .rolloutComplete, .proportional: nil
      }
    }
  }
}
