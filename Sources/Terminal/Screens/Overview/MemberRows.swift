import Inspection
import Story
import TerminalCore

/// The etcd pane of the picture: each member with the end of its log. Where there are fewer rows
/// than members, the leader keeps its row and the others share the rest.
struct MemberRows {
  let picture: ClusterPicture
  /// That of the lit step.
  let path: MessagePath?

  /// The columns beside a name in which the term leaves room for two entries.
  private static let widthForTerm: Int = 23
  /// The columns of `leader, term 2`, and of `follower`.
  private static let widthOfTerm: Int = 15
  private static let widthOfRole: Int = 10
  private static let mostEntries: Int = 3
  private static let widthForLog: Int = 32
  private static let widthForStars: Int = 48

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let observation = canvas.context.observation
    let members = observation.members
    guard rect.width >= Self.widthForLog else { return renderNarrow(&canvas, in: rect) }
    let subtitle = canvas.span(
      quorum(canvas.context, columns: rect.width - 9), observation.quorumRole)
    let inner = canvas.framed(.etcd, in: rect, subtitle: [subtitle]).inset(horizontal: 1)
    guard members.count > inner.height else {
      for (row, member) in members.enumerated() { render(member, &canvas, in: inner.row(row)) }
      return
    }
    let leader = members.filter { $0.state == .running && $0.role == .leader }.max {
      $0.term < $1.term
    }
    let hasOwnRow = leader != nil && inner.height > 1
    if let leader, hasOwnRow { render(leader, &canvas, in: inner.row(0)) }
    let others = members.filter { !hasOwnRow || $0.name != leader?.name }
    let area = inner.cut(top: hasOwnRow ? 1 : 0).rest
    let perRow = (others.count + area.height - 1) / area.height
    let width = area.width / max(perRow, 1)
    for (index, member) in others.enumerated() {
      let place = area.row(index / perRow).cut(left: index % perRow * width).rest.cut(left: width)
        .left
      let forms = [
        member.name + " " + word(member), member.name,
        ControlPane.short(member.name),
      ]
      let style = canvas.colour(role(of: member))
      draw([Span(forms.fitting(width - 1), style)], of: member, &canvas, in: place)
    }
  }

  /// Beside the loops: each member with its role, and below them the margin and the term.
  private func renderNarrow(_ canvas: inout Canvas, in rect: Rect) {
    let observation = canvas.context.observation
    let count = canvas.span(
      "\(observation.healthyMembers)/\(observation.voters)", observation.quorumRole)
    let inner = canvas.framed(.etcd, in: rect, subtitle: [count]).inset(horizontal: 1)
    let members = observation.members.filter {
      !canvas.context.cluster.isAbsent(canvas.context.cluster.processes[$0.process])
    }
    let longestWord = "* follower".count - 1
    let isRoomy = members.allSatisfy { $0.name.count + longestWord < inner.width }
    for (row, member) in members.prefix(inner.height).enumerated() {
      let role = role(of: member)
      let name = isRoomy ? member.name : ControlPane.short(member.name)
      let sign = role == .leader ? Mark.leader.sign(canvas.glyphs) + " " : ""
      let spans = [
        Span(name + " ", canvas.colour(member.state == .running ? .text : .error)),
        Span(
          sign + word(member),
          canvas.colour(role).adding(role == .text ? [] : .bold)),
      ]
      draw(spans, of: member, &canvas, in: inner.row(row))
    }
    let margin: String? =
      switch observation.spareMembers {
      case _ where observation.splitText != nil: "split"
      case _ where observation.alarmText != nil: observation.alarmText
      case _ where observation.hasNoEtcd || observation.isEtcdStarting || observation.voters == 1:
        nil
      case ..<0: "needs \(observation.quorum)"
      default: canvas.context.next == nil ? nil : observation.spareText
      }
    let term = members.first { role(of: $0) == .leader }.map { "term \($0.term)" }
    let notes = [(margin, observation.quorumRole), (term, .dim)].compactMap { text, role in
      text.map { canvas.span($0, role) }
    }
    for (row, note) in zip(members.count..<max(inner.height, members.count), notes) {
      canvas.line([note], in: inner, row: row)
    }
  }

  private func quorum(_ context: ScreenContext, columns: Int) -> String {
    let observation = context.observation
    let running = observation.members.count { $0.state == .running && !$0.isRemoved }
    if let split = observation.splitText { return [split, "split"].fitting(columns) }
    // With one member, a quorum is not what is missing.
    if observation.voters == 1, running == 0, !observation.hasNoEtcd {
      return "0 of 1 up"
    }
    if context.parts.stage == nil, let count = context.quorumCount(columns: columns) {
      return count
    }
    guard observation.spareMembers >= 0, observation.alarms.isEmpty, observation.learners == 0,
      !observation.hasNoEtcd
    else { return context.quorumLine(columns: columns) }
    let isAnyCutOff = running > observation.healthyMembers
    let count =
      "\(observation.healthyMembers) of \(observation.voters) \(isAnyCutOff ? "connected" : "up")"
    // While a question is open, it does not say how many members may fail.
    guard context.next != nil else { return count }
    return ["\(count), \(observation.spareText)", count].fitting(columns)
  }

  private func word(_ member: Observation.Member) -> String {
    if member.isRemoved { return "removed" }
    guard member.state == .running else { return member.status.word }
    return member.isReachable ? EtcdPane.word(member) : "cut off"
  }

  private func role(of member: Observation.Member) -> Role {
    let role = EtcdPane.mark(member, .unicode).1
    return role == .follower ? .text : role
  }

  private func draw(
    _ spans: [Span], of member: Observation.Member, _ canvas: inout Canvas, in rect: Rect
  ) {
    canvas.line(spans, in: rect)
    canvas.spot(.member(member.name), of: .etcd, in: rect)
    if canvas.isSelected(.member(member.name)) {
      canvas.markSelection(inColumn: rect.x - 1, of: rect)
    }
  }

  private func render(_ member: Observation.Member, _ canvas: inout Canvas, in rect: Rect) {
    if canvas.context.cluster.isAbsent(canvas.context.cluster.processes[member.process]) {
      return canvas.line("\(member.name) has no member", .dim, in: rect)
    }
    let role = role(of: member)
    let longestName = canvas.context.observation.members.map(\.name.count).max() ?? 0
    let nameWidth = min(longestName, rect.width / 2)
    let name = TextWidth.truncatedMiddle(
      member.name, columns: nameWidth, ellipsis: canvas.glyphs.ellipsis)
    var state = word(member)
    let entries = stepsEntry(canvas)
    let star = Mark.leader.sign(canvas.glyphs) + " "
    let hasStars = canvas.context.parts.stage == nil && rect.width >= Self.widthForStars
    let starOrGap = role == .leader ? star : padded("", star.count)
    let sign = hasStars ? starOrGap : ""
    let besideName = rect.width - nameWidth - 1 - sign.count
    // The term gives way to the name of what a step has written.
    let leastEntry = entries.last.map(TextWidth.of) ?? 0
    let needsRoom =
      leastEntry > besideName - Self.widthOfTerm && leastEntry <= besideName - Self.widthOfRole
    let hasTerm =
      besideName + 1 >= Self.widthForTerm && !needsRoom && canvas.context.isUnderstood("term")
    if hasTerm, member.role == .leader, member.state == .running, member.isReachable {
      state += ", term \(member.term)"
    }
    let lag = (canvas.context.observation.members.map(\.lastIndex).max() ?? 0) - member.lastIndex
    let isBehind = member.lastIndex > 0 && lag > 1
    let head = [
      Span(padded(name, nameWidth + 1), canvas.colour(member.state == .running ? .text : .error)),
      Span(
        sign + padded(state + " ", hasTerm && !isBehind ? Self.widthOfTerm : Self.widthOfRole),
        canvas.colour(role).adding(role == .text ? [] : .bold)),
    ]
    draw(head, of: member, &canvas, in: rect)
    let rest = rect.cut(left: head.width).rest
    if let wait = picture.waits.first(where: { $0.kind == .election && $0.host == member.name }),
      wait.kind.labels.contains(where: { $0.count + wait.countdown.timeWidth < rest.width })
    {
      return canvas.waitBar(wait, in: rest)
    }
    if hasStepsEntry(member, canvas.context),
      let entry = entries.first(where: { TextWidth.of($0) <= rest.width })
    {
      return canvas.line(entry, in: rest)
    }
    guard isBehind else { return renderLog(of: member, &canvas, in: rest) }
    let forms = ["\(lag) entries behind", "\(lag) behind", "-\(lag)"]
    canvas.line([Span(forms.fitting(rest.width), canvas.colour(.warn))], in: rest)
  }

  private func hasStepsEntry(_ member: Observation.Member, _ context: ScreenContext) -> Bool {
    LitPath(path, context)?.isStored(on: member.process, in: context.cluster) == true
  }

  /// `720 Pod web-…vcxcq`, from the longest form to the shortest. Empty unless the lit step has written.
  private func stepsEntry(_ canvas: borrowing Canvas) -> [String] {
    guard let entry = path?.entry, let subject = path?.subject else { return [] }
    let name = subject.key.name.escapingControls
    let kind = subject.kind.kind
    let owners = picture.workloads.map(\.reference.key.name).filter { name.hasPrefix($0 + "-") }
    let short =
      subject.kind == .pod ? owners.map { PodTiles.shortened(name, of: $0, canvas.glyphs) } : []
    let numbered = (short + [name] + owners).map { "\(entry.index) \(kind) \($0)" }
    let shortest = owners.first.map { "\(kind) \($0)" } ?? "\(entry.index) \(kind)"
    return (numbered + [shortest]).filter(canvas.context.isUnderstood)
  }

  /// The indices of the newest entries. They are dim, but for one that is missing or not committed.
  private func renderLog(of member: Observation.Member, _ canvas: inout Canvas, in rect: Rect) {
    let last = canvas.context.observation.members.map(\.lastIndex).max() ?? 0
    let digits = String(last).count
    let count = min((rect.width + 1) / (digits + 1), Self.mostEntries, Int(clamping: last))
    guard count > 0, member.lastIndex > 0 else { return }
    let first = last - UInt64(count - 1)
    let entries = (first...last).map { index -> Span in
      let text = index <= member.lastIndex ? String(index) : canvas.mark(.missing).text
      let isSettled = index <= member.commit || member.state != .running
      let style = isSettled ? canvas.theme[.dim] : canvas.colour(.warn)
      return Span(padded(text, digits), style)
    }
    let label = rect.width >= count * (digits + 1) + "log".count ? [canvas.span("log ", .dim)] : []
    canvas.line(label + entries.map { [$0] }.joined(separator: [Span(" ")]), in: rect)
  }
}
