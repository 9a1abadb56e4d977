import Basics
import Inspection
import TerminalCore
import Widgets

/// The members as cards joined by wires, with the messages that travel between them.
struct RaftMembers {
  let picture: RaftPicture
  let wiring: Wiring

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let layout = RaftLayout(members: picture.members.count, leader: picture.protagonist, in: rect)
    let observation = canvas.context.observation
    if observation.unstartedMembers > 0,
      observation.revision > 1 || observation.voters > picture.members.count
    {
      canvas.line("\(observation.unstartedMembers) added, not started", .warn, in: rect.row(0))
    }
    let all = picture.members.indices
    var strokes = StrokeGrid(rect)
    for from in all {
      for to in all where from < to && (layout.isWired(from, to) || isFaulty(from, to, canvas)) {
        strokes.add(layout.stroke(from: from, to: to), role: .wire, upright: false)
      }
    }
    let messages = RaftPassage.all(in: picture, canvas.context, canvas.glyphs)
    for message in messages where !message.isRoutine {
      strokes.add(
        layout.stroke(from: message.from, to: message.to), role: .title, upright: false)
    }
    strokes.render(into: &canvas.frame.buffer, theme: canvas.theme)
    for index in all { renderCard(index, &canvas, in: layout.cards[index].intersection(rect)) }
    renderBreaks(layout, &canvas, in: rect)
    renderBackup(layout, &canvas, in: rect)
    var taken = layout.cards
    for message in messages { render(message, layout, taken: &taken, &canvas, in: rect) }
  }

  private func isFaulty(_ one: Int, _ other: Int, _ canvas: borrowing Canvas) -> Bool {
    let (a, b) = (picture.members[one].host, picture.members[other].host)
    let network = canvas.context.cluster.network
    return !network.fault(from: a, to: b).isNone || !network.fault(from: b, to: a).isNone
  }

  /// The latest snapshot as a file in a free corner, with an arrow for what last happened to it.
  private func renderBackup(_ layout: RaftLayout, _ canvas: inout Canvas, in rect: Rect) {
    let (saved, restored) = canvas.context.cluster.backupTimes
    guard let last = [saved, restored].compactMap({ $0 }).max() else { return }
    let place = rect.cut(top: 3).top.cut(right: 20).right
    guard layout.cards.allSatisfy({ $0.intersection(place).isEmpty }) else { return }
    let isRestored = last == restored
    canvas.frame.buffer.fill(place, canvas.theme.base)
    let inner = canvas.card(
      "snapshot file", in: place,
      isLit: canvas.context.cluster.now - last < .seconds(3))
    let arrow = canvas.glyphs.arrow(
      from: Point(x: 0, y: 0), to: Point(x: isRestored ? -1 : 1, y: 0))
    let time = clockText(last).prefix { $0 != "." }
    canvas.line("\(arrow) \(isRestored ? "restored" : "saved") \(time)", .info, in: inner)
  }

  /// Crosses out each wire at a member that is gone, and marks faulty links halfway.
  private func renderBreaks(_ layout: RaftLayout, _ canvas: inout Canvas, in rect: Rect) {
    let network = canvas.context.cluster.network
    for (from, member) in picture.members.enumerated() {
      for (to, other) in picture.members.enumerated() where to != from {
        let wire = layout.wire(from: from, to: to)
        guard !wire.isEmpty, layout.isWired(from, to) || isFaulty(from, to, canvas) else {
          continue
        }
        let isGone = member.view == nil || network.isIsolated(member.host)
        let fault = network.faultyDirections.first { $0.from == member.host && $0.to == other.host }
        guard isGone || fault != nil else { continue }
        let isCut = isGone || fault?.fault.isCut == true
        let point = wire[isGone ? 0 : wire.count / 2]
        canvas.frame.buffer.text(
          isCut ? canvas.glyphs.cross : fault?.fault.lossPercent ?? 0 > 0 ? "%" : "~", x: point.x,
          y: point.y, style: canvas.colour(isCut ? .error : .warn), clip: rect)
      }
    }
  }

  /// Draws the longest label that has room near the message, or else only its arrow.
  private func render(
    _ message: RaftPassage, _ layout: RaftLayout, taken: inout [Rect], _ canvas: inout Canvas,
    in rect: Rect
  ) {
    let wire = layout.wire(from: message.from, to: message.to)
    guard !wire.isEmpty else { return }
    let position = message.progress * (wire.count - 1) / 1000
    let point = wire[position]
    // At the end of the wire, it keeps the direction in which it has come.
    let way = wire.count > 1 ? wire : wire + [layout.cards[message.to].middle]
    let last = way[min(position, way.count - 2)]
    let next = way[min(position + 1, way.count - 1)]
    let arrow = canvas.glyphs.arrow(from: last, to: next)
    let labels = message.forms.map {
      next.y == last.y && next.x < last.x ? "\(arrow) \($0) " : " \($0) \(arrow)"
    }
    for text in labels + [arrow] {
      let shifts = (0...text.count / 2).flatMap { [$0, -$0] }
      let place = shifts.lazy.map {
        Rect(x: point.x - text.count / 2 + $0, y: point.y, width: text.count, height: 1)
      }.first { [taken] place in
        rect.intersection(place) == place && taken.allSatisfy { $0.intersection(place).isEmpty }
      }
      guard let place else { continue }
      canvas.frame.buffer.line(text, in: place, style: canvas.theme[message.look])
      return taken.append(place)
    }
  }

  // MARK: Cards

  private func renderCard(_ index: Int, _ canvas: inout Canvas, in rect: Rect) {
    let (context, member) = (canvas.context, picture.members[index])
    guard let observed = context.observation.members.named(member.name) else { return }
    let badge: String? =
      if !context.cluster.hosts[member.host].isPowered {
        "OFF"
      } else if observed.isRemoved {
        canvas.context.cluster.isBare ? "NO MEMBER" : "REMOVED"
      } else if observed.state != .running {
        observed.status.word.uppercased()
      } else {
        !observed.isReachable ? "CUT" : member.diskTrouble
      }
    canvas.spot(.member(member.name), of: .etcd, in: rect)
    var inner = canvas.card(
      member.name, in: rect, badge: badge, isOff: !context.cluster.hosts[member.host].isPowered,
      isSelected: context.cursor(.etcd).index == index && context.rules.showsSelection)
    if inner.width >= 22 { inner = inner.inset(horizontal: 1) }
    guard let view = member.view else {
      let hasLed = context.cluster.processes[observed.process].endedAsLeader
      let log =
        member.lastIndex == 0
        ? ["no log on disk"] : ["log kept on disk", "up to entry \(member.lastIndex)"]
      let lines = (hasLed && inner.height > log.count ? ["was the leader"] : []) + log
      for (row, line) in lines.enumerated() { canvas.line(line, in: inner, row: row) }
      return
    }
    let (body, last) = inner.cut(bottom: 1)
    let isStanding = view.role == .candidate || view.role == .preCandidate
    // The first row is the member's box.
    var lines = [[], state(member, view, canvas, width: inner.width)]
    let hasTitle = body.height > 1 || view.role != .candidate
    if !hasTitle { lines.removeFirst() }
    // The vote of a member that has since stopped is no longer known.
    let hasAllVotes = context.observation.majority.isReached(by: member.votes) && context.hop == nil
    if view.role == .leader, picture.members.count > 3, hasAllVotes {
      lines.insert(votes(member, view, canvas, width: inner.width), at: 1)
    }
    if !context.parts.lacksRaftLog {
      lines += figures(view, canvas).prefix(max(body.height - lines.count, 0))
    }
    for (row, line) in lines.enumerated() { canvas.line(line, in: body, row: row) }
    if hasTitle { renderTitle(view, of: observed, &canvas, in: body.row(0)) }
    if let remark = remark(about: observed, canvas, width: last.width) {
      return canvas.line(remark, in: last)
    }
    guard view.role != .leader, !view.isLearner else {
      guard view.role == .leader else { return }
      let interval = context.cluster.raftTiming.heartbeat.brief
      let forms = ["a heartbeat every \(interval)", "heartbeat \(interval)"]
      return canvas.line(forms.fitting(last.width), .dim, in: last)
    }
    renderTimeout(view, isUrgent: isStanding || view.electionElapsed > 2, &canvas, in: last)
  }

  /// The member's role and term, in the look that its box has in the overview.
  private func renderTitle(
    _ view: EtcdContents.MemberView, of member: Observation.Member, _ canvas: inout Canvas,
    in rect: Rect
  ) {
    let words =
      switch view.role {
      case .leader: ["LEADER"]
      case .follower: [view.isLearner ? "learner" : "follower"]
      case .preCandidate: ["pre-candidate", "pre-vote"]
      case .candidate: ["candidate"]
      }
    let host = canvas.context.cluster.processes[member.process].host
    canvas.draw(in: rect) { picture in
      let look = ComponentBox(.etcd, on: host, wiring, picture)?.style
      let forms = words.map { "\($0), term \(view.term)" } + words
      return picture.label(forms, look ?? picture.theme[.box])
    }
  }

  /// What a hop says of the member, such as the count of its votes.
  private func remark(about member: Observation.Member, _ canvas: borrowing Canvas, width: Int)
    -> [Span]?
  {
    guard let hop = canvas.context.hop, let remark = hop.remark,
      remark.process == member.process
    else { return nil }
    let forms = canvas.context.forms(of: remark.forms, canvas.glyphs)
    let isCount = hop.stage.isInsideEtcd && !hop.stage.isOfElection
    let words = (isCount ? forms.flatMap { [$0 + " have saved it", $0] } : forms).fitting(width)
    return [Span(words, canvas.colour(hop.isFailure ? .error : .title).adding(.bold))]
  }

  private func state(
    _ member: RaftPicture.Member, _ view: EtcdContents.MemberView, _ canvas: borrowing Canvas,
    width: Int
  ) -> [Span] {
    let cluster = canvas.context.cluster
    let quorum = Majority(of: view.members.count { !$0.isLearner }).size
    switch view.role {
    case .leader:
      let isBehind = view.committed < view.lastIndex
      return [canvas.span("committed \(view.committed)", isBehind ? .warn : .dim)]
    case .preCandidate: return [canvas.span("needs " + counted(quorum, "pre-vote"), .candidate)]
    case .candidate where canvas.context.hop != nil:
      return [canvas.span("needs " + counted(quorum, "vote"), .candidate)]
    case .candidate: return votes(member, view, canvas, width: width)
    case .follower where view.leader == 0:
      let hasVoted = view.vote != 0 && view.vote != view.id
      let name = cluster.etcdMemberName(view.vote)
      return [canvas.span(hasVoted ? "voted for \(name)" : "has no leader", .warn)]
    case .follower where view.electionElapsed > 2:
      let silence = (cluster.raftTiming.heartbeat * view.electionElapsed).brief
      return [
        canvas.span(
          ["no heartbeat for \(silence)", "silence for \(silence)"].fitting(width), .warn)
      ]
    case .follower: return [canvas.span("follows " + cluster.etcdMemberName(view.leader), .dim)]
    }
  }

  /// A candidate's votes against the majority that it needs, or a leader's against all voters.
  private func votes(
    _ member: RaftPicture.Member, _ view: EtcdContents.MemberView, _ canvas: borrowing Canvas,
    width: Int
  ) -> [Span] {
    let voters = view.members.count { !$0.isLearner }
    let total = view.role == .leader ? voters : Majority(of: voters).size
    let gap = width >= 13 + 2 * total ? " " : ""
    let empty = Mark.missing.sign(canvas.glyphs)
    return [
      canvas.span("votes "),
      canvas.span(String(repeating: canvas.glyphs.check + gap, count: member.votes), .ok),
      canvas.span(String(repeating: empty + gap, count: max(total - member.votes, 0))),
      canvas.span((gap.isEmpty ? " " : "") + "\(member.votes) of \(total)"),
    ]
  }

  private func figures(_ view: EtcdContents.MemberView, _ canvas: borrowing Canvas) -> [[Span]] {
    let vote = view.vote == view.id ? "itself" : canvas.context.cluster.etcdMemberName(view.vote)
    return [
      ("applied entry ", "\(view.applied)"), ("revision ", "\(view.revision)"),
      ("file ", bytesText(Int64(view.dbSize))), ("voted for ", vote.isEmpty ? "nobody" : vote),
    ].map { [canvas.span($0, .dim), canvas.span($1)] }
  }

  private func renderTimeout(
    _ view: EtcdContents.MemberView, isUrgent: Bool, _ canvas: inout Canvas, in rect: Rect
  ) {
    let timing = canvas.context.cluster.raftTiming
    let left = max(view.randomizedElectionTimeout - view.electionElapsed, 0)
    let tenths = (timing.heartbeat * left).microseconds / 100_000
    let label =
      (rect.width >= 36 ? "election timeout " : "timeout ")
      + (rect.width >= 26 ? "\(tenths / 10).\(tenths % 10)s " : "")
    let (words, bar) = rect.cut(left: label.count)
    canvas.line(label, isUrgent ? .warn : .dim, in: words)
    // All bars have one scale, so the shortest one runs out first.
    canvas.frame.buffer.bar(
      bar, value: left, of: max(2 * timing.electionTicks, 1), glyphs: canvas.glyphs,
      style: canvas.colour(isUrgent ? .warn : .info), trackStyle: canvas.theme[.barTrack],
      thin: true)
  }
}

extension [String] {
  /// The first form that fits, or else the last.
  package func fitting(_ columns: Int) -> String { first { $0.count <= columns } ?? last ?? "" }
}
