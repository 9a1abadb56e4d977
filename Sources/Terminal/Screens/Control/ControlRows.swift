import Basics
import Inspection

/// The loops of the overview, and below them each controller that has work or has decided something.
struct ControlRows: RowSource {
  let status: ControlPlaneStatus
  @Shared private(set) var board: LoopBoard
  private let picture: ClusterPicture

  init(_ context: ScreenContext, after last: ControlRows?) {
    let status = context.cluster.controlPlane(context.masters, after: last?.status)
    self.status = status
    picture = context.picture(after: last?.picture)
    let actions = context.snapshot.log.rows
    var board = LoopBoard(picture, actions: actions, context)
    let busy = status.rows.filter { row in
      row.controller.queued + row.controller.inWork > 0 || !row.controller.lastDecision.isEmpty
    }
    board.add(busy.map { (status.managers[$0.manager].role, $0.controller) }, context)
    _board = Shared(wrappedValue: board)
  }

  /// How many objects a loop has yet to work on; nil if it has no queue here.
  func work(of id: RowID?) -> Int? {
    if id == .loop(.scheduler) { return status.scheduler.map { $0.activeCount + $0.backoffCount } }
    guard case .controller(_, let name)? = id else { return nil }
    return status.rows.first { $0.controller.name == name }.map {
      $0.controller.queued + $0.controller.inWork
    }
  }

  func count(_ pane: Pane) -> Int? {
    switch pane {
    case .controllers: board.rows.count
    case .queue: status.queue.count
    case .verdicts: status.verdicts.count
    default: nil
    }
  }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    switch pane {
    case .controllers: board.rows[index].id
    case .queue: status.queue[index].id
    case .verdicts: .node(status.verdicts[index].name)
    default: nil
    }
  }

  func index(of id: RowID, in pane: Pane) -> Int? {
    switch (pane, id) {
    case (.controllers, _): board.index(of: id)
    case (.queue, _): status.queue.firstIndex { $0.id == id }
    case (.verdicts, .node(let name)): status.verdicts.firstIndex { $0.name == name }
    default: nil
    }
  }
}

extension ControlPlaneStatus.Queued {
  var id: RowID { uid.map { .pod($0) } ?? .object(.pod, waiting.pod) }
}
