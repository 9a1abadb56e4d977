import Basics
import Screens
import TerminalCore
import Widgets

/// An overlay that shows a `Sheet`. All of them scroll, search, follow links, copy and close with the same keys.
protocol SheetOverlay: Overlay {
  var sheet: Sheet { get set }
  /// The row that the dashboard's keys act on while it is open.
  var subject: RowID? { get }

  /// They come before the keys that every sheet has.
  func ownKeys(in context: LayerContext) -> [LayerKey<Self>]
}

extension SheetOverlay {
  /// While it is searched, its `n` and `N` come before a lesson's.
  var level: LayerLevel { sheet.search == nil ? .sheet : .dialog }
  var keyContext: KeyMapEntry.Context { .popup }
  var subject: RowID? { nil }
  var narration: [String] { sheet.narration }

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] { [] }

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    let moves = [Intent.Direction.up, .down, .left, .right].map { direction in
      LayerKey<Self>(.intent(.move(direction)), "Move") { overlay, _ in
        overlay.sheet.move(direction, in: context.geometry)
        guard direction == .left || direction == .right else {
          return overlay.remarkIfWhole(in: context)
        }
        return context.geometry.sheetHidden > 0 ? [] : [.say("every line fits this window")]
      }
    }
    return searchKeys(in: context) + ownKeys(in: context) + moves + [
      LayerKey(.intent(.back), "Close") { overlay, _ in overlay.close(in: context) },
      LayerKey(.intent(.open), "Open the selected line") { overlay, _ in
        overlay.sheet.selectedLink?.follow(in: context) ?? [
          .say("there is nothing to open here; Esc closes the window")
        ]
      },
      LayerKey(.intent(.copy), "Copy the text") { overlay, _ in overlay.sheet.copy() },
      LayerKey(.intent(.filter), "Search", .prompt(.search, sheet.search?.text ?? "")),
      LayerKey(
        .intent(.arrange), "", .say("v marks a line of an object's history to compare from")),
    ]
  }

  private func searchKeys(in context: LayerContext) -> [LayerKey<Self>] {
    guard sheet.search != nil else { return [] }
    let steps = [(Key.char("n"), 1, "Next match"), (.char("N"), -1, "Previous match")].map {
      key, step, title in
      LayerKey<Self>(.reserved([key]), title) { overlay, _ in
        overlay.sheet.goToMatch(by: step)
        return []
      }
    }
    let end = LayerKey<Self>(.reserved([.escape]), "End the search") { overlay, _ in
      overlay.sheet.endSearch(in: context.geometry)
      return []
    }
    return steps + [end]
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    if let row = searchKeys(in: context).first(where: { $0.takes(key, in: context) }) {
      return row.perform(&self, key)
    }
    guard let intent = context.keys.intent(key, in: keyContext) else {
      return lookUp(key, in: context)
    }
    guard context.refusal(of: intent) == nil else { return nil }
    return lookUp(key, in: context) ?? handle(intent, in: context)
  }

  mutating func handle(_ intent: Intent, in context: LayerContext) -> [LayerAction]? {
    switch intent {
    case .scroll(let amount):
      sheet.scroll(amount, in: context.geometry)
      return remarkIfWhole(in: context)
    case .click(let point): return click(at: point, in: context)
    default: return lookUp(intent, in: context)
    }
  }

  func close(in context: LayerContext) -> [LayerAction] { [.closeTopOverlay] }

  func render(
    into frame: inout ScreenFrame, in area: Rect, _ context: LayerContext, theme: Theme
  ) {
    let hints = ownKeys(in: context).compactMap { row -> HintLine.Hint? in
      guard row.isOn, let hint = row.hint, let key = row.keys(in: context.keys).first else {
        return nil
      }
      return HintLine.Hint(key.label(theme.glyphs), hint.title, priority: hint.priority)
    }
    SheetView(sheet: sheet, hints: hints).render(into: &frame, in: area, theme: theme)
  }

  /// The answer to a key that has nothing to scroll to, or to select.
  private func remarkIfWhole(in context: LayerContext) -> [LayerAction] {
    let isWhole = context.geometry.sheetLines <= context.geometry.sheetRows
    return isWhole && sheet.lines.count(where: \.isSelectable) < 2
      ? [.say("this window has no more lines")] : []
  }

  /// Selects the clicked line if it has a fault target. A click outside closes the sheet.
  private mutating func click(at point: Point, in context: LayerContext) -> [LayerAction] {
    guard context.geometry.sheet.contains(point) else { return close(in: context) }
    let line = context.geometry.sheetSources[point.y]
    if let line, sheet.lines.indices.contains(line), sheet.lines[line].target != nil {
      sheet.selected = line
    }
    return []
  }
}

extension Sheet {
  fileprivate func copy() -> [LayerAction] {
    let text = lines.map { $0.runs.map(\.text).joined() }.joined(separator: "\n") + "\n"
    return [.effect(.copy(text)), .say("\(counted(lines.count, "line")) copied")]
  }
}

/// A sheet that only has something to read.
struct TextSheet: SheetOverlay {
  var sheet: Sheet

  init(_ title: String, _ lines: [SheetLine]) { sheet = Sheet(title, lines) }
}

/// A warning or error that is too long for the notice line. The next key closes it.
struct MessageSheet: SheetOverlay {
  var sheet: Sheet
  let level: LayerLevel = .message
  private let notice: TextRun

  init(_ text: String, _ role: Role) {
    notice = TextRun(text, role)
    sheet = Sheet("Message", [SheetLine([notice])])
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    guard context.modes.prompt.input == nil else { return nil }
    let keepNotice = LayerAction.say(notice.text, notice.role)
    switch key {
    case .mouse: return [keepNotice]
    case .escape, .enter: return [.closeTopOverlay, keepNotice]
    default: return [.closeTopOverlay, .press(key)]
    }
  }
}
