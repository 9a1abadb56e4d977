import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// One workload in the application picture.
struct BandView {
  private enum Row {
    case pod(ClusterPicture.Tile)
    /// A desired replica that has no pod.
    case missing
    case claim(ApplicationPicture.Attachment)
    case note(String)
  }

  /// Lines of text, one of which stands on the wire.
  private struct Block {
    var lines: [(text: String, role: Role, object: ObjectReference?)] = []
    var wired: Int = 0
  }

  let band: ApplicationPicture.Band
  let picture: ClusterPicture

  var workload: ClusterPicture.Workload? { band.workload.map { picture.workloads[$0] } }
  var route: ApplicationPicture.Route? { band.routes.first }
  var isDetailed: Bool { picture.hasTiles }
  var hasVersions: Bool { workload?.newestRevision ?? 1 > 1 }
  var height: Int { max(rows(limit: .max).count, route == nil ? 2 : 3) + footnotes.count }

  /// What can be selected, from left to right.
  var parts: [RowID] {
    let before = band.routes.flatMap { [$0.ingress, $0.service] } + band.guards.map(\.reference)
    let pods = band.groups.flatMap(\.tiles).flatMap { tile in
      [RowID.pod(tile.uid)] + (band.claims[tile.uid] ?? []).map { RowID($0.reference) }
    }
    let owner = workload.flatMap { $0.reference.kind == .pod ? nil : $0.reference }
    let after = band.groups.map(\.replicaSet) + [owner] + band.controls.map(\.reference)
    return before.compactMap { $0.map(RowID.init) } + pods + after.compactMap { $0.map(RowID.init) }
  }

  /// What stands before the Service, from the longest form to the shortest.
  var callerForms: [String] {
    guard let route else { return [] }
    let (kind, share) = (route.ingress?.kind.kind ?? "", route.share.map { " \($0)%" } ?? "")
    return switch route.path {
    case .ingress:
      ["\(kind) \(route.ingress?.key.name ?? "")" + share, kind + share]
        + (share.isEmpty ? [] : ["route" + share])
    case .loadBalancer: ["load balancer", "balancer"]
    case .nodePort: ["node port"]
    case .clusterIP: route.isEntrance ? ["users"] : ["other pods", "pods"]
    }
  }

  private var footnotes: [(note: ApplicationPicture.Attachment, isLeft: Bool)] {
    let others = band.routes.dropFirst().map {
      ApplicationPicture.Attachment(
        reference: $0.service,
        text: "also Service \($0.service.key.name): \(counted($0.links.count, "endpoint"))",
        isTrouble: !$0.isHealthy)
    }
    let stray = route?.strayLabels.flatMap { labels in
      route.map {
        ApplicationPicture.Attachment(
          reference: $0.service, text: "The Service selects \(labels), which no pod has",
          isTrouble: true)
      }
    }
    return ([stray].compactMap { $0 } + band.guards + others).map { ($0, true) }
      + band.controls.map { ($0, false) }
  }

  /// If not all fit, the claims go first, and then the pods that are well.
  private func rows(limit: Int) -> [(row: Row, group: Int)] {
    var rows: [(row: Row, group: Int)] = []
    for (index, group) in band.groups.enumerated() {
      let own =
        group.tiles.flatMap { [Row.pod($0)] + (band.claims[$0.uid] ?? []).map(Row.claim) }
        + Array(repeating: Row.missing, count: min(group.missing, 50))
      rows += (own.isEmpty ? [.note("no pods")] : own).map { ($0, index) }
    }
    guard rows.count > limit else { return rows }
    rows.removeAll { if case .claim(let claim) = $0.row { !claim.isTrouble } else { false } }
    guard rows.count > limit, let last = rows.last else { return rows }
    func urgency(_ index: Int) -> Int {
      // Each ReplicaSet keeps a row.
      if index == 0 || rows[index - 1].group != rows[index].group { return 0 }
      guard case .pod(let tile) = rows[index].row else { return 2 }
      if tile.isTerminating || tile.state == .completed { return 4 }
      return tile.state != .ready || route?.links[tile.key.name]?.failure != nil ? 1 : 3
    }
    let kept = rows.indices.sorted { (urgency($0), $0) < (urgency($1), $1) }.prefix(limit - 1)
    return kept.sorted().map { rows[$0] } + [
      (.note("and \(rows.count - kept.count) more"), last.group)
    ]
  }

