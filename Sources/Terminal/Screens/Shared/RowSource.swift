import Engine
import Inspection
import KubeAPI

/// The rows that a screen has read, which the selection moves over.
package protocol RowSource: Sendable {
  /// The number of rows, or nil if this source does not supply the pane.
  func count(_ pane: Pane) -> Int?
  func row(_ pane: Pane, _ index: Int) -> RowID?
  func index(of id: RowID, in pane: Pane) -> Int?
  func concern(of index: Int, in pane: Pane) -> RowConcern
}

extension RowSource {
  package func concern(of index: Int, in pane: Pane) -> RowConcern { .other }
}

/// How much a row matters to somebody who opens its view.
package enum RowConcern: Comparable {
  case other, application, failing

  init(_ key: ObjectKey, isFailing: Bool) {
    let isSystems =
      key.namespace.isEmpty || key.namespace.hasPrefix("kube-") || key.name == "kubernetes"
    self = isFailing ? .failing : isSystems ? .other : .application
  }
}

/// The rows of every pane: the open screen's own, or else those of the observation.
///
/// It is a class, so that asking it does not copy the snapshot.
package final class PaneRows {
  let source: (any RowSource)?
  package let snapshot: Snapshot
  package let cursors: PaneCursors

  package init(source: (any RowSource)?, snapshot: Snapshot, cursors: PaneCursors) {
    self.source = source
    self.snapshot = snapshot
    self.cursors = cursors
  }

  package static let controlRoles: [Process.Role] = [
    .apiServer, .controllerManager, .scheduler, .cloudControllerManager,
  ]

  private var observation: Observation { _read { yield snapshot.observation } }

  package func count(_ pane: Pane) -> Int {
    if let count = source?.count(pane) { return count }
    return switch pane {
    case .nodes: observation.nodes.count
    case .pods: observation.pods.count
    case .etcd: observation.members.count
    case .control: Self.controlRoles.count
    case .actions: snapshot.log.rows.count
    default: 0
    }
  }

  package func row(_ pane: Pane, _ index: Int) -> RowID? {
    guard index >= 0, index < count(pane) else { return nil }
    if let source, source.count(pane) != nil { return source.row(pane, index) }
    return switch pane {
    case .nodes: .node(observation.nodes[index].name)
    case .pods: .pod(observation.pods[index].uid)
    case .etcd: .member(observation.members[index].name)
    case .control: selectedMaster.map { .control(Self.controlRoles[index], host: $0) }
    case .actions: .action(snapshot.log.rows[index].step.record)
    default: nil
    }
  }

  package func index(of id: RowID, in pane: Pane) -> Int? {
    if let source, source.count(pane) != nil { return source.index(of: id, in: pane) }
    return switch id {
    case .node(let name): observation.nodes.place(of: name)
    case .pod(let uid): observation.pods.index(of: uid)
    case .member(let name): observation.members.firstIndex { $0.name == name }
    case .control(let role, _): Self.controlRoles.firstIndex(of: role)
    case .action(let id): snapshot.log.rows.firstIndex { $0.step.record == id }
    case .group, .key, .object, .controller, .loop, .host, .pending: nil
    }
  }

  /// The row that a view opens on: what is failing, or else the user's application. Nil leaves the
  /// selection where it is, as it does if the user has chosen it.
  package func opening(_ pane: Pane) -> Int? {
    let (cursor, mostRows) = (cursors[pane], 5_000)
    guard let source, source.count(pane) != nil, !cursor.isChosen else { return nil }
    var best: (index: Int?, concern: RowConcern) = (nil, source.concern(of: cursor.index, in: pane))
    for index in 0..<min(count(pane), mostRows) where best.concern < .failing {
      let concern = source.concern(of: index, in: pane)
      if concern > best.concern { best = (index, concern) }
    }
    return best.index
  }

  package func selected(in pane: Pane) -> RowID? {
    cursors[pane].id ?? row(pane, cursors[pane].index)
  }

  /// The selected column of the control plane's table.
  package var selectedMaster: String? {
    if case .control(_, let host) = cursors[.control].id { host } else { snapshot.masters.first }
  }
}
