import Basics
import Engine
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The parts that the pictures share: cards, draining bars and what can be selected.
extension Canvas {
  /// A role's colour without its attributes, which some themes use to mark errors.
  package func colour(_ role: Role) -> Style { Style(foreground: theme[role].foreground) }

  /// Draws a card with its name, and returns the area below the name.
  ///
  /// - Parameter badge: a word such as `OFF`, at the end of the name's row.
  mutating func card(
    _ name: String, in rect: Rect, badge: String? = nil, isOff: Bool = false,
    isSelected: Bool = false, isLit: Bool = false
  ) -> Rect {
    draw(in: rect) { picture in
      let title = Box.sized { width, _ in
        let word = badge.flatMap { picture.badge([$0], picture.theme[.boxAlarm], columns: width) }
        return CardTitle(name: name, picture: picture, isOff: isOff, isLit: isLit)
          .followed(by: word, width: width)
      }
      // What the caller writes would cross the lower edge of an outline.
      let lastRow = Box.drawing { _, _ in }
      return picture.card(.column([title.height(.exactly(1)), .spacer, lastRow]), isOff: isOff)
    }
    if isSelected { markSelection(inColumn: rect.x, of: rect) }
    return rect.inset(horizontal: 1).cut(top: 1).rest
  }

  /// The mark that stands beside whatever is selected, which keeps its own colours.
  mutating func markSelection(inColumn x: Int, of place: Rect) {
    frame.marksSelection = true
    if context.cluster.isPlanted(.selectedMasterUnmarked),
      context.masters.contains(context.selectedMachine ?? "")
    {
      return
    }
    let rightSign = glyphs.alphabet == .ascii ? "<" : "▐"
    for y in place.y..<place.bottom {
      frame.buffer.text(
        x <= place.x ? glyphs.selected : rightSign, x: x, y: y,
        style: colour(.borderFocused).adding(.bold))
    }
  }

  mutating func waitBar(_ wait: Wait, in rect: Rect) { draw(in: rect.row(0)) { $0.waitBar(wait) } }

  /// Lets a click or an arrow select a row in an area.
  mutating func spot(_ row: RowID, of pane: Pane, in rect: Rect) {
    let pane = context.parts.isMap ? .map : pane
    guard context.screen.panes.contains(pane), let index = context.rows.index(of: row, in: pane)
    else { return }
    var isMachine = false
    if case .node = row { isMachine = true }
    if case .host(let name) = row { isMachine = context.cluster.host(named: name)?.role == .etcd }
    frame.geometry.spots.append(
      ScreenGeometry.Spot(pane: pane, index: index, rect: rect, isMachine: isMachine))
  }

  /// The same for a row of the actions, by its index.
  mutating func spot(action index: Int, in rect: Rect) {
    guard !context.parts.isMap, context.screen.panes.contains(.actions) else { return }
    frame.geometry.spots.append(
      ScreenGeometry.Spot(pane: .actions, index: index, rect: rect, isMachine: false))
  }

  /// The same for a node, by its index. It spares a large cluster the search for its name.
  mutating func spot(node index: Int, in rect: Rect) {
    guard !context.parts.isMap else {
      return spot(.node(context.observation.nodes[index].name), of: .map, in: rect)
    }
    frame.geometry.spots.append(
      ScreenGeometry.Spot(pane: .nodes, index: index, rect: rect, isMachine: true))
  }
}

extension Countdown {
  /// The columns of its time, so that its bar does not move with the digits.
  package var timeWidth: Int {
    length >= .minutes(10) ? 6 : length >= .minutes(1) || length < .seconds(5) ? 5 : 3
  }
}

extension Wait.Kind {
  /// What happens when the bar is empty, from the longest form to the shortest.
  var labels: [String] {
    switch self {
    case .heartbeat: ["marked NotReady in", "NotReady in", "grace"]
    case .eviction: ["next eviction in", "evict in", "evict"]
    case .lease(let role):
      ["\(role == .scheduler ? "scheduler" : "controller") Lease", "Lease ends", "Lease"]
    case .election: ["election in", "timeout"]
    case .probe: ["probe delay ends in", "probe delay", "probe"]
    case .backOff: ["retry in", "retry"]
    case .termination: ["pod must stop in", "stop in", "stop"]
    }
  }
}

extension ScreenContext {
  /// Whether this process acts in the current step.
  func isActing(_ role: Process.Role, on host: String) -> Bool {
    let step = step ?? keptStep
    guard let hop else { return step?.role == role && step?.isActing(on: host) == true }
    return hop.actors.contains {
      cluster.processes[$0].role == role && cluster.hosts[cluster.processes[$0].host].name == host
    }
  }

  /// Whether the current step is about this object.
  func isActedOn(_ kind: ResourceKind, _ key: ObjectKey) -> Bool {
    (hop?.subjects ?? (step ?? keptStep)?.subjects)?.contains(ObjectReference(kind, key)) ?? false
  }

  /// Rounded up: `1.2s`, `28s`, `4m10s`.
  package func timeLeft(of countdown: Countdown) -> String {
    let left = countdown.remaining(at: now)
    if left >= .milliseconds(1), left < .seconds(2), countdown.length < .seconds(5) {
      return left.brief
    }
    // A step is told a few milliseconds after its timer, and both must show the same time.
    let roundsUpFrom = TimeSpan.milliseconds(50)
    let seconds = max((left + .seconds(1) - roundsUpFrom).wholeSeconds, left > .zero ? 1 : 0)
    return seconds == 0 ? "0s" : TimeSpan.seconds(seconds).brief
  }
}
