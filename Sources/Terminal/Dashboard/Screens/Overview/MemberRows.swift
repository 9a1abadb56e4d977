import Inspection
import TerminalCore

/// The etcd pane of the picture: each member with the end of its log. Where there are fewer rows
/// than members, the leader keeps its row and the others share the rest.
struct MemberRows {
  let picture: ClusterPicture

  private static let widthForTerms: Int = 48

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let observation = canvas.context.observation
    let members = observation.members
    var quorum = canvas.context.quorumLine(columns: rect.width - 14)
    if members.count >= rect.height, observation.spareMembers >= 0, observation.alarms.isEmpty,
      canvas.context.next != nil
    {
      let count = "\(observation.healthyMembers) of \(observation.voters)"
      quorum = ["\(count) up, can lose \(observation.spareMembers)", "\(count) up"].fitting(
        rect.width - 14)
    }
    let inner = canvas.framed(
      .etcd, in: rect, subtitle: [canvas.span(quorum, observation.quorumRole)])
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
      let short = canvas.glyphs.ellipsis + member.name.suffix(2)
      let name = [member.name + " " + word(member), member.name, short, ""].fitting(width - 3)
      canvas.line(head(member, name, canvas), in: place)
      canvas.spot(.member(member.name), of: .etcd, in: place)
    }
  }

  private func word(_ member: Observation.Member) -> String {
    if member.isRemoved { return "removed" }
    return member.state != .running
      ? member.state.word : member.isReachable ? EtcdPane.word(member) : "cut off"
  }

  private func head(_ member: Observation.Member, _ text: String, _ canvas: borrowing Canvas)
    -> [Span]
  {
    let isSelected = canvas.isSelected(.member(member.name))
    var (sign, style) = (canvas.mark(Mark(member)), canvas.theme[.text])
    if canvas.context.isActing(.etcd, on: member.name) { style = canvas.litStyle }
    if isSelected {
      (sign, style) = (
        Span(canvas.glyphs.selected, sign.style),
        canvas.theme.selected(canvas.theme[.text], active: true)
      )
    }
    return [sign, Span(" "), Span(text, style)]
  }

  private func render(_ member: Observation.Member, _ canvas: inout Canvas, in rect: Rect) {
    if canvas.context.cluster.isAbsent(canvas.context.cluster.processes[member.process]) {
      return canvas.line("  \(member.name) has no member", .dim, in: rect)
    }
    let mark = Mark(member)
    let head =
      head(member, member.name, canvas)
      + [Span(" " + padded(word(member), 10), canvas.colour(mark == .follows ? .text : mark.role))]
    canvas.line(head, in: rect)
    canvas.spot(.member(member.name), of: .etcd, in: rect)
    let rest = rect.cut(left: head.width).rest
    if let wait = picture.waits.first(where: { $0.kind == .election && $0.host == member.name }) {
      return canvas.waitBar(wait, in: rest)
    }
    let last = canvas.context.observation.members.map(\.lastIndex).max() ?? 0
    let label = rest.width >= 24 ? " entry " : " #"
    let term = rest.width >= Self.widthForTerms ? "  term \(member.term)" : ""
    let room = rest.width - String(last).count - label.count - term.count - 1
    let count = min(UInt64(max(min(room, 24), 0)), last)
    guard count > 0, member.lastIndex > 0 else { return }
    var cells = ""
    for index in last - count + 1...last {
      cells +=
        index > member.lastIndex
        ? " " : canvas.mark(index <= member.commit ? .committed : .uncommitted).text
    }
    canvas.line(
      [
        Span(cells, canvas.colour(member.state == .running ? .info : .dim)),
        canvas.span(label + String(member.lastIndex) + term),
      ],
      in: rest)
  }
}
