import Inspection
import KubeAPI

extension Obstacle {
  /// Why the API servers do not get a write through, although etcd may have its quorum.
  package enum Server: Sendable, Equatable {
    case noReplica(component: String)
    case certificate(host: String, hasExpired: Bool)
    case overloaded(Int, of: Int)
    case slowDisks([String])
    /// With stacked etcd, an API server uses only the member beside it.
    case cannotReachEtcd(member: String?)
    case memberHasNoLeader
    case stillStarting
  }
}

extension Obstacle.Server: OneClause {
  package var long: String {
    switch self {
    case .noReplica(let component): "no \(component) is running"
    case .certificate(let host, let hasExpired):
      "the certificate of the API server on \(host) \(hasExpired ? "has expired" : "is not valid")"
    case .overloaded(let count, let all):
      Self.subjectAndVerb(count, of: all)
        + " overloaded, so requests are queued, and rejected with 429 if they wait too long"
    case .slowDisks(let hosts):
      "every commit needs a slow or full disk (\(hosts.joined(separator: ", ")))"
    case .cannotReachEtcd(let member):
      "the API server cannot reach "
        + (member.map { "\($0), the only member it uses" } ?? "any etcd member")
    case .memberHasNoLeader: "its etcd member has no leader"
    case .stillStarting: "the API server is still starting"
    }
  }

  private static func subjectAndVerb(_ count: Int, of all: Int) -> String {
    if count == all { return "every API server is" }
    return "\(count) of \(all) API servers \(count == 1 ? "is" : "are")"
  }
}
