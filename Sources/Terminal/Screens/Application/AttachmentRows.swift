import Inspection
import Lessons
import TerminalCore
import Widgets

/// A row for each object that pods use, or that governs them.
///
///     ├─ ConfigMap settings   v2, but the pod started with v1
///     ╰─ claim data ─ volume ─ disk   attached to worker-2
struct AttachmentRows {
  let shown: [Attachment]
  private let hidden: Int

  private static let gap: Int = 2

  var rowCount: Int { shown.count + (hidden > 0 ? 1 : 0) }

  /// If not all fit, those that are well go first.
  init(_ all: [Attachment], rows: Int) {
    let hasMoreRow = all.count > rows && rows > 1
    let count = max(hasMoreRow ? rows - 1 : rows, 0)
    let urgent =
      all.indices.filter { all[$0].isTrouble } + all.indices.filter { !all[$0].isTrouble }
    shown = urgent.prefix(count).sorted().map { all[$0] }
    hidden = hasMoreRow ? all.count - shown.count : 0
  }

  /// - Parameter indent: where the branches hang from the pods above; nil if they hang from nothing.
  func box(indent: Int?, _ picture: PictureContext) -> Box {
    let lead = indent == nil ? 0 : Self.branch(isLast: true, picture).count
    let chains = shown.map { chain(of: $0, picture) }
    let chainWidth = chains.map(\.longestWidth).max() ?? 0
    let leastRow =
      zip(chains, shown).map { $0.longestWidth + Self.gap + ($1.remarks.last?.count ?? 0) }.max()
      ?? 0
    return Box.sized { width, _ in
      let wanted = shown.compactMap(\.remarks.first?.count).max() ?? 0
      // The remarks lose their alignment first, then their length, and then the branches move left.
      let start = max(min(indent ?? 0, width - lead - leastRow), 0)
      let isAligned = start + lead + chainWidth + Self.gap + wanted <= width
      var rows = zip(shown, chains).enumerated().map { index, pair -> Box in
        let branch = indent == nil ? "" : Self.branch(isLast: index == rowCount - 1, picture)
        let remarks =
          pair.0.remarks.filter(picture.context.isUnderstood).map(\.escapingControls) + [""]
        return .row([
          .blank(columns: start), picture.note([branch], .border, .left).width(.fit),
          pair.1.width(isAligned ? .exactly(chainWidth) : .fit), .blank(columns: Self.gap),
          picture.note(remarks, pair.0.isTrouble ? .warn : .dim, .left),
        ])
      }
      if hidden > 0 {
        let branch = indent == nil ? "" : Self.branch(isLast: true, picture)
        rows.append(
          .row([
            .blank(columns: start), picture.note([branch + " and \(hidden) more"], .dim, .left),
          ]))
      }
      return .column(rows)
    }.height(.exactly(rowCount))
  }

  /// Records what the boxes assert.
  func claim(_ canvas: inout Canvas) {
    canvas.frame.statements += shown.map { Statement($0.links[0].label, $0.claims) }
  }

  private static func branch(isLast: Bool, _ picture: PictureContext) -> String {
    if picture.isAscii { return isLast ? "`-" : "|-" }
    return isLast ? "╰─" : "├─"
  }

  private func chain(of attachment: Attachment, _ picture: PictureContext) -> Box {
    let dash = picture.note([String(picture.theme.glyphs.box.horizontal)], .border).width(.fit)
    let boxes = attachment.links.enumerated().flatMap { index, link -> [Box] in
      var look: Role = attachment.isTrouble && index == 0 ? .boxUnwell : .boxPlain
      if let object = link.reference, picture.context.isActedOn(object.kind, object.key) {
        look = picture.lit
      }
      let label = link.label.escapingControls
      var box = picture.label([" \(label) "], picture.theme[look])
      if attachment.state == .missing {
        box = picture.note([" \(Mark.missing.sign(picture.theme.glyphs)) \(label) "], .warn, .left)
      }
      if let object = link.reference { box = box.tagged(picture.tag(.item(RowID(object)))) }
      return (index == 0 ? [] : [dash]) + [box.width(.fit)]
    }
    return .row(boxes)
  }
}

extension PictureParts {
  private static let objectParts: [Part] = [
    .configmaps, .secrets, .serviceaccounts, .claims, .budgets, .autoscalers, .quotas,
    .networkpolicies,
    .ingresses,
  ]

  /// A stage that names no kind of object has those that stages have always had.
  func draws(_ topic: Attachment.Topic) -> Bool {
    guard let stage else { return topic != .defaultAccount }
    guard Self.objectParts.contains(where: stage.has) else {
      return [.claim, .budget, .autoscaler, .policy, .service].contains(topic)
    }
    return switch topic {
    case .configMap: stage.has(.configmaps)
    case .secret: stage.has(.secrets)
    case .account, .defaultAccount: stage.has(.serviceaccounts)
    case .claim: stage.has(.claims)
    case .budget: stage.has(.budgets)
    case .autoscaler: stage.has(.autoscalers)
    case .quota: stage.has(.quotas)
    case .policy: stage.has(.networkpolicies)
    case .ingress: stage.has(.ingresses)
    case .service: true
    }
  }
}
