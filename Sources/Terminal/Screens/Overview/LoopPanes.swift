import Basics
import Inspection
import Story
import TerminalCore
import Widgets

/// The overview's band of loops, and what may cover its words for a while: the list of actions, the
/// chart of a fault, a decision, or a command's output.
struct LoopPanes {
  let rows: PictureRows
  let board: LoopBoard
  /// Whether the list, the decision and the chart have places of their own.
  let isBesideOthers: Bool

  /// - Parameter spare: the rows of etcd's pane, which a chart or a long decision takes if it
  ///   needs them.
  /// - Returns: whether it has taken them.
  func render(_ canvas: inout Canvas, in rect: Rect, spare: Rect = .zero) -> Bool {
    let context = canvas.context
    let columns = LoopBand.Columns(width: rect.width).making(roomFor: board)
    let band = LoopBand(board: board, columns: columns)
    let words = rect.cut(left: band.columns.grid).rest
    let room = band.columns.grid - Pane.pods.title.count - 6
    let subtitle = SubjectTitle(sketch: rows.sketch).spans(columns: room, &canvas)
    // The rows tell more about a hold than a chart does.
    let isLoopHeld = board.rows.contains(where: LoopWords(board: board, context: context).isHeld)
    let hasEnded = context.hasEnded && context.pass == nil && !isLoopHeld
    let chart = hasEnded && !isBesideOthers ? context.chart : nil
    let isCovered =
      !isBesideOthers && (chart != nil || canvas.isFocused(.actions) || opensDecision(context))
    let showsChart = chart != nil && !canvas.isFocused(.actions) && rows.openedLoop == nil
    let isMemberDown = context.observation.healthyMembers < context.observation.voters
    let sparesEtcd = showsChart && isMemberDown && !spare.isEmpty
    if let chart, sparesEtcd, words.width < ChartPane.leastWidth {
      // etcd's pane has something to show, so the chart takes the grid's place.
      ChartPane(chart: chart).render(&canvas, in: rect)
      renderCommand(&canvas, in: rect.cut(top: 1).rest)
      return false
    }
    band.render(&canvas, in: rect, hasWords: !isCovered, subtitle: subtitle)
    guard isCovered else {
      if !isBesideOthers { renderCommand(&canvas, in: words.cut(top: 1).rest) }
      return false
    }
    let needsMore = words.width < ChartPane.usualWidth && !sparesEtcd
    let place =
      needsMore
      ? Rect(x: words.x, y: words.y, width: words.width + spare.width, height: words.height) : words
    guard let chart, showsChart else {
      let isAskedFor = canvas.isFocused(.actions) || context.pass != nil || rows.openedLoop != nil
      // Each new pod has a scheduler's choice, which must not hide etcd each time.
      let mayWiden = isAskedFor || !isOrdinaryChoice
      DecisionPane(actions: rows.actions, decision: rows.decision)
        .render(&canvas, in: mayWiden ? place : words)
      return needsMore && mayWiden
    }
    ChartPane(chart: chart).render(&canvas, in: place)
    renderCommand(&canvas, in: place.cut(top: 1).rest)
    return needsMore
  }

  private var isOrdinaryChoice: Bool {
    guard let step = rows.decision?.step else { return false }
    return step.actor == Actor(.scheduler) && !step.isTrouble
  }

  /// A count needs no card, since the grid shows it.
  private func opensDecision(_ context: ScreenContext) -> Bool {
    guard let decision = rows.decision else { return false }
    guard context.pass == nil, rows.openedLoop == nil else { return true }
    guard context.isReadingStep else { return false }
    return switch decision.comparison {
    case .room?, .ranking?, .scaling?: true
    case .labels(let selection)?: selection.matching == 0
    default: decision.step.isTrouble && !decision.step.isElection
    }
  }

  /// It covers the lowest words.
  private func renderCommand(_ canvas: inout Canvas, in rect: Rect) {
    let usualRows = 2
    let lines = canvas.context.commandRows(usualRows, canvas.glyphs).suffix(rect.height)
    let place = rect.cut(bottom: lines.count).bottom
    canvas.frame.buffer.fill(place, canvas.theme.base)
    for (row, run) in lines.enumerated() {
      // The rule sets it apart from the loops' own words.
      canvas.line(String(canvas.glyphs.box.vertical), .dim, in: place, row: row)
      canvas.line(run.text, run.role, in: place.inset(horizontal: 1), row: row)
    }
  }
}
