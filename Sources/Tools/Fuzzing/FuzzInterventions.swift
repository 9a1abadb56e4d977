import Basics
import Engine

/// What a user does behind the back of the scheduler or the API server. A run draws each kind with
/// a low probability, because a direct write to etcd switches some invariants off.
struct FuzzInterventions: Sendable {
  /// Whether the run restores a snapshot before the faults begin.
  let restoresSnapshot: Bool
  private let deletesPrefixes: Bool
  private let pinsPods: Bool
  private let workers: [String]
  private var prng: PRNG
  private var pods: Int = 0

  /// Controllers recreate everything under these prefixes.
  private static let prefixes: [String] = [
    "configmaps/default/", "pods/default/", "pods/default/app-", "replicasets/default/",
    "events/",
  ]

  init(_ spec: ClusterSpec) {
    prng = PRNG(seed: spec.seed, stream: 97)
    restoresSnapshot = prng.chance(Ratio(1, 4))
    deletesPrefixes = prng.chance(Ratio(1, 4))
    pinsPods = prng.chance(Ratio(1, 3))
    workers = spec.workers.map(\.name)
  }

  /// The next action to perform between two faults, if any.
  mutating func next() -> FuzzWorkloads.Action? {
    switch prng.index(below: 6) {
    case 0 where deletesPrefixes:
      let prefix: String = Self.prefixes[prng.index(below: Self.prefixes.count)]
      return .etcdctl("del /registry/\(prefix) --prefix")
    case 1 where pinsPods:
      pods += 1
      // A worker has four cores, so it takes one pod of three cores and none of eight.
      let cores: Int = prng.chance(Ratio(1, 2)) ? 3 : 8
      let node: String = workers[prng.index(below: workers.count)]
      return .apply(
        "{apiVersion: v1, kind: Pod, metadata: {name: pinned-\(pods)}, spec: {nodeName: \(node), "
          + "containers: [{name: main, image: nginx, resources: {requests: {cpu: \(cores)}}}]}}")
    default: return nil
    }
  }
}
