import Inspection
import TerminalCore
import Widgets

/// The diagram of the machines with every part in it, and the messages on its wires.
struct TopologyMap {
  let rows: MachineRows

  func plan(_ context: ScreenContext, width: Int, most: Int, wanted: Int? = nil) -> MachinePlan {
    MachinePlan.largest(rows, context, width: width - 2, most: most, wanted: wanted)
  }

  func render(_ plan: MachinePlan, _ canvas: inout Canvas, in rect: Rect) {
    let area = rect.inset(horizontal: 1).cut(top: plan.outline.neededHeight).top
    let diagram = MachineDiagram(rows: rows, plan: plan)
    let messages = MapMessages(circuit: diagram.render(&canvas, in: area), area: area)
    // In slow motion, the hop's own message is the only one.
    if canvas.context.hop == nil {
      for flight in Flight.all(in: canvas.context.cluster, limit: 400) {
        messages.draw(flight, &canvas)
      }
    }
  }
}

/// What is drawn on top of the map's wires.
private struct MapMessages {
  let circuit: Circuit
  let area: Rect

  func draw(_ flight: Flight, _ canvas: inout Canvas) {
    let cluster = canvas.context.cluster
    let (from, to) = (cluster.processes[flight.from], cluster.processes[flight.to])
    // Within one machine, the message stands at the end of its receiver's box.
    var point = circuit.placed?[to.role, on: cluster.hosts[to.host].name].map {
      Point(x: $0.right - 1, y: $0.y + ($0.height - 1) / 2)
    }
    if from.host != to.host {
      point = circuit.cell(of: circuit.route(from: from, to: to, in: cluster), at: flight.progress)
    }
    guard let point, !canvas.frame.buffer.hasWord(at: point) else { return }
    canvas.put(flight.kind.badge(canvas.theme), at: point, clip: area)
  }
}
