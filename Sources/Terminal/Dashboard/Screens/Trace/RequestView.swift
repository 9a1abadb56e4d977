import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// One request: the stages it passed, its steps in order, and the selected step in full.
struct RequestView {
  let model: RequestModel

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let index: Int = min(canvas.context.cursor(.trace).index, model.steps.count - 1)
    let step: RequestSteps.Step = model.steps[index]
    let request: APIRequest = model.followed.request
    let soFar: String = canvas.context.cluster.now < model.followed.deadline ? " so far" : ""
    let inner: Rect = canvas.framed(
      .trace, in: rect, title: "Request: \(request.verb.rawValue) \(request.kind.singular)",
      subtitle: [
        canvas.span("step \(index + 1) of \(model.steps.count)\(soFar)  j/k step  Esc back", .dim)
      ])
    let (top, rest): (Rect, Rect) = inner.cut(top: inner.height > 20 ? 3 : 1)
    canvas.line(stages(through: index, columns: top.width, canvas), in: top, row: top.height / 2)
    let detailRows: Int = max(TextWidth.wrapped(step.detail, columns: rest.width - 3).count, 2) + 1
    let (list, detail): (Rect, Rect) = rest.cut(
      top: min(model.steps.count + 1, max(rest.height - detailRows, 4)))
    renderSteps(&canvas, in: list, through: index)
    canvas.frame.buffer.rule(
      detail.row(0), canvas.glyphs.box.horizontal, style: canvas.theme[.border])
    canvas.lines(
      [SheetLine(step.detail, step.isFailure ? .error : .text)],
      in: detail.cut(top: 1).rest.inset(horizontal: 1))
  }

  /// The stages in a row. Those reached so far are coloured, and the current one is highlighted.
  private func stages(through index: Int, columns: Int, _ canvas: borrowing Canvas) -> [Span] {
    let current: RequestSteps.Stage = model.steps[index].stage
    let short: [RequestSteps.Stage: String] =
      columns < 112 ? [.authentication: "authn", .authorization: "authz", .leader: "leader"] : [:]
    let arrow: String = columns < 90 ? "\(canvas.glyphs.arrow)" : " \(canvas.glyphs.arrow) "
    var spans: [Span] = []
    for stage in RequestSteps.Stage.allCases where stage != .response {
      let reached: RequestSteps.Step? = model.steps[...index].last { $0.stage == stage }
      let style: Style = canvas.theme[reached.map { $0.isFailure ? .error : .ok } ?? .dim]
      let isCurrent: Bool = stage == (current == .response ? .kubectl : current)
      spans.append(canvas.span(spans.isEmpty ? " " : arrow, .dim))
      spans.append(
        Span(short[stage] ?? stage.rawValue, isCurrent ? style.adding([.bold, .reverse]) : style))
    }
    return spans
  }

  private func renderSteps(_ canvas: inout Canvas, in rect: Rect, through index: Int) {
    let theme: Theme = canvas.theme
    let columns: [Column] = [
      Column("TIME", width: 7, alignment: .right, priority: 5),
      Column("STAGE", width: 14, priority: 8),
      Column("HOST", width: model.steps.map(\.host.count).max() ?? 4, priority: 6),
      Column("WHAT HAPPENED", width: 30, weight: 1, priority: 9),
    ]
    canvas.table(.trace, columns, in: rect) { row, column in
      let step: RequestSteps.Step = model.steps[row]
      let tenths: Int = Int(step.elapsed.microseconds / 100)
      let time: String = tenths < 10_000 ? "\(tenths / 10).\(tenths % 10)ms" : step.elapsed.brief
      return .text(
        [time, step.stage.rawValue, step.host, step.summary][column],
        theme[step.isFailure ? .error : row > index ? .dim : .text])
    }
  }
}
