import Basics
import Inspection
import KubeAPI

/// The rows of the Beliefs view: each component's copy of the chosen object.
struct BeliefsModel: RowSource {
  let subject: ObjectReference?
  let beliefs: Beliefs?
  private let ids: [RowID]

  init(_ cluster: ClusterView, _ subject: ObjectReference?) {
    self.subject = subject
    beliefs = subject.map { cluster.beliefs(about: $0) }
    ids = (beliefs?.rows ?? []).map { belief in
      let process = cluster.processes[belief.process]
      let host = cluster.hosts[process.host].name
      return process.role == .etcd ? .member(host) : .control(process.role, host: host)
    }
  }

  func belief(_ id: RowID?) -> Belief? {
    guard let id, let at = ids.firstIndex(of: id) else { return nil }
    return beliefs?.rows[at]
  }

  func count(_ pane: Pane) -> Int? { pane == .beliefs ? ids.count : nil }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    pane == .beliefs && ids.indices.contains(index) ? ids[index] : nil
  }

  func index(of id: RowID, in pane: Pane) -> Int? { ids.firstIndex(of: id) }
}
