import Basics
import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// A drill's complaint and check, or its debrief, above the dashboard, and its keys in the bottom row.
struct DrillBanner {
  private let context: LayerContext
  private let player: DrillPlayer
  private let lines: [[TextRun]]
  let isTall: Bool
  var rows: Int { lines.count + (isTall ? 2 : 1) }

  /// Nil without a drill, and for the dashboard below the banner.
  init?(_ context: LayerContext, width: Int, height: Int) {
    guard !context.isUnderBanner, let player: DrillPlayer = context.sessionView.drill,
      width >= ScreenLayout.minimum.width, height >= ScreenLayout.minimum.height
    else { return nil }
    self.context = context
    self.player = player
    isTall = height >= 36
    let columns: Int = min(width - 2, 118)
    func wrap(_ line: SheetLine) -> [[TextRun]] {
      line.escaped.runs.flatMap { run in
        TextWidth.wrapped(run.text, columns: columns).map { [TextRun($0, run.role)] }
      }
    }
    var most: Int = max(min(height - 20, 14), 6)
    var text: [[TextRun]]
    if context.status.activity == .drill(.replay) {
      // A fixed height keeps the view still.
      lines = Array((wrap(player.chapter(at: context.timeline.now)) + [[]]).prefix(2))
      return
    } else if let verdict: SheetLine = player.verdict {
      let review = SheetLine("The report has each question's marks, checks and solution.", .dim)
      let score = player.scoreLines + [player.isMock ? review : verdict]
      text = (player.showsScore ? score : [verdict] + player.causeLines).flatMap(wrap)
      if player.showsScore { most = max(most, height - 14) }
    } else if !isTall, context.isInTerminal, case .node? = context.status.shell?.place {
      // The shell needs the rows.
      let marks: [TextRun] = player.checkRuns
      let held: Int = marks.count { $0.role == .ok }
      text = (player.hintLines.last.map { [$0] } ?? player.statementLines).flatMap(wrap)
      let tally = TextRun("\(held) of \(marks.count) checks hold", held < marks.count ? .warn : .ok)
      if !player.isSealed { text.append([tally]) }
      if player.incident.drill.source.hasSteps { most = max(most, height - 14) }
    } else {
      let check: [[TextRun]] = Self.flow(player.checkRuns, columns: columns)
      var hints: [[[TextRun]]] = player.hintLines.map(wrap)
      text = player.statementLines.flatMap(wrap)
      while hints.count > 1, text.count + hints.joined().count + check.count > most {
        hints.removeFirst()
      }
      text += hints.joined() + check
      most = max(most, height - 14)
    }
    let more: [TextRun] = [TextRun("Type :drill to read the rest.", .dim)]
    lines = text.count > most ? text.prefix(most - 1) + [more] : text
  }

  /// Puts runs side by side for as long as they fit.
  private static func flow(_ runs: [TextRun], columns: Int) -> [[TextRun]] {
    var lines: [[TextRun]] = []
    var used: Int = columns
    for run in SheetLine(runs).escaped.runs {
      let width: Int = TextWidth.of(run.text)
      if used + width > columns { (lines, used) = (lines + [[]], 0) }
      lines[lines.count - 1].append(TextRun(run.text + "   ", run.role))
      used += width + 3
    }
    return lines
  }

  func render(into frame: inout ScreenFrame, theme: Theme) {
    let bar: Rect = frame.buffer.bounds.row(0)
    frame.buffer.fill(bar, theme[.tabActive])
    let (right, left) = (status, bar.inset(horizontal: 1))
    frame.buffer.line(
      player.heading.escapingControls, in: left.cut(left: left.width - right.count - 2).left,
      style: theme[.tabActive], ellipsis: theme.glyphs.ellipsis)
    frame.buffer.line(right, in: left, style: theme[.tabActive], align: .right)
    for (row, line) in lines.enumerated() {
      frame.buffer.spans(
        line.map { Span($0.text, theme[$0.role]) },
        in: frame.buffer.bounds.row(row + 1).inset(horizontal: 1), base: theme.base)
    }
    if isTall {
      let rule: String = String(repeating: String(theme.glyphs.box.horizontal), count: bar.width)
      frame.buffer.text(rule, x: 0, y: rows - 1, style: theme[.border])
    }

  }

  private var status: String {
    if context.status.activity == .drill(.replay) { return "Replay; \"you\" is any kubectl user" }
    let time: String =
      player.secondsLeft.map { DrillResult.clock($0) + " left" }
      ?? DrillResult.clock(player.seconds)
    guard context.status.activity.isOnCall else {
      return player.isExam && player.hasNext ? time : "seed \(player.incident.drill.seed)"
    }
    guard !player.isSealed, let since = player.judge.holdsSince else { return time }
    let steady: Int = player.incident.drill.steady.wholeSeconds
    let held: Int = min((context.timeline.now - since).wholeSeconds, steady)
    return
      "holding \(held) of \(steady) s\(context.status.clock.isRunning ? "" : ", paused")   \(time)"
  }
}
