import Basics
import Inspection
import TerminalCore
import Widgets

/// The signs on the wires from the workers to the load balancer.
struct Heartbeats {
  let picture: PictureContext

  /// Nil if there is nothing to show.
  func sign(_ heartbeat: Wiring.Heartbeat) -> Span? {
    guard picture.has(.heartbeats) else { return nil }
    switch heartbeat {
    case .none: return nil
    case .stopped: return picture.mark(.cut)
    case .late: return picture.mark(.lateHeartbeat)
    case .steady: return picture.mark(.heartbeat)
    case .fresh: return Span(picture.mark(.heartbeat).text, picture.colour(.ok).adding(.bold))
    }
  }

  /// The row above a worker's card. A heartbeat that is overdue has its age beside it.
  func uplink(of node: Observation.Node, _ heartbeat: Wiring.Heartbeat) -> Box {
    let sign = node.isPowered ? sign(heartbeat) : picture.mark(.cut)
    var age = Box.spacer
    if let sign, picture.has(.heartbeats), heartbeat == .stopped || heartbeat == .late,
      let silence = node.heartbeatAge?.humanDuration
    {
      let word = node.isPowered ? "unheard" : "silent"
      age = .text([" \(word) for \(silence)", " " + silence, ""], sign.style)
    }
    return uplink(named: node.name, sign, beside: age)
  }

  /// The row above a zone's card. It counts the wires that are broken, unless all are.
  func uplink(ofZone zone: String, _ heartbeats: [Wiring.Heartbeat]) -> Box {
    let stopped = heartbeats.count { $0 == .stopped }
    let late = heartbeats.count { $0 == .late }
    let isMixed = stopped < heartbeats.count && late < heartbeats.count
    var counts: [Span] = []
    for (mark, count) in [(Mark.lateHeartbeat, late), (.cut, stopped)] where isMixed && count > 0 {
      counts += [Span("  "), picture.mark(mark), Span(" \(count)", picture.colour(mark.role))]
    }
    let common: Wiring.Heartbeat = isMixed ? .steady : heartbeats.first ?? .none
    return uplink(named: zone, sign(common), beside: .text([counts, []]))
  }

  private func uplink(named name: String, _ sign: Span?, beside: Box) -> Box {
    let cell = sign.map { Box.text([[$0]]) } ?? .spacer
    let port = cell.width(.exactly(1)).tagged(picture.tag(.uplink(name)))
    return Box.row([.spacer, port, beside]).height(.exactly(1))
  }
}
