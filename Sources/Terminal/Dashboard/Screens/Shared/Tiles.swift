import Inspection
import KubeAPI
import TerminalCore

/// Draws pods as tiles. The colour is the workload's, and a sign tells the state without it.
struct Tiles {
  /// How much of a pod's name a tile has.
  enum Size { case sign, workload(columns: Int), full(columns: Int) }

  let picture: ClusterPicture

  static let colours: [Role] = [.accent1, .accent6, .accent2, .accent3, .accent4]

  /// Each template of a workload has another colour, so a rollout is one colour replacing another.
  static func role(workload: Int, revision: Int) -> Role {
    colours[(workload + max(revision - 1, 0) % 2 * 2) % colours.count]
  }

  func name(of tile: ClusterPicture.Tile) -> String {
    tile.workload.map { picture.workloads[$0].reference.key.name } ?? tile.key.name
  }

  /// `v2` for a pod whose workload has had several templates.
  private func version(of tile: ClusterPicture.Tile) -> String {
    tile.workload.map { picture.workloads[$0].newestRevision > 1 } == true
      ? " v\(tile.revision)" : ""
  }

  private func isOld(_ tile: ClusterPicture.Tile) -> Bool {
    tile.workload.map { picture.workloads[$0].newestRevision != tile.revision } ?? false
  }

  /// The colour of a state; nil if a pod in it has its workload's colour.
  static func role(of state: ClusterPicture.Tile.State) -> Role? {
    switch state {
    case .ready, .unscheduled, .starting: nil
    case .completed, .terminating: .dim
    case .notReady, .ghost: .warn
    case .failing, .dead: .error
    }
  }

  /// One cell for a pod.
  func sign(_ tile: ClusterPicture.Tile, _ canvas: borrowing Canvas) -> Span {
    let own = Self.role(workload: tile.workload ?? 0, revision: tile.revision)
    let colour = canvas.colour(Self.role(of: tile.state) ?? own)
    let style =
      switch tile.state {
      case .completed, .terminating: canvas.theme[.dim]
      case .failing, .ghost: colour.adding(.bold)
      case .dead where tile.isTerminating: canvas.colour(.dim)
      default: colour
      }
    return Span(canvas.mark(Mark(tile.state, isOld: isOld(tile))).text, style)
  }

  /// `web-…rrk6s`. The ellipsis shows that kubectl would not find this name.
  static func shortened(_ pod: String, of workload: String, _ glyphs: Glyphs) -> String {
    let short = "\(workload)-\(glyphs.ellipsis)\(pod.split(separator: "-").last ?? "")"
    return pod.hasPrefix(workload + "-") && short.count < pod.count ? short : pod
  }

  /// The columns that a small tile's words need.
  func labelWidth(of tile: ClusterPicture.Tile) -> Int {
    let (base, ordinal) = label(of: tile)
    return base.count + (ordinal.isEmpty ? version(of: tile) : ordinal).count
  }

  /// A small tile's name, and the ordinal that tells a StatefulSet's pods apart.
  private func label(of tile: ClusterPicture.Tile) -> (base: String, ordinal: String) {
    let pod = tile.key.name
    let isOrdered =
      tile.workload.map { picture.workloads[$0].reference.kind == .statefulSet } ?? true
    if isOrdered, let dash = pod.lastIndex(of: "-"), UInt16(pod[dash...].dropFirst()) != nil {
      return (String(pod[..<dash]), String(pod[dash...]))
    }
    guard tile.workload == nil else { return (name(of: tile), "") }
    // etcd no longer says whose pod a ghost is, but its name does.
    let owners = picture.workloads.map(\.reference.key.name).filter { pod.hasPrefix($0 + "-") }
    return (owners.max { $0.count < $1.count } ?? pod, "")
  }

  private func span(_ tile: ClusterPicture.Tile, _ size: Size, _ canvas: borrowing Canvas) -> Span {
    let sign = sign(tile, canvas)
    let ellipsis = canvas.glyphs.ellipsis
    let version = version(of: tile)
    let (base, ordinal) = label(of: tile)
    // Details go first, and a name is never cut without an ellipsis.
    func fitted(_ forms: [String], _ columns: Int) -> String {
      let space = max(columns - ordinal.count, 1)
      return forms.first { $0.count <= columns }
        ?? TextWidth.truncated(base, columns: space, ellipsis: ellipsis) + ordinal
    }
    let text: String
    switch size {
    case .sign: return sign
    case .workload(let columns):
      let forms = [base + (ordinal.isEmpty ? version : ordinal)]
      text = padded(fitted(forms, columns - (tile.state == .ghost ? 2 : 1)), columns - 1)
    case .full(let columns):
      let state =
        tile.state == .dead && !tile.isTerminating
        ? "dead" : tile.state == .ready ? "" : tile.status
      let tail = (version + " " + state).trimmingSuffix(" ")
      let pod = tile.key.name
      // All tiles of one width shorten their names alike.
      let isWhole = picture.longestName + 5 <= columns
      let name = isWhole ? pod : Self.shortened(pod, of: base, canvas.glyphs)
      // Its brackets close after the name, as on a small tile.
      if tile.state == .ghost {
        let forms = [name, base + ordinal].flatMap { ["[\($0)] still runs", "[\($0)]"] }
        return Span(padded(forms.fitting(columns), columns), sign.style)
      }
      let address =
        canvas.context.parts.has(.addresses) ? canvas.context.observation.pods[tile.uid]?.ip : nil
      let addressed = address.map { ["\(name)\(tail)  \($0)", "\(base) \($0)"] } ?? []
      let forms =
        addressed + [name + tail, base + ordinal + tail, name + version, base + ordinal + version]
      text = padded(fitted(forms, columns - 2), columns - 1)
    }
    switch tile.state {
    case .ready:
      // Without its version, only the mark tells an old pod from a new one.
      let lead = isOld(tile) && !text.contains(version) ? sign.text : " "
      return Span(lead + text, sign.style.adding([.bold, .reverse]))
    case .ghost: return Span("[" + text.dropLast() + "]", sign.style)
    case .failing: return Span(sign.text + text, sign.style.adding(.reverse))
    default: return Span(sign.text + text, sign.style)
    }
  }

