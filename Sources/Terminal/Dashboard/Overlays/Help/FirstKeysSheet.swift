import Screens
import TerminalCore

/// The first page of the help: the keys that work here. It fits a screen of 80 by 24.
struct FirstKeysSheet: SheetOverlay {
  var sheet: Sheet

  private static let keyWidth: Int = 7
  private static let columnWidth: Int = 38

  init(_ keys: KeysHere, in context: LayerContext) {
    let hasTwoColumns = context.screenSize.width >= 2 * Self.columnWidth + 4
    func beside(_ left: [[TextRun]], _ right: [[TextRun]]) -> [SheetLine] {
      guard hasTwoColumns else { return (left + right).map { SheetLine($0) } }
      return (0..<max(left.count, right.count)).map { row in
        let first = left.dropFirst(row).first ?? []
        let used = first.reduce(0) { $0 + TextWidth.of($1.text) }
        let gap = TextRun(String(repeating: " ", count: max(Self.columnWidth - used, 1)))
        return SheetLine(first + [gap] + (right.dropFirst(row).first ?? []))
      }
    }
    let general = Self.rows(of: keys.everywhere)
    let half = (general.count - 1).quotientAndRemainder(dividingBy: 2)
    let firstHalf = 1 + half.quotient + half.remainder
    let observation = context.observation
    let turns =
      context.timeline.world.spec.takesTurns
      ? "Its components take turns. In a real cluster, they act at once."
      : "Its components act at once, as in a real cluster."
    let helpKey = context.keys.keys(for: .help).first?.label(.ascii) ?? "?"
    let mostRowsAboveGap = 8
    let isTall = max(keys.view.rows.count, keys.selection.rows.count) > mostRowsAboveGap
    let gap = isTall && context.screenSize.height <= 24 ? [] : [SheetLine("")]
    sheet = Sheet(
      "Help: the keys that work here",
      beside(Self.rows(of: keys.view), Self.rows(of: keys.selection)) + gap
        + beside(Array(general[..<firstHalf]), (hasTwoColumns ? [[]] : []) + general[firstHalf...])
        + [
          SheetLine(""),
          SheetLine("This is a simulated Kubernetes cluster. You cannot break anything real."),
          SheetLine(
            "Its seed is \(observation.seed), and etcd is at revision \(observation.revision).",
            .dim),
          SheetLine(turns, .dim),
          SheetLine("Press \(helpKey) again for all keys and the legend.", .info),
        ])
  }

  private static func rows(of section: KeysHere.Section) -> [[TextRun]] {
    let title = TextWidth.truncated(section.title, columns: columnWidth - 1, ellipsis: "...")
    return [[TextRun(title, .title)]]
      + section.rows.map { [TextRun(padded($0.key + " ", keyWidth), .hintKey), TextRun($0.text)] }
  }

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] {
    let allKeys = HelpSheet.open(in: context)
    return [
      LayerKey(.intent(.help), "All keys") { _, _ in allKeys },
      LayerKey(.intent(.filter), "Search the keys") { _, _ in allKeys + [.prompt(.search, "")]
      },
    ]
  }
}
