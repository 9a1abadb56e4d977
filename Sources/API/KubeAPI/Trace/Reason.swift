import Basics

extension Note {
  /// What a record reports, as a code with values. Match on this, never on the text.
  public enum Reason: Sendable, Equatable {
    /// Stored inline, because most records are writes.
    case write(Write, user: String)
    indirect case controller(String, ControllerDecision)
    indirect case member(String, MemberEvent)
    indirect case process(String, host: String, ProcessEvent)
    indirect case poweredOn(host: String)
    indirect case machineAdded(host: String, isMaster: Bool)
    indirect case machineRemoved(host: String)
    indirect case nodeAction(NodeAction, host: String)
    indirect case compactionRequested(revision: Int64)
    indirect case backendUp(host: String)
    indirect case backendDown(host: String, failedChecks: Int)

    // Leader election
    indirect case leaderElected(identity: String)
    indirect case leaderObserved(identity: String, holder: String)
    indirect case leadershipLost(identity: String, error: String)
    indirect case leaseReleased(identity: String)

    // Scheduler
    indirect case nodeChosen(NodeChoice)
    indirect case unschedulable(message: String)
    indirect case preempting(victims: [ObjectKey], node: String)
    indirect case preemptionFailed(error: String)

    // Kubelet and container runtime
    case nodeRegistered
    indirect case nodeReadiness(isReady: Bool, message: String)
    indirect case podRejected(message: String)
    case podTerminated
    case orphanedPodKilled
    indirect case addressAssigned(ip: String)
    indirect case containerStarted(String, ContainerStart)
    indirect case containerExited(String, code: Int, reason: String, wasStopped: Bool)
    /// The kubelet stops a container of a pod that goes on.
    indirect case containerKilled(String, KillReason)
    indirect case pod(PodEvent)

    // Clients. A request is given as its verb and path.
    indirect case loadChanged(rate: Int)
    indirect case authorization(
      user: String, AccessAttributes, isAllowed: Bool, explanation: String)
    indirect case requestSent(String, client: String)
    indirect case requestRefused(String, code: Int, message: String, client: String)
    indirect case requestSlow(String, latency: Span, client: String)
    indirect case requestUnanswered(String, error: String, client: String)
    indirect case etcdRequestSent(command: String, member: String)
    /// The user begins to do a component's work, or gives it back.
    indirect case roleChanged(PlayedRole, isTaken: Bool)

    // Faults. A target is given in scenario syntax, such as `node/worker-2`.
    indirect case faultInjected(target: String, description: String)
    indirect case faultHealed(target: String)
    indirect case valueCorrupted(path: String, host: String)
    indirect case messageIntercepted(Interception, recipient: String, message: String)
  }

  /// What an API server did to an object.
  public enum Write: Sendable, Equatable {
    case created
    case updated
    case patched
    case applied
    case deleted
    case finalized
    case markedTerminating
    indirect case markedForDeletion(graceSeconds: Int)
    indirect case awaitsFinalizers([String])
    indirect case createdDefaults(ResourceKind, count: Int)
    indirect case bound(node: String)
    indirect case scaled(replicas: Int)
  }

  /// A process lifecycle event.
  public enum ProcessEvent: Sendable, Equatable {
    case started(ProcessStart)
    case ready
    case killed
    case exited(code: Int, error: String)
    /// The kubelet stops it, because its liveness or startup probe has failed too often.
    case failedProbe(kind: String, error: String)
    /// A line of the process's own log.
    case logged(String)
    /// Only a cluster that takes turns notes the changes.
    case syncedRules(services: Int, endpoints: Int, changes: [RouteChange])
  }

  /// How a sync of kube-proxy has changed the pods to which a Service's requests go.
  public struct RouteChange: Sendable, Equatable {
    public let service: ObjectKey
    public var added: [ObjectKey]
    public var removed: [ObjectKey]
    /// How many there are now; nil if the Service has no rules any more.
    public var pods: Int?

    public init(service: ObjectKey, added: [ObjectKey], removed: [ObjectKey], pods: Int?) {
      self.service = service
      self.added = added
      self.removed = removed
      self.pods = pods
    }
  }

  /// Why the kubelet stops a container.
  public enum KillReason: Sendable, Equatable {
    case livenessProbe(failures: Int)
    case startupProbe(failures: Int)
    case postStartHook
    case changedDefinition
    /// Another container's exit matched a `RestartAllContainers` rule.
    case restartRule
  }

  /// What the user did to a message in flight.
  public enum Interception: Sendable, Equatable {
    case released
    case delivered
    case held
    case dropped
    case connectionReset
  }

  /// The outcome of a scheduling cycle.
  public struct NodeChoice: Sendable, Equatable {
    public let node: String
    public let feasible: Int
    public let evaluated: Int
    public let total: Int
    public let score: Int64
    /// The number of nodes with the best score.
    public let tied: Int
    public let wasNominated: Bool

    public init(
      node: String, feasible: Int, evaluated: Int, total: Int, score: Int64, tied: Int,
      wasNominated: Bool
    ) {
      self.node = node
      self.feasible = feasible
      self.evaluated = evaluated
      self.total = total
      self.score = score
      self.tied = tied
      self.wasNominated = wasNominated
    }
  }
}

extension Note {
  /// The controller that made this record.
  public var controller: String? {
    if case .controller(let name, _) = reason { name } else { nil }
  }

  public var decision: ControllerDecision? {
    if case .controller(_, let decision) = reason { decision } else { nil }
  }

  /// The user that a write was made for.
  public var writer: String? {
    guard case .write(_, let user) = reason else { return nil }
    return user.isEmpty ? "system:anonymous" : user
  }

  /// The target of an injected or healed fault, in scenario syntax.
  public var faultTarget: String? {
    switch reason {
    case .faultInjected(let target, _), .faultHealed(let target): target
    case .process(let name, let host, .killed): "process/\(host)/\(name)"
    case .member(let host, _) where kind == .input: "process/\(host)/etcd"
    default: nil
    }
  }

  /// The host of the API server that the load balancer marked up or down.
  public var backend: String? {
    switch reason {
    case .backendUp(let host), .backendDown(let host, _): host
    default: nil
    }
  }

  public var isProcessStart: Bool {
    if case .process(_, _, .started) = reason { true } else { false }
  }

  /// Whether the author won a Raft election or acquired a leader Lease.
  public var isElectionWin: Bool {
    switch reason {
    case .leaderElected, .member(_, .becameLeader): true
    default: false
    }
  }
}
