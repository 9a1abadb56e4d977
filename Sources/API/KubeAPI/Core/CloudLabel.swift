/// A node label that the cloud sets, together with its deprecated twin. Where a node has the twin,
/// the cloud's node controller keeps the label equal to it (`reconcileNodeLabels`).
package enum CloudLabel: String, CaseIterable, Sendable {
  case instanceType = "node.kubernetes.io/instance-type"
  case zone = "topology.kubernetes.io/zone"
  case region = "topology.kubernetes.io/region"

  package var twin: String {
    switch self {
    case .instanceType: "beta.kubernetes.io/instance-type"
    case .zone: "failure-domain.beta.kubernetes.io/zone"
    case .region: "failure-domain.beta.kubernetes.io/region"
    }
  }

  /// The labels of a node that differ from their twins.
  package static func strayed(on node: Node) -> [CloudLabel] {
    let labels = node.metadata.labels
    return allCases.filter { labels[$0.twin] != nil && labels[$0.twin] != labels[$0.rawValue] }
  }
}
