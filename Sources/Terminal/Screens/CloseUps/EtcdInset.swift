import Basics
import Inspection
import Lessons
import TerminalCore
import Widgets

/// What etcd holds of a scene's subject: its cards, or the values that some keys have had.
///
///     in etcd
///     Pod db
///       nodeName  none → worker-3
struct EtcdInset {
  let stage: Scene.Stage
  let picture: PictureContext

  static let widest: Int = 44
  /// A taller one stands below the masters.
  private static let mostRowsBesideMaster: Int = 8
  private static let widthBesideMaster: Int = 66
  /// A list's length is not known, so it is planned with this many rows.
  private static let usualListRows: Int = 3
  private static let expiryTimeColumns: Int = 7

  /// With its title; 0 if the stage has no inset.
  static func rows(on stage: Scene.Stage) -> Int {
    guard stage.hasInset else { return 0 }
    return 1 + (stage.cards.isEmpty ? usualListRows : stage.cards.map(plannedRows).reduce(0, +))
  }

  /// Whether its place is beside the only master, wired to its etcd.
  static func isBesideMaster(_ context: ScreenContext, width: Int) -> Bool {
    guard let stage = context.parts.stage, context.masters.count == 1, !context.hasExternalEtcd,
      stage.hasInset || stage.keepsRoomForInset && stage.has(.masters)
    else { return false }
    return rows(on: stage) <= mostRowsBesideMaster && width >= widthBesideMaster
  }

  private static func plannedRows(of card: Scene.Card) -> Int {
    let isOneObject = !card.name.isEmpty || card.selector != nil
    guard isOneObject || !card.fields.isEmpty else { return usualListRows + 1 }
    let fieldRows = card.list == nil ? card.fields.count : usualListRows
    let expiryRows = card.kind.lowercased().hasPrefix("lease") ? 1 : 0
    let objects = isOneObject || card.list != nil ? 1 : 2
    return objects * (1 + fieldRows + expiryRows)
  }

  /// It is as high as its lines, and leaves the rest of its rows free.
  var box: Box {
    let facts = picture.context.closeUp()
    return .sized { _, height in
      // Without a row for the title, the first card says where it is.
      let hasTitle = height >= Self.rows(on: stage) || stage.cards.isEmpty
      let cardLines = cards(facts).enumerated().flatMap {
        self.lines(of: $1, saysWhere: $0 == 0 && !hasTitle)
      }
      let lines = stage.cards.isEmpty ? history(facts) : cardLines
      guard hasTitle || lines.count > height else {
        let content = Box.column(lines).on(.filled(picture.theme[.boxPlain]))
        return .column([content.tagged(picture.tag(.inset)), .spacer])
      }
      let shown = lines.prefix(max(height - 1, 0))
      let rest = lines.count - shown.count
      let title = picture.note(
        [rest > 0 ? "in etcd, with \(rest) more lines" : "in etcd"], .dim, .left)
      let content = Box.column(Array(shown)).on(.filled(picture.theme[.boxPlain]))
      return .column([title, content.tagged(picture.tag(.inset)), .spacer])
    }
  }

  private func line(_ forms: [String], isLit: Bool = false, isTitle: Bool = false) -> Box {
    Box.text(forms.map(\.escapingControls), Style(attributes: isTitle ? .bold : []))
      .padded(horizontal: 1).on(isLit ? .filled(picture.theme[.boxActor]) : nil)
  }

  // MARK: Cards

  private func cards(_ facts: CloseUpFacts) -> [ObjectCard] {
    stage.cards.flatMap { ObjectCard.all($0, in: picture.context.cluster, after: facts.earlier) }
  }

  private func lines(of card: ObjectCard, saysWhere: Bool) -> [Box] {
    let name = picture.context.rules.isForRoom ? card.spokenTitle : card.title
    let title = name + (saysWhere ? ", in etcd" : "")
    switch card.state {
    case .absent: return [line([title])]
    case .deleted: return [line([name + " is gone"], isLit: true)]
    case .same, .new: break
    }
    let width = card.rows.map { TextWidth.of($0.label) }.max() ?? 0
    let fields = card.rows.map { row in
      line(values(of: row).map { Self.indented(row.label, width: width) + $0 }, isLit: row.isLit)
    }
    let expiry = card.expiry.map { [line(of: $0, labelWidth: width)] } ?? []
    return [line([title], isLit: card.state == .new, isTitle: true)] + fields + expiry
  }

  private static func indented(_ label: String, width: Int) -> String {
    let gap = 2
    return "  " + padded(label, width + gap)
  }

  /// With the earlier value if there is room, and else without it.
  private func values(of row: ObjectCard.Row) -> [String] {
    guard let earlier = row.earlier else { return [row.value] }
    // Both values of a list's row begin with the same words.
    let change = " \(picture.theme.glyphs.arrow) \(Self.ending(of: row.value, after: earlier))"
    return [earlier + change, Self.ending(of: earlier, after: row.value) + change, row.value]
  }

  private static func ending(of value: String, after earlier: String) -> Substring {
    guard let colon = value.firstRange(of: ": "), earlier.hasPrefix(value[..<colon.upperBound])
    else { return value[...] }
    return value[colon.upperBound...]
  }

  private func line(of expiry: Countdown, labelWidth: Int) -> Box {
    let left = expiry.remaining(at: picture.context.now)
    let time = left > .zero ? "in " + left.humanDuration : "it has expired"
    let label = Self.indented("expires", width: max(labelWidth, "expire".count))
    let words = Box.text([label + padded(time, Self.expiryTimeColumns)], .plain)
    return Box.row([words.width(.fit), picture.bar(of: expiry)], gap: 1).padded(horizontal: 1)
      .height(.exactly(1))
  }

  // MARK: Revisions

  /// Oldest first, with the writes that a compaction has removed since the scene opened.
  private func history(_ facts: CloseUpFacts) -> [Box] {
    let kept = writes(in: picture.context.cluster)
    let earlier = facts.earlier.map(writes) ?? kept
    let oldestKept = kept.first?.revision ?? .max
    let discarded = (facts.opening.map(writes) ?? []).filter { $0.revision < oldestKept }
    let lines =
      discarded.map { line(["revision \($0.revision)  discarded"]) }
      + kept.map { write in
        let text = "revision \(write.revision)  \(write.name)"
        let isNewest = write.revision == kept.last?.revision
        return line(
          [text + (isNewest ? "  the newest" : ""), text],
          isLit: !earlier.contains { $0.revision == write.revision })
      }
    return lines.isEmpty ? [line(["no such key"])] : lines.suffix(Self.usualListRows)
  }

  private func writes(in cluster: ClusterView) -> [MemberKey] {
    let members = cluster.hosts.compactMap { cluster.process(.etcd, on: $0.id) }
    guard let member = members.first(where: \.isRunning) else { return [] }
    return cluster.history(of: member, under: stage.keyPrefixes).reversed()
  }
}
