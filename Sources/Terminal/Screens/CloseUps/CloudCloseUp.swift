import Inspection
import TerminalCore
import Widgets

/// The cloud provider below the cards, with the cloud controller's call and what it has built.
struct CloudCloseUp {
  let picture: PictureContext

  /// The least, with the row of the call.
  static let rows: Int = 8
  private static let mostMachines: Int = 3

  private var isCalled: Bool { picture.context.step?.role == .cloudControllerManager }

  var box: Box {
    let titles = ["cloud provider: outside Kubernetes, with an API of its own", "cloud provider"]
    let title = Box.text(titles, Style(attributes: .bold))
    let built = Box.row(machines + [balancer.width(.share(2))], gap: 2).height(.rest)
    let content = Box.column([title, built, .blank(rows: 1)])
    let card = picture.card(content, isOff: picture.context.cluster.isCloudDown)
    return Box.column([call, card.height(.rest)]).height(.rest)
  }

  private var call: Box {
    let words = "the cloud controller calls the provider's API \(picture.downArrow)     "
    return Box.text([isCalled ? words : ""], picture.colour(.changed).adding(.bold), .right)
  }

  private var machines: [Box] {
    picture.context.observation.nodes.prefix(Self.mostMachines).map {
      picture.tile([[$0.name], ["a machine"]], picture.theme[.boxPlain])
    }
  }

  private var balancer: Box {
    let theme = picture.theme
    if let built = picture.context.cluster.cloudBalancers.first {
      let purpose = ["for the Service " + built.service, "for " + built.service]
      return picture.tile([["load balancer"], [built.address], purpose], theme[.boxLeader])
    }
    if isCalled { return picture.tile([["load balancer"], ["being built"]], theme[.boxActor]) }
    return picture.tile([["no load balancer"]], theme[.boxOff])
  }
}
