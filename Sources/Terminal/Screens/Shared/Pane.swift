import Basics
import Engine
import KubeAPI

/// A list that can have the focus. Each screen declares its own.
package struct Pane: Sendable, Hashable {
  package let title: String
  /// Whether `/` filters its rows.
  var isFilterable: Bool = false
  /// Whether the cursor stays on the newest row while nothing is selected.
  package var followsNewest: Bool = false
}

/// A row's stable identity, so that the selection follows the row when the list changes.
package enum RowID: Sendable, Hashable {
  case node(String)
  case pod(UID)
  case member(String)
  /// A process of a component on a master.
  case control(Process.Role, host: String)
  case action(TraceID)
  /// A heading of grouped rows, by its text.
  case group(String)
  /// An etcd key, or a directory of keys with a trailing slash.
  case key(String)
  /// An API object that is neither node nor pod.
  case object(ResourceKind, ObjectKey)
  /// A controller of a controller manager.
  case controller(process: String, name: String)
  /// The loop of a component that is no controller manager, on all machines.
  case loop(Process.Role)
  /// A machine that is not a node: the load balancer, an etcd host, the laptop or the cloud.
  case host(String)
  /// A pending timer or message, identified by `NextModel.name`.
  case pending(String)
}

/// What is selected in one pane, and how far it is scrolled.
package struct PaneCursor: Sendable, Hashable {
  /// The selected row. If nil, the row at `index` is selected.
  package var id: RowID?
  /// The row's last known index, used to select a neighbour if the row disappears.
  package var index = 0
  package var offset = 0
  /// The row that was selected only because the user had no pods yet.
  package var standIn: RowID?
  /// Whether the user has selected the row on purpose.
  package var isChosen: Bool = false

  package init(id: RowID? = nil, index: Int = 0, offset: Int = 0) {
    self.id = id
    self.index = index
    self.offset = offset
  }
}

/// Every pane's cursor. Screens that show the same pane share its selection.
package struct PaneCursors: Sendable, Hashable {
  private var cursors: [Pane: PaneCursor] = [:]
  /// The move that the opposite arrow takes back.
  package var lastArrow: PictureArrows.Move?
  /// Whether anything has been selected on purpose. At first, each pane selects a row by itself.
  package var isChosen: Bool = false

  package init() {}

  package subscript(pane: Pane) -> PaneCursor {
    get { cursors[pane] ?? PaneCursor() }
    set { cursors[pane] = newValue }
  }
}
