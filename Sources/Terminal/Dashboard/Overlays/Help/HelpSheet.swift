import Screens
import TerminalCore
import Widgets

/// All keys, and the legend.
struct HelpSheet: SheetOverlay {
  var sheet: Sheet = Sheet("Help: keys", [])
  var filter: String = ""
  /// The keys that were in force when it opened.
  let covered: KeyMapEntry.Context
  let narration: [String] = ["Plain mode has no keys. Type help to list the commands."]

  /// It takes the place of the first keys, if those are open.
  static func open(in context: LayerContext) -> [LayerAction] {
    context.overlays.last is FirstKeysSheet
      ? [.closeTopOverlay, .open(HelpSheet(covered: .main))]
      : [.open(HelpSheet(covered: context.keyContext))]
  }

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] {
    [
      LayerKey(.intent(.help), "Close", .closeTopOverlay),
      LayerKey(.intent(.filter), "Search the keys", .prompt(.helpFilter, filter)),
      LayerKey(.intent(.copy), "", .say("nothing to copy here")),
    ]
  }

  func render(
    into frame: inout ScreenFrame, in area: Rect, _ context: LayerContext, theme: Theme
  ) {
    let inner = SheetView(sheet: sheet).renderFrame(
      rows: area.height, into: &frame, in: area, theme: theme)
    frame.geometry.sheetLines = renderHelp(into: &frame, in: inner, context, theme)
  }

  /// Draws the introduction and the key bindings. The introduction is hidden while a filter is set.
  ///
  /// - Returns: the total number of lines.
  private func renderHelp(
    into frame: inout ScreenFrame, in rect: Rect, _ context: LayerContext, _ theme: Theme
  ) -> Int {
    let hasStrip = !frame.geometry.timeline.isEmpty
    let texts = filter.isEmpty ? Self.about + (hasStrip ? [Self.strip] : []) + [""] : []
    let lines = texts.flatMap { TextWidth.wrapped($0, columns: max(rect.width, 1)) }
    let hidden = min(max(sheet.offset, 0), lines.count)
    for (row, line) in lines[hidden...].enumerated() where row < rect.height {
      frame.buffer.line(line, in: rect, row: row, style: theme[.text])
    }
    let keys = HelpScreen(
      context.modes.stack(in: context).flatMap { $0.bindings(in: context) }
        + context.keys.bindings(theme.glyphs, context: covered), filter: filter,
      offset: sheet.offset - hidden)
    let below = rect.cut(top: lines.count - hidden).rest
    return lines.count + keys.render(into: &frame.buffer, in: below, theme: theme)
  }

  private static let about = [
    "A simulated Kubernetes cluster in virtual time. Type :help for commands.",
    "You can pause, skip and rewind time. A change in the past starts a branch.",
    "Click to select, again to open. f fails or heals; right-click for more.",
    "Type /legend here to see what the marks and colours of the overview mean.",
  ]

  private static let strip =
    "The timeline at the bottom shows writes over time. Click it to jump there."
}
