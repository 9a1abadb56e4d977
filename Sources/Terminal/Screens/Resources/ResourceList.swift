import Inspection
import KubeAPI

/// The objects of one kind, as etcd holds them.
package struct ResourceList: RowSource {
  let objects: [APIObject]

  init(_ cluster: ClusterView, _ settings: ResourceSettings, _ filter: RowFilter) {
    let all: [APIObject] = cluster.objects(settings.kind).filter {
      !settings.kind.isNamespaced || settings.showsAllNamespaces
        || $0.key.namespace == settings.namespace
    }
    guard !filter.isEmpty else {
      objects = all
      return
    }
    let rows: [[String]] = ResourceTable(
      settings.kind, all, isWide: settings.isWide, now: cluster.wallClock
    ).rows
    objects = zip(all, rows).filter { filter.admits($0.key.namespace, $1.joined(separator: " ")) }
      .map(\.0)
  }

  package func count(_ pane: Pane) -> Int? { pane == .resources ? objects.count : nil }

  package func row(_ pane: Pane, _ index: Int) -> RowID? {
    guard objects.indices.contains(index) else { return nil }
    let object: APIObject = objects[index]
    switch object.kind {
    case .node: return .node(object.key.name)
    case .pod: return .pod(object.metadata.uid)
    default: return .object(object.kind, object.key)
    }
  }

  package func index(of id: RowID, in pane: Pane) -> Int? {
    objects.indices.first { row(pane, $0) == id }
  }
}
