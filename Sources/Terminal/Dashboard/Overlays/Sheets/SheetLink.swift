import Basics
import Engine
import KubeAPI
import Screens

extension SheetLink {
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
