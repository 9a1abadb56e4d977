import Engine
import Inspection
import KubeAPI
import Story

/// How many of the stories' decisions were about each kind of workload.
package struct DecisionShares: Sendable {
  package private(set) var counts: [String: Int] = [:]

  private static let noWorkload: String = "no workload"
  private static let workloadKinds: [ResourceKind] = [
    .deployment, .replicaSet, .statefulSet, .daemonSet, .job, .cronJob, .pod,
  ]

  package init() {}

  /// A step counts for its first object, whose decision is the one that is opened.
  mutating func count(_ step: Step, in world: World) {
    guard step.isDecision else { return }
    let kind = step.targets.first.flatMap { Self.rootKind(of: $0.reference, in: world) }
    counts[kind?.kind ?? Self.noWorkload, default: 0] += 1
  }

  package mutating func add(_ other: DecisionShares) {
    counts.merge(other.counts, uniquingKeysWith: +)
  }

  /// `40 decisions: Deployment 10 (25 %), Job 8 (20 %), …`
  package var text: String {
    let total = counts.values.reduce(0, +)
    let shares = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map {
      "\($0.key) \($0.value) (\(($0.value * 100 + total / 2) / total) %)"
    }
    return "\(total) decisions: " + shares.joined(separator: ", ")
  }

  private static func rootKind(of reference: ObjectReference, in world: World) -> ResourceKind? {
    guard workloadKinds.contains(reference.kind) else { return nil }
    guard let owner = world.lastKnown(reference)?.metadata.controller,
      let kind = workloadKinds.first(where: { $0.kind == owner.kind })
    else { return reference.kind }
    let key = ObjectKey(namespace: reference.key.namespace, name: owner.name)
    return rootKind(of: ObjectReference(kind, key), in: world)
  }
}
