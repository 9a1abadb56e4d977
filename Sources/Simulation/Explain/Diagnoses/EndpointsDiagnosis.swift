import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why a Service has no endpoints.
struct EndpointsDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNoEndpoints(_ key: ObjectKey) -> WhyNot {
    var chain = RequirementChain("why does service \(key.text) have no endpoints?")
    let service = world.object(.service, key)?.service
    guard let spec = service?.spec else { return chain.notFound("service") }
    guard !spec.selector.isEmpty else {
      return chain.blocked(.network(.noSelector))
    }
    let everywhere = world.objects(.pod).compactMap(\.pod).filter {
      !$0.isFinished
    }
    let pods = everywhere.filter { $0.metadata.namespace == key.namespace }
    let chosen = pods.filter { spec.selector.isSubset(of: $0.metadata.labels) }
    let hasOnlyFinished =
      chosen.isEmpty
      && world.objects(.pod, in: key.namespace).contains {
        spec.selector.isSubset(of: $0.metadata.labels)
      }
    if hasOnlyFinished { return chain.observed("the pods that the service selects have finished") }
    chain.require(
      !chosen.isEmpty, "\(spec.selector.text) selects \(counted(chosen.count, "pod"))",
      else: .network(.selectsNoPod(namespace: key.namespace, selector: spec.selector.text)),
      chosen.isEmpty
        ? Self.namespaces(of: everywhere, with: spec.selector)
          + spec.selector.nearestLabels(of: pods) : [])
    guard !chosen.isEmpty else { return chain.answer(.user()) }
    // Check port names before readiness, because a wrong name fails even when the pods are ready.
    for port in spec.ports {
      guard case .string(let name) = port.targetPort else { continue }
      let declared = chosen.flatMap {
        $0.spec.containers + $0.spec.initContainers.filter(\.isSidecar)
      }.flatMap(\.ports)
      let names = declared.filter { !$0.name.isEmpty && $0.protocolName == port.protocolName }.map(
        \.name
      ).unique
      if !names.contains(name), declared.contains(where: { $0.name == name }) {
        return chain.observed("the pods' port \(name) is not for \(port.protocolName)")
      }
      guard names.contains(name) else {
        return chain.blocked(.network(.noNamedPort(name, others: names)))
      }
      chain.pass("the pods have a port named \(name)")
    }
    let ready = chosen.filter {
      $0.metadata.deletionTimestamp == nil && $0.isReady
        && !$0.status.podIP.isEmpty
    }
    let waiting = chosen.filter { pod in !ready.contains { $0.key == pod.key } }
    if ready.isEmpty, !spec.publishNotReadyAddresses {
      let first: WhyNot = PodDiagnosis(world).whyNotRunning(waiting[0].key)
      return chain.blocked(
        "none of the service's pods is ready", because: first,
        waiting.prefix(4).map {
          "\($0.metadata.name): \(PodDiagnosis(world).whatIsMissing(to: $0))"
        })
    }
    chain.pass("\(ready.count) of \(chosen.count) are ready")
    let listed = endpointSlices(of: key).flatMap(\.endpoints).filter { $0.ready ?? true }
    guard listed.isEmpty else {
      return chain.reached("the service has \(counted(listed.count, "ready endpoint"))")
    }
    let election: WhyNot = CommitDiagnosis(world).whyNoLeader("kube-controller-manager")
    chain.fail(.network(.sliceLacksPods), because: election)
    guard election.unmet == nil else { return chain.answer(election.waiter) }
    let work = world.next { $0.controller == "endpointslice-controller" }
    return chain.answer(.next(work, else: "endpointslice-controller"))
  }

  func endpointSlices(of service: ObjectKey) -> [EndpointSlice] {
    world.objects(.endpointSlice, in: service.namespace).compactMap(\.endpointSlice).filter {
      $0.metadata.labels["kubernetes.io/service-name"] == service.name
    }
  }

  /// The other namespaces that have matching pods. A Service selects only pods in its own
  /// namespace.
  private static func namespaces(of pods: [Pod], with selector: StringMap) -> [String] {
    let found = pods.filter { selector.isSubset(of: $0.metadata.labels) }.grouped(
      by: \.key.namespace)
    guard !found.isEmpty else { return [] }
    let places = found.prefix(3).map { "\($0.key) (\($0.members.count))" }.joined(separator: ", ")
    return ["matching pods in other namespaces: \(places)\(found.count > 3 ? ", …" : "")"]
  }
}
