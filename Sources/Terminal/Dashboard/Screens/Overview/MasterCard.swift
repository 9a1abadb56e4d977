import Inspection
import TerminalCore

/// A master's card. Its etcd member is on the upper edge, at Raft's wire, and its API server on the
/// lower edge, at everybody else's. Inside, only the API server has a wire to etcd.
///
///     ╭master-1────────── ○ etcd follower ──╮
///     │  ★ scheduler ─╮ │ ╭─ ★ controllers  │
///     ╰──────────── ● API server ───────────╯
struct MasterCard {
  let rows: PictureRows
  let node: Observation.Node
  let rect: Rect
  /// Whether the lit step passes through its API server.
  let isWriting: Bool

  /// Below this width, etcd has a row inside the card.
  static let leastWidth: Int = 20

  private var isNarrow: Bool { rect.width < Self.leastWidth }
  /// The columns at which wires meet the lower and the upper edge.
  var lowerTap: Int { rect.x + (rect.width - 1) / 2 }
  var upperTap: Int {
    isNarrow
      ? min(rect.x + node.name.count + 1, rect.right - 2)
      : max(lowerTap, min(rect.x + node.name.count + 2, rect.right - 3))
  }

  func render(_ canvas: inout Canvas) {
    let context = canvas.context
    var inner = canvas.machineCard(node, in: rect)
    if !context.observation.control.contains(where: { $0.host == node.name && $0.state == .running }
    ),
      canvas.installation(of: node, in: inner)
    {
      return
    }
    renderEdges(&canvas)
    // The processes of a machine that is off say nothing, so its card has room for what is awaited.
    guard node.isPowered else {
      _ = renderStatus(&canvas, in: inner)
      return
    }
    let last = inner.row(inner.height - 1)
    inner = inner.cut(bottom: 1).rest
    guard !isNarrow else {
      let (left, right) = last.cut(left: (last.width + 2) / 2)
      render(.scheduler, &canvas, in: left.cut(right: 1).rest)
      render(.controllerManager, &canvas, in: right)
      render(.etcd, &canvas, in: inner.row(0))
      _ = renderStatus(&canvas, in: inner.cut(top: 1).rest)
      return
    }
    let wire = canvas.colour(isWriting ? .changed : APIWires.role)
    let vertical = Span(String(canvas.glyphs.box.vertical), wire)
    let isStoring = rows.wiring.storers.contains(node.name)
    renderPair(.scheduler, .controllerManager, hasLegs: true, &canvas, in: last)
    canvas.put(
      isStoring ? vertical : canvas.mark(.cut), at: Point(x: lowerTap, y: last.y), clip: rect)
    guard !inner.isEmpty, !renderStatus(&canvas, in: inner) else { return }
    for y in inner.y..<inner.bottom {
      canvas.put(vertical, at: Point(x: lowerTap, y: y), clip: rect)
    }
    renderPair(.kubelet, .cloudControllerManager, hasLegs: false, &canvas, in: inner.row(0))
  }

  private func renderEdges(_ canvas: inout Canvas) {
    let bottom = rect.row(rect.height - 1).inset(horizontal: 1)
    // The scheduler's verdict shares the edge, and moves the API server aside.
    let taken = canvas.verdict(
      on: node, of: rows.choice?.choice,
      in: bottom.cut(right: bottom.width >= 21 ? 14 : 5).rest)
    if let spans = spans(of: .apiServer, columns: bottom.width - taken - 2, canvas) {
      let label = [Span(" ")] + spans + [Span(" ")]
      let start = max(lowerTap - bottom.x - (label.width - 1) / 2, taken)
      draw(label, of: .apiServer, &canvas, in: bottom.cut(left: start).rest)
    }
    guard !isNarrow else { return }
    let edge = rect.row(0).cut(left: upperTap - 1 - rect.x).rest
      .cut(right: 1 + (canvas.badge(of: node).map { $0.count + 2 } ?? 0)).rest
    guard let spans = spans(of: .etcd, columns: edge.width - 2, canvas) else { return }
    canvas.frame.buffer.spans(
      [Span(" ")] + spans + [Span(" ")], in: edge, base: canvas.theme[.text])
    canvas.spot(.member(node.name), of: .etcd, in: edge.cut(left: spans.width + 1).left)
  }

