import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// Pods as tiles. A ready pod is filled with its workload's colour, and any other says what it is.
struct PodTiles {
  typealias Tile = ClusterPicture.Tile

  let cluster: ClusterPicture
  let picture: PictureContext

  /// Tiles in rows, at the largest size at which `capacity` of them fit. A nil leaves a gap.
  func box(_ tiles: [Tile?], capacity: Int) -> Box {
    let folded = tiles.compactMap(\.self).filter(isFolded)
    guard !folded.isEmpty else { return named(tiles, capacity: capacity) }
    let own = tiles.compactMap(\.self).filter { !isFolded($0) }
    return .sized { width, height in
      let others = marks(folded)
      guard height == 1, !own.isEmpty else {
        return .column([named(own, capacity: 0), others.height(.exactly(1))])
      }
      return .row(
        [named(own, capacity: 0), others.width(.exactly(min(folded.count, width / 4)))], gap: 1)
    }
  }

  private func isFolded(_ tile: Tile) -> Bool {
    tile.workload.map { cluster.workloads[$0].isFolded } ?? false
  }

  /// A small mark for each pod that a stage is not about.
  private func marks(_ tiles: [Tile]) -> Box {
    .sized { width, _ in
      let sign = picture.isAscii ? "." : "▪"
      let cells = tiles.prefix(width).map { tile in
        Box.text([sign], hue(of: tile).text).width(.exactly(1)).tagged(
          picture.tag(.item(.pod(tile.uid))))
      }
      return .row(cells, gap: 2 * tiles.count <= width ? 1 : 0)
    }
  }

  private func named(_ tiles: [Tile?], capacity: Int) -> Box {
    guard !tiles.isEmpty else { return .spacer }
    return .sized { width, height in
      let count = capacity <= height ? max(capacity, tiles.count) : tiles.count
      // Gaps keep the other pods in their places, but not at the cost of the pods' names.
      let shown = count <= height ? tiles : tiles.filter { $0 != nil }
      guard shown.count > height else {
        return oneToARow(shown, count: min(count, height), width: width, height: height)
      }
      return severalToARow(shown.compactMap(\.self), width: width, height: height)
    }
  }

  private func oneToARow(_ tiles: [Tile?], count: Int, width: Int, height: Int) -> Box {
    let widthForNames = 16
    let boxes = tiles.map {
      $0.map { tile($0, hasName: width >= widthForNames) } ?? .blank(rows: 1)
    }
    // The last row stays free, so that a note which comes and goes moves nothing.
    let hasGaps = 2 * count <= height
    return .column(boxes, gap: hasGaps ? 1 : 0)
  }

  private func severalToARow(_ tiles: [Tile], width: Int, height: Int) -> Box {
    let perRow = tiles.count.dividedRoundingUp(by: height)
    let columns = (width + 1) / perRow - 1
    let lines = stride(from: 0, to: tiles.count, by: perRow).map { tiles[$0...].prefix(perRow) }
    func box(widths: (Tile) -> Int) -> Box {
      .column(
        lines.map { line in
          .row(line.map { tile($0, hasName: false).width(.exactly(widths($0))) }, gap: 1)
        })
    }
    func natural(_ tile: Tile) -> Int { labelWidth(of: tile) + Self.markWidth(of: tile) }
    let fitsWhole = lines.allSatisfy { $0.map(natural).reduce($0.count - 1, +) <= width }
    if fitsWhole, tiles.contains(where: { natural($0) > columns }) { return box(widths: natural) }
    let needed = tiles.map { shortestLabel(of: $0).count + Self.markWidth(of: $0) }
    guard columns < needed.max() ?? 1 else { return box { _ in columns } }
    return underOneSign(tiles, width: width) ?? signs(tiles)
  }

  /// `✖ cache web`. Nil unless all are dead, and their names fit into one row.
  private func underOneSign(_ tiles: [Tile], width: Int) -> Box? {
    let names = tiles.map(shortestLabel)
    guard tiles.allSatisfy({ $0.mark == .dead }), names.reduce(1, { $0 + 1 + $1.count }) <= width
    else { return nil }
    let labels = zip(tiles, names).map { tile, name in
      Box.text([name], picture.colour(.text)).width(.fit).tagged(picture.tag(.item(.pod(tile.uid))))
    }
    return .row([Box.text([[sign(tiles[0])]]).width(.exactly(1))] + labels, gap: 1)
  }

  /// A sign and a blank, or a deleted pod's brackets.
  private static func markWidth(of tile: Tile) -> Int { tile.mark == .ready ? 0 : 2 }