  /// Draws tiles in rows, at the largest size at which `capacity` of them fit. A nil leaves a gap.
  func draw(_ tiles: [ClusterPicture.Tile?], capacity: Int, _ canvas: inout Canvas, in rect: Rect) {
    guard !rect.isEmpty, !tiles.isEmpty else { return }
    let (size, step) = size(for: tiles, count: max(capacity, tiles.count), in: rect)
    let perRow = max((rect.width + (step > 1 ? 1 : 0)) / step, 1)
    var shown = tiles
    if shown.count > perRow * rect.height {
      // Pods in trouble are never the ones left out.
      let all = tiles.compactMap { $0 }.sorted { $0.state > $1.state }
      shown = Array(all.prefix(max(perRow * rect.height - 4, 0)))
      if all.count > shown.count {
        canvas.frame.buffer.line(
          "+\(all.count - shown.count)", in: rect, row: rect.height - 1, style: canvas.theme[.dim],
          align: .right)
      }
    }
    // Where there is room, tiles grow, with a gap between them.
    var pitch = 1
    if case .full = size {
      pitch = min(
        (rect.height + 1) / max(capacity, tiles.count), canvas.context.parts.stage == nil ? 4 : 2)
    }
    let selected =
      canvas.isFocused(.pods) && canvas.context.showsSelection
      ? canvas.context.selectedRow(in: .pods) : nil
    for case (let index, let tile?) in shown.enumerated() {
      var span = span(tile, size, canvas)
      if selected == .pod(tile.uid) {
        span = Span(
          canvas.glyphs.selected + span.text.dropFirst(),
          canvas.theme.selected(canvas.theme[.text], active: true))
      } else if canvas.context.isActedOn(.pod, tile.key) {
        span.style = span.style.adding([.bold, .underline])
      }
      let place = rect.cut(top: index / perRow * pitch).rest.cut(top: max(pitch - 1, 1)).top
        .cut(left: index % perRow * step).rest.cut(left: span.width).left
      canvas.frame.buffer.spans([span], in: place)
      if place.height > 1, let pod = canvas.context.observation.pods[tile.uid] {
        let restarts = pod.summary.restarts > 0 ? counted(pod.summary.restarts, "restart") : ""
        let address = canvas.context.parts.stage == nil ? pod.ip : ""
        for (row, text) in [address, restarts].prefix(place.height - 1).enumerated() {
          let style = sign(tile, canvas).style.adding(
            tile.state == .ready || tile.state == .failing ? .reverse : [])
          canvas.frame.buffer.line(
            padded(" " + text, place.width), in: place, row: row + 1, style: style)
        }
      }
      canvas.spot(.pod(tile.uid), of: .pods, in: place)
    }
  }

  private func size(for tiles: [ClusterPicture.Tile?], count: Int, in rect: Rect) -> (
    size: Size, step: Int
  ) {
    if rect.width >= 20, count <= rect.height, rect.height > 1 {
      return (.full(columns: rect.width), rect.width + 1)
    }
    let longest =
      rect.height == 1
      ? tiles.compactMap { $0.map(labelWidth) }.max() ?? 3
      : picture.workloads.map {
        $0.reference.key.name.count
          + ($0.newestRevision > 1 ? 3 : $0.reference.kind == .statefulSet ? 2 : 0)
      }.max() ?? 3
    let perRow = (count + rect.height - 1) / rect.height
    let columns = min((rect.width + 1) / max(perRow, 1) - 1, longest + 2)
    // A name that has to be cut keeps three letters.
    let needed = tiles.compactMap { tile -> Int? in
      guard let tile else { return nil }
      let (base, ordinal) = label(of: tile)
      return min(base.count, 4) + ordinal.count + (tile.state == .ghost ? 2 : 1)
    }
    if columns >= needed.max() ?? 1 { return (.workload(columns: columns), columns + 1) }
    return (.sign, perRow * 2 <= rect.width + 1 ? 2 : 1)
  }
}

extension String {
  fileprivate func trimmingSuffix(_ suffix: String) -> String {
    hasSuffix(suffix) ? String(dropLast(suffix.count)) : self
  }
}
