import Engine
import Inspection
import KubeAPI
import Kubelet

/// Something that is not as it should be: an object and its state. `Triage` finds it, and its `goal`
/// leads to the reason that a component has recorded.
package enum Trouble: Sendable, Equatable {
  package enum NodeState: Sendable, Hashable {
    case off
    case offButReady
    case cutOff
    /// Its heartbeat is overdue or cannot arrive, and it is still marked Ready.
    case unheard
    /// Its kubelet or its runtime does not run, and it is still marked Ready.
    case lacks(Process.Role)
    case unregistered, notReady
    /// A condition such as `MemoryPressure` is true.
    case condition(String)
    /// The cloud controller manager has yet to remove its taint.
    case uninitialized
    case joining, leaving
    /// It is no node, because this command has failed on it.
    case kubeadmFailed(KubeadmFailure.Command)
    /// It has just been powered on, and its components are coming up.
    case starting
    case shuttingDown
  }

  package enum ComponentState: Sendable { case down, misconfigured, notReady, leaderless }

  /// How a workload falls short.
  package enum Shortfall: Sendable, Equatable {
    case pods(ready: Int, desired: Int)
    /// It has its ready pods, and its status has other figures.
    case uncounted
    case rollingOut, stalled, generationNotObserved, beingDeleted
    /// A DaemonSet finds no node.
    case noPods
    /// A Job that works off a queue wants no certain number.
    case completions(done: Int, desired: Int?, failed: Int)
    case jobFailed
    case suspended, cannotStartJob
  }

  /// Why pods that may all look ready do not stay up.
  package enum Instability: Sendable, Equatable {
    case ailing(PodAilment)
    /// A pod was evicted for its limit, and has been replaced by one like it.
    case evicted(message: String)
    /// Its node works, and has a taint that the pod tolerates only for a time.
    case dueForEviction(node: String)
  }

  case controlPlane(Obstacle.ControlPlane)
  case undecodable(key: String)
  case nodes([String], NodeState)
  case component(Process.Role, host: String, ComponentState)
  /// A kubelet runs no static pod from this file.
  case refusedManifest(node: String, path: String, error: String)
  /// The API server does not take the mirror pod of this static pod.
  case refusedMirror(ObjectKey, error: String)
  case workload(ObjectReference, Shortfall)
  case unstable(ObjectReference, pod: ObjectKey, Instability)
  /// A pod that no workload's trouble accounts for, with its STATUS.
  case pod(ObjectKey, status: PodSummary.Status)
  /// One of the first manifests was refused.
  case refused(ObjectReference, message: String)
  /// The cluster has removed a pod that had no controller.
  case lostPod(ObjectKey)
  /// It is stored as ready, and none of its containers runs.
  case unreportedExit(ObjectKey, node: String)
  case noDNS
  /// Some requests to the cluster's DNS Service fail.
  case lookupsFail
  case requests(Reach)
  /// The Service has pods, or will have, and none of them has served yet.
  case notUpYet(ObjectReference)
  /// A Service has no load balancer. With the second value, it never gets one.
  case noBalancer(ObjectReference, MissingBalancer?)
  /// A workload's own programs make calls that fail.
  case callsFail(ObjectReference, to: String, error: String)
  /// A change has reached this component, which has yet to act on it.
  case awaitsReaction(Actor)
  case unboundClaim(ObjectReference)
  /// An autoscaler waits before it follows its metrics.
  case misscaled(ObjectReference, by: ObjectReference, has: Int, needs: Int, metrics: String)
  /// An autoscaler would add pods if it were allowed to.
  case atMaximum(ObjectReference, by: ObjectReference, Int, metrics: String)
  /// This autoscaler has any other reason not to follow its metrics.
  case notScaling(ObjectReference)
  case uncountableBudget(ObjectReference)
  /// A cordoned node has a pod that a budget does not let go.
  case drainBlocked(node: String)
  /// So many objects of one kind are being deleted, of which this is one.
  case deleting(Int, example: ObjectReference)

  /// The question that finds its obstacle; nil if its words say all.
  package var goal: WhyNotGoal? {
    switch self {
    case .workload(let object, .beingDeleted), .deleting(_, let object): .gone(object)
    case .workload(let object, _), .unboundClaim(let object), .uncountableBudget(let object):
      WhyNotGoal(working: object)
    case .pod(let pod, _): .running(pod)
    case .notScaling(let autoscaler): .autoscaled(autoscaler.key)
    case .noDNS: .rolledOut(Self.coreDNS.key)
    case .component(let role, let host, let state):
      role == .apiServer && state != .down ? .serving(host) : nil
    case .lookupsFail: .reachable(Self.dnsService.key)
    case .drainBlocked(let node): .drained(node)
    case .controlPlane, .undecodable, .nodes, .unreportedExit, .requests, .callsFail, .notUpYet,
      .unstable, .awaitsReaction, .misscaled, .atMaximum, .lostPod, .noBalancer, .refusedManifest,
      .refusedMirror, .refused:
      nil
    }
  }

  /// Whether they differ at most in their figures.
  package func isLike(_ other: Trouble) -> Bool {
    brief == other.brief || subject != nil && subject == other.subject
  }

  /// The object that a user would have changed to bring it about.
  package var subject: ObjectReference? {
    switch self {
    case .workload(let object, _), .deleting(_, let object), .unstable(let object, _, _),
      .unboundClaim(let object), .uncountableBudget(let object):
      object
    case .pod(let pod, _): ObjectReference(.pod, pod)
    case .requests(let reach): reach.target
    case .drainBlocked(let node): Claim.node(node)
    default: nil
    }
  }

  /// Whether nothing is broken, so that there is nothing to recover from.
  package var isWorkInProgress: Bool {
    switch self {
    case .awaitsReaction, .deleting, .notUpYet, .workload(_, .beingDeleted),
      .workload(_, .uncounted):
      true
    default: false
    }
  }

  static let coreDNS: ObjectReference = ObjectReference(
    .deployment, ObjectKey(namespace: "kube-system", name: "coredns"))
  static let dnsService: ObjectReference = Reach.dnsService
}