  /// A cell for each pod. Pods in trouble are never the ones left out.
  func signs(_ tiles: [Tile], isCentered: Bool = false) -> Box {
    .sized { width, height in
      let gap = tiles.count <= (width + 1) / 2 * height ? 1 : 0
      let perRow = (width + gap) / (1 + gap)
      var shown = tiles
      var rest: [Box] = []
      if tiles.count > perRow * height {
        let kept = max(perRow * height - String(tiles.count).count - 1, 0)
        shown = Array(
          tiles.sorted { PodMark($0.facts).urgency > PodMark($1.facts).urgency }.prefix(kept))
        rest = [picture.note(["+\(tiles.count - kept)", "+"], .dim, .right)]
      }
      var lines = stride(from: 0, to: shown.count, by: perRow).map { first in
        shown[first...].prefix(perRow).map { tile in
          Box.text([[sign(tile)]]).width(.exactly(1)).tagged(picture.tag(.item(.pod(tile.uid))))
        }
      }
      if lines.count < height { lines.append([]) }
      lines[lines.count - 1] += rest
      let rows = lines.map { Box.row($0, gap: gap) }
      return .column(isCentered ? rows.map { .row([.spacer, $0.width(.fit), .spacer]) } : rows)
    }
  }

  // MARK: One pod

  /// One cell for a pod.
  func sign(_ tile: Tile) -> Span {
    let look = PodMark(tile.facts)
    let style: Style =
      switch look.role {
      case .text: hue(of: tile).text
      case .dim: picture.theme[.dim]
      default: picture.colour(look.role)
      }
    return Span(look.mark.sign(picture.theme.glyphs), style)
  }

  /// The fill of a pod's tile; nil if it has none.
  func fill(of tile: Tile) -> Style? {
    let theme = picture.theme
    let isLit = picture.context.isActedOn(.pod, tile.key)
    if isLit, picture.context.hop != nil, tile.mark != .failing { return theme[picture.lit] }
    // In a rollout, the shade tells the versions apart.
    let isMixed = tile.workload.map { cluster.workloads[$0].isMixed } ?? false
    return switch tile.mark {
    case .ready where isLit && !isMixed: theme.lit(hue(of: tile).box)
    case .ready: hue(of: tile).box
    case .notReady, .deleted: theme[.boxUnwell]
    case .failing: theme[.boxAlarm]
    default: nil
    }
  }

  /// - Parameter hasName: whether it has the pod's own name if that fits, or only the workload's.
  func tile(_ tile: Tile, hasName: Bool, rows: Int = 1) -> Box {
    let fill = fill(of: tile)
    let isLit = picture.context.isActedOn(.pod, tile.key)
    var usualInk = fill == nil ? sign(tile).style : Style.plain
    // Grey or red words on a red card vanish on a projector.
    if tile.facts.real == .off, tile.mark == .dead { usualInk = picture.colour(.text) }
    let ink = usualInk.adding(isLit ? [.bold, .underline] : [])
    // The words keep clear of a volume's.
    let margin = tile.volume != nil && hasName ? 1 : 0
    let words = Box.sized { width, _ in
      .text([text(of: tile, hasName, columns: width - 2 * margin)], ink, .center)
    }
    let isSoft = rows >= 3
    let box = words.padded(vertical: isSoft ? 1 : 0).on(
      fill.map { isSoft ? .soft($0) : .filled($0) }
    )
    .height(.exactly(rows)).tagged(picture.tag(.item(.pod(tile.uid))))
    guard let volume = tile.volume else { return box }
    return Box.sized { width, _ in
      let room = width - labelWidth(of: tile) - 2
      let style = picture.theme[volume == .bound ? .boxPlain : .boxUnwell]
      let forms = volume == .bound ? ["volume", "disk"] : ["no volume", "no disk", "disk?"]
      // Most of a wide tile is left to the pod's name.
      let disk = picture.badge(forms, style, columns: min(room, max(width / 3, 5)))
      guard let disk else { return box }
      return .row([box, isSoft ? disk.padded(vertical: 1).on(.soft(style)) : disk])
    }.height(.exactly(rows))
  }

  private func hue(of tile: Tile) -> (box: Style, text: Style) {
    picture.theme.workload(tile.workload.map(colour) ?? 0, revision: tile.revision)
  }

  /// A workload that the stage names keeps its colour, even if an older one goes.
  private func colour(ofWorkload index: Int) -> Int {
    guard let stage = picture.context.parts.stage, !stage.has(.workloads), !stage.has(.loops)
    else { return index }
    return stage.place(ofWorkload: cluster.workloads[index].reference) ?? index
  }

  // MARK: Words

  private func text(of tile: Tile, _ hasName: Bool, columns: Int) -> String {
    let (base, ordinal) = label(of: tile)
    let version = ordinal.isEmpty || hasName ? version(of: tile) : ""
    var names = [base + ordinal]
    if hasName, !picture.context.rules.isForRoom {
      // All tiles of one width shorten their names alike.
      let isWhole = cluster.longestName + 5 <= columns
      let pod = tile.key.name
      names.insert(isWhole ? pod : Self.shortened(pod, of: base, picture.theme.glyphs), at: 0)
    }
    if tile.mark == .deleted {
      let name = WholeWords(columns: columns - 2, ellipsis: picture.theme.glyphs.ellipsis)
        .name((names.map { $0 + version } + names).fitting(columns - 2))
      return (states(of: tile).map { "[\(name)] \($0)" } + ["[\(name)]"]).fitting(columns)
    }
    let lead = tile.mark == .ready ? "" : sign(tile).text + " "
    var forms: [String] = []
    if picture.has(.addresses), let address = picture.context.observation.pods[tile.uid]?.ip {
      forms = names.map { "\(lead)\($0)  \(address)" }
    }
    // A state that has its word needs no mark.
    for state in states(of: tile) {
      forms += [lead, ""].flatMap { lead in names.map { "\(lead)\($0)\(version) \(state)" } }
    }
    forms += names.map { lead + $0 + version }
    if let form = forms.first(where: { TextWidth.of($0) <= columns }) { return form }
    let room = columns - lead.count - ordinal.count - version.count
    let start = WholeWords(columns: room, ellipsis: picture.theme.glyphs.ellipsis).text(base)
    // The colour still tells the workload, but only the version tells an old pod from a new one.
    let isFragment = !start.contains("-")
    return isFragment && !version.isEmpty
      ? lead + version.dropFirst() : lead + start + ordinal + version
  }

