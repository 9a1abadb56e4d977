import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// Each node with its proxy, and the pods to which its rules lead a call to the user's first Service.
struct RouteCards {
  let picture: PictureContext

  private static let mostNodes: Int = 4
  private static let leastRoomyRows: Int = 14
  private static let roomyProxyRows: Int = 3
  /// The random end of a pod's name.
  private static let suffixLength: Int = 5

  func box(rows: Int) -> Box {
    let nodes = picture.context.observation.nodes.prefix(Self.mostNodes)
    let cards = nodes.map { card(of: $0, isRoomy: rows >= Self.leastRoomyRows) }
    return Box.row(cards, gap: 2).height(.rest)
  }

  private func card(of node: Observation.Node, isRoomy: Bool) -> Box {
    let name = Box.text([node.name.escapingControls], Style(attributes: .bold))
    guard node.isPowered else {
      return picture.card(.column([name, .spacer]), isOff: true).height(.rest)
    }
    let (program, arrow) = proxy(on: node)
    let head = [name, program.height(.exactly(isRoomy ? Self.roomyProxyRows : 1)), arrow]
    let parts = head + rules(on: node, gap: isRoomy ? 1 : 0) + [.spacer]
    return picture.card(.column(parts), isOff: false).height(.rest)
  }

  /// With the arrow from it to its rules.
  private func proxy(on node: Observation.Node) -> (program: Box, arrow: Box) {
    let theme = picture.theme
    let process = picture.context.cluster.process(.kubeProxy, on: node.host)
    guard let process, process.isRunning else {
      let stopped = picture.tile([["proxy is stopped"]], theme[.boxAlarm])
      return (stopped, picture.note([theme.glyphs.cross], .error))
    }
    let running = picture.tile([["proxy"]], theme[picture.isActing(process) ? .boxActor : .box])
    return (running, picture.note([picture.downArrow], .text))
  }

  private func rules(on node: Observation.Node, gap: Int) -> [Box] {
    let cluster = picture.context.cluster
    let service = cluster.objects(.service).map(\.key).first(where: RulesNote.isUsers)
    guard let service, let rules = cluster.proxyRules(on: node.host)?.services[service] else {
      return [picture.note(["no rules"], .error)]
    }
    let pods = rules.pods(calledFrom: node.name).sorted().map(label)
    let lead = [
      "rules: a call to \(service.name) goes to", "rules: \(service.name) leads to", "rules",
    ]
    return [picture.note(lead, .text), .column(pods, gap: gap)]
  }

  private func label(ofPod key: ObjectKey) -> Box {
    let short = "pod " + key.name.suffix(Self.suffixLength)
    guard let pod = picture.context.cluster.object(.pod, key)?.pod else {
      return picture.label([short + " is gone", "gone"], picture.theme[.boxAlarm])
    }
    return picture.label(["\(short) on \(pod.spec.nodeName)", short], picture.theme[.boxPlain])
  }
}
