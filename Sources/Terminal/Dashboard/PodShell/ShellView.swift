import Screens
import SessionInterface
import TerminalCore
import Widgets

/// Draws the shell of a pod or a node below the open view.
struct ShellView {
  let context: LayerContext

  /// The rows that it takes from the view. If both don't fit, the one with the focus gets them all.
  func height(of view: Rect, screenHeight: Int) -> Int {
    guard context.status.shell != nil else { return 0 }
    if context.status.shell?.isOnMachine == true, context.modes.shell.isFocused,
      context.status.activity != .drill(.replay)
    {
      if context.status.shell?.place == .workstation { return view.height }
      // A node's tools print far more than a pod's.
      return view.height < 36
        ? view.height : view.height - (context.status.activity.isOnCall ? 10 : view.height / 3)
    }
    let rows = min(screenHeight * 2 / 5, view.height - 7)
    guard rows < 4 else { return rows }
    return context.modes.shell.isFocused || !context.status.isShellOpen ? view.height : 0
  }

  private func label(_ intent: Intent, _ glyphs: Glyphs) -> String {
    context.keys.entries.first { $0.intent == intent }?.keys.first?.label(glyphs) ?? "Click"
  }

  /// The key that leads out of the shell, or into it.
  private func hint(_ glyphs: Glyphs) -> (key: String, effect: String) {
    guard context.status.isShellOpen else {
      return (context.isInShell ? "Enter" : "Esc", " Close")
    }
    guard context.isInShell else { return (label(.podShell, glyphs), " Type here") }
    return (label(.leaveShell, glyphs), " Dashboard")
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    guard let shell = context.status.shell, !rect.isEmpty else { return }
    let (key, effect) = hint(canvas.glyphs)
    let title = TextWidth.truncatedMiddle(
      shell.place.title,
      columns: rect.width - 24,
      ellipsis: canvas.glyphs.ellipsis)
    let inner = PaneFrame(
      title: title, isFocused: context.isInShell,
      subtitle: [canvas.span(key, .hintKey), Span(effect)]
    ).render(into: &canvas.frame.buffer, in: rect, theme: canvas.theme).inset(horizontal: 1)
    let status = shell.ending?.text ?? (shell.isConnecting ? "connecting" : nil)
    let message = status.map { TextWidth.wrapped($0, columns: inner.width) } ?? []
    let (area, below) = inner.cut(bottom: message.count)
    canvas.frame.geometry.shell = area
    for (row, line) in message.enumerated() {
      canvas.line(line, shell.ending?.isFailure == true ? .error : .dim, in: below, row: row)
    }
    let wanted = area.height + context.modes.shell.scroll
    let (rows, cursor) = shell.scrollback.rows(last: wanted, columns: area.width)
    let top = max(rows.count - wanted, 0)
    for (row, line) in rows[top...].prefix(area.height).enumerated() {
      canvas.line(line, in: area, row: row)
    }
    let point = Point(x: area.x + cursor.x, y: area.y + cursor.y - top)
    if context.isInShell, status == nil, area.contains(point) { canvas.frame.cursor = point }
  }
}

extension ShellStatus.Place {
  fileprivate var title: String {
    switch self {
    case .pod(let name, let container): "Shell: \(name) (\(container))"
    case .node(let name): "Node shell: root@\(name)"
    case .workstation: "Workstation"
    }
  }
}
