import Inspection
import KubeAPI
import TerminalCore

/// Draws pods as tiles. The colour is the workload's, and a sign tells the state without it.
struct Tiles {
  /// How much of a pod's name a tile has.
  enum Size { case sign, workload(columns: Int), full(columns: Int) }

  let picture: ClusterPicture

  private static let colours: [Role] = [.accent1, .accent3, .accent2, .accent6, .accent5, .accent4]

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

  /// One cell for a pod.
  func sign(_ tile: ClusterPicture.Tile, _ canvas: borrowing Canvas) -> Span {
    let isAscii = canvas.glyphs.alphabet == .ascii
    let own = canvas.colour(Self.role(workload: tile.workload ?? 0, revision: tile.revision))
    let isOld = tile.workload.map { picture.workloads[$0].newestRevision != tile.revision } ?? false
    return switch tile.state {
    case .ready: Span(isOld ? (isAscii ? "o" : "●") : (isAscii ? "#" : "■"), own)
    case .unscheduled, .starting: Span(isAscii ? "~" : "□", own)
    case .completed: canvas.span(canvas.glyphs.check, .dim)
    case .notReady: Span(canvas.glyphs.warn, canvas.colour(.warn))
    case .failing: Span("!", canvas.colour(.error).adding(.bold))
    case .terminating: canvas.span(canvas.glyphs.terminating, .dim)
    case .dead: Span(canvas.glyphs.error, canvas.colour(tile.isTerminating ? .dim : .error))
    case .ghost: Span("?", canvas.colour(.warn).adding(.bold))
    }
  }

  private func span(_ tile: ClusterPicture.Tile, _ size: Size, _ canvas: borrowing Canvas) -> Span {
    let sign = sign(tile, canvas)
    func fitted(_ name: String, _ tail: String, _ columns: Int) -> String {
      let space = max(columns - tail.count, 1)
      return (name.count <= space ? name : String(name.prefix(space))) + tail
    }
    var text: String
    switch size {
    case .sign: return sign
    case .workload(let columns):
      // A StatefulSet's pods differ in what matters: their ordinals.
      let isOrdered =
        tile.workload.map { picture.workloads[$0].reference.kind == .statefulSet } ?? true
      let ordinal = isOrdered ? tile.key.name.split(separator: "-").last.flatMap { Int($0) } : nil
      let base =
        ordinal.map { String(tile.key.name.dropLast(String($0).count + 1)) } ?? name(of: tile)
      text = padded(
        fitted(base, ordinal.map { "-\($0)" } ?? version(of: tile), columns - 1), columns - 1)
    case .full(let columns):
      let state =
        tile.state == .dead && !tile.isTerminating
        ? "dead" : tile.state == .ready ? "" : tile.status
      let tail = (version(of: tile) + " " + state).trimmingSuffix(" ")
      let pod = tile.key.name
      let space = max(columns - 2 - tail.count, 4)
      let short = name(of: tile) + "-" + (pod.split(separator: "-").last ?? "")
      text = padded(fitted(pod.count <= space ? pod : short, tail, columns - 2), columns - 1)
    }
    switch tile.state {
    case .ready: return Span(" " + text, sign.style.adding([.bold, .reverse]))
    case .ghost: return Span("[" + text.dropLast() + "]", sign.style)
    case .failing: return Span(sign.text + text, sign.style.adding(.reverse))
    default: return Span(sign.text + text, sign.style)
    }
  }

  /// Draws tiles in rows, at the largest size at which `capacity` of them fit. A nil leaves a gap.
  func draw(_ tiles: [ClusterPicture.Tile?], capacity: Int, _ canvas: inout Canvas, in rect: Rect) {
    guard !rect.isEmpty, !tiles.isEmpty else { return }
    let (size, step) = size(for: max(capacity, tiles.count), in: rect)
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
    let selected = canvas.isFocused(.pods) ? canvas.context.selectedRow(in: .pods) : nil
    for case (let index, let tile?) in shown.enumerated() {
      var span = span(tile, size, canvas)
      if selected == .pod(tile.uid) {
        span = Span(
          canvas.glyphs.selected + span.text.dropFirst(),
          canvas.theme.selected(canvas.theme[.text], active: true))
      } else if canvas.context.isActedOn(.pod, tile.key) {
        span.style = span.style.adding([.bold, .underline])
      }
      let place = rect.row(index / perRow).cut(left: index % perRow * step).rest.cut(
        left: span.width
      ).left
      canvas.frame.buffer.spans([span], in: place)
      canvas.spot(.pod(tile.uid), of: .pods, in: place)
    }
  }

  private func size(for count: Int, in rect: Rect) -> (size: Size, step: Int) {
    if rect.width >= 20, count <= rect.height, rect.height > 1 {
      return (.full(columns: rect.width), rect.width + 1)
    }
    let longest =
      picture.workloads.map {
        $0.reference.key.name.count
          + ($0.newestRevision > 1 ? 3 : $0.reference.kind == .statefulSet ? 2 : 0)
      }.max() ?? 3
    let perRow = (count + rect.height - 1) / rect.height
    let columns = min((rect.width + 1) / max(perRow, 1) - 1, longest + 2)
    if columns >= min(longest + 1, 4) { return (.workload(columns: columns), columns + 1) }
    return (.sign, perRow * 2 <= rect.width + 1 ? 2 : 1)
  }
}

extension String {
  fileprivate func trimmingSuffix(_ suffix: String) -> String {
    hasSuffix(suffix) ? String(dropLast(suffix.count)) : self
  }
}
