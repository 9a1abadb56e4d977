import Basics
import Engine
import Inspection
import TerminalCore
import Widgets

/// A master's card. etcd touches only the API server, and everything else reaches the API server.
struct MasterCard {
  let node: Observation.Node
  let plan: MachinePlan
  let cardWidth: Int
  let rows: MachineRows
  let picture: PictureContext

  private var context: ScreenContext { picture.context }
  private var notes: NodeNotes { NodeNotes(node: node, rows: rows, picture: picture) }

  var box: Box {
    let content = Box.sized { width, _ in
      guard node.isPowered else { return .column([title(width: width, note: nil), offBody]) }
      let runsSomething = context.observation.control.contains {
        $0.host == node.name && $0.state == .running
      }
      if !runsSomething, let installation = notes.installation ?? notes.booting {
        return .column([title(width: width, note: nil), installation])
      }
      return poweredContent(width: width)
    }
    return picture.card(
      content, isOff: !node.isPowered, width: cardWidth, isCramped: plan.master.isCramped
    )
    .tagged(picture.tag(.item(.node(node.name))))
  }

  private func title(width: Int, note: Box?) -> Box {
    let movedBadge = note == nil ? nil : badgeAfterName(width: width)
    return CardTitle(
      name: node.name, picture: picture, isOff: !node.isPowered,
      isLit: notes.isLit(besides: plan.master.roles)
    )
    .withPort(width: width, afterName: movedBadge) { columns in
      let zone = plan.zoneNote(of: node, picture)
      guard movedBadge == nil, let badge = notes.badge(columns: columns) else {
        return note ?? zone
      }
      guard let zone, zone.longestWidth + badge.longestWidth < columns else { return badge }
      return .row([zone.width(.fit), badge], gap: 1)
    }
  }

  /// On a wide card, the badge makes room for a note.
  private func badgeAfterName(width: Int) -> Box? {
    let columns = CardTitle.columnsAfterName(node.name, width: width)
    return columns >= "FAULT".count ? notes.badge(columns: columns) : nil
  }

  // MARK: A master that runs

  private func poweredContent(width: Int) -> Box {
    let form = plan.master
    let agents = notes.components(besides: form.roles)
    let ofMachine = notes.ofMachine
    let isTitleFree =
      !ofMachine.isEmpty
      && (notes.badge(columns: width) == nil || badgeAfterName(width: width) != nil)
    let inTitle = isTitleFree && cardWidth >= MasterForm.widthForPair ? ofMachine.first : nil
    var boxes = [
      title(width: width, note: form.hasStatus ? inTitle : besideName(agents + ofMachine))
    ]
    var above: [ComponentBox?] = []
    for tier in form.tiers {
      switch tier {
      case .wires: boxes.append(.blank(rows: 1))
      case .keys: boxes.append(KeyList(host: node.host, picture: picture).box)
      case .components(let roles, let height):
        let components = roles.map(component)
        boxes.append(row(of: components, roles: roles, height: height, width: width))
        above = height == 1 && roles.count == 2 && roles[1] == .controllerManager ? components : []
      case .status(let height):
        var rest = Array(ofMachine.dropFirst(inTitle == nil ? 0 : 1))
        // Just below the scheduler and the controllers, a bare note would read as their state.
        if !above.isEmpty { rest = inTitle == nil ? rest.prefix(1).map(asMachines) : [] }
        boxes.append(status(agents + rest, below: above, width: width).height(.exactly(height)))
      }
    }
    return .column(boxes)
  }

  private func asMachines(_ note: Box) -> Box {
    .row([picture.note(["node:"], .text).width(.fit), note], gap: 1)
  }

  /// Without a row for them, the user's pods or else the first note stand beside the name.
  private func besideName(_ notes: [Box]) -> Box? {
    let tiles = rows.picture.tiles(on: node.name)
    guard !tiles.isEmpty, node.faults.isEmpty else { return notes.first }
    return PodTiles(cluster: rows.picture, picture: picture).box(tiles, capacity: 0)
  }

  private func component(_ role: Process.Role) -> ComponentBox? {
    let isDrawn = context.parts.draws(role) && (role != .kubelet || plan.master.hasAgents)
    return isDrawn ? ComponentBox(role, on: node.host, rows.wiring, picture) : nil
  }

  private func row(of components: [ComponentBox?], roles: [Process.Role], height: Int, width: Int)
    -> Box
  {
    var boxes = components.map { $0?.box(rows: height) ?? .spacer }
    // The controllers have a shorter name to fall back on, and the scheduler has none.
    if plan.master.isCramped, roles.first == .scheduler {
      boxes[0] = boxes[0].width(.exactly(max(Process.Role.scheduler.shortName.count, width / 2)))
    }
    return sideBySide(boxes, width: width, hasAisle: true).height(.exactly(height))
  }

