import Inspection
import KubeAPI
import TerminalCore

/// Where the last frame has its panes and its boxes, by their names. The sweep of the screens reads it.
package struct FrameOutline {
  package struct Item {
    package let name: String
    package let machine: String
    package let frame: Rect
  }

  package private(set) var panes: [String: Rect] = [:]
  /// The machines' cards, and the boxes of their components.
  package private(set) var boxes: [Item] = []
  /// What keys act on, and wherever that is drawn. Nil if nothing is selected.
  package private(set) var selection: (name: String, frames: [Rect])?

  package init(_ state: AppState) {
    for (pane, frame) in state.geometry.panes { panes[pane.title] = frame }
    let rows = state.rows
    let cards = state.geometry.panes[.nodes] ?? .zero
    for spot in state.geometry.spots where cards.contains(spot.rect.middle) {
      switch rows.row(spot.pane, spot.index) {
      case .node(let name)?: boxes.append(Item(name: name, machine: name, frame: spot.rect))
      case .member(let host)?:
        boxes.append(Item(name: "etcd on " + host, machine: host, frame: spot.rect))
      case .control(let role, let host)?:
        boxes.append(Item(name: "\(role.name) on \(host)", machine: host, frame: spot.rect))
      default: break
      }
    }
    guard let row = state.selectedRow else { return }
    let spots = state.geometry.spots.filter { rows.row($0.pane, $0.index) == row }
    var name = state.reference(of: row)?.key.name ?? "\(row)"
    if case .control(let role, let host) = row { name = "\(role.shortName) on \(host)" }
    if case .host(let host) = row { name = host }
    if case .action = row { name = "\(row)" }
    selection = (name, spots.map(\.rect))
  }
}
