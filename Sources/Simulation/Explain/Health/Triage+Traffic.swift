import Basics
import Engine
import Inspection
import KubeAPI

extension Triage {
  /// An older Service that has never served is broken.
  private static let youthOfService: Span = .minutes(2)
  private static let timeForRules: Span = .seconds(2)

  /// Nil if all requests to the entrance succeed.
  package func trouble(at reach: Reach) -> Trouble? {
    guard reach.failure != nil else { return nil }
    return isStarting(reach) ? .notUpYet(reach.target) : .requests(reach)
  }

  package func failingCall(among calls: [PodCall]) -> PodCall? {
    calls.last(where: world.isFailing)
  }

  /// Of the pods' own programs.
  var failingCalls: [Trouble] {
    guard let call = failingCall(among: world.calls.filter { !$0.isTyped }),
      let pod = world.object(.pod, call.pod)
    else { return [] }
    return [.callsFail(world.workload(of: pod), to: call.destination, error: call.error ?? "")]
  }

  /// CoreDNS may be ready, and yet out of some nodes' reach.
  var failingLookups: [Trouble] {
    facts.lookups?.failure == nil ? [] : [.lookupsFail]
  }

  var missingBalancers: [Trouble] {
    world.objects(.service).compactMap(\.service)
      .filter { $0.spec.type == "LoadBalancer" && $0.status.ingress.isEmpty }
      .map { .noBalancer($0.reference, MissingBalancer($0, in: world)) }
  }

  private func isStarting(_ reach: Reach) -> Bool {
    guard [.noEndpoint, .noRules, .noAddress].contains(reach.failure),
      let entrance = world.object(reach.target.kind, reach.target.key),
      let created = entrance.metadata.creationTimestamp,
      world.wallClock - created < Self.youthOfService
    else { return false }
    let keys = entrance.service.map { [$0.key] } ?? entrance.routedServices
    let services = keys.compactMap { world.object(.service, $0)?.service }
    return !services.isEmpty && services.allSatisfy { isAwaitingPods($0) && !hasServed($0) }
  }

  private func hasServed(_ service: Service) -> Bool {
    let slices = world.objects(.endpointSlice, in: service.key.namespace).filter {
      $0.metadata.labels["kubernetes.io/service-name"] == service.key.name
    }
    return slices.flatMap { world.revisions(of: $0.reference) }.contains { state in
      state.object?.endpointSlice?.endpoints.contains { $0.ready != false } == true
        && state.at.map { world.now - $0 > Self.timeForRules } ?? true
    }
  }

  private func isAwaitingPods(_ service: Service) -> Bool {
    let namespace = service.key.namespace
    let kinds: [ResourceKind] = [.deployment, .statefulSet, .daemonSet]
    let workloads = kinds.flatMap { world.objects($0, in: namespace) }.compactMap(\.workload)
    let templates = workloads.filter { $0.reference.kind == .daemonSet || $0.desired != 0 }
      .map(\.template.metadata.labels)
    let labels = templates + world.livePods(in: namespace).map(\.metadata.labels)
    return !service.spec.selector.isEmpty && labels.contains(where: service.spec.selector.isSubset)
  }
}
