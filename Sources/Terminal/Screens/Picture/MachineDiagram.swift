import Inspection
import TerminalCore
import Widgets

/// The cluster as an architecture diagram. The Overview, the Map and a stage are all this one tree.
///
/// From the top: Raft's wire, external etcd, the masters, the load balancer, and the workers.
struct MachineDiagram {
  let rows: MachineRows
  let plan: MachinePlan

  /// Returns the wires, so that the Map can put its messages on them.
  @discardableResult
  func render(_ canvas: inout Canvas, in rect: Rect) -> Circuit {
    let picture = PictureContext(canvas)
    picture.path = LitPath(rows.path, canvas.context)
    var circuit = Circuit()
    var labels = WireLabels(circuit)
    let placed = canvas.draw(tree(picture, width: rect.width), picture, in: rect) {
      placed, canvas in
      circuit = Circuit(placed, plan: plan, context: canvas.context)
      labels = WireLabels(circuit)
      let raft = RaftWire(
        placed: placed, wiring: rows.wiring, circuit: circuit, context: canvas.context)
      raft?.render(&canvas)
      APIWires(placed: placed, plan: plan, wiring: rows.wiring, circuit: circuit)
        .render(isBar: HubRow.isBar(plan, picture), &canvas, in: rect)
      wireInset(placed, &canvas)
      CloudCard.wire(placed, &canvas, in: rect)
      RoomEdges(placed: placed).render(&canvas)
      EtcdctlWire(placed: placed).render(&canvas, in: rect)
      FaultyLinks(wiring: rows.wiring, circuit: circuit).render(&labels, &canvas)
      if let hop = canvas.context.hop {
        MessageWires(messages: hop.messages, circuit: circuit, hasUplinks: plan.hasUplinks)
          .render(at: canvas.context.stepProgress, isFailure: hop.isFailure, &labels, &canvas)
      }
      picture.path?.render(circuit, hasUplinks: plan.hasUplinks, &labels, &canvas)
      raft?.label(isTravelled: picture.path != nil, &labels, &canvas)
    }
    if let row = placed[.usersRow] {
      UsersBar(traffic: rows.traffic, taps: taps(above: row, placed)).render(&canvas, in: row)
    }
    picture.path?.renderMovingMarks(circuit, labels, &canvas)
    return circuit
  }

  /// From the only master's etcd to what it holds. Without that box, the inset stands for etcd.
  private func wireInset(_ placed: PlacedPicture, _ canvas: inout Canvas) {
    guard let inset = placed[.inset], let master = canvas.context.masters.first,
      let etcd = placed[.item(.member(master))] ?? placed[.item(.control(.apiServer, host: master))]
    else { return }
    let y = min(max(etcd.middle.y, inset.y), inset.bottom - 1)
    let stroke = String(canvas.glyphs.box.horizontal)
    for x in etcd.right..<max(inset.x, etcd.right) {
      canvas.frame.buffer.text(
        stroke, x: x, y: y,
        style: Style(
          foreground: canvas.theme[.dim].foreground,
          background: canvas.frame.buffer[x, y].background))
    }
  }

  /// The cards that stand on a row, from the left.
  private func taps(above row: Rect, _ placed: PlacedPicture) -> [(node: String, x: Int)] {
    placed.parts.compactMap { part, frame in
      guard case .item(.node(let name)) = part, frame.bottom == row.y, frame.height > 1 else {
        return nil
      }
      return (name, placed[.uplink(name)]?.x ?? frame.middle.x)
    }
  }

  private func tree(_ picture: PictureContext, width: Int) -> Box {
    let workers: (lines: [Box], row: CardRow) =
      switch plan.arrangement {
      case .cards(let columns, _): workerCards(picture, columns: columns, width: width)
      case .cells: zoneCards(picture, width: width)
      }
    let masterRow =
      plan.insetRows != nil
      ? CardRow(besideInsetIn: width) : CardRow(masters: plan.masters.count, in: width)
    return plan.tree { tier in
      switch tier {
      case .raftWire: return Box.spacer.tagged(picture.tag(.raftRow))
      case .etcd: return EtcdMachines(plan: plan, rows: rows, picture: picture).box(width: width)
      case .storeWire: return Box.spacer.tagged(picture.tag(.storeRow))
      case .users: return Box.spacer.tagged(picture.tag(.usersRow))
      case .masters: return masters(picture, in: masterRow)
      case .hub:
        let hasWiresBelow = plan.hasUplinks && !plan.workers.isEmpty
        let hub = HubRow(
          plan: plan, wiring: rows.wiring, picture: picture, width: width,
          tapsAbove: masterRow.middles,
          tapsBelow: hasWiresBelow ? workers.row.middles : [])
        return .column(hub.boxes)
      case .workers(let line):
        return workers.lines.indices.contains(line) ? workers.lines[line] : .spacer
      }
    }
  }

  private func masters(_ picture: PictureContext, in row: CardRow) -> Box {
    let nodes = picture.context.observation.nodes
    let cards = plan.masters.map {
      MasterCard(
        node: nodes[$0], plan: plan, cardWidth: row.cardWidth, rows: rows, picture: picture
      )
      .box
    }
    guard plan.insetRows != nil, let stage = picture.context.parts.stage else {
      return row.box(cards)
    }
    let inset = stage.hasInset ? EtcdInset(stage: stage, picture: picture).box : .spacer
    let cloud = stage.has(.cloudProvider) ? [CloudCard(picture: picture).box] : []
    return row.box(cards, beside: .column([inset.height(.rest)] + cloud))
  }

  private func workerCards(_ picture: PictureContext, columns: Int, width: Int) -> ([Box], CardRow)
  {
    let nodes = picture.context.observation.nodes
    let row = CardRow(columns, in: width, widest: MachinePlan.widestWorker)
    let lines = stride(from: 0, to: plan.workers.count, by: columns).map { first in
      let cards = plan.workers[first...].prefix(columns).map { index in
        withUplink(WorkerCard(index: index, plan: plan, rows: rows, picture: picture).box) {
          Heartbeats(picture: picture).uplink(of: nodes[index], rows.wiring.heartbeats[index])
        }
      }
      let filled = cards + Array(repeating: Box.spacer, count: columns - cards.count)
      return row.box(filled)
    }
    return (lines, row)
  }

  private func zoneCards(_ picture: PictureContext, width: Int) -> ([Box], CardRow) {
    let cards = ZoneCard.zones(of: plan.workers, picture.context, width: width).map { zone in
      withUplink(ZoneCard(zone, rows, picture).box) {
        Heartbeats(picture: picture).uplink(
          ofZone: zone.name, zone.members.map { rows.wiring.heartbeats[$0] })
      }
    }
    let row = CardRow(cards.count, in: width, widest: width)
    return ([row.box(cards)], row)
  }

  private func withUplink(_ card: Box, _ uplink: () -> Box) -> Box {
    plan.hasUplinks ? .column([uplink(), card]) : card
  }
}
