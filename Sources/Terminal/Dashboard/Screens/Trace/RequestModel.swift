import Basics
import Inspection
import KubeAPI

/// The rows of the trace view while it steps through one request.
struct RequestModel: RowSource {
  let followed: FollowedRequest
  /// What the map needs; nil while the steps are shown as a table.
  @Shared var map: Map? = nil
  var showsRaft: Bool = false

  /// The cluster as it was during the request.
  struct Map: Sendable {
    let cluster: ClusterView
    let snapshot: Snapshot
    let steps: Int
    /// The cluster at each step that happens inside etcd, by the step's index.
    private(set) var members: [Int: (cluster: ClusterView, snapshot: Snapshot)] = [:]

    mutating func readMembers(_ followed: FollowedRequest, in present: ClusterView) {
      for (index, step) in followed.steps.enumerated()
      where [.forwarding, .leader, .followers, .commit].contains(step.stage) {
        members[index] = present.earlier(at: followed.sentAt + step.elapsed).map {
          ($0, Snapshot($0))
        }
      }
    }

    init(_ followed: FollowedRequest) {
      (cluster, steps) = (followed.cluster, followed.steps.count)
      snapshot = Snapshot(cluster)
    }
  }

  var steps: [RequestSteps.Step] { followed.steps }

  func count(_ pane: Pane) -> Int? { pane == .trace ? steps.count : nil }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    steps.indices.contains(index) ? .group("step \(index + 1)") : nil
  }

  func index(of id: RowID, in pane: Pane) -> Int? { steps.indices.first { row(pane, $0) == id } }
}
