import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// One workload of the application in one line of boxes.
///
///     users ─▶ Service web ─▶ web web web ◀───── ReplicaSet ◀─ Deployment, wants 3
struct BandStrip {
  let view: BandView
  let picture: PictureContext
  /// 1, or `tallRows`.
  let rows: Int
  /// The longest name of a Service, and of a workload, among the strips that line up with this one.
  let nameWidths: (service: Int, owner: Int)
  /// Whether the owner says how many pods are ready. The Pods pane does, where there is one.
  let hasCounts: Bool

  static let tallRows: Int = 3
  private static let widthForReplicaSets: Int = 100
  /// The caller and the arrows around a Service.
  private static let arrowsWidth: Int = 16
  private static let leastPodsWidth: Int = 20

  init(
    view: BandView, among bands: [BandView], rows: Int, hasCounts: Bool, _ picture: PictureContext
  ) {
    self.view = view
    self.picture = picture
    self.rows = rows
    self.hasCounts = hasCounts
    nameWidths = (
      service: bands.compactMap(\.route?.service.key.name.count).max() ?? 0,
      owner: bands.compactMap(\.workload?.reference.key.name.count).max() ?? 0
    )
  }

  func columnsBeforePods(in width: Int) -> Int {
    nameWidths.service > 0 ? serviceWidth(in: width) + Self.arrowsWidth - 1 : 0
  }

  private func serviceWidth(in width: Int) -> Int {
    min(nameWidths.service + "Service ".count + 2, width / 4)
  }

  var box: Box {
    Box.sized { width, _ in
      let isPhone = width < ScreenLayout.minimum.width - 2
      let serviceWidth = serviceWidth(in: width)
      let counts = hasCounts ? ": want 10, ready 10".count : ", wants 10".count
      let ownerWidth = min("StatefulSet ".count + nameWidths.owner + counts, width * 3 / 8)
      var boxes = nameWidths.service > 0 ? requests(serviceWidth: serviceWidth) : []
      boxes.append(pods(hasOwner: !isPhone && owner != nil))
      if width >= Self.widthForReplicaSets {
        let requestsWidth = nameWidths.service > 0 ? serviceWidth + Self.arrowsWidth : 0
        boxes += replicaSets(columns: width - requestsWidth - ownerWidth - Self.leastPodsWidth)
      }
      if !isPhone { boxes.append((owner ?? .spacer).width(.exactly(ownerWidth))) }
      return .row(boxes)
    }.height(.exactly(rows))
  }

  private var dash: Unicode.Scalar { picture.theme.glyphs.box.horizontal }
  private var wire: Style { picture.colour(.wire) }
  private var leftHead: String { picture.isAscii ? "<" : "◀" }

  /// Puts something of one row on the middle row.
  private func level(_ box: Box) -> Box { box.padded(vertical: rows / 2) }

  private func object(_ reference: ObjectReference, _ forms: [String], isWell: Bool = true) -> Box {
    var style = picture.theme[isWell ? .boxPlain : .boxUnwell]
    if picture.context.isActedOn(reference.kind, reference.key) { style = picture.theme.lit(style) }
    return level(.text(forms, .plain, .center)).on(rows > 1 ? .soft(style) : .filled(style))
      .tagged(picture.tag(.item(RowID(reference))))
  }

  private func arrow(isBroken: Bool, length: Int = 3) -> [Span] {
    let rightHead = picture.isAscii ? ">" : "▶"
    let head = isBroken ? picture.mark(.cut) : Span(rightHead, picture.colour(.text))
    return [Span(String(repeating: String(dash), count: length - 1), wire), head]
  }

