import Basics
import Engine
import Inspection
import KubeAPI

/// The rows of the Beliefs view: each component's copy of the chosen object.
struct BeliefsModel: ViewModel {
  let subject: ObjectReference?
  let beliefs: Beliefs?
  private let ids: [RowID]

  init(_ world: World, _ subject: ObjectReference?) {
    self.subject = subject
    beliefs = subject.map { world.beliefs(about: $0) }
    ids = (beliefs?.rows ?? []).map { belief in
      let process = world.processes[belief.process]
      let host = world.hosts[process.host].name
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

extension AppState {
  /// The API object for a row, or nil if it has none.
  func reference(of row: RowID?) -> ObjectReference? {
    switch row {
    case .node(let name): return ObjectReference(.node, ObjectKey(name: name))
    case .pod(let uid):
      return observation.pods[uid].map { ObjectReference(.pod, $0.key) }
    case .object(let kind, let key): return ObjectReference(kind, key)
    case .action(let id): return timeline.world.trace[id]?.record.note.subject
    case .pending: return (model as? NextModel)?.item(row)?.subject
    // Strip the revision from a key such as `/registry/pods/default/web-1@812`.
    case .key(let key):
      return timeline.world.registry.reference(storedAs: String(key.prefix { $0 != "@" }))
    case .member, .control, .group, .controller, .host, nil: return nil
    }
  }

}
