import Engine
import Inspection
import KubeAPI
import KubeProxy

/// The nodes to which users' requests for the header's Service go, and how they fare there.
package struct UsersTraffic: Sendable {
  package enum Outcome: Sendable, Equatable {
    case served
    /// At least one of the node's pods fails some requests.
    case fails(ConnectionFailure)
  }

  package let target: ObjectReference
  package let percent: Int
  package let isAssumed: Bool
  /// A node that gets no request has no entry.
  package private(set) var nodes: [String: Outcome] = [:]

  /// So many entrances are compared to find the busiest.
  private static let mostCompared: Int = 8

  /// - Parameter worst: the entrance that does worst. While all are well, the busiest stands for them.
  package init(_ worst: Reach, in world: World) {
    target = worst.percent == 100 ? Self.busiestEntrance(in: world) ?? worst.target : worst.target
    percent = worst.percent
    isAssumed = worst.isAssumed
    for endpoint in RequestPath.all(to: target, in: world).flatMap(\.endpoints) {
      let node = endpoint.backend.nodeName
      guard !node.isEmpty else { continue }
      let failure = world.isPlanted(.usersTrustStatus) ? nil : endpoint.failure
      nodes[node] = failure.map(Outcome.fails) ?? nodes[node] ?? .served
    }
  }

  private static func busiestEntrance(in world: World) -> ObjectReference? {
    guard let rules = world.clientNodes.first.flatMap(world.proxyRules(on:)) else { return nil }
    let services = world.entrances.prefix(mostCompared).filter {
      $0.service.map { !["", "None"].contains($0.spec.clusterIP) } == true
    }
    func pods(of service: APIObject) -> Int { rules.services[service.key]?.pods.count ?? 0 }
    return services.max { pods(of: $0) < pods(of: $1) }.flatMap { pods(of: $0) > 0 ? $0 : nil }?
      .reference
  }
}

extension ClusterView {
  package func usersTraffic(_ worst: Reach) -> UsersTraffic { UsersTraffic(worst, in: world) }
}
