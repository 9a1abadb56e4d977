import Basics
import Branching
import Engine
import Inspection
import Screens
import Session
import TerminalCore
import Widgets

/// The timeline at the bottom of the screen: leaders, faults, write outages, failed requests, write volume,
/// bookmarks and the current time.
struct TimelineStrip {
  let state: AppState

  private static let labelWidth: Int = 12
  private static let fixedRows: Int = 4

  func render(_ canvas: inout Canvas, in rect: Rect) {
    guard rect.height > Self.fixedRows, rect.width > 40 else { return }
    let track = state.track
    guard !track.moments.isEmpty else { return }
    let area = rect.cut(left: 1 + Self.labelWidth).rest.cut(right: 1).rest
    let end = max(max(state.timeline.end, state.timeline.now).second, 1)
    let columns = Self.columns(track, end: end, width: area.width)
    let hosts = state.timeline.world.etcdMemberNames + state.masters
    // The faults, the requests, the writes and the axis come after the leaders.
    let leaders = min(rect.height - Self.fixedRows, VitalSigns.components.count)
    let roles: [Process.Role] = [.etcd, .controllerManager, .scheduler]
    let labels = roles.prefix(leaders).map(\.shortName) + ["faults", "requests", "etcd writes"]
    for (row, text) in labels.enumerated() { label(text, .dim, &canvas, rect.row(row)) }
    for row in 0..<leaders { renderLeaders(row, among: hosts, columns, &canvas, area.row(row)) }
    renderFaults(columns, &canvas, area.row(leaders))
    renderRequests(columns, &canvas, area.row(leaders + 1))
    renderTime(columns, end: end, &canvas, area.row(leaders + 2))
    TimeRuler(end: end).render(&canvas, in: area.row(leaders + 3))
    canvas.frame.geometry.timeline = area
    canvas.frame.geometry.timelineEnd = end
  }

  private func label(
    _ text: String, _ role: Role, _ canvas: inout Canvas, _ rect: Rect
  ) {
    canvas.line(text, role, in: rect.cut(left: 1).rest.cut(left: Self.labelWidth - 1).left)
  }

  private struct Part {
    /// Of each component; nil for a column without a moment.
    var leaders: [String]?
    var faults = 0
    var canWrite = true
    var writes: Int64 = 0
    /// The percentage of requests that failed at the worst moment; nil without a Service.
    var failed: Int?
    /// Whether etcd could not accept writes during this column's period.
    var isBlocked: Bool { leaders != nil && !canWrite }
  }

  /// Groups the recorded moments into screen columns, keeping the worst fault count and write
  /// status of each.
  private static func columns(_ track: TimeTrack, end: UInt64, width: Int) -> [Part] {
    var parts = [Part](repeating: Part(), count: max(width, 1))
    let moments = track.moments
    func column(_ index: Int) -> Int {
      Int(min(moments[index].second, end) * UInt64(max(width - 1, 0)) / end)
    }
    // Don't count the time before the first quorum as an outage.
    var hasServed = false
    // Nor a Service that has yet to start.
    var hasAnswered = false
    var first = 0
    while first < moments.count {
      let at = column(first)
      let next = (first..<moments.count).partitioningIndex { column($0) > at }
      var part = Part(leaders: moments[next - 1].signs.leaders)
      // Access by index to avoid copying moments; hours of simulation have many thousands.
      for index in first..<next {
        let canWrite = moments[index].signs.canWrite
        hasServed = hasServed || canWrite
        part.faults = max(part.faults, moments[index].signs.faults)
        part.canWrite = part.canWrite && (canWrite || !hasServed)
        if let percent = moments[index].requests, hasAnswered || percent > 0 {
          hasAnswered = true
          part.failed = max(part.failed ?? 0, 100 - percent)
        }
        let before = moments[max(index - 1, 0)].signs.revision
        part.writes += max(moments[index].signs.revision - before, 0)
      }
      // If there are more columns than seconds, one moment fills several columns.
      for x in at..<(next < moments.count ? column(next) : at + 1) { parts[x] = part }
      first = next
    }
    return parts
  }

  /// Draws a band for each period of leadership, with the leader's name if it fits.
  private func renderLeaders(
    _ component: Int, among hosts: [String], _ columns: [Part], _ canvas: inout Canvas, _ rect: Rect
  ) {
    let isAscii = canvas.glyphs.alphabet == .ascii
    // Don't show the time before the first election as leaderless.
    let first = columns.firstIndex { $0.leaders?[component].isEmpty == false }
    let blank = canvas.glyphs.barEmpty
    let track = canvas.theme[.barTrack]
    var x = 0
    while x < columns.count {
      guard let leader = columns[x].leaders?[component], let first, x >= first else {
        canvas.frame.buffer.put(blank, x: rect.x + x, y: rect.y, style: track)
        x += 1
        continue
      }
      var end = x
      while end < columns.count, columns[end].leaders?[component] == leader {
        end += 1
      }
      let index = hosts.firstIndex(of: leader) ?? -1
      let style = canvas.theme[leader.isEmpty ? .error : Role.term(index)]
      var stroke: Unicode.Scalar = isAscii ? "=" : "━"
      if leader.isEmpty { stroke = isAscii ? "x" : "╳" }
      let band = Rect(x: rect.x + x, y: rect.y, width: end - x, height: 1)
      canvas.frame.buffer.rule(band, stroke, style: style)
      let name = leader.isEmpty ? "nobody" : leader
      let shown = end - x >= name.count + 3 ? name : ControlPane.short(leader)
      if end - x >= shown.count + 2, !leader.isEmpty || end - x > 8 {
        canvas.frame.buffer.text(
          " \(shown) ", x: rect.x + x + 1, y: rect.y, style: style, clip: rect)
      }
      x = end
    }
  }

