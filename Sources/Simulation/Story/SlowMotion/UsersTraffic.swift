import Engine
import Inspection
import KubeAPI
import KubeProxy

/// The nodes to which users' requests for the header's Service go, and how they fare there.
package struct UsersTraffic: Sendable {
  package enum Outcome: Sendable, Equatable {
    case served
    /// Some requests fail at one of the node's pods, or because of the node's own rules.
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
    let paths = RequestPath.all(to: target, in: world)
    let trustsStatus = world.isPlanted(.usersTrustStatus)
    for path in paths {
      for endpoint in path.endpoints where !endpoint.backend.nodeName.isEmpty {
        let own = endpoint.backend.nodeName
        guard let failure = endpoint.failure, !trustsStatus else {
          nodes[own] = nodes[own] ?? .served
          continue
        }
        nodes[Self.staleNode(on: path, naming: endpoint, among: paths) ?? own] = .fails(failure)
      }
    }
  }

  /// The path's node, if another node's rules have dropped the endpoint.
  private static func staleNode(
    on path: RequestPath, naming endpoint: RequestPath.Endpoint, among paths: [RequestPath]
  ) -> String? {
    let isDroppedElsewhere = paths.contains { other in
      other.node != nil && !other.endpoints.contains { $0.backend == endpoint.backend }
    }
    return isDroppedElsewhere ? path.node : nil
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
