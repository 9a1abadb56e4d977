import Inspection
import TerminalCore
import Widgets

/// The etcd view as a picture: the members above, and their logs below, one cell per entry.
struct RaftView {
  let model: EtcdContents

  private static let namedEntries: Int = 3
  /// How far back the write of a stage's key is looked for.
  private static let searchedEntries: Int = 100

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let (context, count) = (canvas.context, model.members.count)
    let frame = 1
    let height = rect.height + canvas.coveredRows
    // The log keeps a row for each member, one for the indices, and one for the newest entry.
    let spare = height - (count + 2 + frame)
    let wanted = min(spare, max(height * 3 / 5, 11), count <= 2 ? 11 : 30)
    let least = RaftLayout.leastHeight(members: count) + frame
    let isAlone = context.isZoomed || context.parts.lacksRaftLog
    let (top, below) = rect.cut(top: isAlone ? rect.height : max(wanted, least))
    let nameWidth = (model.members.map(\.count).max() ?? 0) + 4
    let digits = String(context.observation.members.map(\.lastIndex).max() ?? 0).count
    let isByContent = context.parts.stage?.has(.entries) == true
    let usualStep = max(digits + 1, rect.width >= 160 ? 9 : 6)
    let step =
      isByContent ? max((rect.width - 2 - nameWidth) / Self.namedEntries, usualStep) : usualStep
    let columns = (rect.width - 2 - nameWidth) / step
    let keys = context.parts.stage?.keyPrefixes ?? []
    let picture = context.cluster.raftPicture(
      entries: keys.isEmpty ? columns : Self.searchedEntries)
    let indices = Self.indices(of: picture, columns: columns, keeping: keys)
    let quorum = canvas.span(
      context.quorumLine(columns: rect.width - 16), context.observation.quorumRole)
    let members = canvas.framed(.etcd, in: top, title: "Members", subtitle: [quorum])
    RaftMembers(picture: picture, wiring: context.cluster.wiring(context.observation))
      .render(&canvas, in: members.inset(horizontal: 1))
    guard below.height > frame else { return }
    let isAscii = canvas.glyphs.alphabet == .ascii
    let legend =
      (isByContent ? "" : "a cell shows its term  ")
      + (isAscii ? "solid: committed" : "■ committed")
    var log = canvas.framed(
      "Raft log", in: below, subtitle: [canvas.span(legend + "  [ ] not yet", .dim)])
    if log.height >= count + 3, !isByContent {
      renderStore(picture, &canvas, in: log.row(log.height - 1))
      log = log.cut(bottom: 1).rest
    }
    let pitch = log.height >= 2 * count + 5 ? 2 : 1
    let (head, rest) = log.cut(top: log.height > count ? 1 : 0)
    for (column, index) in indices.enumerated() {
      canvas.frame.buffer.line(
        "\(index)", in: head.cut(left: nameWidth + column * step).rest.cut(left: step - 1).left,
        style: canvas.theme[index == picture.notableIndex ? .title : .dim], align: .center)
    }
    for (row, member) in shownMembers(of: picture, rows: rest.height / pitch, context).enumerated()
    {
      let (name, cells) = rest.row(row * pitch).cut(left: nameWidth)
      if let observed = context.observation.members.named(member.name) {
        let (sign, role) = EtcdPane.mark(observed, canvas.glyphs)
        canvas.line(
          [
            canvas.span(" \(member.name) ", member.view == nil ? .dim : .text),
            Span(sign, canvas.colour(role)),
          ], in: name)
      }
      renderLog(of: member, indices, step: step, &canvas, in: cells) {
        isByContent ? RaftPicture.action(of: $0, in: context.cluster.registry) : ["\($0.term)"]
      }
    }
    if !isByContent { renderEntries(picture, &canvas, in: rest.cut(top: count * pitch).rest) }
  }

  /// The newest entries. The last write of one of the keys keeps the first column once it is older.
  private static func indices(
    of picture: RaftPicture, columns: Int, keeping keys: [String]
  ) -> [UInt64] {
    let newest = Array(picture.indices.suffix(max(columns, 1)))
    let kept = picture.indices.last { index in
      guard !keys.isEmpty, let entry = picture.members.lazy.compactMap({ $0.log[index] }).first
      else { return false }
      return RaftPicture.key(putBy: entry).map { keys.contains(where: $0.hasPrefix) } ?? false
    }
    guard let kept, !newest.contains(kept) else { return newest }
    return [kept] + newest.dropFirst()
  }

  /// Where the rows are short, a leader and a member with an uncommitted entry keep theirs.
  private func shownMembers(of picture: RaftPicture, rows: Int, _ context: ScreenContext)
    -> [RaftPicture.Member]
  {
    let telling = picture.members.filter { member in
      context.observation.members.named(member.name)?.role == .leader
        || member.log[member.lastIndex]?.isCommitted == false
    }
    let kept = (telling + picture.members).map(\.name).unique.prefix(max(rows, 0))
    return picture.members.filter { kept.contains($0.name) }
  }

  private func renderLog(
    of member: RaftPicture.Member, _ indices: [UInt64], step: Int, _ canvas: inout Canvas,
    in rect: Rect, labels: (RaftPicture.Entry) -> [String]
  ) {
    guard member.lastIndex >= indices.first ?? 1 else {
      let behind = (indices.last ?? 0) - member.lastIndex
      let text = "its log ends at entry \(member.lastIndex), \(behind) behind"
      return canvas.line(member.lastIndex == 0 ? "no entries" : text, .dim, in: rect)
    }
    for (column, index) in indices.enumerated() {
      guard let entry = member.log[index] else { continue }
      let place = rect.cut(left: column * step).rest.cut(left: step - 1).left
      // One term follows another in the other blue.
      let fill: Role = entry.term % 2 == 0 ? .box : .boxQuiet
      let committed = canvas.theme[member.view == nil ? .boxPlain : fill]
      let label = labels(entry).fitting(step - 3).escapingControls
      let inside = padded(
        String(repeating: " ", count: max(step - 3 - label.count, 0) / 2) + label, step - 3)
      canvas.frame.buffer.line(
        entry.isCommitted ? " \(inside) " : "[\(inside)]", in: place,
        style: entry.isCommitted ? committed : canvas.colour(.warn).adding(.bold))
    }
  }

  /// Says what the entries are. A single row goes to the first one that is not committed.
  private func renderEntries(_ picture: RaftPicture, _ canvas: inout Canvas, in rect: Rect) {
    guard let notable = picture.notableIndex, !rect.isEmpty else { return }
    let context = canvas.context
    let shown = picture.indices.suffix(rect.height)
    let first = min(shown.lowerBound, notable)
    for (row, index) in (first..<shown.upperBound).prefix(rect.height).enumerated() {
      guard
        let (action, fate, isCommitted) = picture.account(
          of: index, majority: context.observation.majority, in: context.cluster.registry)
      else { continue }
      let text = " \(index): \(action)."
      let (words, end) = rect.row(row).cut(
        left: max(min(text.count, rect.width - fate.count - 1), 0))
      canvas.line(text, index == notable ? .text : .dim, in: words)
      canvas.line(" " + fate, isCommitted ? .dim : .warn, in: end)
    }
  }

  private func renderStore(_ picture: RaftPicture, _ canvas: inout Canvas, in rect: Rect) {
    guard let view = picture.members.compactMap(\.view).max(by: { $0.applied < $1.applied }) else {
      return canvas.line(" No member is running", .error, in: rect)
    }
    let quota = Int64(canvas.context.cluster.etcdQuotaBytes)
    let size = picture.members.compactMap { $0.view?.dbSize }.max() ?? 0
    let alarm = canvas.context.observation.alarmText
    var figures = [("revision", "\(view.revision)")]
    let file = ("file", "\(bytesText(Int64(size))) of \(bytesText(quota))")
    if alarm != nil { figures.insert(file, at: 0) }
    if view.compactRevision > 0 { figures.append(("compacted up to", "\(view.compactRevision)")) }
    if alarm == nil { figures.append(file) }
    figures += [("in use", bytesText(Int64(view.dbSizeInUse))), ("keys", "\(view.keyCount)")]
    figures.append(("Raft index", "\(view.committed)"))
    var spans = alarm.map { [canvas.span(" \($0) ", .error)] } ?? []
    for (label, value) in figures {
      guard spans.width + label.count + value.count + 2 <= rect.width else { break }
      spans += [canvas.span(" \(label) ", .dim), canvas.span(value + " ", .title)]
    }
    canvas.line(spans, in: rect)
  }
}
