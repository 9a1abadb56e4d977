extension ResourceKind {
  public static let networkPolicy: ResourceKind = named("networkpolicies")
}

/// One end of a connection, as network policies see it.
package struct NetworkPeer: Sendable {
  package let ip: String
  /// Nil for a node, a pod on the host network, or an address outside the cluster.
  package let pod: Pod?
  let namespaceLabels: StringMap

  package init(ip: String, pod: Pod? = nil, namespaceLabels: StringMap = StringMap()) {
    self.ip = ip
    self.pod = pod?.spec.hostNetwork == true ? nil : pod
    self.namespaceLabels = namespaceLabels
  }
}

package struct NetworkFlow: Sendable {
  package let source: NetworkPeer
  package let destination: NetworkPeer
  package let port: Int32
  package let protocolName: String

  package init(
    from source: NetworkPeer, to destination: NetworkPeer, port: Int32, protocolName: String
  ) {
    self.source = source
    self.destination = destination
    self.port = port
    self.protocolName = protocolName
  }
}

/// Isolates the pods that it selects, and lists the connections that they may still have.
package struct NetworkPolicy: ObjectView {
  package enum Direction: String, Sendable, CaseIterable {
    case egress, ingress

    /// The name in `policyTypes`.
    package var policyType: String { self == .ingress ? "Ingress" : "Egress" }
    /// The field of a rule that lists its peers.
    package var peersField: String { self == .ingress ? "from" : "to" }
  }

  package static var kind: ResourceKind { .networkPolicy }
  package let object: APIObject
  package let podSelector: LabelSelector

  package init(_ object: APIObject) {
    self.object = object
    podSelector = JSONValue.object(object.fields).field("spec", "podSelector")
  }

  package func rules(_ direction: Direction) -> [JSONValue] { spec.items(direction.rawValue) }

  package func affects(_ direction: Direction) -> Bool {
    spec.strings("policyTypes").contains(direction.policyType)
  }

  package func isolates(_ pod: Pod, _ direction: Direction) -> Bool {
    pod.metadata.namespace == key.namespace && podSelector.matches(pod.metadata.labels)
      && affects(direction)
  }

  /// The index of the first rule that allows the flow.
  package func rule(allowing flow: NetworkFlow, _ direction: Direction) -> Int? {
    let other: NetworkPeer = direction == .ingress ? flow.source : flow.destination
    return rules(direction).firstIndex { rule in
      let peers: [JSONValue] = rule.items(direction.peersField)
      let ports: [JSONValue] = rule.items("ports")
      return (ports.isEmpty || ports.contains { Self.matches(port: $0, flow) })
        && (peers.isEmpty || peers.contains { matches(peer: $0, other) })
    }
  }

  private func matches(peer entry: JSONValue, _ peer: NetworkPeer) -> Bool {
    if let block: JSONValue = entry["ipBlock"] {
      func covers(_ range: String) -> Bool { CIDR(range)?.contains(peer.ip) ?? false }
      return covers(block.string("cidr")) && !block.strings("except").contains(where: covers)
    }
    guard let metadata: ObjectMeta = peer.pod?.metadata else { return false }
    let namespaces: LabelSelector? = entry.field("namespaceSelector")
    let pods: LabelSelector = entry.field("podSelector")
    return pods.matches(metadata.labels)
      && namespaces?.matches(peer.namespaceLabels) ?? (metadata.namespace == key.namespace)
  }

  private static func matches(port entry: JSONValue, _ flow: NetworkFlow) -> Bool {
    guard entry.string("protocol") == flow.protocolName else { return false }
    let port: IntOrString? = entry.field("port")
    switch port {
    case nil: return true
    case .integer(let first)?:
      return flow.port >= first && flow.port <= max(first, entry.field("endPort"))
    case .string(let name)?:
      return flow.destination.pod?.port(named: name, protocolName: flow.protocolName) == flow.port
    }
  }
}

extension [NetworkPolicy] {
  /// The policies that apply to one end of the flow.
  package func isolating(_ flow: NetworkFlow, _ direction: NetworkPolicy.Direction)
    -> [NetworkPolicy]
  {
    guard let pod: Pod = (direction == .ingress ? flow.destination : flow.source).pod else {
      return []
    }
    return filter { $0.isolates(pod, direction) }
  }

  /// The direction in which the flow is dropped; nil if it is allowed. Policies are additive, so
  /// one matching rule is enough.
  package func denial(of flow: NetworkFlow) -> NetworkPolicy.Direction? {
    NetworkPolicy.Direction.allCases.first { direction in
      let policies: [NetworkPolicy] = isolating(flow, direction)
      return !policies.isEmpty && policies.allSatisfy { $0.rule(allowing: flow, direction) == nil }
    }
  }
}

extension Pod {
  /// The number of a named port of a container or sidecar.
  package func port(named name: String, protocolName: String) -> Int32? {
    (spec.containers + spec.initContainers.filter(\.isSidecar)).flatMap(\.ports).first {
      $0.name == name && ($0.protocolName.isEmpty ? "TCP" : $0.protocolName) == protocolName
    }?.containerPort
  }
}
