import Basics
import Inspection
import TerminalCore
import Widgets

/// Draws the grid's headings and cells.
struct GridCells {
  let plan: GridPlan
  /// Whether the stored rows are out of date, or cannot change.
  let dimsStoredRows: Bool

  private var gap: Int { plan.form == .summary ? 0 : GridPlan.gap }

  func renderHeadings(_ canvas: inout Canvas, in rect: Rect, onRule: Bool) {
    var x = rect.x
    func put(_ text: String, _ style: Style) {
      guard !text.isEmpty else { return }
      let margin = onRule ? " " : ""
      canvas.frame.buffer.text(margin + text + margin, x: x - margin.count, y: rect.y, style: style)
    }
    if plan.form == .summary {
      let count = plan.blocks.count + plan.hidden
      return put([counted(count, "workload"), ""].fitting(rect.width), canvas.theme[.text])
    }
    for block in plan.blocks {
      let heading = block.heading.replacing("…", with: canvas.glyphs.ellipsis)
      put(
        padded(canvas.wholeWords(block.width).text(heading), block.width),
        colour(of: block, block.columns.first, canvas).adding(.bold))
      x += block.width + gap
    }
    x += 1 - gap
    if plan.hidden > 0 { put("+\(plan.hidden)", canvas.theme[.dim]) }
  }

  func render(_ loop: Loop, _ canvas: inout Canvas, in rect: Rect) {
    var rest = rect
    for block in plan.blocks {
      let place = rest.cut(left: block.width).left
      rest = rest.cut(left: block.width + gap).rest
      switch plan.form {
      case .bars: renderBar(of: block, loop, &canvas, in: place)
      case .summary:
        let worst = block.columns.max { $0.rank(in: loop) < $1.rank(in: loop) }
        put(worst.map { [sign(of: $0, in: block, loop, canvas)] } ?? [], &canvas, in: place)
      case .packed:
        put(block.columns.map { sign(of: $0, in: block, loop, canvas) }, &canvas, in: place)
      case .spaced: put(spaced(block, loop, canvas), &canvas, in: place)
      }
    }
  }

  /// A Deployment asks for a number, and so its bar has no gaps.
  private func spaced(_ block: GridPlan.Block, _ loop: Loop, _ canvas: borrowing Canvas) -> [Span] {
    block.columns.indices.map { index in
      let own = sign(of: block.columns[index], in: block, loop, canvas)
      let continues = block.columns[index...].prefix(2).count { $0[loop] == .asked } == 2
      return Span(own.text + (continues ? own.text : " "), own.style)
    }
  }

  private func put(_ spans: [Span], _ canvas: inout Canvas, in rect: Rect) {
    canvas.frame.buffer.spans(spans, in: rect)
  }

  private func renderBar(
    of block: GridPlan.Block, _ loop: Loop, _ canvas: inout Canvas, in rect: Rect
  ) {
    guard block.columns.contains(where: { $0[loop] != .blank }) else { return }
    let (bar, figure) = rect.cut(right: String(block.columns.count).count + 1)
    let sorted = block.columns.sorted { $0.rank(in: loop) < $1.rank(in: loop) }
    let filled = sorted.filter { $0[loop] != .blank }
    let length = max(filled.count * bar.width / block.columns.count, 1)
    // The last cell is the worst, however few pods are like it.
    let shown = (1...length).map { filled[max($0 * filled.count / length - 1, 0)] }
    put(shown.map { sign(of: $0, in: block, loop, canvas) }, &canvas, in: bar)
    let count = block.columns.count { $0[loop].isPresent && $0[loop].mark(in: loop) != .keptGoing }
    put([Span(" \(count)", canvas.colour(.text))], &canvas, in: figure)
  }

  private func sign(
    of column: LoopGrid.Column, in block: GridPlan.Block, _ loop: Loop, _ canvas: borrowing Canvas
  ) -> Span {
    guard let mark = column[loop].mark(in: loop) else { return Span(" ") }
    let own: Style =
      switch mark {
      case _ where dimsStoredRows && loop.isStored: canvas.colour(.dim)
      case .ready, .asked: colour(of: block, column, canvas)
      case .starting: canvas.colour(.warn).adding(.bold)
      default: canvas.colour(mark.role)
      }
    return Span(mark.sign(canvas.glyphs), own)
  }

  private func colour(
    of block: GridPlan.Block, _ column: LoopGrid.Column?, _ canvas: borrowing Canvas
  ) -> Style {
    guard let workload = block.workload else { return canvas.colour(.warn) }
    let style = canvas.theme.workload(workload.index, revision: column?.revision ?? 1).text
    return Style(foreground: style.foreground)
  }
}

extension LoopGrid.Cell {
  /// Nil for a blank.
  package func mark(in loop: Loop) -> Mark? {
    switch self {
    case .blank: return nil
    case .asked: return .asked
    case .lacks: return .starting
    case .ended: return .ready
    case .has(let pod):
      let sendsRequests = loop == .endpoints || loop == .proxy
      if sendsRequests, !pod.canAnswer { return .keptDead }
      if pod.stored == .terminating || pod.stored == .absent { return .keptGoing }
      return pod.isUnableToServe ? .keptDead : .ready
    }
  }
}

extension PodFacts {
  /// A pod that has yet to start is not.
  fileprivate var isUnableToServe: Bool {
    guard real != .off else { return true }
    let isWhole = canAnswer && real != .partlyRunning
    return switch stored {
    case .ready, .crashed: !isWhole
    case .notReady: !canAnswer
    case .unscheduled, .starting, .failing, .completed, .terminating, .absent: false
    }
  }
}

extension LoopGrid.Column {
  /// Where several cells share a place, the highest is drawn.
  fileprivate func rank(in loop: Loop) -> Int {
    let order: [Mark?] = [nil, .asked, .ready, .keptGoing, .starting, .keptDead]
    return order.firstIndex(of: self[loop].mark(in: loop)) ?? 0
  }
}