  /// Two components, on either side of the wire to etcd.
  private func renderPair(
    _ first: Process.Role, _ second: Process.Role, hasLegs: Bool, _ canvas: inout Canvas,
    in row: Rect
  ) {
    let margin = row.width >= 35 ? 4 : row.width >= 29 ? 1 : 0
    let left = row.cut(left: lowerTap - margin - row.x).left
    let right = row.cut(left: lowerTap + margin + 1 - row.x).rest
    let isAscii = canvas.glyphs.alphabet == .ascii
    for (role, place) in [(first, left), (second, right)] {
      guard let spans = spans(of: role, columns: place.width, canvas) else { continue }
      let isLeft = role == first
      let aligned = isLeft ? place.cut(right: max(spans.width, min(11, place.width))).right : place
      draw(spans, of: role, &canvas, in: aligned)
      guard hasLegs, margin == 4 else { continue }
      let isLit = isWriting && canvas.context.isActing(role, on: node.name)
      canvas.put(
        Span(
          isLeft ? (isAscii ? "-+" : "─╮") : (isAscii ? "+-" : "╭─"),
          canvas.colour(isLit ? .changed : APIWires.role)),
        at: Point(x: isLeft ? lowerTap - 3 : lowerTap + 2, y: row.y), clip: rect)
    }
  }

  /// What is awaited or believed, and the user's pods. Returns false if there is none of these.
  private func renderStatus(_ canvas: inout Canvas, in area: Rect) -> Bool {
    var area = area.inset(horizontal: area.width >= 30 ? 1 : 0)
    let whole = area
    func takeRow() -> Rect {
      defer { area = area.cut(bottom: 1).rest }
      return area.cut(bottom: 1).bottom
    }
    let waits = rows.picture.waits.filter { $0.host == node.name && $0.kind != .election }
    // A Lease matters more than the node's own status.
    if let wait = waits.first(where: { $0.kind != .heartbeat }) ?? waits.first {
      canvas.waitBar(wait, in: takeRow())
    }
    if let (forms, role) = node.belief(in: canvas.context) {
      canvas.line(forms.fitting(area.width), role, in: takeRow())
    }
    let tiles = rows.picture.tiles(on: node.name)
    Tiles(picture: rows.picture).draw(tiles, capacity: 0, &canvas, in: area)
    return area != whole || !tiles.isEmpty
  }

  private func render(_ role: Process.Role, _ canvas: inout Canvas, in rect: Rect) {
    guard let spans = spans(of: role, columns: rect.width, canvas) else { return }
    draw(spans, of: role, &canvas, in: rect)
  }

  /// Draws a component, and lets a click select it.
  private func draw(_ spans: [Span], of role: Process.Role, _ canvas: inout Canvas, in rect: Rect) {
    canvas.line(spans, in: rect)
    if role == .etcd { canvas.spot(.member(node.name), of: .etcd, in: rect) }
    guard PaneRows.controlRoles.contains(role) else { return }
    canvas.frame.geometry.components[rect.cut(left: spans.width).left] = .control(role, host: node.name)
  }

  /// A component's mark and the longest name that fits; nil if the machine has no such component.
  private func spans(of role: Process.Role, columns: Int, _ canvas: borrowing Canvas) -> [Span]? {
    let context = canvas.context
    guard let process = context.cluster.process(role, on: node.host),
      !context.cluster.isAbsent(process)
    else { return nil }
    var names = Self.names(role)
    var mark = Mark.up
    if let member = context.observation.members.first(where: { $0.process == process.id }) {
      mark = Mark(member)
      // All members have their roles written out, or none.
      if member.state == .running, columns >= "* etcd follower".count {
        names.insert("etcd " + (member.isReachable ? EtcdPane.word(member) : "cut off"), at: 0)
      }
    } else if !process.isRunning {
      mark = process.state == .stopped ? .dead : process.state == .paused ? .paused : .booting
    } else if let control = context.observation.control.first(where: { $0.process == process.id }) {
      mark =
        control.isLeader
        ? .leads : !control.isReady ? .notReady : role == .apiServer ? .up : .follows
    }
    // Only a single word may touch its mark.
    let name =
      names.first { $0.count + ($0.contains(where: \.isWhitespace) ? 2 : 1) <= columns } ?? ""
    let label = (name.isEmpty || name.count + 2 > columns ? "" : " ") + name
    let row = role == .etcd ? RowID.member(node.name) : .control(role, host: node.name)
    if canvas.isFocused(.control), context.selectedRow(in: .control) == row {
      return [
        Span(
          canvas.glyphs.selected + label, canvas.theme.selected(canvas.theme[.text], active: true))
      ]
    }
    let isPlain = [.up, .leads, .follows].contains(mark)
    let colour: Role = isWriting && role == .apiServer ? .changed : isPlain ? .text : mark.role
    let spans = [canvas.mark(mark), Span(label, canvas.colour(colour))]
    return context.isActing(role, on: node.name)
      ? spans.map { Span($0.text, canvas.litStyle) } : spans
  }

  private static func names(_ role: Process.Role) -> [String] {
    switch role {
    case .apiServer: ["API server", "API"]
    case .scheduler: ["scheduler", "sched", "sch"]
    case .controllerManager: ["controller manager", "controllers", "ctrl", "ctl"]
    case .cloudControllerManager: ["cloud controller", "cloud", "ccm"]
    default: [role.name]
    }
  }
}
