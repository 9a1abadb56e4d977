import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// One workload as a tree of boxes. Requests come from the left, and ownership from the right.
///
///     users ──▶ Service web ──┬─▶ ■ web-x7k2p ─┬─ ReplicaSet ─── Deployment web
///                             ╰─▶ ■ web-q8tff ─╯
///                                 ╰─ ConfigMap settings
struct BandTree {
  let view: BandView
  let columns: BandColumns
  let picture: PictureContext
  let wires: BandWires

  /// Lines, one of which stands on the wire.
  private struct Block {
    var above: [Box] = []
    let wired: Box
    var below: [Box] = []
  }

  init(view: BandView, columns: BandColumns, picture: PictureContext) {
    self.view = view
    self.columns = columns
    self.picture = picture
    wires = BandWires(picture)
  }

  private var hasOwner: Bool {
    columns.hasOwners && view.workload.map { $0.reference.kind != .pod } ?? false
  }

  /// Objects in trouble come before pods that are well, and the others take at most half of the rows.
  func attachmentRows(in rows: Int) -> AttachmentRows {
    let all = view.attachments
    let room = rows - (view.strayNote == nil ? 0 : 1)
    let wanted = max(
      room - view.chainRows, all.count(where: \.isTrouble), min(all.count, room / 2 - 1))
    return AttachmentRows(all, rows: min(wanted, room - view.leastChainRows))
  }

  func box(rows: Int) -> Box {
    let attachments = attachmentRows(in: rows)
    let tellsCause = rows > view.leastChainRows && !picture.context.rules.isPuzzling
    let stray = tellsCause ? view.strayNote?.escapingControls : nil
    let note = stray.map { text in
      Box.firstThatFits([
        .row([
          .blank(columns: columns.caller + columns.arrow + 1), picture.note([text], .warn, .left),
        ]),
        picture.note([text, "Its selector matches no pod"], .warn, .left),
      ])
    }
    let notes = note.map { [$0] } ?? []
    let chainRows = min(rows - attachments.rowCount - notes.count, view.chainRows)
    let indent = columns.beforePods + 1
    return .column([chain(rows: chainRows), attachments.box(indent: indent, picture)] + notes)
  }

  private func chain(rows: Int) -> Box {
    let groups = view.rows(limit: rows)
    let count = groups.joined().count
    // A Service's name may stand above its wire.
    let leastLevel = rows > 2 ? 1 : 0
    let top = count == 1 ? leastLevel : 0
    let level = min(max(top + (count - 1) / 2, leastLevel), rows - 1)
    let caller = wires.anchor()
    let service = wires.anchor()
    let fork = wires.anchor()
    let owner = wires.anchor()
    let setTrunk = wires.anchor()

    var requests = [Box.blank(columns: columns.caller + columns.arrow + columns.service + 2)]
    if view.band.sharesServiceBelow {
      wires.join(view.band.sharesServiceAbove ? nil : service, via: fork, to: nil, .wire)
    }
    if let route = view.route, !view.band.sharesServiceAbove {
      let isLost = [.noAddress, .noBackend, .noRoute].contains(route.reach?.failure)
      let head = wires.anchor()
      wires.join(caller, to: head, .wire)
      let arrow = Block(wired: .row([.spacer, self.head(isBroken: isLost).tagged(head)]))
      requests = [
        place(callerBlock(route, caller), at: level).width(.exactly(columns.caller + 1)),
        place(arrow, at: level).width(.exactly(columns.arrow - 1)),
        place(serviceBlock(route, service), at: level).width(.exactly(columns.service + 2)),
      ]
    }
    let ends = (service: service, fork: fork, owner: owner, setTrunk: setTrunk)
    let isSingle = groups.count == 1
    let sets = zip(view.band.groups, groups).filter { !$1.isEmpty }.map { group, own in
      self.group(group, own, top: top, level: isSingle ? level : (own.count - 1) / 2, ends)
        .height(.exactly(isSingle ? rows : own.count))
    }
    var boxes =
      requests + [
        .blank(columns: columns.slack / 2), Box.blank(columns: columns.fork).tagged(fork),
        Box.column(sets).width(.exactly(columns.groupWidth)),
      ]
    if let workload = view.workload, hasOwner {
      boxes.append(Box.blank(columns: columns.group == 0 ? 0 : columns.branch).tagged(setTrunk))
      boxes.append(place(ownerBlock(workload, owner), at: level))
    }
    return Box.row(boxes).height(.exactly(rows))
  }

