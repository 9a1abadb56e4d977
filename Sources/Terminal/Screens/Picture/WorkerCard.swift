import Basics
import Engine
import Inspection
import TerminalCore
import Widgets

/// A worker's card: its kubelet, its pods, what is believed of it, and its runtime and proxy.
struct WorkerCard {
  let index: Int
  let plan: MachinePlan
  let rows: MachineRows
  let picture: PictureContext

  private static let widthOfShortName: Int = 6

  private var node: Observation.Node { picture.context.observation.nodes[index] }

  var box: Box {
    let node = node
    let notes = NodeNotes(node: node, rows: rows, picture: picture)
    let content = Box.sized { width, _ in
      let title = title(of: node, notes, width: width)
      if let body = notes.installation ?? notes.booting { return .column([title, body]) }
      guard node.isPowered else { return .column([title, body(of: node, notes, width: width)]) }
      let upper = plan.worker.upper.map { row(of: $0, height: plan.worker.upperRows) }
      let lower = plan.worker.lower.map { row(of: $0, height: 1) }
      return .column([title] + upper + [body(of: node, notes, width: width)] + lower)
    }
    return picture.card(content, isOff: !node.isPowered, width: plan.workerWidth).tagged(
      picture.tag(.item(.node(node.name))))
  }

  private func title(of node: Observation.Node, _ notes: NodeNotes, width: Int) -> Box {
    let room = width - TextWidth.of(node.name)
    let title = CardTitle(
      name: node.name, picture: picture, isOff: !node.isPowered,
      isLit: notes.isLit(besides: plan.worker.roles))
    if let badge = notes.badge(columns: max(room, "OFF".count)) {
      return title.followed(by: badge, width: width)
    }
    let heart =
      plan.hasUplinks ? nil : Heartbeats(picture: picture).sign(rows.wiring.heartbeats[index])
    let besideHeart = room - 1 - (heart == nil ? 0 : 2)
    let zone = plan.zoneForms(of: node).first { TextWidth.of($0) <= besideHeart }
    let remark = zone.map { Span($0, picture.theme[.dim]) }
    let spans = [remark ?? selectionWord(columns: besideHeart), heart].compactMap(\.self)
    let trailing = Box.text([Array(spans.map { [$0] }.joined(separator: [Span(" ")]))])
    return title.followed(by: trailing, width: width)
  }

  /// Without it, readers take the stripe for the place to which a waiting pod will go.
  private func selectionWord(columns: Int) -> Span? {
    let word = "selected"
    guard picture.selection == .node(node.name), word.count <= columns else { return nil }
    return Span(word, picture.colour(.borderFocused))
  }

  private func row(of roles: [Process.Role], height: Int) -> Box {
    let boxes = roles.map { role -> Box in
      guard picture.context.parts.draws(role) else { return .spacer }
      return ComponentBox(role, on: node.host, rows.wiring, picture)?.box(rows: height) ?? .spacer
    }
    return Box.row(boxes, gap: 1).height(.exactly(height))
  }

  private func body(of node: Observation.Node, _ notes: NodeNotes, width: Int) -> Box {
    let tiles = rows.picture.tiles(on: node.name)
    let pods =
      rows.picture.hasTiles
      ? PodTiles(cluster: rows.picture, picture: picture).box(tiles, capacity: rows.capacity)
      : picture.note([counted(node.pods, "pod")], .text).height(.rest)
    let hasPods = !tiles.isEmpty || !rows.picture.hasTiles
    return .sized { _, height in
      let namesInARow = max(width / Self.widthOfShortName, 1)
      let isFull =
        picture.context.parts.isOverview && height == 2 && tiles.count { $0 != nil } > namesInARow
      let drawn = plan.worker.roles
      let hasOneLine = height - (hasPods ? 1 : 0) <= 1
      let usual = hasOneLine ? notes.forOneLine(besides: drawn) : notes.all(besides: drawn)
      let all = isFull ? notes.urgent(besides: drawn) : usual
      guard height == 1, hasPods, let note = all.first else {
        return .column([pods] + all.prefix(height - (hasPods ? 1 : 0)).reversed())
      }
      let present = tiles.compactMap(\.self)
      // Only its tile names a pod that etcd no longer has.
      guard !present.contains(where: { $0.facts.stored == .absent }) else { return pods }
      // The pods shrink to their signs, so that the note has a place.
      let signs = PodTiles(cluster: rows.picture, picture: picture).signs(present)
      return .row([signs.width(.exactly(min(present.count, width / 4))), note], gap: 1)
    }
  }
}

/// Where a worker's card has its kubelet, its runtime and its proxy.
struct WorkerForm {
  /// The rows of components above the pods, and below them.
  private(set) var upper: [[Process.Role]] = []
  private(set) var lower: [[Process.Role]] = []
  let upperRows: Int

  private static let widthForThree: Int = 25
  private static let widthForTwo: Int = 17

  var roles: [Process.Role] { Array((upper + lower).joined()) }
  /// The rows of the name and of the components.
  var fixedRows: Int { 1 + upper.count * upperRows + lower.count }

  mutating func dropKubelet() { upper = [] }

  init(_ scale: PictureScale, _ parts: PictureParts, cardWidth: Int) {
    upperRows = scale == .tall ? 3 : 1
    if parts.hasPlace(for: .kubelet) { upper = [[.kubelet]] }
    let hasRoomInOverview = scale == .medium && cardWidth >= Self.widthForTwo
    guard hasRoomInOverview || parts.drawsAgents(onWorker: true, at: scale) else { return }
    let others = [Process.Role.containerRuntime, .kubeProxy].filter(parts.draws)
    guard !others.isEmpty else { return }
    if scale < .medium, cardWidth >= Self.widthForThree {
      upper = [roles + others]
    } else if others == [.kubeProxy] {
      // The place below the pods is the runtime's, also on a stage that leaves the runtime out.
      if cardWidth >= Self.widthForTwo {
        upper = [roles + others]
      } else {
        upper += [others]
      }
    } else {
      lower = cardWidth >= Self.widthForTwo ? [others] : others.map { [$0] }
    }
  }
}
