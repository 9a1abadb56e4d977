import Basics
import KubeAPI
import KubeProxy

/// What one node's rules do with a new connection to a Service.
package struct Forwarding: Sendable {
  /// In the rule's order. Each is as likely as the others, unless one is `sticky`.
  package fileprivate(set) var backends: [Backend] = []
  /// The backend to which session affinity ties the client.
  package fileprivate(set) var sticky: Backend?
  /// Why the connection ends at this node; nil unless `backends` is empty.
  package fileprivate(set) var failure: ConnectionFailure?
}

extension RuleTable {
  /// Nil if no Service has the address. The flags are those of `backends(of:)`.
  package func forwarding(
    of address: Frontend, from client: UInt32, isNodeAddress: Bool, isInternal: Bool
  ) -> Forwarding? {
    guard let service = service(at: address, isNodeAddress: isNodeAddress),
      let backends = backends(of: address, isNodeAddress: isNodeAddress, isInternal: isInternal)
    else { return nil }
    guard service.admits(client, at: address.ip) else { return Forwarding(failure: .unreachable) }
    guard !backends.isEmpty else {
      // A `Local` policy drops the packets if there are endpoints elsewhere.
      let isElsewhere = services[service.key]?.endpointCount ?? 0 > 0
      let isLocal =
        service.spec.externalTrafficPolicy == "Local"
        || service.spec.internalTrafficPolicy == "Local"
      return Forwarding(failure: isElsewhere && isLocal ? .unreachable : .noEndpoint)
    }
    var forwarding = Forwarding(backends: backends)
    if service.spec.sessionAffinity == "ClientIP" {
      forwarding.sticky = backends.max { $0.weight(for: client) < $1.weight(for: client) }
    }
    return forwarding
  }
}

extension Backend {
  /// With session affinity, a client always reaches the backend that has the highest weight for it.
  fileprivate func weight(for client: UInt32) -> UInt64 {
    var draws = Draws(UInt64(IPv4.parse(ip) ?? 0), UInt64(client))
    return draws.next()
  }
}

extension Service {
  /// `loadBalancerSourceRanges` applies to the load balancer's address alone.
  fileprivate func admits(_ client: UInt32, at ip: String) -> Bool {
    let ranges = [String](json: spec.carried["loadBalancerSourceRanges"] ?? .null)
    guard !ranges.isEmpty, status.ingress.contains(where: { $0.ip == ip }) else { return true }
    return ranges.map { $0.split(separator: "/") }.contains { parts in
      guard parts.count == 2, let base = IPv4.parse(String(parts[0])), let bits = UInt8(parts[1])
      else { return false }
      return (base ^ client).leadingZeroBitCount >= bits
    }
  }
}
