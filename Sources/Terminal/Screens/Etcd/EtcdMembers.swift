import Basics
import Inspection
import TerminalCore
import Widgets

/// Draws one column per etcd member: role, term, vote, indices, replication progress and election
/// timers.
struct EtcdMembers {
  let model: EtcdContents

  /// The rows of each column. The last ones are dropped first when space is short.
  private enum Line: CaseIterable {
    case name, role, follows, term, committed, progress, timer, heartbeat, arriving, vote, applied,
      data

    var label: String {
      switch self {
      case .name: ""
      case .role: "role"
      case .term: "term"
      case .committed: "committed"
      case .follows: "follows"
      case .progress: "progress"
      case .timer: "timer"
      case .heartbeat: "heartbeat"
      case .arriving: "incoming"
      case .vote: "voted for"
      case .applied: "applied"
      case .data: "DB size"
      }
    }
  }

  /// The preferred height.
  static let rows = Line.allCases.count
  /// The minimum height.
  static let fewestRows = 9

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let cluster = canvas.context.cluster
    let label = 12
    for (row, line) in Line.allCases.enumerated() where row < rect.height {
      canvas.line(" " + line.label, .dim, in: rect, row: row)
    }
    let count = max(model.members.count, 1)
    let width = max((rect.width - label) / count, 10)
    let leader = model.members.indices.lazy.compactMap { cluster.etcdView(at: $0) }
      .filter { $0.role == .leader }.max { $0.term < $1.term }
    let flights = Flight.all(in: cluster, limit: 500).filter { $0.kind == .raft }
    for (index, name) in model.members.enumerated() {
      let column = Rect(
        x: rect.x + label + index * width, y: rect.y, width: width, height: rect.height)
      guard column.x < rect.right else { break }
      canvas.frame.geometry.spots.append(
        ScreenGeometry.Spot(pane: .etcd, index: index, rect: column.intersection(rect)))
      renderMember(index, name, leader, flights, &canvas, column.intersection(rect))
    }
  }

  private func renderMember(
    _ index: Int, _ name: String, _ leader: EtcdContents.MemberView?, _ flights: [Flight],
    _ canvas: inout Canvas, _ rect: Rect
  ) {
    let context = canvas.context
    guard let member = context.observation.members.named(name) else { return }
    let isSelected = context.cursor(.etcd).index == index
    let (glyph, role) = EtcdPane.mark(member, canvas.glyphs)
    let head = rect.row(0)
    var base = canvas.theme[.title]
    if isSelected {
      base = canvas.theme.selected(canvas.theme[.text], active: canvas.isFocused(.etcd))
      canvas.frame.buffer.fill(head.cut(right: 1).rest, base)
    }
    canvas.frame.buffer.spans([canvas.span(glyph + " ", role), Span(name)], in: head, base: base)
    guard let view = context.cluster.etcdView(at: index) else {
      canvas.line(member.status.word, role, in: rect, row: 1)
      return
    }
    for (row, line) in Line.allCases.enumerated() where row > 0 && row < rect.height {
      render(line, member, view, leader, flights, &canvas, rect.row(row).cut(right: 1).rest)
    }
  }

  private func render(
    _ line: Line, _ member: Observation.Member, _ view: EtcdContents.MemberView,
    _ leader: EtcdContents.MemberView?,
    _ flights: [Flight], _ canvas: inout Canvas, _ rect: Rect
  ) {
    let cluster = canvas.context.cluster
    switch line {
    case .name: break
    case .role:
      let role = EtcdPane.mark(member, canvas.glyphs).1
      let word = EtcdPane.word(member) + (view.isLearner ? ", learner" : "")
      canvas.line(
        member.isReachable ? word : "cut off", member.isReachable ? role : .error, in: rect)
    case .follows:
      let (name, role) = EtcdPane.followed(by: member)
      canvas.line(name, role, in: rect)
    case .term: canvas.line("\(view.term)", in: rect)
    case .vote:
      let vote = cluster.etcdMemberName(view.vote)
      let isOwn = view.vote == view.id
      canvas.line(
        vote.isEmpty ? "nobody yet" : isOwn ? "itself" : vote, .dim, in: rect)
    case .committed:
      let behind = view.lastIndex > view.committed ? " of \(view.lastIndex)" : ""
      canvas.line(
        [canvas.span("\(view.committed)"), canvas.span(behind, .warn)], in: rect)
    case .applied:
      canvas.line(
        [
          canvas.span("\(view.applied)", view.applied < view.committed ? .warn : .text),
          canvas.span(rect.width < 26 ? " rev" : ", revision", .dim),
          canvas.span(
            " " + (rect.width < 30 ? canvas.revision(view.revision) : "\(view.revision)")),
        ], in: rect)
    case .progress: renderProgress(view, leader, &canvas, rect)
    case .timer: renderTimer(view, &canvas, rect)
    case .heartbeat: renderHeartbeat(member, view, &canvas, rect)
    case .arriving: renderFlights(member.process, flights, &canvas, rect)
    case .data:
      let (used, all) = (bytesText(Int64(view.dbSizeInUse)), bytesText(Int64(view.dbSize)))
      canvas.line(
        rect.width < 24 ? "\(used) of \(all)" : "\(used) in use of \(all)", .dim, in: rect)
    }
  }

  /// Draws the leader's Raft progress state for this member.
  private func renderProgress(
    _ view: EtcdContents.MemberView, _ leader: EtcdContents.MemberView?, _ canvas: inout Canvas,
    _ rect: Rect
  ) {
    guard let leader else { return canvas.line("no leader", .error, in: rect) }
    if leader.id == view.id { return canvas.line("-", .dim, in: rect) }
    guard let follower = leader.followers.first(where: { $0.id == view.id }) else {
      return canvas.line("not a member", .warn, in: rect)
    }
    let (word, role): (String, Role) =
      switch follower.state {
      case .probe: ("probing", .warn)
      case .replicate: ("replicated", .ok)
      case .snapshot: ("snapshot", .pending)
      }
    let lag = leader.lastIndex - min(follower.match, leader.lastIndex)
    let silence = follower.isRecentlyActive ? 0 : 7
    var text = " \(follower.state == .replicate ? "to" : "at") \(follower.match)"
    if word.count + silence + text.count > rect.width { text = " \(follower.match)" }
    if follower.next != follower.match + 1 || lag > 0 {
      let long = text + " next \(follower.next)"
      let fits = word.count + silence + long.count <= rect.width
      if fits { text = long }
    }
    canvas.line(
      [
        canvas.span(word, role), canvas.span(text),
        canvas.span(follower.isRecentlyActive ? "" : " silent", .error),
      ], in: rect)
  }

  /// Draws the time until the election timeout, or until a leader's next quorum check.
  private func renderTimer(_ view: EtcdContents.MemberView, _ canvas: inout Canvas, _ rect: Rect) {
    let isLeader = view.role == .leader
    let timing = canvas.context.cluster.raftTiming
    let total = isLeader ? timing.electionTicks : max(view.randomizedElectionTimeout, 1)
    let left = max(total - view.electionElapsed, 0)
    let text = isLeader ? "quorum" : "election"
    let tenths = (timing.heartbeat * left).microseconds / 100_000
    let seconds = "\(tenths / 10).\(tenths % 10)s"
    let words = rect.width >= 20 ? " \(seconds) \(text)" : " \(seconds)"
    guard rect.width >= words.count + 4 else { return canvas.line(seconds, .dim, in: rect) }
    let (bar, rest) = rect.cut(left: min(rect.width - words.count - 1, 12))
    canvas.frame.buffer.bar(
      bar, value: left, of: total, glyphs: canvas.glyphs,
      style: canvas.theme[isLeader ? .ok : left * 4 < total ? .error : .info],
      trackStyle: canvas.theme[.barTrack], thin: true)
    canvas.line(words, .dim, in: rest)
  }

  /// Draws the time until a leader's next heartbeat. At higher speeds it shows only the interval.
  private func renderHeartbeat(
    _ member: Observation.Member, _ view: EtcdContents.MemberView, _ canvas: inout Canvas,
    _ rect: Rect
  ) {
    guard view.role == .leader, member.state == .running else {
      return canvas.line("-", .dim, in: rect)
    }
    let context = canvas.context
    let interval = context.cluster.raftTiming.heartbeat
    guard context.isSlow, let due = context.cluster.nextRaftTick(of: member.process) else {
      return canvas.line("every \(interval.brief)", .dim, in: rect)
    }
    let left = due - context.cluster.now
    let (bar, rest) = rect.cut(left: min(max(rect.width - 13, 3), 12))
    canvas.frame.buffer.bar(
      bar, value: Int(left.microseconds), of: Int(interval.microseconds), glyphs: canvas.glyphs,
      style: canvas.theme[.ok], trackStyle: canvas.theme[.barTrack], thin: true)
    canvas.line(" " + left.brief, .dim, in: rest)
  }

  /// Draws the Raft messages that are in flight to this member.
  private func renderFlights(
    _ process: Int, _ flights: [Flight], _ canvas: inout Canvas, _ rect: Rect
  ) {
    let mine = flights.filter { $0.to == process }
    guard let first = mine.first else { return canvas.line("-", .dim, in: rect) }
    let more = mine.count > 1 ? " +\(mine.count - 1)" : ""
    canvas.line("\(canvas.glyphs.arrow) \(first.words)\(more)", .changed, in: rect)
  }
}
