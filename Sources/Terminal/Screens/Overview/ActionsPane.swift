import Inspection
import KubeAPI
import Story
import TerminalCore
import Widgets

/// The steps as a table, newest last: the actor, the desired and current state, and the action.
struct ActionsPane {
  let rows: [ActionLog.Row]
  let width: Int
  /// DESIRED and CURRENT; empty if no visible row has either.
  private let comparisonColumns: [Column]

  init(rows: [ActionLog.Row], width: Int, visible: Range<Int>) {
    self.rows = rows
    self.width = width
    let cells = rows[visible.clamped(to: rows.indices)].map(\.step.cells).filter { !$0.isEmpty }
    func column(_ title: String, at index: Int, most: Int) -> Column {
      let widest = cells.reduce(title.count) { max($0, $1[index].count) }
      return Column(title, width: min(widest, most))
    }
    comparisonColumns =
      cells.isEmpty ? [] : [column("DESIRED", at: 0, most: 20), column("CURRENT", at: 1, most: 13)]
  }

  /// Below this width, a decision is one sentence instead of four columns.
  var hasColumns: Bool { width >= 116 }
  private var hasDetail: Bool { width >= 160 }

  private var leadingColumns: [Column] {
    let clock: Int = rows.last.map { self.time($0).count } ?? 7
    let time: Column = Column("TIME", width: clock, alignment: .right)
    guard hasColumns else { return [time] }
    let actor: Column = Column("CONTROLLER", width: hasDetail ? 28 : 17)
    return [time, actor] + comparisonColumns
  }

  var columns: [Column] { leadingColumns + [Column("ACTION", width: 20, weight: 1)] }

  func cell(_ index: Int, _ column: Int, _ theme: Theme) -> TableCell {
    let row = rows[index]
    let step = row.step
    if column == 0 { return .text(time(row), theme[.dim]) }
    if hasColumns, column < 2 + comparisonColumns.count {
      if column == 1 { return .text(step.actor.name, theme[.accent2]) }
      return .text(step.cells.dropFirst(column - 2).first ?? "")
    }
    let actor = hasColumns ? "" : step.actor.name + ": "
    // The cursor and the scroll bar take a column each.
    let space = leadingColumns.reduce(width - 2) { $0 - $1.width - 1 } - actor.count
    let action = TextWidth.truncated(
      row.action.text.escapingControls, columns: space, ellipsis: theme.glyphs.ellipsis)
    let reasons = row.reason.isEmpty ? [] : [row.reason] + step.comparison
    let reason = reasons.map { ": " + $0.escapingControls }.first {
      TextWidth.of(action + $0) <= space
    }
    return .spans([
      Span(actor, theme[.accent2]), Span(action, theme[step.isTrouble ? .warn : .text]),
      Span(reason ?? "", theme[.dim]),
    ])
  }

  private func time(_ row: ActionLog.Row) -> String {
    hasDetail ? preciseClockText(row.step.at) : clockText(row.step.at)
  }

  /// Removes the default namespace and the prefix of built-in taints.
  static func shortened(_ text: String) -> String {
    text.replacing(" default/", with: " ").replacing(" node.kubernetes.io/", with: " ")
  }
}

extension Step {
  /// Its comparison under DESIRED and CURRENT; empty unless that has just two sides.
  fileprivate var cells: [String] {
    guard workloads.count <= 1 else { return [] }
    return switch (grounds?.comparison, kind) {
    case (.count(let count)?, _) where count.unit != .failures:
      [count.bound.sign + String(count.wanted), String(count.counted)]
    case (.scaling(let scaling)?, _):
      scaling.reading.map { [String($0.neededPods), String(scaling.current)] } ?? []
    case (.time(let wait)?, .marksNotReady):
      ["heartbeat within \(wait.limit.brief)", "none for \(wait.elapsed.wholeSeconds)s"]
    case (.template?, _): ["1 replica set", "0"]
    case (_, .picksNode), (_, .findsNoNode), (_, .preempts): ["scheduled", "no node"]
    default: []
    }
  }
}

extension Basis.Count.Bound {
  fileprivate var sign: String {
    switch self {
    case .exactly: ""
    case .atLeast: "at least "
    case .atMost: "at most "
    }
  }
}
