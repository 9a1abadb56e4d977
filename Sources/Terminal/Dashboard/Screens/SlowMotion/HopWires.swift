import Inspection
import TerminalCore

/// Lights the wires on which a hop's messages travel.
struct HopWires {
  let hop: SlowMotion.Hop
  let circuit: Circuit

  func render(_ canvas: inout Canvas) {
    let style = canvas.theme[hop.isFailure ? .boxAlarm : .boxActor]
    // An election's messages stand on Raft's wire with their words.
    guard ![.trial, .votes].contains(hop.stage) else { return }
    for message in hop.messages {
      let route = route(of: message, in: canvas.context.cluster)
      canvas.light(route, of: circuit, at: canvas.context.stepProgress, arrow: style)
    }
  }

  /// A message with an open end goes to the load balancer, or comes from it.
  private func route(of message: SlowMotion.Message, in cluster: ClusterView) -> [Point] {
    let ends = [message.from, message.to].compactMap { $0.map { cluster.processes[$0] } }
    guard let first = ends.first else { return [] }
    if ends.count == 2 { return circuit.route(from: first, to: ends[1], in: cluster) }
    let host = cluster.hosts[first.host]
    // A master's components talk to the API server beside them.
    guard host.role != .master || first.role == .apiServer else { return [] }
    let path = circuit.toHub[host.name] ?? []
    return message.from == nil ? path.reversed() : path
  }
}
