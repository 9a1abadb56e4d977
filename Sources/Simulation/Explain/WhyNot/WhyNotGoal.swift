import Engine
import Inspection
import KubeAPI

/// The subject of a "why not?" question.
public enum WhyNotGoal: Sendable, Hashable {
  /// The pod is not running and ready.
  case running(ObjectKey)
  /// The pod is not evicted from its node.
  case evicted(ObjectKey)
  /// An object that is being deleted still exists.
  case gone(ObjectReference)
  /// The pod has not returned to its previous node.
  case rescheduled(ObjectKey)
  /// A node that is silent, or has no container runtime, still counts as ready.
  case markedNotReady(String)
  /// The component with this binary name has no leader.
  case leader(String)
  /// Writes are not committed.
  case committed
  /// Nodes still send a service's connections to an address.
  case unrouted(service: ObjectKey, address: String)
  /// Nothing happens.
  case anything
  /// The load balancer sends nothing to the API server on a host.
  case balanced(String)
  /// The API server on a host is running but not ready.
  case serving(String)
  /// kubectl's request has no response yet.
  case answered
  /// A node's drain does not finish.
  case drained(String)
  /// There is no Event about an object.
  case event(ObjectReference)
  /// A restore did not bring back an object.
  case restored(ObjectReference)
  /// A deployment's rollout is not done.
  case rolledOut(ObjectKey)
  /// A service has no endpoint.
  case endpoints(ObjectKey)
  /// The named controller does nothing.
  case acting(String)
  /// Requests to a service fail.
  case reachable(ObjectKey)
  /// Requests through an Ingress, or from one pod to a service, fail.
  case served(TrafficProbe)
  /// A HorizontalPodAutoscaler does not change its target's size.
  case autoscaled(ObjectKey)
  /// A controller is waiting on an object of any kind, or fails to reconcile it.
  case reconciled(ObjectReference)
}

extension WhyNot {
  /// Explains why a goal is not reached, from the current state and without changing it.
  public init(_ goal: WhyNotGoal, in world: World) { self = Self.answer(goal, world) }

  private static func answer(_ goal: WhyNotGoal, _ world: World) -> WhyNot {
    switch goal {
    case .running(let key): return PodDiagnosis(world).whyNotRunning(key)
    case .evicted(let key): return EvictionDiagnosis(world).whyNotEvicted(key)
    case .gone(let object): return DeletionDiagnosis(world).whyNotGone(object)
    case .markedNotReady(let node): return EvictionDiagnosis(world).whyStillReady(node)
    case .rescheduled(let key): return PlacementDiagnosis(world).whyNotRescheduled(key)
    case .leader(let component):
      return component == "etcd"
        ? CommitDiagnosis(world).whyNoEtcdLeader() : CommitDiagnosis(world).whyNoLeader(component)
    case .committed: return CommitDiagnosis(world).whyNotCommitted()
    case .unrouted(let service, let address):
      return RoutingDiagnosis(world).whyStillRouted(service, address)
    case .anything: return ControllerDiagnosis(world).whyNothing()
    case .balanced(let host): return LoadBalancerDiagnosis(world).whyNotBalanced(host)
    case .serving(let host): return APIServerDiagnosis(world).whyServerNotReady(host)
    case .answered: return RequestDiagnosis(world).whyNotAnswered()
    case .drained(let node): return DrainDiagnosis(world).whyNotDrained(node)
    case .event(let object): return EventDiagnosis(world).whyNoEvent(object)
    case .restored(let object): return RestoreDiagnosis(world).whyNotRestored(object)
    case .rolledOut(let key):
      return world.object(.deployment, key)?.workload.map(WorkloadDiagnosis(world).whyNotSettled)
        ?? RequirementChain("why is the rollout of deployment \(key.text) not done?").notFound(
          "deployment")
    case .endpoints(let service): return EndpointsDiagnosis(world).whyNoEndpoints(service)
    case .acting(let controller): return ControllerDiagnosis(world).whyNotActing(controller)
    case .reachable(let service): return ServiceDiagnosis(world).whyNotReachable(service)
    case .served(let probe): return NetworkPolicyDiagnosis(world).whyNotServed(probe)
    case .autoscaled(let key): return AutoscalerDiagnosis(world).whyNotAutoscaled(key)
    case .reconciled(let reference):
      return world.object(reference.kind, reference.key)?.workload.map(
        WorkloadDiagnosis(world).whyNotSettled)
        ?? ReconcileDiagnosis(world).whyNotReconciled(reference)
    }
  }
}
