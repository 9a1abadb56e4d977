import Inspection
import TerminalCore
import Widgets

/// The cloud provider below the cards, with the cloud controller's call and what it has built.
struct CloudCloseUp {
  let picture: PictureContext

  /// The least, with the row of the call.
  static let rows: Int = 8
  private static let mostMachines: Int = 3

  var box: Box {
    let context = picture.context
    let theme = picture.theme
    let isCalled = context.step?.role == .cloudControllerManager
    let words = "the cloud controller calls the provider's API \(picture.isAscii ? "v" : "▼")     "
    let call = Box.text([isCalled ? words : ""], picture.colour(.changed).adding(.bold), .right)
    let machines = context.observation.nodes.prefix(Self.mostMachines).map {
      picture.tile([[$0.name], ["a machine"]], theme[.boxPlain])
    }
    let built = context.cluster.cloudBalancers.map {
      picture.tile(
        [["load balancer"], [$0.address], ["for the Service " + $0.service, "for " + $0.service]],
        theme[.boxLeader])
    }
    let missing = isCalled ? [["load balancer"], ["being built"]] : [["no load balancer"]]
    let balancer = built.first ?? picture.tile(missing, theme[isCalled ? .boxActor : .boxOff])
    let titles = ["cloud provider: outside Kubernetes, with an API of its own", "cloud provider"]
    let content = Box.column([
      .text(titles, Style(attributes: .bold)),
      Box.row(machines + [balancer.width(.share(2))], gap: 2).height(.rest), .blank(rows: 1),
    ])
    let card = picture.card(content, isOff: context.cluster.isCloudDown)
    return Box.column([call, card.height(.rest)]).height(.rest)
  }
}
