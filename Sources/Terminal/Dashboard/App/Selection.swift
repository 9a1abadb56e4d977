import Engine
import Widgets

/// The rows of each pane, and which one is selected.
extension AppState {
  static let controlRoles: [Process.Role] = [
    .apiServer, .controllerManager, .scheduler, .cloudControllerManager,
  ]

  /// The masters' names in order: the columns of the control plane.
  var masters: [String] { snapshot.masters }

  func rowCount(_ pane: Pane) -> Int {
    if let count = model.count(pane) { return count }
    switch pane {
    case .nodes: return observation.nodes.count
    case .pods: return observation.pods.count
    case .etcd: return observation.members.count
    case .control: return Self.controlRoles.count
    case .actions: return snapshot.decisions.count
    default: return 0
    }
  }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    guard index >= 0, index < rowCount(pane) else { return nil }
    if model.count(pane) != nil { return model.row(pane, index) }
    switch pane {
    case .nodes: return .node(observation.nodes[index].name)
    case .pods: return .pod(observation.pods[index].uid)
    case .etcd: return .member(observation.members[index].name)
    case .control:
      guard let host = selectedMaster else { return nil }
      return .control(Self.controlRoles[index], host: host)
    case .actions: return .action(snapshot.decisions[index].id)
    default: return nil
    }
  }

  /// The column of the control plane that is selected.
  var selectedMaster: String? {
    if case .control(_, let host) = cursors[Pane.control.rawValue].id { return host }
    return masters.first
  }

  func index(of id: RowID, in pane: Pane) -> Int? {
    if model.count(pane) != nil { return model.index(of: id, in: pane) }
    switch id {
    case .node(let name): return observation.nodes.place(of: name)
    case .pod(let uid): return observation.pods.index(of: uid)
    case .member(let name): return observation.members.firstIndex { $0.name == name }
    case .control(let role, _): return Self.controlRoles.firstIndex(of: role)
    case .action(let id): return snapshot.decisions.firstIndex { $0.id == id }
    case .group, .key, .object, .controller, .host, .pending: return nil
    }
  }

  func cursor(_ pane: Pane) -> PaneCursor { cursors[pane.rawValue] }
  var selectedRow: RowID? { selectedRow(in: focus) }

  func selectedRow(in pane: Pane) -> RowID? {
    cursor(pane).id ?? row(pane, cursor(pane).index)
  }

  /// Moves each cursor to its selected row's current index. If the row is gone, its neighbour is
  /// selected. Action lists follow the newest row while nothing is selected.
  mutating func settleCursors() {
    for pane in screen.panes {
      let count = rowCount(pane)
      var cursor = cursors[pane.rawValue]
      if pane == .actions || pane == .trace, cursor.id == nil {
        cursor.index = max(count - 1, 0)
      } else {
        // The row is usually at the same index, so search the list only if it has moved.
        if let id = cursor.id, row(pane, cursor.index) != id, let index = index(of: id, in: pane) {
          cursor.index = index
        }
        cursor.index = min(max(cursor.index, 0), max(count - 1, 0))
        cursors[pane.rawValue] = cursor
        cursor.id = row(pane, cursor.index)
      }
      // A pane that was not in the last frame has no known height, so it keeps its scroll offset.
      if let visible = geometry.rows[pane] {
        let fitted = ListCursor(selected: cursor.index, offset: cursor.offset)
          .fitted(count: count, visible: visible)
        cursor.offset = fitted.offset
      }
      cursors[pane.rawValue] = cursor
    }
  }

  /// Resets the cursors after the boot, because selections made during the boot are arbitrary.
  mutating func startFresh() {
    refresh()
    for pane in Pane.allCases where pane != .nodes { cursors[pane.rawValue] = PaneCursor() }
    settleCursors()
  }

  mutating func select(_ pane: Pane, index: Int) {
    let count = rowCount(pane)
    let index = min(max(index, 0), max(count - 1, 0))
    cursors[pane.rawValue].index = index
    // Selecting the last action resumes following the newest one.
    let follows = (pane == .actions || pane == .trace) && index == count - 1
    cursors[pane.rawValue].id = follows ? nil : row(pane, index)
    settleCursors()
  }
}
