import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// One pod of a band: its mark, and as much of its name, its node and its state as fits.
struct PodRow {
  let row: BandView.Row
  let view: BandView
  let picture: PictureContext

  private static let widthForWait: Int = 18

  /// It is as wide as its words, with a margin.
  func box(width: Int) -> Box {
    switch row {
    case .note(let text): return picture.note([text], .dim, .left).padded(horizontal: 1).width(.fit)
    case .missing:
      return picture.note([picture.mark(.missing).text + " missing"], .warn, .left).padded(
        horizontal: 1
      ).width(.fit)
    case .pod(let tile):
      let tiles = PodTiles(cluster: view.picture, picture: picture)
      let isUnreachable = tile.mark == .ready && failure(of: tile) != nil
      let fill = isUnreachable ? picture.theme[.boxUnwell] : tiles.fill(of: tile)
      let spans = spans(of: tile, sign: tiles.sign(tile), width: width)
      let emphasis: Attributes =
        picture.context.isActedOn(.pod, tile.key) ? [.bold, .underline] : []
      let words = spans.map { Span($0.text, (fill == nil ? $0.style : .plain).adding(emphasis)) }
      let pod = Box.text([words]).padded(horizontal: 1).on(fill.map { .filled($0) }).width(.fit)
        .tagged(picture.tag(.item(.pod(tile.uid))))
      guard width - spans.width > Self.widthForWait,
        let wait = view.picture.waits.first(where: { $0.pod == tile.key })
      else { return Box.row([pod]).width(.fit) }
      return .row([pod, picture.waitBar(wait)])
    }
  }

  private func failure(of tile: ClusterPicture.Tile) -> ApplicationPicture.Failure? {
    view.route?.links[tile.key.name]?.failure
  }

  /// From the longest form to the shortest.
  private func states(of tile: ClusterPicture.Tile, restarts: Int) -> [String] {
    let times = counted(restarts, "restart")
    if tile.mark == .failing, [.error, .crashLoopBackOff].contains(tile.facts.status) {
      guard restarts > 0 else { return [tile.facts.status.text, "crashes"] }
      return ["\(tile.facts.status), \(times)", "crashes, " + times, times]
    }
    let port = view.route?.links[tile.key.name]?.port ?? 0
    let states: [String] =
      switch (tile.mark, failure(of: tile)) {
      case (.dead, _) where tile.facts.real == .off: ["is off", "off"]
      case (.deleted, _): ["deleted, but runs", "deleted"]
      case (.stopping, _): ["stopping"]
      case (.ready, .unreachable?): ["unreachable", "cut off"]
      case (.ready, .denied?): ["blocked"]
      case (.ready, .forbidden?): ["answers HTTP 403", "HTTP 403"]
      case (.ready, .serverError?): ["answers with an error", "HTTP error"]
      case (.ready, .noEndpoint?): ["has no port of that name", "no such port"]
      case (.ready, _?): ["port \(port) is closed", "port closed"]
      case (.ready, nil): []
      case (.notReady, _):
        picture.context.cluster.hasFailedProbe(tile.key)
          ? ["fails its probe", "probe fails"] : ["not ready"]
      default: PodTiles(cluster: view.picture, picture: picture).statusWords(of: tile)
      }
    return restarts > 0 ? [(states.prefix(1) + [times]).joined(separator: ", ")] + states : states
  }

  private func spans(of tile: ClusterPicture.Tile, sign: Span, width: Int) -> [Span] {
    let restarts = Int(picture.context.observation.pods[tile.uid]?.summary.restarts ?? 0)
    let states = states(of: tile, restarts: restarts)
    let name = tile.key.name
    let base = view.workload?.reference.key.name ?? ""
    let suffix = name.hasPrefix(base + "-") ? String(name.split(separator: "-").last ?? "") : name
    let short = PodTiles.shortened(name, of: base, picture.theme.glyphs)
    // A StatefulSet's ordinal alone is no name. The node matters only if it is the trouble.
    let names = [name, short] + (short != name ? [picture.theme.glyphs.ellipsis + suffix] : [])
    let isNodeAtFault = tile.facts.real == .off || failure(of: tile) == .unreachable
    let places = names.map { tile.node.isEmpty ? $0 : $0 + " " + tile.node }
    let leads = places + (isNodeAtFault ? [] : Array(names.dropFirst()))
    let forms = (states.isEmpty ? [""] : states).flatMap { state in leads.map { ($0, state) } }
    let (lead, state) =
      forms.first { $0.0.count + $0.1.count + ($0.0.isEmpty || $0.1.isEmpty ? 2 : 3) <= width }
      ?? (isNodeAtFault
        ? (names.last ?? "", tile.facts.real == .off ? "is down" : "cut off")
        : states.last { $0.count + 2 <= width }.map { ("", $0) } ?? (short, ""))
    var role = PodMark(tile.facts).role
    if role == .text { role = restarts > 0 ? .warn : .dim }
    if failure(of: tile) != nil { role = .error }
    return [sign, Span(lead.isEmpty ? "" : " " + lead, sign.style)]
      + [Span(state.isEmpty ? "" : " " + state, picture.colour(role))]
  }
}
