import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// Each node with its proxy, and the pods to which its rules lead a call to the user's first Service.
struct RouteCards {
  let picture: PictureContext

  private static let mostNodes: Int = 4

  func box(rows: Int) -> Box {
    let nodes = picture.context.observation.nodes.prefix(Self.mostNodes)
    return Box.row(nodes.map { card(of: $0, isRoomy: rows >= 14) }, gap: 2).height(.rest)
  }

  private func card(of node: Observation.Node, isRoomy: Bool) -> Box {
    let cluster = picture.context.cluster
    let theme = picture.theme
    let name = Box.text([node.name.escapingControls], Style(attributes: .bold))
    guard node.isPowered else {
      return picture.card(.column([name, .spacer]), isOff: true).height(.rest)
    }
    let proxy = cluster.process(.kubeProxy, on: node.host).flatMap { $0.isRunning ? $0 : nil }
    let style: Role = proxy.map { picture.isActing($0) ? .boxActor : .box } ?? .boxAlarm
    let program = picture.tile([[proxy == nil ? "proxy is stopped" : "proxy"]], theme[style])
    let arrow = proxy == nil ? theme.glyphs.cross : picture.isAscii ? "v" : "▼"
    let parts =
      [
        name, program.height(.exactly(isRoomy ? 3 : 1)),
        picture.note([arrow], proxy == nil ? .error : .text),
      ] + rules(on: node, gap: isRoomy ? 1 : 0)
    return picture.card(.column(parts + [.spacer]), isOff: false).height(.rest)
  }

  private func rules(on node: Observation.Node, gap: Int) -> [Box] {
    let cluster = picture.context.cluster
    guard let service = cluster.objects(.service).map(\.key).first(where: RulesNote.isUsers),
      let rules = cluster.proxyRules(on: node.host)?.services[service]
    else { return [picture.note(["no rules"], .error)] }
    let pods = rules.pods(calledFrom: node.name).sorted().map { key -> Box in
      let short = "pod " + key.name.suffix(5)
      guard let pod = cluster.object(.pod, key)?.pod else {
        return picture.label([short + " is gone", "gone"], picture.theme[.boxAlarm])
      }
      return picture.label(["\(short) on \(pod.spec.nodeName)", short], picture.theme[.boxPlain])
    }
    let lead = [
      "rules: a call to \(service.name) goes to", "rules: \(service.name) leads to", "rules",
    ]
    return [picture.note(lead, .text), .column(pods, gap: gap)]
  }
}
