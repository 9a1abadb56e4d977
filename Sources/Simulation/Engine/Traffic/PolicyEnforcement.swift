import KubeAPI
import KubeProxy

// The network plugin is not a simulated process: policies apply as soon as etcd has them.
extension World {
  package var networkPolicies: [NetworkPolicy] {
    activatedKinds.contains(.networkPolicy) ? objects(.networkPolicy).map(NetworkPolicy.init) : []
  }

  package func peer(_ pod: Pod) -> NetworkPeer {
    let namespace: APIObject? = object(.namespace, ObjectKey(name: pod.metadata.namespace))
    return NetworkPeer(
      ip: pod.status.podIP, pod: pod, namespaceLabels: namespace?.metadata.labels ?? StringMap())
  }

  package func flow(from source: TrafficSource, to backend: Backend, _ protocolName: String)
    -> NetworkFlow
  {
    func end(_ pod: ObjectKey?, _ ip: String) -> NetworkPeer {
      pod.flatMap { object(.pod, $0)?.pod }.map(peer) ?? NetworkPeer(ip: ip)
    }
    let host: Host = hosts[source.host]
    return NetworkFlow(
      from: end(source.pod, host.role == .cloud ? Ingress.proxyAddress : host.ip),
      to: end(located(backend).target, backend.ip), port: backend.port, protocolName: protocolName)
  }

  /// A pod can always reach itself, and be reached from the host network of its own node.
  package func isAllowed(
    from source: TrafficSource, to backend: Backend, _ protocolName: String,
    by policies: [NetworkPolicy]
  ) -> Bool {
    if policies.isEmpty || source.pod != nil && source.pod == backend.target { return true }
    let flow = flow(from: source, to: backend, protocolName)
    if source.pod != nil, flow.source.pod == nil, hosts[source.host].name == backend.nodeName {
      return true
    }
    return policies.denial(of: flow) == nil
  }

  /// A DNS query from `source` to CoreDNS.
  package func dnsQuery(from source: TrafficSource) -> NetworkFlow {
    let service: ObjectKey = ObjectKey(namespace: "kube-system", name: "kube-dns")
    let server: Backend = backends(of: service, portName: "dns").first ?? Backend(ip: "", port: 53)
    return flow(from: source, to: server, "UDP")
  }

  public func allowsDNS(from source: TrafficSource) -> Bool {
    let policies: [NetworkPolicy] = networkPolicies
    return policies.isEmpty || policies.denial(of: dnsQuery(from: source)) == nil
  }
}
