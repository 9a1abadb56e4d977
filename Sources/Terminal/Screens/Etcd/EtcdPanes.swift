import Basics
import Inspection
import TerminalCore
import Widgets

/// The etcd view: the members side by side, their Raft logs, and the stored keys.
struct EtcdPanes {
  let model: EtcdContents

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    if context.isZoomed {
      if context.focus == .keys {
        renderKeysAndRevisions(&canvas, in: rect)
      } else {
        renderMembers(&canvas, in: rect)
      }
      return
    }
    let isWide = rect.width >= 110
    let height = canvas.plannedHeight(of: rect)
    let titleRows = 1
    let needed = EtcdMembers.rows + titleRows
    if isWide {
      let parts = rect.cut(left: rect.width * 58 / 100)
      let (upper, lower) = parts.left.cut(top: needed)
      renderMembers(&canvas, in: upper)
      renderLogs(&canvas, in: lower)
      let (figures, keys) = parts.rest.cut(top: min(9, height / 3))
      renderFigures(&canvas, in: figures)
      renderKeysAndRevisions(&canvas, in: keys)
    } else if context.focus == .keys || !context.filter.isEmpty {
      let (members, below): (Rect, Rect) = rect.cut(top: height >= 16 ? 2 + titleRows : 0)
      if !members.isEmpty { renderMembers(&canvas, in: members) }
      renderRevisionBar(&canvas, in: below)
      renderKeysAndRevisions(&canvas, in: below.cut(top: 1).rest)
    } else {
      let rows = height < 30 ? EtcdMembers.fewestRows : EtcdMembers.rows
      let (upper, below) = rect.cut(top: min(rows + titleRows, height - 4))
      renderMembers(&canvas, in: upper)
      let (logs, keys) = below.cut(
        top: below.height < 8 ? max(below.height - 1, 4) : max(below.height * 45 / 100, 4))
      renderLogs(&canvas, in: logs)
      renderRevisionBar(&canvas, in: keys)
      if keys.height > 1 { renderKeys(&canvas, in: keys.cut(top: 1).rest) }
    }
  }

  private func renderMembers(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    let inner = canvas.framed(
      .etcd, in: rect, title: "Members",
      subtitle: [
        canvas.span(
          context.quorumLine(columns: rect.width - 16), context.observation.quorumRole)
      ])
    EtcdMembers(model: model).render(&canvas, in: inner)
  }

  private func renderLogs(_ canvas: inout Canvas, in rect: Rect) {
    let inner = canvas.framed(
      "Raft log", in: rect,
      subtitle: [
        canvas.span(canvas.glyphs.arrow, .ok), canvas.span(" committed up to here", .dim),
      ])
    EtcdLogs(model: model).render(&canvas, in: inner)
  }

  /// Draws the store's size, revisions and leases. Only the wide layout has this pane.
  private func renderFigures(_ canvas: inout Canvas, in rect: Rect) {
    let inner = canvas.framed("Store", in: rect).inset(horizontal: 1)
    let cluster = canvas.context.cluster
    guard let view = newestView(cluster) else {
      return canvas.line("No member is running", .error, in: inner)
    }
    canvas.line(Self.revisions(of: view, canvas, width: inner.width), in: inner)
    let quota = cluster.etcdQuotaBytes
    // A file without free pages is healthy, so this bar does not turn red as it fills.
    renderSize("in use", view.dbSizeInUse, of: view.dbSize, &canvas, inner.row(1), role: .ok)
    renderSize("size", view.dbSize, of: quota, &canvas, inner.row(2))
    canvas.line(
      [
        canvas.span("watches ", .dim), canvas.span("\(view.watchCount)"),
        canvas.span(
          view.unsyncedWatchCount > 0 ? ", \(view.unsyncedWatchCount) behind" : "", .warn),
        canvas.span("   pending proposals ", .dim), canvas.span("\(view.pendingProposals)"),
        canvas.span(", reads ", .dim), canvas.span("\(view.pendingReads)"),
      ], in: inner, row: 3)
    var rest = inner.cut(top: 4).rest
    for alarm in view.alarms {
      let member = cluster.etcdMemberName(alarm.memberID)
      canvas.line("alarm \(alarm.kind.name) of \(member)", .error, in: rest)
      rest = rest.cut(top: 1).rest
    }
    renderLeases(view.leaseCount, &canvas, in: rest)
  }

  private static func revisions(
    of view: EtcdContents.MemberView, _ canvas: borrowing Canvas, width: Int
  ) -> [Span] {
    let compacted = max(view.compactRevision, 0)
    let revisions = [
      canvas.span("revision ", .dim), canvas.span("\(view.revision)", .title),
      canvas.span("   compacted up to ", .dim),
      canvas.span(width < 60 ? canvas.revision(compacted) : "\(compacted)"),
    ]
    // The key count is optional, because the Keys pane shows it too.
    let keys = [canvas.span("   \(view.keyCount) keys", .dim)]
    return Canvas.width(of: revisions + keys) <= width ? revisions + keys : revisions
  }

  private func renderSize(
    _ label: String, _ bytes: Int, of total: Int, _ canvas: inout Canvas, _ rect: Rect,
    role: Role? = nil
  ) {
    Gauge(
      label, value: bytes, of: max(total, 1),
      text: "\(bytesText(Int64(bytes))) of \(bytesText(Int64(total)))", labelWidth: 6,
      textWidth: 18, style: role.map { canvas.theme[$0] }
    ).render(into: &canvas.frame.buffer, in: rect, theme: canvas.theme)
  }

  /// Draws the number of leases, and the leases that expire next.
  private func renderLeases(_ count: Int, _ canvas: inout Canvas, in rect: Rect) {
    guard !rect.isEmpty else { return }
    let leases = canvas.context.cluster.etcdLeases(limit: rect.height - 1)
    canvas.line(
      counted(count, "lease") + (leases.isEmpty ? "" : ", next to expire:"), .dim, in: rect)
    for (number, lease) in leases.enumerated() {
      let left = lease.remaining.map { $0.humanDuration } ?? "?"
      canvas.line(
        [
          canvas.span("  \(leaseText(lease.id))  "),
          canvas.span("\(left) of \(lease.grantedTTL)s left", .warn),
          canvas.span("  " + counted(lease.keys, "key"), .dim),
        ], in: rect, row: 1 + number)
    }
  }

  private func newestView(_ cluster: ClusterView) -> EtcdContents.MemberView? {
    model.members.indices.compactMap { cluster.etcdView(at: $0) }.max { $0.revision < $1.revision }
  }

  // MARK: Keys

  func renderKeys(_ canvas: inout Canvas, in rect: Rect) {
    let isTree = model.arrangement == .tree
    var subtitle = "\(model.keyCount) keys, revision \(model.revision)"
    if model.compactRevision > 0 { subtitle += ", compacted up to \(model.compactRevision)" }
    let inner = canvas.framed(
      .keys, in: rect, title: isTree ? "Keys" : "Newest writes",
      subtitle: [canvas.span(subtitle, .dim)])
    let (theme, compacted) = (canvas.theme, model.compactRevision)
    let columns = [
      Column(isTree ? "KEY" : "KEY WRITTEN", width: 24, weight: 1, priority: 9),
      Column("CREATED", width: 7, alignment: .right, priority: 2),
      Column(
        "REVISION", width: max(8, isTree ? counted(model.keyCount, "key").count : 0),
        alignment: .right, priority: 8),
      Column("VERSION", width: 7, alignment: .right, priority: 4),
      Column("BYTES", width: 6, alignment: .right, priority: 3),
    ]
    canvas.table(
      .keys, columns, in: inner,
      placeholder: canvas.context.filter.isEmpty
        ? "No keys" : "No keys match \"\(canvas.context.filter)\"",
      rowStyle: { [keys = model.keys] row in
        // Dim keys whose older revisions have all been compacted.
        keys[row].modRevision <= compacted && keys[row].count == nil ? theme[.dim] : .plain
      },
      cell: { [keys = model.keys] row, column in
        let key = keys[row]
        if column == 0, isTree, key.count == nil, !key.isDelete {
          return .text(String(repeating: "  ", count: key.depth + 1) + key.name)
        }
        if column == 0 { return .spans(Self.name(key, isTree, theme)) }
        if let count = key.count {
          return column == 2 ? .text(counted(count, "key"), theme[.dim]) : .text("")
        }
        switch column {
        case 1: return .text(key.isDelete ? "-" : "\(key.createRevision)", theme[.dim])
        case 2: return .text("\(key.modRevision)", theme[key.isDelete ? .terminating : .text])
        case 3: return .text(key.isDelete ? "deleted" : "\(key.version)", theme[.dim])
        default: return .text("\(key.size)", theme[.dim])
        }
      })
  }

  private static func name(_ key: EtcdContents.KeyRow, _ isTree: Bool, _ theme: Theme) -> [Span] {
    guard isTree else {
      let glyph = key.isDelete ? theme.glyphs.cross : theme.glyphs.bullet
      return [
        Span(glyph + " ", theme[key.isDelete ? .terminating : .ok]),
        Span(key.name.hasPrefix("/registry/") ? String(key.name.dropFirst(10)) : key.name),
      ]
    }
    let indent = String(repeating: "  ", count: key.depth)
    guard key.count != nil else {
      return [
        Span(indent + (key.isDelete ? theme.glyphs.cross : " ") + " ", theme[.error]),
        Span(key.name),
      ]
    }
    return [
      Span(indent),
      Span(
        (key.isOpen ? theme.glyphs.expanded : theme.glyphs.collapsed) + " ",
        theme[.hintKey]),
      Span(key.name, theme[.title]),
    ]
  }
}
