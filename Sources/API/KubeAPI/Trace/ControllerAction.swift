import Basics

extension Note {
  /// What a controller did about the record's subject.
  public enum ControllerAction: Sendable, Equatable {
    // Any controller
    case retries(error: String)
    case givesUp(retries: Int, error: String)
    case adopts(owner: String)
    case releases(owner: String)
    case createsMissing(String, named: String)
    case repairs(String, named: String)
    case createdReplica(desired: Int, current: Int)
    case deletesReplica(desired: Int, current: Int)
    case deletes(DeletionCause)
    indirect case other(AnyControllerDecision)

    // Deployments
    case createsReplicaSet(String, replicas: Int)
    case scaled(String, from: Int, to: Int, ScalingRule)
    case hashCollision(String)

    // Nodes
    case marksUnknown(silence: Span, grace: Span, clockLag: Span?)
    case addsTaint(key: String, effect: String)
    case removesTaint(key: String, effect: String)
    case suspendsEvictions
    case resumesEvictions
    case zoneChanged(String, state: String, notReady: Int, size: Int, interval: Span?)
    case assignsPodCIDR(String)
    case schedulesEviction(node: String, delay: Span)
    case evicts(node: String, tolerated: Span)
    case cancelsEviction(CancellationCause)
    case nodeMissing(quarantine: Span)

    // Garbage collection and namespaces
    case orphans(dependents: Int)
    case awaitsDependents(Int)
    case finishesDeletion
    case dropsMissingOwners
    case emptiesNamespace
    case awaitsEmptyNamespace(retry: Span)
    case finalizesNamespace
    case issuesToken(account: String)

    // Services and the cloud
    case writesEndpoints(desired: Int, current: Int, changes: String)
    case ensuresLoadBalancer(nodes: Int)
    case deletesLoadBalancer
    case publishesAddress(String)
    case createsRoute(cidr: String)
    case initializesNode(providerID: String, zone: String)
    case addsShutdownTaint
    case removesShutdownTaint
    case instanceLookupFailed(error: String)
  }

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
  }

  /// Why a scheduled eviction is canceled.
  public enum CancellationCause: Sendable, Equatable {
    case taintsRemoved(node: String)
    case podGone
    case evictedNow
    case toleratedForever
    case rescheduled
  }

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
    public func count(from size: Int) -> Basis.Count? {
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

extension Note.ControllerAction {
  public var telling: Telling {
    switch self {
    case .retries, .givesUp, .hashCollision, .suspendsEvictions, .resumesEvictions, .zoneChanged,
      .schedulesEviction, .cancelsEviction, .nodeMissing, .orphans, .emptiesNamespace,
      .deletesLoadBalancer:
      .atOnce
    case .adopts, .releases, .deletesReplica, .deletes, .createsReplicaSet, .evicts,
      .finishesDeletion, .dropsMissingOwners, .finalizesNamespace:
      .atWrite
    case .marksUnknown, .publishesAddress: .atStatusWrite
    case .createdReplica, .scaled: .afterWrite
    // Each slice that it writes is a step.
    case .writesEndpoints: .housekeeping
    case .createsMissing, .repairs, .addsTaint, .removesTaint, .assignsPodCIDR, .awaitsDependents,
      .awaitsEmptyNamespace, .issuesToken, .ensuresLoadBalancer, .createsRoute, .initializesNode,
      .addsShutdownTaint, .removesShutdownTaint, .instanceLookupFailed:
      .housekeeping
    case .other(let decision): decision.base.telling
    }
  }
}
