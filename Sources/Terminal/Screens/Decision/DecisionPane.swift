import Basics
import Story
import TerminalCore
import Widgets

/// The actions pane: the last decision, opened, or else the story's chart. Below it are the user's
/// command and the earlier steps.
struct DecisionPane {
  let actions: [ActionLog.Row]
  let decision: OpenedDecision?

  private static let rowsOfUsualDecision: Int = 4
  /// A list of this many rows has the opened step too, and a blank row or a title above it.
  private static let rowsOfLongList: Int = 3

  /// The list keeps some rows while it has the focus, or while a lesson's text may point at it.
  private func leastListRows(of rows: Int, _ canvas: borrowing Canvas) -> Int {
    let least = 2
    guard !actions.isEmpty else { return 0 }
    if canvas.isFocused(.actions) { return least }
    guard canvas.context.isUnderNarration else { return 0 }
    guard canvas.context.parts.stage != nil else { return 2 * least }
    return rows >= Self.rowsOfUsualDecision + least ? least : 0
  }

  func render(_ canvas: inout Canvas, in rect: Rect, title: String? = nil) {
    let context = canvas.context
    var rest = rect.cut(top: 1).rest
    let listRows = leastListRows(of: rest.height, canvas)
    let fitsChart = rect.width - 2 >= ChartView.leastWidth
    let chart =
      context.pass == nil && !canvas.isFocused(.actions) && fitsChart ? context.chart : nil
    let decisionRows = decision == nil ? 0 : Self.rowsOfUsualDecision
    let besideDecision = rest.height - (chart == nil ? decisionRows : ChartView.leastRows)
    let command = context.commandRows(besideDecision, canvas.glyphs).suffix(
      context.pass == nil ? max(rest.height - listRows, 0) : 0)
    let room = rest.height - listRows - command.count
    let shown = chart.flatMap { room >= ChartView.leastRows ? $0 : nil }
    let keepsDecision = shown == nil || keepsDecision(rows: room, in: rect, canvas)
    var opened = 0
    if keepsDecision { opened = renderDecision(&canvas, in: rect, rows: room, title: title) }
    if let shown {
      let gap = room - opened > ChartView.mostRows + 1 ? 1 : 0
      let place = rect.cut(top: room + 1).top.cut(top: keepsDecision ? opened + 1 + gap : 0).rest
      let rows = render(shown, isAlone: !keepsDecision, &canvas, in: place)
      if rows > 0 { opened = place.y + rows - rect.y - 1 }
    }
    rest = rest.cut(top: opened).rest
    let isLong = rest.height - command.count >= Self.rowsOfLongList
    if opened > 0, isLong {
      // A chart that is alone has taken the pane's title, so the list gets it back.
      rest =
        keepsDecision ? rest.cut(top: 1).rest : canvas.framed(title ?? Pane.actions.title, in: rest)
    }
    for run in command {
      canvas.line(run.text, run.role, in: rest.inset(horizontal: 1))
      rest = rest.cut(top: 1).rest
    }
    guard !context.isPuzzling else {
      return canvas.line(" A hint shows who has decided what.", .dim, in: rest)
    }
    let isNewestOpen =
      keepsDecision && opened > 0 && decision.map { actions.last?.holds($0.step) } == true
    let skipsNewest = isNewestOpen && !isLong && listRows == 0
    ActionRows(rows: actions.dropLast(skipsNewest ? 1 : 0)).render(&canvas, in: rest)
  }

  /// The decision of a step that is being read stays above the chart if both fit. If the story is stuck
  /// at that step, the decision says why, and so stays in any case.
  private func keepsDecision(rows: Int, in rect: Rect, _ canvas: borrowing Canvas) -> Bool {
    guard canvas.context.isReadingStep, let decision else { return false }
    let view = DecisionView(decision: decision, picture: PictureContext(canvas))
    guard let box = view.box(width: rect.width - 2, height: rows) else { return false }
    let isStuck = decision.step.isTrouble && canvas.context.chart?.hasFault == false
    return box.neededHeight + 1 + ChartView.mostRows <= rows || isStuck
  }

  /// Returns the rows that it takes with its title.
  private func render(_ chart: Chart, isAlone: Bool, _ canvas: inout Canvas, in rect: Rect) -> Int {
    guard rect.height > ChartView.leastRows else { return 0 }
    let title = canvas.context.hasEnded ? "What it cost" : "What it costs so far"
    let since = [canvas.span("since " + ActionRows.time(chart.start))]
    let inner =
      isAlone
      ? canvas.framed(.actions, in: rect, title: title, subtitle: since)
      : canvas.framed(title, in: rect, subtitle: since)
    return 1 + canvas.draw(chart, in: inner.inset(horizontal: 1))
  }

  /// Returns the rows below it.
  @discardableResult
  private func renderTitle(
    _ title: String?, headings: [String], _ canvas: inout Canvas, in rect: Rect
  ) -> Rect {
    let columns = rect.width - TextWidth.of(title ?? Pane.actions.title) - 5
    let heading = headings.first { TextWidth.of($0) <= columns }
    let subtitle = heading.map { [Span($0, canvas.colour(.title).adding(.bold))] } ?? []
    return canvas.framed(.actions, in: rect, title: title, subtitle: subtitle)
  }

  /// Draws the pane's title and the decision, and returns the rows that the decision takes.
  private func renderDecision(_ canvas: inout Canvas, in rect: Rect, rows: Int, title: String?)
    -> Int
  {
    let picture = PictureContext(canvas)
    guard let decision, !canvas.context.isPuzzling,
      case let view = DecisionView(decision: decision, picture: picture),
      let box = view.box(width: rect.width - 2, height: rows)
    else {
      _ = canvas.framed(.actions, in: rect, title: title)
      return 0
    }
    let place = renderTitle(title, headings: view.headings, &canvas, in: rect).cut(
      top: box.neededHeight
    ).top
    canvas.draw(box, picture, in: place.inset(horizontal: 1))
    canvas.frame.decision = (decision, place)
    return place.height
  }
}

extension OpenedDecision {
  /// That of the selected action, or else of the step that LAST tells.
  static func shown(among actions: [ActionLog.Row], _ context: ScreenContext, after last: Self?)
    -> Self?
  {
    guard context.next != nil, context.hop == nil, context.parts.has(.decision) else { return nil }
    let cursor = context.cursor(.actions).index
    let selected =
      context.focus == .actions && actions.indices.contains(cursor) ? actions[cursor] : nil
    if context.cursor(.actions).id == nil || selected == nil, let pass = context.pass {
      return pass.decision
    }
    let lit = context.step.flatMap { context.tells($0) ? $0 : nil }
    // Of several attempts that fail alike, the newest has seen the cluster as it is.
    guard let step = (selected?.latest ?? lit) ?? actions.last?.latest else { return nil }
    if let last, last.queued == nil, step.parts.contains(last.step) { return last }
    return context.cluster.decision(of: step).flatMap { $0.isEmpty ? nil : $0 }
  }
}
