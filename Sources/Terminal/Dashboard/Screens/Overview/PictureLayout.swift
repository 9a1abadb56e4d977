import Inspection
import TerminalCore

/// Shares the picture's rows among its panes. Each pane starts with the least that it can use, and
/// wishes are then granted in order. What remains goes to the actions.
struct PictureLayout {
  private(set) var plan: MachinePlan = MachinePlan()
  private var outlook: Int = 0
  /// These include the title rule.
  private var middle: Int = 2
  private var actions: Int = 2
  private let rect: Rect
  private let hasMachines: Bool

  private var height: Int { outlook + (hasMachines ? 1 + plan.height : 0) + middle + actions }

  var outlookPlace: Rect { rect.cut(top: outlook).top }
  var nodesPlace: Rect {
    rect.cut(top: outlook).rest.cut(top: hasMachines ? 1 + plan.height : 0).top
  }
  var middlePlace: Rect { rect.cut(top: nodesPlace.bottom - rect.y).rest.cut(top: middle).top }
  var actionsPlace: Rect { rect.cut(top: middlePlace.bottom - rect.y).rest }

  init(_ rows: PictureRows, _ context: ScreenContext, in rect: Rect) {
    self.rect = rect
    hasMachines = !rows.isApplicationAlone
    // Under a lesson's text, what the scene is about comes before NOW, NEXT and the actions.
    let isCrowded = context.isUnderNarration
    if isCrowded { actions = 0 }
    let needs = hasMachines ? Needs(rows, context, in: rect) : nil
    if let needs { plan.master = needs.master.least }
    if context.isZoomed {
      (middle, actions) = (0, 0)
    } else if !isCrowded {
      grant(\.outlook, OutlookLines.rows)
    }
    guard let needs else {
      grow(\.middle, to: min(rows.applicationHeight + 1, 12))
      grant(\.actions, 3)
      grow(\.middle, to: rows.applicationHeight + 1)
      grant(\.outlook, OutlookLines.rows)
      return
    }
    share(needs, isCrowded: isCrowded, isAlone: context.isZoomed)
  }

  /// Something covers the lowest rows. The middle pane gives way, so that the actions stay in sight.
  mutating func keepActions(within visible: Rect) {
    let (usefulRows, leastApplicationRows) = (6, 7)
    let missing = min(actionsPlace.height, usefulRows) - (visible.bottom - actionsPlace.y)
    middle = max(middle - max(missing, 0), hasMachines ? 0 : min(middle, leastApplicationRows))
    // A title rule alone is of no use.
    if middle == 1 { middle = 0 }
  }

  private mutating func share(_ needs: Needs, isCrowded: Bool, isAlone: Bool) {
    (plan.columns, plan.workerRows) = (needs.columns, needs.workerRows)
    func other(_ rows: Int) -> Int { isAlone ? 0 : rows }
    if isCrowded {
      grant(\.plan.worker, 4)
      grow(\.middle, to: other(4))
      grant(\.plan.master, needs.master.useful)
    }
    grant(\.plan.bus, 1)
    grant(\.plan.etcd, needs.etcd.least)
    grant(\.plan.worker, 4)
    grow(\.middle, to: other(min(needs.middle, 4)))
    grant(\.actions, other(2))
    grant(\.actions, other(3))
    grant(\.plan.master, needs.master.useful)
    grow(\.plan.worker, to: min(needs.worker.useful, 5))
    grow(\.actions, to: other(4))
    grant(\.outlook, other(OutlookLines.rows))
    grow(\.actions, to: other(5))
    grow(\.middle, to: other(min(needs.middle, 8)))
    grow(\.plan.worker, to: needs.worker.useful)
    grant(\.plan.bus, 2)
    grow(\.actions, to: other(8))
    grant(\.plan.bus, 4)
    grow(\.middle, to: other(min(needs.middle, rect.height / 3)))
    grow(\.plan.worker, to: min(needs.worker.most, 6))
    grant(\.plan.etcd, needs.etcd.most)
    grant(\.plan.master, needs.master.least + 1)
    grow(\.actions, to: other(12))
    grow(\.plan.worker, to: needs.worker.most)
    grow(\.plan.master, to: needs.master.most)
    grow(\.middle, to: other(needs.middle))
    if isAlone { grow(\.plan.worker, to: rect.height) }
  }

  private mutating func grant(_ part: WritableKeyPath<Self, Int>, _ rows: Int) {
    var granted = self
    granted[keyPath: part] = max(rows, self[keyPath: part])
    if granted.height <= rect.height { self = granted }
  }

  private mutating func grow(_ part: WritableKeyPath<Self, Int>, to rows: Int) {
    for step in stride(from: self[keyPath: part] + 1, through: min(rows, rect.height), by: 1) {
      grant(part, step)
    }
  }
}

/// The rows that each part could use.
private struct Needs {
  let etcd: (least: Int, most: Int)
  let master: (least: Int, useful: Int, most: Int)
  let worker: (useful: Int, most: Int)
  let columns: Int?
  let workerRows: Int
  let middle: Int

  init(_ rows: PictureRows, _ context: ScreenContext, in rect: Rect) {
    let (observation, picture) = (context.observation, rows.picture)
    let raft = observation.members.count > 1 ? 1 : 0
    etcd = context.hasExternalEtcd ? EtcdWires.externalRows : (raft, raft)

    let masters = observation.nodes.prefix(200).filter { !$0.isWorker }
    let least = rect.width / max(masters.count, 1) < MasterCard.leastWidth ? 4 : 3
    let guests = masters.map { picture.tiles(on: $0.name).count }.max() ?? 0
    let hasNews = masters.contains { $0.isPowered && $0.status != "Ready" && !context.isBooting }
    master = (
      least, least + min(guests + (hasNews ? 1 : 0), context.cluster.isBare ? 2 : 1),
      least + min(max(guests, 1), 6)
    )

    let workers = observation.nodes.count - context.masters.count
    let budget = rect.height - (context.isZoomed ? 6 : 15)
    // Cards are at least 13 columns wide, and 22 if there are rows for that.
    let counts = [22, 13].map {
      (workers + max((rect.width - 1) / $0, 1) - 1) / max((rect.width - 1) / $0, 1)
    }
    let lines =
      counts[0] * 7 <= budget ? counts[0] : workers * 12 <= rect.width ? min(workers, 1) : counts[1]
    if lines <= 1 || lines * 5 <= budget {
      (columns, workerRows) = (max((workers + max(lines, 1) - 1) / max(lines, 1), 1), max(lines, 0))
      let tiles = picture.hasTiles ? rows.machines.capacity : 1
      worker = (
        max((tiles + 1) / 2, context.cluster.isBare ? 3 : 2) + 2, min(max(tiles, 2), 10) + 4
      )
    } else {
      (columns, workerRows) = (nil, 1)
      let filled = workers * 2 / max(rect.width, 1) + 5
      worker = (min(filled, 8), min(filled + 2, rect.height / 3))
    }

    let (pods, members) = (picture.workloads.count + 2, max(observation.members.count, 3) + 1)
    middle =
      rows.application == nil
      ? max(pods, members) : max(rows.applicationHeight + 1, min(pods, 8) + members)
  }
}
