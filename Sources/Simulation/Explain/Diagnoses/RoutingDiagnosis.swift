import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy
import SimulationKernel

/// Why a Service still routes to a failing address. The pod must become not ready, then the
/// EndpointSlice must be updated, and then every node's rules.
package struct RoutingDiagnosis {
  private let world: World

  package init(_ world: World) { self.world = world }

  func whyStillRouted(_ service: ObjectKey, _ address: String) -> WhyNot {
    var chain = RequirementChain("why is service \(service.text) still sending to \(address)?")
    let pod = world.objects(.pod).compactMap(\.pod).first { $0.status.podIP == address }
    if let pod, pod.isUp { return whyStillCounted(pod, chain) }
    chain.pass("no ready pod has that address")
    let endpoint = EndpointsDiagnosis(world).endpointSlices(of: service).flatMap(\.endpoints).first
    {
      $0.addresses.contains(address)
    }
    let isReady = endpoint.map { $0.ready ?? true } ?? false
    if let leftover = whyLeftInSlice(service, address, chain) { return leftover }
    let publishesUnready = world.object(.service, service)?.service?.spec.publishNotReadyAddresses
    if let pod, isReady, publishesUnready == true {
      return chain.blocked(.network(.publishesUnready(pod: pod.key.name)))
    }
    chain.require(
      !isReady, "the EndpointSlice is up to date",
      else: .network(.sliceStillLists(address: address)))
    if isReady {
      let work = world.next { $0.controller == "endpointslice-controller" }
      return chain.answer(.next(work, else: "endpointslice-controller"))
    }
    return whyStillInRules(service, address, chain)
  }

  /// Nil unless a Service without a selector lists the address as ready. The EndpointSlice
  /// controller ignores such a Service, and so leaves its old slices as they are.
  func whyLeftInSlice(_ service: ObjectKey, _ address: String, _ chain: RequirementChain) -> WhyNot?
  {
    guard world.object(.service, service)?.service?.spec.selector.isEmpty == true else {
      return nil
    }
    let listing = EndpointsDiagnosis(world).endpointSlices(of: service).first { slice in
      slice.endpoints.contains { $0.addresses.contains(address) && ($0.ready ?? true) }
    }
    guard let listing else { return nil }
    let detail = "EndpointSlice \(listing.metadata.name) still lists \(address) as ready"
    return chain.blocked(.network(.noSelector), [detail])
  }

  /// Why a failing pod still counts as ready. Probes run on its own node, so only clients notice a
  /// network cut elsewhere.
  private func whyStillCounted(_ pod: Pod, _ chain: RequirementChain) -> WhyNot {
    let node = pod.spec.nodeName
    var details = ["pod \(pod.key.text) on \(node) counts as ready"]
    let host =
      EvictionDiagnosis(world).silentProcess(ofNode: node) == nil ? world.host(named: node) : nil
    let clients = host.map { self.clients(cutOffFrom: $0) } ?? []
    guard let host, let first = clients.first else {
      let silent: Process? = EvictionDiagnosis(world).silentProcess(ofNode: node)
      return chain.waiting(
        .network(.stillAnEndpoint(silent.map { ProcessDiagnosis(world).failure(of: $0) })), details,
        for: EvictionDiagnosis(world).whyNotEvicted(pod.key).waiter)
    }
    let names =
      clients.prefix(3).map(\.name).joined(separator: ", ") + (clients.count > 3 ? ", …" : "")
    let cut = FaultSearch(world).cut(between: first, host)
    details.append("\(names) can't reach \(node)" + (cut.map { ": \($0.text(in: world))" } ?? ""))
    let workload = world.workload(of: pod.boxed).key.name
    return chain.blocked(.network(.cutOff(clients: names, pod: workload, node: node)), details)
  }

  /// Why the EndpointSlice change has not reached every node's rules.
  private func whyStillInRules(
    _ service: ObjectKey, _ address: String, _ chain: RequirementChain
  ) -> WhyNot {
    var chain = chain
    let stale: [Process] = world.installedProcesses.filter { process in
      process.role == .kubeProxy
        && world.proxies[process.index].rules.services[service]?.slices.contains { slice in
          slice.endpointSlice?.endpoints.contains {
            $0.addresses.contains(address) && ($0.ready ?? true)
          } == true
        } == true
    }
    chain.require(
      stale.isEmpty, "no node routes to it any more",
      else: .network(.staleRulesOnNodes(stale.count)), stale.map(ProcessDiagnosis(world).state))
    guard !stale.isEmpty else { return chain.answer(nil) }
    let sync = world.next { item in stale.contains { $0.id == item.process } && !item.isRoutine }
    return chain.answer(
      .next(sync, after: stale.compactMap(ProcessDiagnosis(world).suppressor).first))
  }

  /// The nodes that cannot reach a machine although both are powered on.
  package func clients(cutOffFrom host: Host) -> [Host] {
    guard host.isPowered, !world.network.isHealthy else { return [] }
    return world.processes.proxies.map { world.hosts[world.processes[$0].host] }
      .filter { $0.isPowered && !world.isOpen($0.id, host.id) }
  }
}
