import Basics
import Inspection
import KubeAPI
import Story
import TerminalCore

/// Three controllers as one drawing of a loop, each with what it sees now and what it has done.
///
///                     ╭─▶ watch ───────▶ compare ─────────────▶ act ──────────╮
///     ReplicaSet      │   pods of web    desired 3, current 2   creates a pod │
///                     ╰───────────────── ◀ and again ─────────────────────────╯
struct ControlLoopPane {
  private struct Loop {
    let name: String
    let watched: String
    let comparison: String
    /// Whether the two sides of the comparison differ.
    let hasGap: Bool
    /// Its words for a step; nil for the step of another.
    let action: (Step.Kind) -> String?
  }

  let picture: ClusterPicture
  let steps: [Step]

  /// The title, the loop's two edges, and a row for each controller.
  static let rows: Int = 6
  private static let nameColumns: Int = 17
  private static let mostColumns: Int = 98

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    let inner = canvas.framed("Control loops", in: rect)
    let width = min(inner.width, Self.mostColumns) - Self.nameColumns - 5
    guard width > 0 else { return }
    let (watched, compared) = (width * 26 / 100, width * 46 / 100)
    let columns = [watched, compared, width - watched - compared]
    let box = canvas.glyphs.box
    let side = canvas.span(String(box.vertical), .wire)
    let opening = context.closeUp().opening?.now ?? .zero
    canvas.line(upperEdge(columns, canvas), in: inner, row: 0)
    let loops = [
      nodeLoop(context), evictionLoop(context), replicaLoop(context, arrow: canvas.glyphs.arrow),
    ]
    for (row, loop) in loops.enumerated() {
      let done = steps.last { $0.at >= opening && loop.action($0.kind) != nil }
      let isActing = context.step.flatMap { loop.action($0.kind) } != nil
      let action = done.flatMap { loop.action($0.kind) } ?? ""
      func cell(_ text: String, _ column: Int) -> String {
        padded(canvas.wholeWords(columns[column] - 1).text(text), columns[column])
      }
      canvas.line(
        [
          canvas.span(padded(" " + loop.name, Self.nameColumns), isActing ? .title : .text), side,
          Span("  "), canvas.span(cell(loop.watched, 0)),
          canvas.span(cell(loop.comparison, 1), loop.hasGap ? .warn : .text),
          canvas.span(cell(action, 2), isActing ? .boxActor : .text), side,
        ], in: inner, row: row + 1)
    }
    canvas.line(lowerEdge(columns, canvas), in: inner, row: loops.count + 1)
  }

  // MARK: The loop

  private func stroke(_ count: Int, _ canvas: borrowing Canvas) -> String {
    String(repeating: String(canvas.glyphs.box.horizontal), count: max(count, 0))
  }

  private func upperEdge(_ columns: [Int], _ canvas: borrowing Canvas) -> [Span] {
    let box = canvas.glyphs.box
    let arrow = "\(canvas.glyphs.arrow(from: Point(x: 0, y: 0), to: Point(x: 1, y: 0))) "
    var spans = [canvas.span(padded("", Self.nameColumns) + "\(box.topLeft)" + arrow, .wire)]
    for (index, word) in ["watch", "compare", "act"].enumerated() {
      let isLast = index == columns.count - 1
      let rest = columns[index] - word.count - 1 - (isLast ? 0 : 2)
      let end = isLast ? String(box.topRight) : arrow
      spans += [canvas.span(word, .title), canvas.span(" " + stroke(rest, canvas) + end, .wire)]
    }
    return spans
  }

  private func lowerEdge(_ columns: [Int], _ canvas: borrowing Canvas) -> [Span] {
    let box = canvas.glyphs.box
    let arrow = canvas.glyphs.arrow(from: Point(x: 1, y: 0), to: Point(x: 0, y: 0))
    let words = " and again "
    let left = "\(box.bottomLeft)\(arrow)" + stroke(columns[0], canvas)
    let right = stroke(columns[1] + columns[2] + 1 - words.count, canvas) + "\(box.bottomRight)"
    return [
      canvas.span(padded("", Self.nameColumns) + left, .wire), canvas.span(words, .title),
      canvas.span(right, .wire),
    ]
  }

  // MARK: The controllers

  private func nodeLoop(_ context: ScreenContext) -> Loop {
    let silent = context.observation.nodes.first { node in
      let isAwaited = picture.waits.contains { $0.host == node.name && $0.kind == .heartbeat }
      return isAwaited || !node.isReady && node.heartbeatAge != nil
    }
    let silence = silent.map { "\($0.name) silent \(($0.heartbeatAge ?? .zero).humanDuration)" }
    return Loop(
      name: "node controller", watched: "heartbeats", comparison: silence ?? "all are on time",
      hasGap: silent != nil
    ) { $0 == .marksNotReady ? "marks NotReady" : nil }
  }

  private func evictionLoop(_ context: ScreenContext) -> Loop {
    let isTainted = context.observation.nodes.contains { !$0.evictingTaints.isEmpty }
    let wait = picture.waits.first { $0.kind == .eviction }
    let tolerated = wait.map { "tolerated for \(context.timeLeft(of: $0.countdown))" }
    return Loop(
      name: "taint eviction", watched: "nodes' taints",
      comparison: tolerated ?? (isTainted ? "no longer tolerated" : "no eviction is due"),
      hasGap: wait != nil
    ) { if case .evicts = $0 { "deletes the pod" } else { nil } }
  }

  private func replicaLoop(_ context: ScreenContext, arrow: String) -> Loop {
    let workload = picture.workloads.first { !$0.isFolded }
    let desired = workload?.desired ?? 0
    let current = workload?.tiles.count { !$0.isTerminating } ?? 0
    // Its own step has closed the gap already.
    let created = context.step.flatMap { $0.kind == .createsPod ? $0.pods.count : nil } ?? 0
    let before = created > 0 ? "\(current - created) \(arrow) " : ""
    return Loop(
      name: "ReplicaSet", watched: "pods of \(workload?.reference.key.name ?? "none")",
      comparison: "desired \(desired), current \(before)\(current)",
      hasGap: desired != current - created
    ) { kind in
      switch kind {
      case .createsPod: "creates a pod"
      case .deletesPod: "deletes a pod"
      default: nil
      }
    }
  }
}
