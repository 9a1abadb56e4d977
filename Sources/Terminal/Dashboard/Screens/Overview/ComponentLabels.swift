import Inspection
import TerminalCore

// A component's mark and name, on whichever card it stands.
extension Canvas {
  /// With the longest name that fits; nil if the machine has no such component, or it is not drawn.
  func label(of role: Process.Role, on node: Observation.Node, columns: Int) -> [Span]? {
    guard context.parts.draws(role), let process = context.cluster.process(role, on: node.host),
      !context.cluster.isAbsent(process) || context.parts.isMap
    else { return nil }
    let (state, names) = markAndNames(of: process, columns: columns)
    // Only a single word may touch its mark.
    let name =
      names.first { $0.count + ($0.contains(where: \.isWhitespace) ? 2 : 1) <= columns } ?? ""
    let words = (name.isEmpty || name.count + 2 > columns ? "" : " ") + name
    if isSelected(RowID(role, on: node.name)), context.parts.isMap || role != .etcd {
      let sign = context.parts.isMap ? mark(state).text : glyphs.selected
      return [Span(sign + words, theme.selected(theme[.text], active: true))]
    }
    let isPlain = [.up, .leads, .follows].contains(state)
    let spans = [mark(state), Span(words, colour(isPlain ? .text : state.role))]
    let isLit = context.isActing(role, on: node.name) || litProcesses.contains(process.id)
    return isLit ? spans.map { Span($0.text, litStyle) } : spans
  }

  /// Draws a component's label, and lets a click select it.
  mutating func draw(_ spans: [Span], of role: Process.Role, on machine: String, in rect: Rect) {
    frame.buffer.spans(spans, in: rect, base: theme[.text])
    let (row, place) = (RowID(role, on: machine), rect.row(0).cut(left: spans.width).left)
    frame.geometry.components[place] = row
    if role == .etcd || context.parts.isMap { spot(row, of: .etcd, in: place) }
  }

  private func markAndNames(of process: Process, columns: Int) -> (Mark, [String]) {
    let names = process.role.cardNames
    let observation = context.observation
    if context.parts.has(.raft),
      let member = observation.members.first(where: { $0.process == process.id })
    {
      // All members have their roles written out, or none.
      guard member.state == .running, columns >= "* etcd follower".count else {
        return (Mark(member), names)
      }
      return (
        Mark(member), ["etcd " + (member.isReachable ? EtcdPane.word(member) : "cut off")] + names
      )
    }
    switch process.state {
    case .stopped: return (.dead, names)
    case .paused: return (.paused, names)
    case .starting: return (.booting, names)
    case .running: break
    }
    guard let control = observation.control.first(where: { $0.process == process.id }) else {
      return (.up, names)
    }
    let isElected = process.role != .apiServer && context.parts.has(.leaders)
    if isElected, control.isLeader { return (.leads, names) }
    guard control.isReady else { return (.notReady, names) }
    return (isElected ? .follows : .up, names)
  }
}

extension Process.Role {
  /// From the longest form to the shortest.
  fileprivate var cardNames: [String] {
    switch self {
    case .apiServer: ["API server", "API"]
    case .scheduler: ["scheduler", "sched", "sch"]
    case .controllerManager: ["controller manager", "controllers", "ctrl", "ctl"]
    case .cloudControllerManager: ["cloud controller manager", "cloud controller", "cloud", "ccm"]
    case .containerRuntime: ["runtime"]
    case .kubeProxy: ["kube-proxy", "proxy"]
    default: [name]
    }
  }
}

extension RowID {
  init(_ role: Process.Role, on machine: String) {
    self = role == .etcd ? .member(machine) : .control(role, host: machine)
  }
}
