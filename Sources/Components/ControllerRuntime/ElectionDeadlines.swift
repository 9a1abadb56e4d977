import Basics
import KubeAPI

// Read-only queries for the deadlines of a leader election.
extension LeaderElector {
  /// The Lease it contends for.
  public var leaseReference: ObjectReference {
    ObjectReference(.lease, ObjectKey(namespace: config.namespace, name: config.leaseName))
  }

  /// Describes the retry timer.
  public var retryPurpose: Deadline {
    isLeader
      ? Deadline(.lease, leaseReference, "renews its lease (retryPeriod)", isRoutine: true)
      : Deadline(
        .election, leaseReference, "checks the lease again (retryPeriod)", isRoutine: true)
  }

  /// When it loses leadership or may take over; nil if neither is pending.
  public var deadline: Deadline? {
    if let at = lossAt {
      return Deadline(
        .lease, due: at, leaseReference,
        "stops leading unless it renewed by then (renewDeadline \(config.timing.renewDeadline.brief))",
        isRoutine: true)
    }
    return takeoverAt.map { at in
      Deadline(
        .lease, due: at, leaseReference,
        "may take the lease from \(observedHolder) unless it is renewed (leaseDuration)",
        isRoutine: true)
    }
  }
}
