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
    let (area, caption): (Rect, Rect) = rest.cut(bottom: max(detailRows - 1, rest.height / 12))
    if renderMembers(at: index, &canvas, in: area) || renderMap(step, &canvas, in: area) {
      return canvas.lines(
        [SheetLine(step.detail, step.isFailure ? .error : .text)], in: caption.inset(horizontal: 1))
    }
    let (list, detail): (Rect, Rect) = rest.cut(
      top: min(model.steps.count + 1, max(rest.height - detailRows, 4)))
    renderSteps(&canvas, in: list, through: index)
    canvas.frame.buffer.rule(
      detail.row(0), canvas.glyphs.box.horizontal, style: canvas.theme[.border])
    canvas.lines(
      [SheetLine(step.detail, step.isFailure ? .error : .text)],
      in: detail.cut(top: 1).rest.inset(horizontal: 1))
  }

  /// Draws etcd's members and logs as they were at the step. Returns false for a step outside etcd.
  private func renderMembers(at index: Int, _ canvas: inout Canvas, in rect: Rect) -> Bool {
    guard model.showsRaft, let (cluster, snapshot) = model.map?.members[index] else { return false }
    var past = Canvas(
      context: canvas.context.showing(cluster, snapshot), frame: canvas.frame, theme: canvas.theme)
    RaftView(model: cluster.etcdContents(.tree, open: [], filter: "")).render(&past, in: rect)
    canvas.frame.buffer = past.frame.buffer
    return true
  }

  /// Plays the step on the map. Returns false if the table is wanted, or the map does not fit.
  private func renderMap(_ step: RequestSteps.Step, _ canvas: inout Canvas, in rect: Rect) -> Bool {
    guard let then = model.map else { return false }
    let context = canvas.context.showing(then.cluster, then.snapshot)
    let action = MapAction(
      actors: step.actors, hops: step.hops, words: step.summary, isFailure: step.isFailure)
    let rows = MachineRows(context, hasVerdicts: false, after: nil)
    let map = TopologyMap(rows: rows, action: action)
    let plan = map.plan(context, width: rect.width, most: rect.height)
    guard map.fits(plan, in: rect) else { return false }
    var past = Canvas(
      context: context, frame: canvas.frame, theme: canvas.theme)
    map.render(plan, &past, in: rect)
    canvas.frame = past.frame
    return true
  }

  /// The stages in a row. Those reached so far are coloured, and the current one is highlighted.
  private func stages(through index: Int, columns: Int, _ canvas: borrowing Canvas) -> [Span] {
    let current: RequestSteps.Stage = model.steps[index].stage
    // Not every request is read first, or passes through a follower.
    let stages: [RequestSteps.Stage] = RequestSteps.Stage.allCases.filter { stage in
      stage == .read || stage == .forwarding
        ? model.steps.contains { $0.stage == stage } : stage != .response
    }
    var short: [RequestSteps.Stage: String] = [:]
    func width(arrow: Int) -> Int {
      stages.reduce(1 - arrow) { $0 + (short[$1] ?? $1.rawValue).count + arrow }
    }
    let abbreviations: [[RequestSteps.Stage: String]] = [
      [
        .authentication: "authn", .authorization: "authz", .leader: "leader",
        .forwarding: "forward",
      ],
      [.admission: "admit", .validation: "validate", .watchers: "watch"],
    ]
    for names in abbreviations where width(arrow: short.isEmpty ? 3 : 1) > columns {
      short.merge(names) { $1 }
    }
    let arrow: String =
      width(arrow: 3) > columns ? "\(canvas.glyphs.arrow)" : " \(canvas.glyphs.arrow) "
    var spans: [Span] = []
    for stage in stages {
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
