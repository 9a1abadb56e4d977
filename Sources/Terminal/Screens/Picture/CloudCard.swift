import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The cloud provider as a card of its own, with what it runs for the cluster.
struct CloudCard {
  let picture: PictureContext

  /// With a blank row above it.
  static let rows: Int = 4

  var box: Box {
    let context = picture.context
    let cluster = context.cluster
    let style = picture.theme[.card]
    let isAsked = context.step?.role == .cloudControllerManager
    let addresses = cluster.cloudBalancers.map { "\($0.address)" }
    let count = counted(addresses.count, "load balancer")
    let balancers =
      addresses.isEmpty
      ? Box.text(
        isAsked
          ? ["a load balancer is ordered"]
          : ["no load balancer for a Service", "no load balancer"], .plain, .center)
      : picture.label(
        ["\(count): \(addresses.joined(separator: ", "))", count],
        isAsked ? picture.theme.lit(style) : style)
    let terminated = context.observation.faults.filter { $0.target.kind == .cloud }.map(
      \.target.place)
    let machines = context.observation.nodes.count { !terminated.contains($0.name) }
    let content = Box.column([picture.label([counted(machines, "machine")], style), balancers])
    let titles = ["cloud provider, with its own API", "cloud provider"]
    let title = Box.text(titles, Style(attributes: .bold))
    let body = cluster.hasCloud ? content : Box.text(["none"], .plain, .center)
    // A card's own ground would join it to the workers above.
    let ground = picture.theme[cluster.isCloudDown ? .boxAlarm : .boxPlain]
    let card = Box.column([title, body]).padded(horizontal: 1).on(.filled(ground))
    return .column([.blank(rows: 1), card.tagged(picture.tag(.cloudProvider))])
      .height(.exactly(Self.rows))
  }

  /// From the only master's cloud controller manager to the card beside it.
  static func wire(_ placed: PlacedPicture, _ canvas: inout Canvas, in rect: Rect) {
    guard let card = placed[.cloudProvider], let master = canvas.context.masters.first,
      let caller = placed[.cloudControllerManager, on: master]
    else { return }
    let y = min(max(caller.y, card.y), card.bottom - 1)
    let bend = card.x - 2
    let corners = [(caller.right - 1, caller.y), (bend, caller.y), (bend, y), (card.x, y)]
    let isCalling = canvas.context.step?.role == .cloudControllerManager
    var strokes = StrokeGrid(rect)
    strokes.add(
      Point.path(corners.map(Point.init)), role: isCalling ? .title : .wire, upright: false)
    strokes.render(into: &canvas.frame.buffer, theme: canvas.theme) {
      !caller.contains($0) && !card.contains($0)
    }
    guard isCalling else { return }
    let tip = Point(x: card.x - 1, y: y)
    let arrow = canvas.glyphs.arrow(from: tip, to: Point(x: card.x, y: y))
    canvas.frame.buffer.text("\(arrow)", x: tip.x, y: y, style: canvas.theme[.title])
  }
}