  func render(_ columns: BandColumns, _ canvas: inout Canvas, in rect: Rect) {
    let notes = footnotes.prefix(max(rect.height - 2, 0))
    let (area, below) = rect.cut(bottom: notes.count)
    let rows = rows(limit: area.height)
    let top = rows.count == 1 && area.height > 2 ? 1 : 0
    let middle = min(max(top + (rows.count - 1) / 2, area.height > 2 ? 1 : 0), area.height - 1)
    func point(_ x: Int, _ y: Int) -> Point { Point(x: area.x + x, y: area.y + y) }
    func cell(_ x: Int, _ width: Int) -> Rect { area.cut(left: x).rest.cut(left: width).left }
    var strokes = StrokeGrid(area)
    var heads: [(Point, ApplicationPicture.Failure?)] = []
    func wire(from x: Int, _ y: Int, via trunk: Int, to end: Int, _ endY: Int, _ role: Role) {
      let corners = [
        point(
          y == endY && (rows.count == 1 || trunk == columns.setTrunk && band.groups.count == 1)
            ? x : min(x, trunk - 1), y), point(trunk, y), point(trunk, endY),
        point(end, endY),
      ]
      strokes.add(Point.path(corners), role: role, upright: false)
    }

    var serviceEnd = 0
    if let route {
      let callerEnd = draw(
        caller(route, columns.caller), at: middle, &canvas, in: cell(0, columns.caller))
      serviceEnd =
        columns.serviceStart
        + draw(
          service(route, columns.service), at: middle, &canvas,
          in: cell(columns.serviceStart, columns.service))
      wire(
        from: callerEnd + 1, middle, via: callerEnd + 2, to: columns.serviceStart - 2, middle, .wire
      )
      let isLost = [.noAddress, .noBackend, .noRoute].contains(route.reach?.failure)
      heads.append((point(columns.serviceStart - 2, middle), isLost ? route.reach?.failure : nil))
      claimRoute(&canvas)
    }
    let hasOwner = columns.hasOwners && workload.map { $0.reference.kind != .pod } ?? false
    for (index, group) in band.groups.enumerated() {
      let own = rows.indices.filter { rows[$0].group == index }.map { $0 + top }
      guard let first = own.first else { continue }
      let level = band.groups.count == 1 ? middle : first + (own.count - 1) / 2
      let end = (group.replicaSet == nil ? columns.ownerStart : columns.setStart) - 2
      for y in own {
        let width = draw(rows[y - top].row, &canvas, in: cell(columns.podStart, columns.pod).row(y))
        if case .pod(let tile) = rows[y - top].row, let link = route?.links[tile.key.name] {
          wire(
            from: serviceEnd + 1, middle, via: columns.requestTrunk, to: columns.podStart - 2, y,
            .wire)
          heads.append((point(columns.podStart - 2, y), link.failure))
        }
        guard hasOwner, let width else { continue }
        wire(
          from: columns.podStart + width + 1, y, via: columns.podTrunk,
          to: max(end, columns.podTrunk + 1), level, .border)
      }
      guard columns.hasOwners, let set = group.replicaSet else { continue }
      var block = Block(lines: [
        ("ReplicaSet" + (hasVersions ? " v\(group.revision)" : ""), .boxPlain, set)
      ])
      if band.groups.count == 1 || own.count > 1 {
        block.lines.append(("wants \(group.desired)", .dim, nil))
      }
      let width = draw(block, at: level, &canvas, in: cell(columns.setStart, columns.group))
      wire(
        from: columns.setStart + width + 1, level, via: columns.setTrunk,
        to: max(columns.ownerStart - 2, columns.setTrunk + 1), middle, .border)
    }
    // A wire ends at the margin of a box.
    let (boxes, ground) = (canvas.frame.buffer, canvas.theme.base.background)
    strokes.render(into: &canvas.frame.buffer, theme: canvas.theme) {
      boxes[$0.x, $0.y].background == ground
    }
    for (place, failure) in heads {
      let head = head(failure, canvas)
      canvas.frame.buffer.text(head.text, x: place.x, y: place.y, style: head.style, clip: area)
    }
    if let workload, hasOwner {
      draw(
        owner(workload, columns.owner), at: middle, &canvas,
        in: area.cut(left: columns.ownerStart).rest)
    }
    for (row, (note, isLeft)) in notes.enumerated() {
      let end = min(columns.ownerStart + columns.owner, below.width)
      let indent =
        isLeft ? min(columns.serviceStart, below.width - note.text.count) : end - note.text.count
      draw(note, &canvas, in: below.row(row).cut(left: max(indent, 0)).rest)
    }
  }

  private func head(_ failure: ApplicationPicture.Failure?, _ canvas: borrowing Canvas) -> Span {
    failure == nil
      ? Span(canvas.glyphs.alphabet == .ascii ? ">" : "▶", canvas.colour(.text))
      : Span(canvas.glyphs.cross, canvas.colour(.error).adding(.bold))
  }