  /// The least that a tile says, before it gives way to a sign.
  private func shortestLabel(of tile: Tile) -> String {
    let (base, ordinal) = label(of: tile)
    let version = ordinal.isEmpty ? version(of: tile) : ""
    guard version.isEmpty else { return String(version.dropFirst()) }
    let firstPart = base.prefix { $0 != "-" }
    return (firstPart.count < base.count ? firstPart + "-…" : base) + ordinal
  }

  private func states(of tile: Tile) -> [String] {
    if tile.mark == .ready, tile.restarts > 0 {
      return [counted(tile.restarts, "restart"), "\(picture.isAscii ? "r" : "↻")\(tile.restarts)"]
    }
    return statusWords(of: tile)
  }

  /// From the longest form to the shortest.
  func statusWords(of tile: Tile) -> [String] {
    let words = PodMark(tile.facts).words.filter(picture.context.isUnderstood)
    return picture.context.parts.stage == nil ? words : wordsOnStage(of: tile, kubectls: words)
  }

  /// A lesson's stage comes before kubectl's words have been taught.
  private func wordsOnStage(of tile: Tile, kubectls words: [String]) -> [String] {
    switch tile.mark {
    case .starting where lacksRuntime(tile.node): ["cannot start", "stuck"]
    case .starting where !tile.node.isEmpty:
      [tile.facts.real == .unheard ? "placed" : "starting", "new"]
    case .dead where words.isEmpty && tile.facts.real != .off: ["not running", "stopped"]
    case .failing: words + ["fails"]
    case .stopping: words + ["stops"]
    default: words
    }
  }

  private func lacksRuntime(_ node: String) -> Bool {
    let cluster = picture.context.cluster
    guard let host = cluster.host(named: node), host.isPowered, !picture.context.rules.isPuzzling
    else { return false }
    return cluster.process(.containerRuntime, on: host.id)?.isHeldDown == true
  }

  /// `v2` for a pod whose workload has had several templates.
  private func version(of tile: Tile) -> String {
    let hasVersions = tile.workload.map { cluster.workloads[$0].newestRevision > 1 } ?? false
    return hasVersions ? " v\(tile.revision)" : ""
  }

  /// `web-…rrk6s`. The ellipsis shows that kubectl would not find this name.
  static func shortened(_ pod: String, of workload: String, _ glyphs: Glyphs) -> String {
    guard pod.utf8.starts(with: (workload + "-").utf8),
      let dash = pod.utf8.lastIndex(of: UInt8(ascii: "-"))
    else { return pod }
    let left = pod.utf8.distance(from: pod.startIndex, to: dash) - workload.utf8.count
    return left > glyphs.ellipsis.count
      ? "\(workload)-\(glyphs.ellipsis)\(pod[dash...].dropFirst())" : pod
  }

  /// The columns that a small tile's words need.
  func labelWidth(of tile: Tile) -> Int {
    let (base, ordinal) = label(of: tile)
    return base.count + (ordinal.isEmpty ? version(of: tile) : ordinal).count
  }

  /// A small tile's name, and the ordinal that tells a StatefulSet's pods apart.
  private func label(of tile: Tile) -> (base: String, ordinal: String) {
    let pod = tile.key.name
    let owner = tile.workload.map { cluster.workloads[$0].reference }
    let isOrdered = owner.map { $0.kind == .statefulSet } ?? true
    if isOrdered, let dash = pod.lastIndex(of: "-"), UInt16(pod[dash...].dropFirst()) != nil {
      return (String(pod[..<dash]), String(pod[dash...]))
    }
    if let owner { return (owner.key.name, "") }
    // etcd no longer says whose pod a ghost is, but its name does.
    let owners = cluster.workloads.map(\.reference.key.name).filter { pod.hasPrefix($0 + "-") }
    let stem = pod.prefixMatch(of: /(.+)-[a-z0-9]{8,10}-[a-z0-9]{5}$/).map { String($0.1) }
    return (owners.max { $0.count < $1.count } ?? stem ?? pod, "")
  }
}

extension Theme {
  /// Each template of a workload has another shade, so a rollout is one shade replacing another.
  func workload(_ index: Int, revision: Int) -> (box: Style, text: Style) {
    workload(index, shade: max(revision - 1, 0))
  }
}
