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
    let traffic = StepTraffic(rows: rows, context: canvas.context)
    var circuit = Circuit()
    let root = tree(picture, width: rect.width, isUserSending: traffic.isUsers)
    canvas.draw(root, picture, in: rect) { placed, canvas in
      circuit = Circuit(placed, plan: plan, context: canvas.context)
      RaftWire(placed: placed, wiring: rows.wiring, circuit: circuit).render(&canvas)
      APIWires(placed: placed, plan: plan, wiring: rows.wiring, circuit: circuit)
        .render(traffic, isBar: HubRow.isBar(plan, picture), &canvas, in: rect)
      if let hop = canvas.context.hop { HopWires(hop: hop, circuit: circuit).render(&canvas) }
    }
    return circuit
  }

  private func tree(_ picture: PictureContext, width: Int, isUserSending: Bool) -> Box {
    var tiers: [Box] = []
    if plan.hasHub {
      tiers.append(.blank(rows: plan.topMargin))
      if plan.hasRaftRow { tiers.append(Box.blank(rows: 1).tagged(picture.tag(.raftRow))) }
      if plan.etcdRows > 0 {
        tiers.append(EtcdMachines(plan: plan, rows: rows, picture: picture).box(width: width))
        tiers.append(Box.blank(rows: 1).tagged(picture.tag(.storeRow)))
      }
      tiers.append(masters(picture, width: width))
      if plan.hasUplinks { tiers.append(.blank(rows: 1)) }
      tiers.append(
        HubRow(plan: plan, wiring: rows.wiring, picture: picture, isUserSending: isUserSending).box)
    }
    switch plan.arrangement {
    case .cards(let columns, _): tiers.append(workerCards(picture, columns: columns, width: width))
    case .cells: tiers.append(zoneCards(picture, width: width))
    }
    return .column(tiers)
  }

  private func masters(_ picture: PictureContext, width: Int) -> Box {
    let nodes = picture.context.observation.nodes
    let count = plan.masters.count
    let widest = MachinePlan.cardWidth(count, in: width, MachinePlan.widestMaster)
    // With an odd width, the wires run through the very middle.
    let surplus = widest % 2 == 0 && widest > MasterForm.widthForPair ? 1 : 0
    let cards = plan.masters.map {
      MasterCard(
        node: nodes[$0], plan: plan, cardWidth: widest - surplus, rows: rows, picture: picture
      ).box
    }
    return Box.centered(
      cards, width: widest - surplus, gap: MachinePlan.gap(between: count, in: width) + surplus
    )
    .height(.exactly(plan.master.height))
  }

  private func workerCards(_ picture: PictureContext, columns: Int, width: Int) -> Box {
    let nodes = picture.context.observation.nodes
    let lines = stride(from: 0, to: plan.workers.count, by: columns).map { first in
      let cards = plan.workers[first...].prefix(columns).map { index in
        withUplink(WorkerCard(index: index, plan: plan, rows: rows, picture: picture).box) {
          Heartbeats(picture: picture).uplink(of: nodes[index], rows.wiring.heartbeats[index])
        }
      }
      let filled = cards + Array(repeating: Box.spacer, count: columns - cards.count)
      return line(of: filled, widest: MachinePlan.widestWorker, width: width)
    }
    return .column(lines, gap: plan.lineGap)
  }

  private func zoneCards(_ picture: PictureContext, width: Int) -> Box {
    let cards = ZoneCard.zones(of: plan.workers, picture.context, width: width).map { zone in
      withUplink(ZoneCard(zone, rows, picture).box) {
        Heartbeats(picture: picture).uplink(
          ofZone: zone.name, zone.members.map { rows.wiring.heartbeats[$0] })
      }
    }
    return line(of: cards, widest: width, width: width)
  }

  private func withUplink(_ card: Box, _ uplink: () -> Box) -> Box {
    plan.hasUplinks ? .column([uplink(), card]) : card
  }

  private func line(of cards: [Box], widest: Int, width: Int) -> Box {
    Box.centered(
      cards, width: MachinePlan.cardWidth(cards.count, in: width, widest),
      gap: MachinePlan.gap(between: cards.count, in: width)
    ).height(.exactly(plan.workerRows + (plan.hasUplinks ? 1 : 0)))
  }
}
