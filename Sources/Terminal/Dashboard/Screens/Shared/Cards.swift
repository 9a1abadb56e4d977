import Basics
import Inspection
import KubeAPI
import TerminalCore

/// The parts that the pictures share: cards, lit names and draining bars.
extension Canvas {
  /// The style of the component that acts in the current step.
  var litStyle: Style {
    Style(foreground: theme[.text].foreground, attributes: [.bold, .reverse])
  }

  /// A role's colour without its attributes, which some themes use to mark errors.
  func colour(_ role: Role) -> Style { Style(foreground: theme[role].foreground) }

  /// Draws a card's frame and name, and returns the area inside.
  ///
  /// - Parameter badge: a word such as `OFF`, set into the top edge.
  mutating func card(
    _ name: String, in rect: Rect, border: Role = .border, badge: String? = nil,
    isSelected: Bool = false, isLit: Bool = false
  ) -> Rect {
    let role = isLit ? .text : isSelected && border == .border ? .borderFocused : border
    frame.buffer.box(rect, lines: isSelected ? glyphs.boxFocused : glyphs.box, style: colour(role))
    var top = rect.row(0).inset(horizontal: 1)
    if let badge {
      let text = TextWidth.of(name) + badge.count + 2 <= top.width ? " \(badge) " : badge
      let (rest, place) = top.cut(right: text.count)
      frame.buffer.line(text, in: place, style: colour(border).adding([.bold, .reverse]))
      top = rest
    }
    let title = colour(border == .border ? .title : border).adding(.bold)
    // The end of a machine's name tells it from the others.
    let shown =
      TextWidth.of(name) <= top.width ? name : glyphs.ellipsis + name.suffix(max(top.width - 1, 0))
    frame.buffer.spans(
      [Span(shown, isSelected ? theme.selected(title, active: true) : title)], in: top)
    return rect.inset(horizontal: 1, vertical: 1)
  }

  /// Draws the longest label that fits, the time left, and a bar that drains.
  mutating func waitBar(_ wait: Wait, in rect: Rect) {
    let timeWidth = wait.countdown.timeWidth
    let room = rect.width - timeWidth - 1
    let roomBesideBar = room - 1 - max(rect.width / 4, 3)
    let labels = wait.kind.labels
    // A time without its label means nothing, so the bar gives way first.
    let label = labels.first { $0.count <= roomBesideBar } ?? labels.last { $0.count <= room }
    let text =
      (label.map { $0 + " " } ?? "") + padded(self.text(of: wait.countdown), timeWidth) + " "
    let (words, rest) = rect.cut(left: text.count)
    line(text, .warn, in: words)
    bar(of: wait.countdown, in: rest)
  }

  /// The time left, rounded up: `1.2s`, `28s`, `4:10`.
  func text(of countdown: Countdown) -> String {
    let left = countdown.remaining(at: context.cluster.now)
    if left < .seconds(2), countdown.length < .seconds(5) { return left.brief }
    // A step is told a few milliseconds after its timer, and both must show the same time.
    let roundsUpFrom = TimeSpan.milliseconds(50)
    let seconds = max((left + .seconds(1) - roundsUpFrom).wholeSeconds, left > .zero ? 1 : 0)
    if seconds >= 3_600 { return left.humanDuration }
    return seconds < 60
      ? "\(seconds)s" : "\(seconds / 60):\(String(100 + seconds % 60).dropFirst())"
  }

  mutating func bar(of countdown: Countdown, in rect: Rect) {
    frame.buffer.bar(
      rect, value: Int(countdown.remaining(at: context.cluster.now).microseconds / 1000),
      of: max(Int(countdown.length.microseconds / 1000), 1), glyphs: glyphs, style: colour(.warn),
      trackStyle: theme[.barTrack], thin: true)
  }

  /// Makes an area select a row when it is clicked.
  mutating func spot(_ row: RowID, of pane: Pane, in rect: Rect) {
    let pane = context.parts.isMap ? .map : pane
    guard context.screen.panes.contains(pane), let index = context.rows.index(of: row, in: pane)
    else { return }
    // Later spots lie on top of earlier ones.
    frame.geometry.spots.insert(ScreenGeometry.Spot(pane: pane, index: index, rect: rect), at: 0)
  }
}

extension Countdown {
  /// The columns of its time, so that its bar does not move with the digits.
  var timeWidth: Int {
    length >= .minutes(10) || length < .seconds(5) ? 5 : length >= .minutes(1) ? 4 : 3
  }
}

extension Wait.Kind {
  /// What happens when the bar is empty, from the longest form to the shortest.
  var labels: [String] {
    switch self {
    case .heartbeat: ["marked NotReady in", "NotReady in", "grace"]
    case .eviction: ["pods evicted in", "evict in", "evict"]
    case .lease(let role):
      ["\(role == .scheduler ? "scheduler" : "controller") Lease", "Lease ends", "Lease"]
    case .election: ["election in", "timeout", "vote"]
    case .probe: ["first probe in", "probe in", "probe"]
    case .backOff: ["back-off ends in", "retry in", "retry"]
    case .termination: ["pod must stop in", "stop in", "stop"]
    }
  }
}

extension ScreenContext {
  /// Whether this process acts in the current step.
  func isActing(_ role: Process.Role, on host: String) -> Bool {
    step?.role == role && step?.host == host
  }

  /// Whether the current step is about this object.
  func isActedOn(_ kind: ResourceKind, _ key: ObjectKey) -> Bool {
    step?.subjects.contains(ObjectReference(kind, key)) ?? false
  }
}
