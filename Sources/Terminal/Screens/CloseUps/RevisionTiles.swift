import Inspection
import Lessons
import TerminalCore
import Widgets

/// The values that some keys have had, oldest first, as one member of etcd holds them.
struct RevisionTiles {
  let stage: Scene.Stage
  let facts: CloseUpFacts
  let picture: PictureContext

  /// Fewer tiles than this leave their places free, so that they do not move when another comes.
  private static let leastPlaces: Int = 3
  private static let mostTiles: Int = 4

  var box: Box {
    let kept = writes(in: picture.context.cluster)
    let tiles = discardedTiles(before: kept) + tiles(of: kept)
    let free = Array(repeating: Box.spacer, count: max(Self.leastPlaces - tiles.count, 0))
    let row = Box.row(tiles.suffix(Self.mostTiles) + free, gap: 3).height(.rest)
    let name = Box.text(["etcd"], Style(attributes: .bold))
    let content = Box.column([name, row, .blank(rows: 1)]).padded(horizontal: 2)
    return content.on(.filled(picture.theme[.box])).height(.rest)
  }

  /// The writes that the scene opened with, and that a compaction has removed.
  private func discardedTiles(before kept: [MemberKey]) -> [Box] {
    let oldestKept = kept.first?.revision ?? .max
    let atOpening = facts.opening.map(writes) ?? []
    return atOpening.filter { $0.revision < oldestKept }.map {
      picture.tile([["revision \($0.revision)"], [""], ["discarded"]], picture.theme[.boxOff])
    }
  }

  private func tiles(of kept: [MemberKey]) -> [Box] {
    let earlier = facts.earlier.map(writes) ?? kept
    return kept.map { write in
      let isNew = !earlier.contains { $0.revision == write.revision }
      let isNewest = write.revision == kept.last?.revision
      let standing = isNewest ? "the newest" : "still there"
      let unlit: Role = isNewest ? .boxLeader : .boxPlain
      let lines = [["revision \(write.revision)"], [""], [write.name], [""], [standing]]
      return picture.tile(lines, picture.theme[isNew ? .boxActor : unlit])
    }
  }

  private func writes(in cluster: ClusterView) -> [MemberKey] {
    let members = cluster.hosts.compactMap { cluster.process(.etcd, on: $0.id) }
    guard let member = members.first(where: \.isRunning) else { return [] }
    return cluster.history(of: member, under: stage.keyPrefixes).reversed()
  }
}
