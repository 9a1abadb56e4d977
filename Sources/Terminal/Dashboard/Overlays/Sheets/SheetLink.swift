import Basics
import Engine
import Explain
import KubeAPI

/// The destination that Enter opens from a line of a sheet.
enum SheetLink: Sendable, Hashable {
  /// The diff between two revisions of an object. Revision 0 means before it was created.
  case diff(ObjectReference, from: Int64, to: Int64)
  case row(RowID)
  /// A step in a chain of causes. `butFor` replays the simulation without that step.
  case step(WhySubject, TraceID)
  case butFor(WhySubject, TraceID)
  /// Lines for the command line.
  case commands([String])

  var title: String { if case .commands = self { "Type the repair" } else { "Open" } }

  func follow(in context: LayerContext) -> [LayerAction] {
    switch self {
    case .diff(let reference, let from, let to):
      [.open(DiffSheet(reference, from: from, to: to, in: context))]
    case .step(let subject, let record): [WhyAnswers(context: context).step(subject, record)]
    case .butFor(let subject, let record):
      [WhyAnswers(context: context).replay(subject, without: record)]
    case .row(let row): [.openDetails(row)]
    case .commands(let lines):
      [.closeOverlays, .ask(lines.map { $0.trimmingPrefix(":") }.joined(separator: "\n"))]
    }
  }
}
