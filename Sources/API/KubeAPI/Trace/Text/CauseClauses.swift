import Basics

// What the cause of a decision says.
extension Clause {
  init(_ cause: ControllerDecision.DeletionCause) {
    self =
      switch cause {
      case .instanceGone:
        Clause(one: "its machine no longer exists", several: "their machines no longer exist")
      case .nodeGone: Clause(one: "its node does not exist", several: "each is on a missing node")
      case .nodeOutOfService(let node):
        Clause(state: "terminating on \(node), which is out of service")
      case .neverScheduled: Clause(state: "terminating without a node")
      case .tooManyFinished(let limit): Clause("more than \(limit) pods have finished")
      case .historyLimit(let limit): Clause("history is limited to \(limit)")
      case .accountGone(let account): Clause("the ServiceAccount \(account) does not exist")
      case .ownerDeleted(let owner, true, _): Clause("\(owner) is gone")
      case .ownerDeleted(let owner, false, let policy):
        Clause("\(owner) is being deleted (\(policy))")
      case .outdated: Clause(one: "its template is outdated", several: "their template is outdated")
      case .finished(let phase):
        Clause(
          one: "it has " + phase.text.lowercased(), several: "they have " + phase.text.lowercased())
      case .duplicate(let node):
        Clause(one: "\(node) has another one", several: "each shares its node with another")
      case .nodeIneligible(let node):
        Clause(
          one: "it should no longer run on " + node,
          several: "they should no longer run on their nodes")
      case .ordinalOutOfRange:
        Clause(one: "its number is out of range", several: "their numbers are out of range")
      case .jobSuspended: Clause("the job is suspended")
      case .jobEnding(let reason): Clause("the job is ending (\(reason))")
      case .surplusIndex: Clause("the completion index is taken or out of range")
      case .replacedByNextRun: Clause("the next run is due (concurrencyPolicy Replace)")
      case .expired(let wait):
        Clause("the \(wait.limit.brief) of ttlSecondsAfterFinished have passed")
      }
  }

  init(_ cause: ControllerDecision.CancellationCause) {
    switch cause {
    case .taintsRemoved(let node): self.init("the taint is gone from \(node)")
    case .podGone: self.init("the pod is gone")
    case .evictedNow: self.init("it is evicted at once")
    case .toleratedForever: self.init("it tolerates the taints without a limit")
    case .rescheduled: self.init("its toleration has changed")
    }
  }

  init(_ cause: ControllerDecision.DetachCause) {
    switch cause {
    case .unmounted: self.init("no pod there uses it")
    case .outOfService: self.init("the node is out of service")
    case .timedOut(let wait): self.init("no unmount was confirmed in " + wait.brief)
    }
  }

  package init?(_ rule: ControllerDecision.ScalingRule) {
    switch rule {
    case .maxSurge(let limit, _): self.init("maxSurge allows \(counted(limit, "replica")) in all")
    case .minAvailable(let minimum, let available):
      self.init("of \(counted(available, "available pod")), \(minimum) must stay")
    case .unavailable: self.init("some of its replicas are not available")
    case .recreate: self.init("the strategy is Recreate")
    case .rolloutComplete: self.init("the new one is complete")
    case .replicas, .proportional: return nil
    }
  }
}
