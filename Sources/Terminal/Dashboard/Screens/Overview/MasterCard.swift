import Inspection
import TerminalCore

/// A master's card. Its etcd member is on the upper edge, at Raft's wire, and its API server on the
/// lower edge, at everybody else's. Inside, only the API server has a wire to etcd.
///
///     ╭master-1────────── ○ etcd follower ──╮
///     │  ★ scheduler ─╮ │ ╭─ ★ controllers  │
///     ╰──────────── ● API server ───────────╯
struct MasterCard {
  let rows: MachineRows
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
    guard node.isPowered || context.parts.isMap else {
      _ = renderStatus(&canvas, in: inner)
      return
    }
    inner = AgentRows(node: node).render(&canvas, in: inner)
    let last = inner.row(inner.height - 1)
    inner = inner.cut(bottom: 1).rest
    let (above, cloudRow) = inner.cut(bottom: context.parts.has(.cloudControllerManager) ? 1 : 0)
    defer { if !cloudRow.isEmpty { renderCloudController(&canvas, in: cloudRow) } }
    guard !isNarrow else {
      let (left, right) = last.cut(left: (last.width + 2) / 2)
      render(.scheduler, &canvas, in: left.cut(right: 1).rest)
      render(.controllerManager, &canvas, in: right)
      render(.etcd, &canvas, in: above.row(0))
      _ = renderStatus(&canvas, in: above.cut(top: 1).rest)
      return
    }
    renderPair(.scheduler, .controllerManager, hasLegs: true, &canvas, in: last)
    let hasStatus = !above.isEmpty && renderStatus(&canvas, in: above)
    renderWireToEtcd(&canvas, from: hasStatus ? above.bottom : inner.y, through: last.y)
    guard context.parts.isOverview, !hasStatus, !above.isEmpty else { return }
    renderPair(.kubelet, .cloudControllerManager, hasLegs: false, &canvas, in: above.row(0))
  }

  private func renderWireToEtcd(_ canvas: inout Canvas, from top: Int, through bottom: Int) {
    guard canvas.context.parts.has(.etcd), top <= bottom else { return }
    let wire = Span(
      String(canvas.glyphs.box.vertical), canvas.colour(isWriting ? .changed : APIWires.role))
    for y in top...bottom { canvas.put(wire, at: Point(x: lowerTap, y: y), clip: rect) }
    guard !rows.wiring.storers.contains(node.name) else { return }
    canvas.put(canvas.mark(.cut), at: Point(x: lowerTap, y: bottom), clip: rect)
  }

  private func renderEdges(_ canvas: inout Canvas) {
    let bottom = rect.row(rect.height - 1).inset(horizontal: 1)
    // The scheduler's verdict shares the edge, and moves the API server aside.
    let left = bottom.cut(right: bottom.width >= 21 ? 14 : 5).rest
    let taken =
      renderBelief(&canvas, in: left) ?? canvas.verdict(on: node, of: rows.choice?.choice, in: left)
    if var spans = canvas.label(of: .apiServer, on: node, columns: bottom.width - taken - 2) {
      if isWriting, spans.count > 1, spans[1].style != canvas.litStyle {
        spans[1].style = canvas.colour(.changed)
      }
      let label = [Span(" ")] + spans + [Span(" ")]
      let start = max(lowerTap - bottom.x - (label.width - 1) / 2, taken)
      canvas.draw(label, of: .apiServer, on: node.name, in: bottom.cut(left: start).rest)
    }
    guard !isNarrow else { return }
    let edge = rect.row(0).cut(left: upperTap - 1 - rect.x).rest
      .cut(right: 1 + (canvas.badge(of: node).map { $0.count + 2 } ?? 0)).rest
    guard let spans = canvas.label(of: .etcd, on: node, columns: edge.width - 2) else { return }
    canvas.draw([Span(" ")] + spans + [Span(" ")], of: .etcd, on: node.name, in: edge)
  }

  /// On a stage, a card has no row for it. Returns the columns that it takes.
  private func renderBelief(_ canvas: inout Canvas, in edge: Rect) -> Int? {
    guard canvas.context.parts.stage != nil, node.isPowered, node.ready != "True", rect.height <= 3,
      let (forms, role) = node.belief(in: canvas.context)
    else { return nil }
    let text = forms.fitting(edge.width)
    canvas.line(text, role, in: edge)
    return text.count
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
      guard let spans = canvas.label(of: role, on: node, columns: place.width) else { continue }
      let isLeft = role == first
      let aligned = isLeft ? place.cut(right: max(spans.width, min(11, place.width))).right : place
      canvas.draw(spans, of: role, on: node.name, in: aligned)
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
    guard let spans = canvas.label(of: role, on: node, columns: rect.width) else { return }
    canvas.draw(spans, of: role, on: node.name, in: rect)
  }

  /// Beside the wire to etcd if there is room, and otherwise across it.
  private func renderCloudController(_ canvas: inout Canvas, in row: Rect) {
    let beside = row.cut(left: lowerTap + 5 - row.x).rest
    let place = beside.width >= "* cloud controller".count ? beside : row
    guard let spans = canvas.label(of: .cloudControllerManager, on: node, columns: place.width)
    else { return }
    let aligned = place == row ? row.centered(width: spans.width, height: 1) : place
    canvas.draw(spans, of: .cloudControllerManager, on: node.name, in: aligned)
  }
}