  /// A ReplicaSet with its pods.
  private func group(
    _ group: ApplicationPicture.Group, _ rows: [BandView.Row], top: Int, level: Int,
    _ ends: (service: Int, fork: Int, owner: Int, setTrunk: Int)
  ) -> Box {
    let trunk = wires.anchor()
    let set = wires.anchor()
    let lines = rows.map { row -> Box in
      let end = wires.anchor()
      var head = Box.blank(columns: 1)
      if case .pod(let tile) = row, let link = view.route?.links[tile.key.name] {
        let anchor = wires.anchor()
        head = self.head(isBroken: link.failure != nil).tagged(anchor)
        wires.join(
          view.band.sharesServiceAbove ? nil : ends.service, via: ends.fork, to: anchor, .wire)
      }
      if case .note = row {
      } else if hasOwner {
        wires.join(end, via: trunk, to: group.replicaSet == nil ? ends.owner : set, .border)
      }
      return .row([
        head, PodRow(row: row, view: view, picture: picture).box(width: columns.pod).tagged(end),
      ])
    }
    var boxes = [
      Box.column([.blank(rows: top)] + lines).width(.exactly(columns.pod + 3)),
      Box.blank(columns: columns.branch).tagged(trunk),
    ]
    if columns.hasOwners, let reference = group.replicaSet {
      let label = "ReplicaSet" + (view.hasVersions ? " v\(group.revision)" : "")
      let block = Block(
        wired: object(reference, label, anchor: set), below: [remark(["wants \(group.desired)"])])
      boxes.append(place(block, at: level))
      wires.join(set, via: ends.setTrunk, to: ends.owner, .border)
    }
    return .row(boxes)
  }

  // MARK: Blocks

  private func place(_ block: Block, at level: Int) -> Box {
    let above = block.above.suffix(level)
    return .column([.blank(rows: level - above.count)] + above + [block.wired] + block.below)
  }

  private func head(isBroken: Bool) -> Box {
    let arrow = Span(picture.isAscii ? ">" : "▶", picture.colour(.text))
    let cross = Span(picture.theme.glyphs.cross, picture.colour(.error).adding(.bold))
    return Box.text([[isBroken ? cross : arrow]]).width(.exactly(1))
  }

  private func remark(_ forms: [String], _ role: Role = .dim) -> Box {
    picture.note(forms, role, .left).padded(horizontal: 1)
  }

  /// A box that is as wide as its label.
  private func object(
    _ reference: ObjectReference, _ label: String, isWell: Bool = true, anchor: Int
  ) -> Box {
    var look: Role = isWell ? .boxPlain : .boxUnwell
    if picture.context.isActedOn(reference.kind, reference.key) { look = picture.lit }
    let box = Box.text([label], .plain).padded(horizontal: 1).on(.filled(picture.theme[look]))
    return .row([
      Box.row([box.tagged(picture.tag(.item(RowID(reference))))]).width(.fit).tagged(anchor)
    ])
  }

  private func named(_ reference: ObjectReference, isWell: Bool, width: Int, anchor: Int) -> Block {
    let whole = "\(reference.kind.kind) \(reference.key.name)"
    guard whole.count > width else {
      return Block(wired: object(reference, whole, isWell: isWell, anchor: anchor))
    }
    return Block(
      above: [remark([reference.kind.kind])],
      wired: object(reference, reference.key.name, isWell: isWell, anchor: anchor))
  }

  private func callerBlock(_ route: ApplicationPicture.Route, _ anchor: Int) -> Block {
    var name = picture.note([view.callerForms.fitting(columns.caller)], .text, .left).width(.fit)
    if let ingress = route.ingress { name = name.tagged(picture.tag(.item(RowID(ingress)))) }
    var block = Block(
      wired: .row([Box.row([name, .blank(columns: 1)]).width(.fit).tagged(anchor)]))
    if route.path != .clusterIP { block.above = [picture.note(["users"], .text, .left)] }
    if route.path == .clusterIP, view.band.admittedCallers?.isEmpty == false {
      block.above = [picture.note(["only"], .dim, .left)]
    }
    guard let reach = route.reach else { return block }
    let isWhole = reach.percent == 100
    block.below = [
      isWhole && reach.isAssumed
        ? picture.note(["assumed"], .warn, .left)
        : picture.note(["\(reach.percent)% ok"], isWhole ? .ok : .error, .left)
    ]
    return block
  }

  private func serviceBlock(_ route: ApplicationPicture.Route, _ anchor: Int) -> Block {
    var block = named(
      route.service, isWell: route.isHealthy, width: columns.service, anchor: anchor)
    block.below = [
      remark([counted(route.links.count, "endpoint")], route.links.isEmpty ? .error : .dim)
    ]
    return block
  }

  private func ownerBlock(_ workload: ClusterPicture.Workload, _ anchor: Int) -> Block {
    var block = named(workload.reference, isWell: true, width: columns.owner, anchor: anchor)
    block.below = [remark(view.counts(workload), view.band.isHealthy ? .dim : .warn)]
    return block
  }
}
