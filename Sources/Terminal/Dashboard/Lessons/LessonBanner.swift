import Basics
import Lessons
import TerminalCore

/// The lesson's title, narration and keys, above the dashboard. Its height depends only on the
/// terminal's, so the view below does not jump from scene to scene.
struct LessonBanner {
  let rows: Int
  /// Never empty.
  let pages: [[Narration.Line]]
  private let state: AppState
  private let player: LessonPlayer
  private var page: Int { min(state.narration.page, pages.count - 1) }

  /// Nil without a lesson, or while its narration is hidden.
  init?(_ state: AppState, width: Int, height: Int) {
    let spare: Int = height - ScreenLayout.minimum.height
    guard !state.narration.isHidden, let player: LessonPlayer = state.lesson,
      width >= ScreenLayout.minimum.width, spare >= 0
    else { return nil }
    self.state = state
    self.player = player
    // If there is no space for both, the narration fills the screen until the user hides it.
    rows = spare < 5 ? height : min(spare, height >= 36 ? 10 : 8)
    let narration: Narration = Narration(player, columns: min(width - 2, 118), rows: rows - 2)
    pages = Self.paginate(narration.blocks, rows: rows - 2)
  }

  private static func paginate(_ blocks: [[Narration.Line]], rows: Int) -> [[Narration.Line]] {
    let blank: Narration.Line = []
    let spaced: [Narration.Line] = Array(blocks.joined(separator: [blank]))
    if spaced.count <= rows { return [spaced] }
    var pages: [[Narration.Line]] = []
    for block in blocks {
      if let last: [Narration.Line] = pages.last, last.count + block.count <= rows {
        pages[pages.count - 1] += block
      } else {
        pages += stride(from: 0, to: block.count, by: rows).map { Array(block[$0...].prefix(rows)) }
      }
    }
    return pages
  }

  /// The whole screen: the banner, and the dashboard in the rows below it.
  func render(width: Int, height: Int, theme: Theme) -> MainScreen.Frame {
    var frame: MainScreen.Frame = MainScreen.Frame(
      buffer: CellBuffer(width: width, height: height, style: theme.base))
    var below: AppState = state
    below.narration.isHidden = true
    if rows < height {
      let body: MainScreen.Frame = MainScreen.render(
        below, width: width, height: height - rows, theme: theme)
      frame.buffer.copy(rows: 0..<height - rows, of: body.buffer, x: 0, y: rows)
      frame.geometry = body.geometry
      frame.cursor = body.cursor.map { Point(x: $0.x, y: $0.y + rows) }
    } else if state.prompt != nil || !state.overlays.isEmpty {
      return MainScreen.render(below, width: width, height: height, theme: theme)
    }
    let area: Rect = Rect(x: 1, y: 0, width: width - 2, height: rows)
    frame.buffer.fill(Rect(x: 0, y: 0, width: width, height: 1), theme[.tabActive])
    frame.buffer.line(title, in: area, style: theme[.tabActive], ellipsis: theme.glyphs.ellipsis)
    for (row, line) in pages[page].enumerated() {
      let spans: [TerminalCore.Span] = line.map {
        TerminalCore.Span($0.text, state.isBig ? theme[$0.role].adding(.bold) : theme[$0.role])
      }
      frame.buffer.spans(spans, in: area, row: row + 1, base: theme.base)
    }
    renderKeys(into: &frame.buffer, theme: theme)
    return frame
  }

  private var title: String {
    let lesson: Lesson = player.lesson
    let place: String = "\(player.index + 1)/\(lesson.scenes.count)  \(player.scene.title)"
    return "\(lesson.id) \(player.phase == .summary ? lesson.title : place)".escapingControls
  }

  /// Draws the banner's bottom border with as many key hints as fit.
  private func renderKeys(into buffer: inout CellBuffer, theme: Theme) {
    let rule: String = String(theme.glyphs.box.horizontal)
    var spans: [TerminalCore.Span] = [TerminalCore.Span(rule, theme[.border])]
    for (key, title) in keys + [("^T", "Hide"), ("P", "Lessons")] {
      let hint: [TerminalCore.Span] = [
        TerminalCore.Span(" \(key)", theme[.hintKey]),
        TerminalCore.Span(" \(title) ", theme[.text]),
      ]
      if (spans + hint).width < buffer.width { spans += hint }
    }
    spans.append(
      TerminalCore.Span(String(repeating: rule, count: buffer.width - spans.width), theme[.border]))
    let bounds: Rect = buffer.bounds
    buffer.spans(spans, in: bounds, row: rows - 1, base: theme.base)
  }

  private var keys: [(String, String)] {
    let back: [(String, String)] = [("PgUp", "Back"), ("^R", "Reset")]
    if page + 1 < pages.count { return [("PgDn", "More")] + back }
    switch player.phase {
    case .summary: return [("PgUp", "Back"), ("q", "Quit")]
    case .running: return [("PgDn", "Skip ahead"), ("Space", state.isRunning ? "Pause" : "Resume")]
    case .result where player.canRetry:
      return [("PgUp", "Keep trying"), ("PgDn", "Show solution"), ("^R", "Reset")]
    case .result: return [("PgDn", "Next")] + back
    case .intro:
      var forward: String = player.scene.steps.isEmpty ? "Next" : "Run"
      if player.scene.task != nil {
        forward = player.hasActed(on: state.timeline) ? "Check my work" : "Show solution"
      }
      guard let count: Int = player.scene.prediction?.options.count else {
        return [("PgDn", forward)] + back
      }
      let chosen: String = player.choice.map { "Predicted: \(Prediction.letters[$0])" } ?? "Predict"
      return [("a-\(Prediction.letters[count - 1])", chosen), ("PgDn", forward)] + back
    }
  }
}
