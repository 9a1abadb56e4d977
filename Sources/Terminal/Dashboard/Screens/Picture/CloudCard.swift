import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The cloud provider as a card of its own, with what it runs for the cluster.
struct CloudCard {
  let picture: PictureContext

  static let rows: Int = 2

  var box: Box {
    let context = picture.context
    let cluster = context.cluster
    let style = picture.theme[.boxPlain]
    let isAsked = context.step?.role == .cloudControllerManager
    let addresses = cluster.cloudBalancers.map { "\($0.address)" }
    let count = counted(addresses.count, "load balancer")
    let balancers =
      addresses.isEmpty
      ? picture.note(["no load balancer for a Service", "no load balancer"], .dim)
      : picture.label(
        ["\(count): \(addresses.joined(separator: ", "))", count],
        isAsked ? picture.theme.lit(style) : style)
    let terminated = context.observation.faults.filter { $0.target.kind == .cloud }.map(
      \.target.place)
    let machines = context.observation.nodes.count { !terminated.contains($0.name) }
    let content = Box.row(
      [picture.label([counted(machines, "machine")], style), balancers], gap: 1)
    let titles = ["cloud provider: outside Kubernetes, with an API of its own", "cloud provider"]
    let title = Box.text(titles, picture.colour(.title).adding(.bold))
    let body = cluster.hasCloud ? content : picture.note(["none"], .dim)
    return picture.card(.column([title, body]), isOff: cluster.isCloudDown)
  }
}