  private func requests(serviceWidth: Int) -> [Box] {
    let callerWidth = "users -->".count + 2
    guard let route = view.route else { return [.blank(columns: callerWidth + serviceWidth + 4)] }
    guard !view.band.sharesServiceAbove else {
      let branch = Span(picture.isAscii ? "`-" : "╰─", wire)
      let note = Span("also ", picture.theme[.dim])
      let line = Box.text([[note, branch] + arrow(isBroken: !route.isHealthy)], .right)
      return [level(line).width(.exactly(callerWidth + serviceWidth + 4))]
    }
    let admitted =
      route.path == .clusterIP ? view.admittedForms?.first { $0.count <= "nobody".count } : nil
    let usual =
      view.admittedForms != nil && route.path == .clusterIP
      ? "some" : route.isEntrance ? "users" : "pods"
    var caller = Span((admitted ?? usual) + " ", picture.colour(.text))
    if let percent = route.reach?.percent, percent < 100 {
      caller = Span("\(percent)% ok ", picture.colour(.error))
    }
    let name = route.service.key.name
    return [
      level(.text([[caller] + arrow(isBroken: false)], .right)).width(.exactly(callerWidth)),
      object(route.service, ["Service " + name, name], isWell: route.isHealthy).width(
        .exactly(serviceWidth)),
      level(.text([arrow(isBroken: !route.isHealthy, length: 4)])).width(.exactly(4)),
    ]
  }

  private func pods(hasOwner: Bool) -> Box {
    guard let workload = view.workload else { return level(picture.note(["no pod"], .warn, .left)) }
    let tiles = PodTiles(cluster: view.picture, picture: picture)
    let missing = view.band.groups.reduce(0) { $0 + $1.missing }
    let tail = hasOwner ? [level(ownership)] : []
    let leastTail = 4
    // The machines above have the pods that are going away.
    let current = workload.tiles.filter { !$0.isTerminating }
    var named = current.map { tile in
      let marginsAndMark = tile.mark == .ready ? 2 : 4
      let volumeWidth = tile.volume == nil ? 0 : " vol ".count
      let extras = marginsAndMark + volumeWidth
      return tiles.tile(tile, hasName: false, rows: rows).width(
        .exactly(tiles.labelWidth(of: tile) + extras))
    }
    if missing > 0, view.isDetailed {
      named.append(level(picture.note(["\(missing) missing"], .warn)).width(.fit))
    }
    return .sized { width, _ in
      let row = Box.row([Box.row(named, gap: 1).width(.fit)] + tail)
      guard row.longestWidth + leastTail > width else { return row }
      let signs = level(tiles.signs(workload.tiles))
      return .row(
        [signs.width(.exactly(min(2 * workload.tiles.count, width - leastTail)))] + tail)
    }
  }

  private var ownership: Box {
    .row([Box.text([leftHead], picture.colour(.text)).width(.exactly(1)), .rule(dash, wire)])
  }

  /// Where both of a rollout's ReplicaSets would crowd out the pods, they keep only their versions.
  private func replicaSets(columns: Int) -> [Box] {
    let groups = view.band.groups.prefix(2)
    let isBrief = groups.count > 1 && groups.count * " ReplicaSet v1  ".count > columns
    let sets = groups.compactMap { group in
      let words =
        (isBrief ? [] : ["ReplicaSet"])
        + (view.hasVersions || isBrief ? ["v\(group.revision)"] : [])
      return group.replicaSet.map { object($0, [" \(words.joined(separator: " ")) "]).width(.fit) }
    }
    return sets.isEmpty
      ? [] : [Box.row(sets, gap: 1).width(.fit), level(ownership).width(.exactly(4))]
  }

  private var owner: Box? {
    guard let workload = view.workload, workload.reference.kind != .pod || hasCounts else {
      return nil
    }
    let kind = workload.reference.kind.kind
    let name = workload.reference.key.name
    let names = ["\(kind) \(name)", view.route?.service.key.name == name ? kind : name]
    let figures =
      hasCounts ? view.counts(workload).map { ": " + $0 } : [", wants \(workload.desired)"]
    let forms = figures.flatMap { figure in names.map { $0 + figure } } + names
    return object(workload.reference, forms, isWell: view.band.isHealthy || !hasCounts)
  }
}
