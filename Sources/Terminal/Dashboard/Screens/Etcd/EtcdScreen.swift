import Inspection
import TerminalCore

/// etcd's members, their Raft logs and the stored keys.
struct EtcdScreen: Screen {
  static let id: ScreenID = .etcd

  var rows: EtcdContents?
  private var arrangement: EtcdContents.Arrangement = .tree
  private var openDirectories: Set<String> = ["/registry/"]

  mutating func read(_ context: ScreenContext) {
    rows = context.cluster.etcdContents(arrangement, open: openDirectories, filter: context.filter)
  }

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    let isTree = arrangement == .tree
    var keys: [ScreenKey<Self>] = [
      ScreenKey(.arrange, hint: isTree ? "Newest writes" : "Tree") {
        $0.arrangement = isTree ? .newest : .tree
        return [
          .focus(.keys), .setCursor(.keys, PaneCursor()),
          .say(isTree ? "newest writes first" : "keys as a tree"),
        ]
      },
      ScreenKey(.filter) { _ in [.focus(.keys), .passOn] },
    ]
    if case .key(let key)? = context.selectedRow, key.hasSuffix("/") {
      let toggle: (inout Self) -> [ScreenAction] = {
        $0.openDirectories.formSymmetricDifference([key])
        return []
      }
      let hint = openDirectories.contains(key) ? "Close" : "Open"
      keys += [ScreenKey(.fold, hint: hint, perform: toggle), ScreenKey(.open, perform: toggle)]
    }
    return keys
      + ScreenKey.sideways { step in
        let index = context.cursor(.etcd).index + step
        guard context.focus == .etcd, context.rows.row(.etcd, index) != nil else { return nil }
        return { _ in [.select(.etcd, index: index)] }
      }
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { EtcdPanes(model: rows).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  public static let etcd: ScreenID = ScreenID("etcd", "etcd", key: "5", panes: [.etcd, .keys])
}

extension Pane {
  static let etcd: Pane = Pane(title: "etcd")
  static let keys: Pane = Pane(title: "Keys", isFilterable: true)
}