  private func sideBySide(_ boxes: [Box], width: Int, hasAisle: Bool) -> Box {
    guard boxes.count == 2 else { return .row(boxes) }
    let widthForGaps = 31
    let aisle = Box.blank(columns: 1)
    let middle = hasAisle ? aisle.tagged(picture.tag(.aisle(node.name))) : aisle
    return .row([boxes[0], middle, boxes[1]], gap: width >= widthForGaps ? 1 : 0)
  }

  /// The user's pods and the notes, or else the word for the components above that stand by.
  private func status(_ notes: [Box], below above: [ComponentBox?], width: Int) -> Box {
    let tiles = rows.picture.tiles(on: node.name)
    let notes = notes + podCount
    guard !tiles.isEmpty || !notes.isEmpty else {
      return sideBySide(above.map { $0?.note ?? .spacer }, width: width, hasAisle: false)
    }
    let pods = PodTiles(cluster: rows.picture, picture: picture).box(tiles, capacity: 0)
    return .sized { width, height in
      let hasHalves = cardWidth >= MasterForm.widthForPair
      guard height == 1 else {
        let besideWire = hasHalves ? podsAroundWire(tiles, width: width) : pods
        return .column([besideWire] + notes.prefix(height - (tiles.isEmpty ? 0 : 1)).reversed())
      }
      // A short note leaves the middle to the wire.
      let shown = (tiles.isEmpty ? [] : [pods]) + notes
      let halves = Box.row([shown[0], shown.dropFirst().first ?? .spacer], gap: 1)
      let fitsHalf = tiles.isEmpty && shown[0].longestWidth > 0 && shown[0].longestWidth < width / 2
      let isShared = hasHalves && (shown.count > 1 || !tiles.isEmpty)
      return fitsHalf || isShared ? halves : shown[0]
    }
  }

  /// The pods take the two sides by turns, so that each keeps its place.
  private func podsAroundWire(_ tiles: [ClusterPicture.Tile?], width: Int) -> Box {
    guard !tiles.isEmpty else { return .blank(rows: 0) }
    let halves = (0..<2).map { side in
      PodTiles(cluster: rows.picture, picture: picture).box(
        stride(from: side, to: tiles.count, by: 2).map { tiles[$0] },
        capacity: tiles.count.dividedRoundingUp(by: 2))
    }
    return sideBySide(halves, width: width, hasAisle: false).height(.rest)
  }

  /// Where the masters do the workers' job, and the pods are too many to draw.
  private var podCount: [Box] {
    guard !rows.picture.hasTiles, plan.workers.isEmpty else { return [] }
    return [picture.note([counted(node.pods, "pod")], .text)]
  }

  // MARK: A master that is off

  private var offBody: Box {
    .sized { width, height in
      let tiles = rows.picture.tiles(on: node.name)
      let drawn = PodTiles(cluster: rows.picture, picture: picture).box(tiles, capacity: 0)
      let pods = tiles.isEmpty ? [] : [drawn.height(.growing(least: 1, most: height, share: 1))]
      let present = Array(
        ([notes.belief, notes.wait].compactMap(\.self)).prefix(max(height - 1 - pods.count, 0)))
      let room = height - present.count - pods.count
      var lines = past(rows: room).map { picture.note($0, .text) }
      // The name has left no room for the badge.
      if CardTitle.columnsBesidePort(name: node.name, width: width) < "OFF".count {
        lines.insert(picture.label(["OFF"], picture.theme[.boxAlarm]), at: 0)
      }
      let said = Box.column(Array(lines.prefix(room)))
      return .column([.spacer, said] + pods + [.spacer] + present.reversed())
    }
  }

  /// What the machine was when it went off: a line for each thing, or fewer if the rows are short.
  private func past(rows: Int) -> [[String]] {
    func hasLed(_ role: Process.Role) -> Bool {
      context.parts.draws(role)
        && context.cluster.process(role, on: node.host)?.endedAsLeader == true
    }
    var lines: [[String]] = []
    if picture.has(.raft), hasLed(.etcd) {
      lines.append(["was the etcd leader", "was the leader", "was leader", "led"])
    }
    let ran =
      picture.has(.leaders) ? [Process.Role.scheduler, .controllerManager].filter(hasLed) : []
    let own = ran.map { role -> [String] in
      return ["ran the " + role.shortName, "ran " + role.shortName, ""]
    }
    if own.count == 2, lines.count + own.count > rows {
      lines.append(["ran the scheduler and the controllers", "ran scheduler, controllers", ""])
    } else {
      lines += own
    }
    let isMember = context.observation.members.contains { $0.name == node.name && !$0.isRemoved }
    guard lines.isEmpty, picture.has(.raft), isMember else { return lines }
    return [["its etcd member is down", "its etcd is down", "etcd is down", ""]]
  }
}
