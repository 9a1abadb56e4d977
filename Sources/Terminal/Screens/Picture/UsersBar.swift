import Engine
import Inspection
import Story
import TerminalCore
import Widgets

/// The row below the workers, on which users' requests reach the pods. It touches no master.
struct UsersBar {
  let traffic: UsersTraffic?
  /// The workers whose cards stand on the bar, each with the column of its middle.
  let taps: [(node: String, x: Int)]

  func render(_ canvas: inout Canvas, in row: Rect) {
    let isAscii = canvas.glyphs.alphabet == .ascii
    let origin = Span(" users \(isAscii ? ">" : "▶") ", canvas.colour(.title).adding(.bold))
    guard let traffic else {
      return canvas.line([origin, Span("have no Service to call", canvas.theme[.dim])], in: row)
    }
    let line = row.cut(left: origin.width).rest
    let style = canvas.colour(traffic.percent == 0 ? role(of: traffic, canvas) : .ok)
    canvas.line([origin], in: row)
    canvas.frame.buffer.rule(line, isAscii ? "=" : "━", style: style)
    let attached = taps.filter { traffic.nodes[$0.node] != nil }
    var stretches = [line.cut(left: (attached.first?.x ?? line.right) - line.x).left]
    for (number, tap) in attached.enumerated() {
      let end = attached.dropFirst(number + 1).first.map { $0.x - 1 } ?? line.right
      let room = Rect(x: tap.x, y: row.y, width: max(end - tap.x, 2), height: 1)
      var mark = Span(isAscii ? "+" : "┷", style)
      if case .fails(let failure)? = traffic.nodes[tap.node] {
        mark = self.mark(of: failure, columns: room.width, canvas)
      }
      canvas.line([mark], in: room)
      stretches.append(room.cut(left: mark.width + 1).rest)
    }
    for verdict in verdicts(on: traffic, canvas) {
      guard let stretch = stretches.last(where: { $0.width >= verdict.width }) else { continue }
      return canvas.line([verdict], in: stretch.cut(right: verdict.width).right)
    }
  }

  private func mark(of failure: ConnectionFailure, columns: Int, _ canvas: borrowing Canvas) -> Span
  {
    let tap = canvas.glyphs.alphabet == .ascii ? "+" : "┷"
    let cross = canvas.glyphs.cross
    let forms = ["\(tap) \(cross) \(failure.brief) ", "\(tap) \(cross) ", tap + cross]
    return Span(forms.fitting(columns), canvas.colour(.error).adding(.bold))
  }

  private func role(of traffic: UsersTraffic, _ canvas: borrowing Canvas) -> Role {
    guard traffic.percent < 100 else { return .ok }
    let troubles = canvas.context.snapshot.health.troubles
    return troubles.lasting.contains(.notUpYet(traffic.target)) ? .pending : .error
  }

  /// From the longest form to the shortest. It names a failing node that has no tap of its own.
  private func verdicts(on traffic: UsersTraffic, _ canvas: borrowing Canvas) -> [Span] {
    let role = role(of: traffic, canvas)
    let name = canvas.wholeWords(20).text(traffic.target.key.name.escapingControls)
    var states = ["\(traffic.percent)% ok", "\(traffic.percent)%"]
    // A room has been told by its lesson what is assumed.
    let isAssumed = traffic.isAssumed && !canvas.context.rules.isForRoom
    if role == .ok { states = isAssumed ? ["ok, assumed", "ok?"] : ["ok"] }
    if role == .pending { states = ["not up yet"] }
    var forms = states.map { " \(name): \($0) " } + states.map { " \($0) " }
    if let remark = canvas.context.snapshot.health.remarkOnReach {
      forms.insert(" \(name): \(states[0]), \(remark) ", at: 0)
    }
    let unmarked = traffic.nodes.filter { node, outcome in
      outcome != .served && !taps.contains { $0.node == node }
    }
    if let first = unmarked.keys.min() {
      let others = unmarked.count > 1 ? " +\(unmarked.count - 1)" : ""
      let failing = " \(canvas.glyphs.cross) \(first)\(others) "
      forms = forms.map { failing + $0 } + forms
    }
    let style = canvas.colour(role).adding(.bold)
    return forms.map { Span($0, style) }
  }
}

extension ConnectionFailure {
  fileprivate var brief: String {
    switch self {
    case .unreachable, .outside: "no answer"
    case .refused: "refused"
    case .denied: "dropped"
    default: "errors"
    }
  }
}
