import Basics
import Engine
import Inspection
import KubeAPI
import Screens

/// Formats the chain of trace records that caused a record.
extension WhyAnswers {
  /// The full "why" answer for a trace record.
  func whyAnswer(from id: TraceID) -> WhyAnswer {
    var answer = answer([.why(.record(id))])
    answer.body = [SheetLine("Each line caused the one below it.", .dim)] + causeLines(from: id)
    return answer
  }

  /// The chain of causes that ends in a record, first cause first.
  func causeLines(from id: TraceID) -> [SheetLine] {
    let world = timeline.world
    let chain = world.trace.chain(from: id).reversed().map { world.action($0) }
    guard !chain.isEmpty else {
      return [SheetLine("The trace no longer holds this record.", .dim)]
    }
    var lines: [SheetLine] = []
    var last: Tick?
    for (depth, action) in chain.enumerated() {
      let text = ActionText(action)
      let since = last.map { Self.pause(action.at - $0) } ?? ""
      last = action.at
      lines.append(
        SheetLine([
          TextRun(preciseClockText(action.at), .dim),
          TextRun("  " + since + String(repeating: " ", count: max(9 - since.count, 0)), .accent3),
          TextRun(text.text, depth == chain.count - 1 ? .title : action.note.role),
        ]))
      lines.append(
        SheetLine(
          "                       \(text.who)\(text.tail.isEmpty ? "" : ", \(text.tail)")", .dim))
    }
    return lines
  }

  private static func pause(_ span: TimeSpan) -> String {
    let milliseconds = span.microseconds / 1000
    if milliseconds < 1 { return "+<1 ms" }
    return milliseconds < 10_000 ? "+\(milliseconds) ms" : "+\(milliseconds / 1000) s"
  }
}
