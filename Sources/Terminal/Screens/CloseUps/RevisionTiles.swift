import Inspection
import Lessons
import TerminalCore
import Widgets

/// The values that some keys have had, oldest first, as one member of etcd holds them.
struct RevisionTiles {
  let stage: Scene.Stage
  let facts: CloseUpFacts
  let picture: PictureContext

  private static let places: Int = 3

  var box: Box {
    let theme = picture.theme
    let kept = writes(in: picture.context.cluster)
    let earlier = facts.earlier.map(writes) ?? kept
    let first = kept.first?.revision ?? .max
    let discarded = (facts.opening.map(writes) ?? []).filter { $0.revision < first }
    var tiles = discarded.map {
      picture.tile([["revision \($0.revision)"], [""], ["discarded"]], theme[.boxOff])
    }
    tiles += kept.map { write in
      let isNew = !earlier.contains { $0.revision == write.revision }
      let isNewest = write.revision == kept.last?.revision
      let lines = [
        ["revision \(write.revision)"], [""], [write.name], [""],
        [isNewest ? "the newest" : "still there"],
      ]
      return picture.tile(lines, theme[isNew ? .boxActor : isNewest ? .boxLeader : .boxPlain])
    }
    let free = Array(repeating: Box.spacer, count: max(Self.places - tiles.count, 0))
    let row = Box.row(tiles.suffix(Self.places + 1) + free, gap: 3).height(.rest)
    let name = Box.text(["etcd"], Style(attributes: .bold))
    return Box.column([name, row, .blank(rows: 1)]).padded(horizontal: 2).on(.filled(theme[.box]))
      .height(.rest)
  }

  private func writes(in cluster: ClusterView) -> [MemberKey] {
    let members = cluster.hosts.compactMap { cluster.process(.etcd, on: $0.id) }
    guard let member = members.first(where: \.isRunning) else { return [] }
    return cluster.history(of: member, under: stage.keyPrefixes).reversed()
  }
}
