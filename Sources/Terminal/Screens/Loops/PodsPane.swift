import Basics
import Inspection
import TerminalCore

/// The pane Pods: a column for each pod, and a row for each stage that a pod reaches.
struct PodsPane {
  let board: LoopBoard

  static let labelWidth: Int = 11

  /// - Parameter body: the rows of the stages. What is above them has the title and the headings.
  func render(_ canvas: inout Canvas, in rect: Rect, body: Rect, subtitle: [Span]) {
    let hasHeadingRow = body.y > rect.y + 1
    _ = canvas.framed(
      .loops, in: rect, title: Pane.pods.title, subtitle: hasHeadingRow ? subtitle : [])

    func cellsOf(_ row: Rect) -> Rect { row.cut(left: Self.labelWidth).rest.cut(right: 1).rest }
    let health = canvas.context.snapshot.health
    let cells = GridCells(
      plan: GridPlan(board, width: cellsOf(rect).width),
      dimsStoredRows: health.frozenBy != nil || !health.staleCaches.isEmpty)
    cells.renderHeadings(
      &canvas, in: cellsOf(rect.row(hasHeadingRow ? 1 : 0)), onRule: !hasHeadingRow)
    for loop in Loop.allCases.prefix(body.height) {
      let row = body.row(loop.rawValue)
      canvas.line(" " + loop.stage, .text, in: row)
      cells.render(loop, &canvas, in: cellsOf(row))
    }

    let last = body.cut(top: Loop.allCases.count).rest.inset(horizontal: 1)
    guard !last.isEmpty, !canvas.context.rules.isPuzzling else { return }
    let counts = unreadyCounts.filter(canvas.context.isUnderstood)
    let forms = counts.indices.reversed().map { counts[...$0].joined(separator: ", ") }
    canvas.line((forms + [""]).fitting(last.width), .warn, in: last)
  }

  /// `2 Pending`, for the pods that are not Running and ready.
  private var unreadyCounts: [String] {
    let pods = board.grid.cells(in: .replicas).compactMap(\.facts).filter { $0.stored != .ready }
    return pods.grouped { $0.status == .running ? "not ready" : $0.status.text }
      .map { word, alike in "\(alike.count) \(word.escapingControls)" }
  }
}

extension Loop {
  /// What a pod has reached once this loop has done its part.
  package var stage: String {
    switch self {
    case .deployment: "wanted"
    case .replicas: "created"
    case .scheduler: "scheduled"
    case .kubelets: "ready"
    case .endpoints: "endpoint"
    case .proxy: "routed"
    }
  }
}
