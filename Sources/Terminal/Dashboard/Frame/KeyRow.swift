import Screens
import SessionInterface
import TerminalCore
import Widgets

/// The bottom row: the keys of the active modes, followed by as many of the dashboard's as fit.
struct KeyRow {
  let state: AppState
  let context: LayerContext

  /// - Parameter view: what the open view was drawn with; nil below a banner.
  func render(
    into frame: inout ScreenFrame, in row: Rect, theme: Theme, view: ScreenContext? = nil
  ) {
    let stack = state.modes.stack(in: context).filter { !($0 is TypingGuard) }
    // The terminal takes every key, and a popup has keys of its own.
    var hinting = state.context == .main ? stack : []
    if state.isInTerminal {
      let isPaging = state.modes.terminal.session.pager != nil
      let activities = stack.filter { $0 is LessonMode && state.hasTerminal || $0 is DrillMode }
      hinting = (isPaging ? [] : activities) + [state.modes.terminal]
    }
    let own = hinting.flatMap { $0.hints(in: context, theme.glyphs) }
    let taken = hinting.flatMap { $0.takenKeys(in: context) }
    let hasBanner = state.lesson != nil || state.status.activity.isDrill
    var items = own
    let usual =
      hasBanner
      ? state.hints(theme.glyphs)
      : state.footerHints(theme.glyphs, view: view ?? ScreenContext(state), layers: context)
    for hint in usual {
      let entry = state.keys.entries[hint.number]
      guard let key = entry.keys.first, !taken.contains(key),
        let changed = change(hint, of: entry.intent, by: hinting, in: context)
      else { continue }
      items.append((changed, key))
    }
    let hints = items.enumerated().map { number, item in
      HintLine.Hint(item.hint.key, item.hint.title, priority: item.hint.priority, number: number)
    }
    frame.buffer.fill(row, theme.base)
    frame.geometry.hints = [:]
    for (hint, area) in HintLine(hints).render(into: &frame.buffer, in: row, theme: theme) {
      frame.geometry.hints[area.x..<area.right] = items[hint.number].key
    }
  }

  private func change(
    _ usual: HintLine.Hint, of intent: Intent, by modes: [any Mode], in context: LayerContext
  ) -> HintLine.Hint? {
    var hint = usual
    for mode in modes.reversed() {
      switch mode.hint(for: intent, in: context) {
      case .keep: break
      case .drop: return nil
      case .raise(let priority): hint.priority = priority
      case .show(let title, let priority):
        hint.title = title
        hint.priority = priority
      }
    }
    return hint
  }
}
