import Lessons
import Screens
import SessionInterface
import TerminalCore

/// Replaces every view while a lesson hides its fault. It shows only the learner's commands.
struct BlindScreen {
  static let refusal: String = "Hidden until the scene has run. Investigate with : and kubectl"

  private static let tips: [String] = [
    "The views are hidden. Type : and a command; Space lets time pass.",
    "  get nodes        get pods -A -o wide      get events",
    "  describe pod X   logs X                   etcdctl endpoint status",
  ]

  static func render(_ context: LayerContext, _ canvas: inout Canvas, in rect: Rect) {
    let frame: PaneFrame = PaneFrame(title: "On call", isFocused: true)
    let theme: Theme = canvas.theme
    let inner: Rect = frame.render(into: &canvas.frame.buffer, in: rect, theme: theme).inset(
      horizontal: 1)
    let log: [SheetLine] = context.commandLog.entries.suffix(20).flatMap(\.linesAboveStatus)
    let lines: [SheetLine] = tips.map { SheetLine($0, .dim) } + log
    let view = CommandLogView(context: context)
    let rows: [TextRun] = view.wrapped(lines.suffix(max(0, inner.height))) + view.statusRows
    for (row, runs) in rows.suffix(max(0, inner.height)).enumerated() {
      canvas.frame.buffer.line(runs.text, in: inner, row: row, style: theme[runs.role])
    }
  }

  /// Whether the intent would show what a blind scene hides.
  static func hides(_ intent: Intent, in context: LayerContext) -> Bool {
    switch intent {
    case .toggleRun, .tick, .faster, .slower, .rewind, .forward, .back, .lesson, .themes,
      .nextTheme,
      .big, .help, .words, .prompt, .commandLog, .confirm, .suspend, .shell, .quit, .click, .typed,
      .submit:
      return false
    case .podShell, .leaveShell: return !context.showsTerminal
    case .move, .scroll, .filter, .copy: return context.overlays.isEmpty
    default: return true
    }
  }
}
