import Basics
import Dashboard
import Session
import TerminalCore

/// The second screen of a lecture, with what the room must not see.
public struct SpeakersWindow {
  private let theme: Theme

  private static let labelColumns: Int = 9

  public init(themeName: String, themes: [ThemeDefinition], depth: ColorDepth, isAscii: Bool) {
    theme = DashboardLoop.theme(themeName, themes, depth, isAscii)
  }

  /// - Parameter now: in seconds since 1970.
  public func draw(_ cue: SpeakersCue?, now: Double, width: Int, height: Int) -> CellBuffer {
    var buffer = CellBuffer(width: width, height: height, style: theme.base)
    let bounds = buffer.bounds
    guard height > 2, width > Self.labelColumns + 2 else { return buffer }
    buffer.fill(bounds.row(0), theme[.tabActive])
    let title = " " + (cue?.title ?? "The speaker's window").escapingControls
    buffer.line(title, in: bounds.row(0), style: theme[.tabActive])
    let waiting =
      "No lesson is being presented. Run orrery lesson architecture in another terminal."
    let paragraphs = cue.map { Self.paragraphs(of: $0, now: now) } ?? [("", waiting, .dim)]
    let columns = width - Self.labelColumns - 2
    let wrapped = paragraphs.map { TextWidth.wrapped($0.text.escapingControls, columns: columns) }
    let gap = wrapped.joined().count + wrapped.count + 2 <= height ? 1 : 0
    var row = 1 + gap
    for (paragraph, lines) in zip(paragraphs, wrapped) {
      buffer.text(paragraph.label, x: 1, y: row, style: theme[.dim])
      for line in lines where row < height - 1 {
        buffer.text(line, x: Self.labelColumns + 1, y: row, style: theme[paragraph.role])
        row += 1
      }
      row += gap
    }
    buffer.fill(bounds.row(height - 1), theme.base)
    let keys = " q Quit   Press all other keys in the projector's window."
    buffer.line(keys, in: bounds.row(height - 1), style: theme[.dim])
    return buffer
  }

  private static func paragraphs(of cue: SpeakersCue, now: Double)
    -> [(label: String, text: String, role: Role)]
  {
    let day = 86_400.0
    let elapsed = Int(min(max(now - cue.startedAt, 0), day))
    let clock =
      "\(minutes(elapsed)). This scene is planned from \(minutes(cue.plannedSeconds)), "
      + "and the end at \(minutes(cue.wholeSeconds))."
    let fixed: [(String, String, Role)] = [
      ("Clock", clock, .text), ("Next", cue.next, .changed), ("Answer", cue.answer, .ok),
      ("Notes", cue.notes.replacing("\n", with: " "), .text),
    ]
    return (fixed + cue.whatIfs.map { ("What if", $0, .info) }).filter { !$0.1.isEmpty }
  }

  private static func minutes(_ seconds: Int) -> String {
    "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
  }
}