  private func caller(_ route: ApplicationPicture.Route, _ width: Int) -> Block {
    var block = Block(lines: [(callerForms.fitting(width), .text, route.ingress)])
    if route.path != .clusterIP {
      block.lines.insert(("users", .text, nil), at: 0)
      block.wired = 1
    }
    if let percent = route.reach?.percent {
      let isAssumed = percent == 100 && route.reach?.isAssumed == true
      block.lines.append(
        isAssumed ? ("assumed", .warn, nil) : ("\(percent)% ok", percent == 100 ? .ok : .error, nil)
      )
    }
    return block
  }

  private func service(_ route: ApplicationPicture.Route, _ width: Int) -> Block {
    var block = named(route.service, route.isHealthy ? .boxPlain : .boxUnwell, width)
    let count = route.links.count
    block.lines.append((counted(count, "endpoint"), count == 0 ? .error : .dim, nil))
    return block
  }

  private func owner(_ workload: ClusterPicture.Workload, _ width: Int) -> Block {
    var block = named(workload.reference, .boxPlain, width)
    block.lines.append((counts(workload).fitting(width), band.isHealthy ? .dim : .warn, nil))
    return block
  }

  func counts(_ workload: ClusterPicture.Workload) -> [String] {
    let noun = workload.reference.kind == .job ? "done" : workload.dead > 0 ? "alive" : "ready"
    let working = workload.ready - workload.dead
    let forms = [
      "want \(workload.desired), \(noun) \(working)", "\(working)/\(workload.desired) \(noun)",
    ]
    return workload.hasFailed ? workload.remarks : forms
  }

  private func named(_ object: ObjectReference, _ role: Role, _ width: Int) -> Block {
    let whole = "\(object.kind.kind) \(object.key.name)"
    return whole.count <= width
      ? Block(lines: [(whole, role, object)])
      : Block(lines: [(object.kind.kind, .dim, nil), (object.key.name, role, object)], wired: 1)
  }

  /// Returns the width of the line that stands on the wire.
  @discardableResult
  private func draw(_ block: Block, at row: Int, _ canvas: inout Canvas, in rect: Rect) -> Int {
    for (index, line) in block.lines.enumerated() {
      let y = row - block.wired + index
      guard (0..<rect.height).contains(y) else { continue }
      let fill = [.boxPlain, .boxUnwell].contains(line.role) ? canvas.theme[line.role] : nil
      let spans = [Span(line.text, canvas.colour(line.role))]
      draw(spans, line.object, fill: fill, &canvas, in: rect.row(y))
    }
    return min(block.lines[block.wired].text.count, rect.width)
  }

  private func draw(_ note: ApplicationPicture.Attachment, _ canvas: inout Canvas, in rect: Rect) {
    draw(
      [Span(note.text, canvas.colour(note.isTrouble ? .warn : .info))], note.reference, &canvas,
      in: rect)
  }

  /// Draws a part that can be selected, and lights it if the current step is about it.
  ///
  /// - Parameter fill: makes it a box, which also takes the blank column on either side.
  private func draw(
    _ spans: [Span], _ object: ObjectReference?, fill: Style? = nil, _ canvas: inout Canvas,
    in rect: Rect
  ) {
    guard let object else { return canvas.line(spans, in: rect) }
    let pod = object.kind == .pod ? canvas.context.observation.pods[object.key]?.uid : nil
    let row = pod.map(RowID.pod) ?? RowID(object)
    let place = rect.cut(left: spans.width).left
    canvas.line(spans, in: rect)
    let isLit = canvas.context.isActedOn(object.kind, object.key)
    if let fill = isLit ? canvas.theme[.boxActor] : fill {
      canvas.frame.buffer.restyle(
        Rect(x: place.x - 1, y: place.y, width: place.width + 2, height: place.height), fill)
    }
    if canvas.isSelected(row) { canvas.markSelection(inColumn: place.x - 1, of: place) }
    canvas.spot(row, of: .pods, in: place)
  }

