import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy
import SimulationKernel

/// The requirement chain of an address that a service sends to though connections to it fail: until
/// its pod counts as not ready, the endpoint slice says so, and every node's rules do.
extension World {
  func whyStillRouted(_ service: ObjectKey, _ address: String) -> WhyNot {
    var chain = RequirementChain("why is service \(service.text) still sending to \(address)?")
    let pod = objects(.pod).compactMap(\.pod).first { $0.status.podIP == address }
    if let pod, pod.status.conditions.isTrue("Ready") { return whyStillCounted(pod, chain) }
    chain.require("its pod is not ready any more, or gone", true)
    let slices = objects(.endpointSlice).compactMap(\.endpointSlice).filter {
      $0.metadata.namespace == service.namespace
        && $0.metadata.labels["kubernetes.io/service-name"] == service.name
    }
    let endpoint = slices.flatMap(\.endpoints).first { $0.addresses.contains(address) }
    let isReady = endpoint.map { $0.ready ?? true } ?? false
    chain.require("the endpoint slice says so", !isReady)
    if isReady {
      let work = next { $0.words.contains("endpointslice-controller") }
      return chain.answer(
        work.map { WhyNot.Waiter($0) }
          ?? WhyNot.Waiter("endpointslice-controller", "a watch event with the pod"))
    }
    return whyStillInRules(service, address, chain)
  }

  /// Of a pod that is ready. Its probes come from its own node: a way that is cut elsewhere is noticed
  /// by nobody but the clients.
  private func whyStillCounted(_ pod: Pod, _ chain: RequirementChain) -> WhyNot {
    var chain = chain
    let node = pod.spec.nodeName
    var details = ["pod \(pod.key.text) on \(node) counts as ready"]
    let host = silentProcess(ofNode: node) == nil ? self.host(named: node) : nil
    let clients = host.map { self.clients(cutOffFrom: $0) } ?? []
    guard let host, let first = clients.first else {
      chain.require("its pod is not ready any more, or gone", false, details)
      return chain.answer(whyNotEvicted(pod.key).waiter)
    }
    let names =
      clients.prefix(3).map(\.name).joined(separator: ", ") + (clients.count > 3 ? ", …" : "")
    let cut = self.cut(between: first, host)
    details.append("\(names) can't reach \(node)" + (cut.map { ": \($0.text(in: self))" } ?? ""))
    chain.require("its pod is not ready any more, or gone", false, details)
    return chain.answer(
      WhyNot.Waiter(
        nil,
        "its probes come from \(node) itself and pass, so nobody notices; connections from "
          + "\(names) to it time out until the way is open again"))
  }

  /// From the endpoint slice to the rules of every node.
  private func whyStillInRules(
    _ service: ObjectKey, _ address: String, _ chain: RequirementChain
  ) -> WhyNot {
    var chain = chain
    let stale: [Process] = processes.filter { process in
      process.role == .kubeProxy
        && proxies[process.index].rules.services[service]?.slices.contains { slice in
          slice.endpointSlice?.endpoints.contains {
            $0.addresses.contains(address) && ($0.ready ?? true)
          } == true
        } == true
    }
    chain.require(
      "every node's rules say so: \(stale.count) do not", stale.isEmpty, stale.map(state))
    guard !stale.isEmpty else { return chain.answer(nil) }
    let struck = stale.compactMap(suppressor).first
    let sync = next { item in stale.contains { $0.id == item.process } && !item.isRoutine }
    return chain.answer(
      sync.map { WhyNot.Waiter($0, suppressor: struck) }
        ?? WhyNot.Waiter(nil, "their kube-proxies must hear of it", suppressor: struck))
  }

  /// The nodes whose clients have no way to a machine, though both have power.
  public func clients(cutOffFrom host: Host) -> [Host] {
    guard host.isPowered, !network.isHealthy else { return [] }
    return processes.proxies.map { hosts[processes[$0].host] }
      .filter { $0.isPowered && !isOpen($0.id, host.id) }
  }
}
