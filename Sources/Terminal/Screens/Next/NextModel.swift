import Basics
import Inspection
import KubeAPI

/// The rows of the Next view.
package struct NextModel: RowSource {
  private(set) var items: [PendingItem] = []
  private(set) var total = 0
  private let names: [String]

  static let limit = 300
  /// How many of the earliest queue items are scanned. Scanning twice as many takes 1.4 ms, a third
  /// of the frame budget (`orrery bench views-200x60-5000-nodes`).
  static let scan = 10_000

  init(_ cluster: ClusterView, showsRoutine: Bool, filter: RowFilter) {
    total = cluster.pendingDeliveries
    items = cluster.pending(limit: Self.limit, folding: !showsRoutine, scanning: Self.scan).filter {
      item in
      filter.isEmpty
        || filter.admits(item.words, item.owner, item.topic.name, item.subject?.key.text ?? "")
    }
    names = items.map(Self.name)
  }

  /// A stable row ID for a pending item. The sequence number distinguishes otherwise equal items.
  private static func name(_ item: PendingItem) -> String {
    let order = item.id.map { "\($0.order)" } ?? ""
    return "\(item.due.microseconds) \(order) \(item.process) \(item.words)"
  }

  package func item(_ id: RowID?) -> PendingItem? {
    guard case .pending(let name)? = id, let at = names.firstIndex(of: name) else { return nil }
    return items[at]
  }

  package func count(_ pane: Pane) -> Int? { pane == .next ? items.count : nil }

  package func row(_ pane: Pane, _ index: Int) -> RowID? {
    names.indices.contains(index) ? .pending(names[index]) : nil
  }

  package func index(of id: RowID, in pane: Pane) -> Int? {
    guard case .pending(let name) = id else { return nil }
    return names.firstIndex(of: name)
  }
}
