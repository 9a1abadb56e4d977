import Inspection

extension EtcdContents: RowSource {
  package func count(_ pane: Pane) -> Int? {
    switch pane {
    case .keys: keys.count
    case .etcd: members.count
    default: nil
    }
  }

  package func row(_ pane: Pane, _ index: Int) -> RowID? {
    switch pane {
    case .keys: keys.indices.contains(index) ? .key(keys[index].id) : nil
    case .etcd: members.indices.contains(index) ? .member(members[index]) : nil
    default: nil
    }
  }

  package func index(of id: RowID, in pane: Pane) -> Int? {
    switch id {
    case .key(let key): keys.firstIndex { $0.id == key }
    case .member(let name): members.firstIndex(of: name)
    default: nil
    }
  }
}