  /// Returns the width of a row that has an owner.
  private func draw(_ row: Row, _ canvas: inout Canvas, in rect: Rect) -> Int? {
    switch row {
    case .note(let text): canvas.line(text, .dim, in: rect)
    case .missing:
      let text = canvas.mark(.missing).text + " missing"
      canvas.line(text, .warn, in: rect)
      return text.count
    case .claim(let claim):
      canvas.line(canvas.glyphs.alphabet == .ascii ? " `" : " ╰", .border, in: rect)
      draw(claim, &canvas, in: rect.cut(left: 3).rest)
    case .pod(let tile):
      let tiles = PodTiles(cluster: picture, picture: PictureContext(canvas))
      let spans = spans(of: tile, sign: tiles.sign(tile), width: rect.width, canvas)
      let isUnreachable = tile.state == .ready && route?.links[tile.key.name]?.failure != nil
      let fill = isUnreachable ? canvas.theme[.boxUnwell] : tiles.fill(of: tile)
      draw(spans, ObjectReference(.pod, tile.key), fill: fill, &canvas, in: rect)
      let rest = rect.cut(left: spans.width + 1).rest
      guard let wait = picture.waits.first(where: { $0.pod == tile.key }), rest.width >= 18 else {
        return min(spans.width, rect.width)
      }
      canvas.waitBar(wait, in: rest)
      return rect.width
    }
    return nil
  }

  private func spans(
    of tile: ClusterPicture.Tile, sign: Span, width: Int, _ canvas: borrowing Canvas
  ) -> [Span] {
    let link = route?.links[tile.key.name]
    var states: [String] =
      switch (tile.state, link?.failure) {
      case (.dead, _): ["is off", "off"]
      case (.ghost, _): ["deleted, but runs", "deleted"]
      case (.terminating, _): ["stopping"]
      case (.ready, .unreachable?): ["unreachable", "cut off"]
      case (.ready, .denied?): ["blocked"]
      case (.ready, _?): ["port \(link?.port ?? 0) is closed", "port closed"]
      case (.ready, nil): []
      case (.notReady, _):
        canvas.context.cluster.hasFailedProbe(tile.key)
          ? ["fails its probe", "probe fails"] : ["not ready"]
      case (.failing, _) where ["Error", "CrashLoopBackOff"].contains(tile.status):
        [tile.status, "crashes"]
      case (.starting, _): ["starting"]
      default: [tile.status]
      }
    let restarts = canvas.context.observation.pods[tile.uid]?.summary.restarts ?? 0
    if restarts > 0, states.last == "crashes" {
      states = [
        "\(tile.status), \(counted(restarts, "restart"))", "crashed \(restarts + 1) times",
        "crash \(restarts + 1)",
      ]
    } else if restarts > 0 {
      states.insert(
        ([states.first, counted(restarts, "restart")].compactMap { $0 }).joined(separator: ", "),
        at: 0)
    }
    let (name, base) = (tile.key.name, workload?.reference.key.name ?? "")
    let suffix = name.hasPrefix(base + "-") ? String(name.split(separator: "-").last ?? "") : name
    let short = PodTiles.shortened(name, of: base, canvas.glyphs)
    // A StatefulSet's ordinal alone is no name. The node matters only if it is the trouble.
    let names = [name, short] + (short != name ? [canvas.glyphs.ellipsis + suffix] : [])
    let isNodeAtFault = tile.state == .dead || link?.failure == .unreachable
    let places = names.map { tile.node.isEmpty ? $0 : $0 + " " + tile.node }
    let leads = places + (isNodeAtFault ? [] : Array(names.dropFirst()))
    let forms = (states.isEmpty ? [""] : states).flatMap { state in leads.map { ($0, state) } }
    let (lead, state) =
      forms.first { $0.0.count + $0.1.count + ($0.0.isEmpty || $0.1.isEmpty ? 2 : 3) <= width }
      ?? (isNodeAtFault
        ? (names.last ?? "", tile.state == .dead ? "is down" : "cut off")
        : (states.isEmpty ? short : "", states.last ?? ""))
    var role = Mark(tile.state, isOld: false).role
    if role == .text { role = restarts > 0 ? .warn : .dim }
    if link?.failure != nil { role = .error }
    return [sign, Span(lead.isEmpty ? "" : " " + lead, sign.style)]
      + [Span(state.isEmpty ? "" : " " + state, canvas.colour(role))]
  }

  /// Records what the lines and the figure assert.
  func claimRoute(_ canvas: inout Canvas) {
    guard let route else { return }
    let service = route.service.key
    var claims = band.groups.flatMap(\.tiles).map { tile -> Claim in
      let endpoint = Claim.endpoint(service, pod: tile.key.name)
      return route.links[tile.key.name] == nil ? .not(endpoint) : endpoint
    }
    claims += band.groups.flatMap(\.tiles).filter { $0.state == .ready }.map {
      .ready(ObjectReference(.pod, $0.key))
    }
    if let reach = route.reach { claims.append(.requests(reach.target, percent: reach.percent)) }
    canvas.frame.statements.append(Statement("the lines of Service \(service.name)", claims))
  }
}

extension RowID {
  init(_ object: ObjectReference) { self = .object(object.kind, object.key) }
}