  /// Draws the periods with active faults and those in which etcd could not accept writes.
  private func renderFaults(_ columns: [Part], _ canvas: inout Canvas, _ rect: Rect) {
    let isAscii = canvas.glyphs.alphabet == .ascii
    // Use only the colours: in monochrome, errors are reversed, and a reversed full block looks
    // blank.
    let red = Style(
      foreground: canvas.theme[.error].foreground, background: canvas.theme[.error].background)
    canvas.frame.buffer.rule(rect, canvas.glyphs.barEmpty, style: canvas.theme[.barTrack])
    guard columns.contains(where: { $0.isBlocked || $0.faults > 0 }) else { return }
    for (x, part) in columns.enumerated() {
      if part.isBlocked {
        canvas.frame.buffer.put(isAscii ? "X" : "█", x: rect.x + x, y: rect.y, style: red)
      } else if part.faults > 0 {
        canvas.frame.buffer.put(
          isAscii ? "!" : "▄", x: rect.x + x, y: rect.y, style: canvas.theme[.warn])
      }
    }
    // Label the longest outage, if the text fits inside it.
    let blocked = Self.longestBlocked(columns)
    let text = [" nothing can be written ", " no writes "].first { $0.count <= blocked.count }
    if let text {
      let start = blocked.lowerBound + (blocked.count - text.count) / 2
      canvas.frame.buffer.text(
        text, x: rect.x + start, y: rect.y, style: red.adding(.reverse), clip: rect)
    }
  }

  /// A bar is as high as the share of requests that failed.
  private func renderRequests(_ columns: [Part], _ canvas: inout Canvas, _ rect: Rect) {
    let (glyphs, theme) = (canvas.glyphs, canvas.theme)
    let red = Style(foreground: theme[.error].foreground, background: theme[.error].background)
    let steps = glyphs.sparks.count - 1
    canvas.frame.buffer.rule(rect, glyphs.barEmpty, style: theme[.barTrack])
    for (x, part) in columns.enumerated() {
      guard let failed = part.failed, failed > 0 else { continue }
      canvas.frame.buffer.put(
        glyphs.sparks[max(failed * steps / 100, 1)], x: rect.x + x, y: rect.y, style: red)
    }
    guard let worst = columns.compactMap(\.failed).max() else { return }
    let text = worst == 0 ? " none failed " : " up to \(worst)% failed "
    let first = columns.firstIndex { $0.failed ?? 0 > 0 } ?? text.count + 1
    let after = (columns.lastIndex { $0.failed ?? 0 > 0 } ?? 0) + 1
    let start = first >= text.count ? first - text.count : after
    guard start + text.count <= rect.width else { return }
    canvas.frame.buffer.text(
      text, x: rect.x + start, y: rect.y, style: worst == 0 ? theme[.dim] : red, clip: rect)
  }

  /// The longest range of columns in which etcd could not accept writes.
  private static func longestBlocked(_ columns: [Part]) -> Range<Int> {
    var longest = 0..<0
    var start = 0
    for (x, part) in columns.enumerated() {
      if !part.isBlocked {
        start = x + 1
      } else if x + 1 - start > longest.count {
        longest = start..<x + 1
      }
    }
    return longest
  }

  /// Draws the write volume, the bookmarks and the current time.
  private func renderTime(
    _ columns: [Part], end: UInt64, _ canvas: inout Canvas, _ rect: Rect
  ) {
    var marks = state.bookmarksHere.map {
      Timeline.Mark(at: Int($0.at.second), canvas.glyphs.marker, .mark)
    }
    // Mark the fork point of each branch.
    let fork = canvas.glyphs.alphabet == .ascii ? "Y" : "┬"
    for branch in state.timeline.branches where branch.parent != nil {
      marks.append(
        Timeline.Mark(at: Int(branch.forkedAt.second), fork, .changed))
    }
    Timeline(
      start: 0, end: Int(end), position: Int(state.timeline.now.second),
      density: columns.map { Int($0.writes) }, marks: marks
    ).render(into: &canvas.frame.buffer, in: rect, theme: canvas.theme)
  }
}

extension AppState {

  /// The time at a point on the timeline strip, or nil if the point is outside it.
  func moment(at point: Point) -> Tick? {
    let track = geometry.timeline
    guard track.contains(point), track.width > 1 else { return nil }
    let second =
      UInt64(point.x - track.x) * geometry.timelineEnd / UInt64(track.width - 1)
    return Tick(microseconds: second * 1_000_000)
  }
}
