import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// Where a node's network rules send the requests for the user's first Service.
struct RulesNote {
  let node: Observation.Node
  let picture: PictureContext

  var box: Box? {
    let cluster = picture.context.cluster
    guard picture.has(.rules), node.isPowered, node.isWorker || picture.has(.masterAgents),
      let service = cluster.objects(.service).map(\.key).first(where: Self.isUsers)
    else { return nil }
    guard let rules = cluster.proxyRules(on: node.host)?.services[service] else {
      return picture.note(["no rules for \(service.name)", "no rules"], .error)
    }
    let hosts = rules.pods(calledFrom: node.name).map {
      cluster.object(.pod, $0)?.pod?.spec.nodeName
    }
    let pods = counted(hosts.count, "pod")
    let route = "\(service.name) \(picture.isAscii ? "->" : "→") \(pods)"
    let gone = hosts.count { $0 == nil }
    let off = picture.context.observation.nodes.filter { !$0.isPowered }.map(\.name)
    let dead = hosts.count { $0.map(off.contains) == true }
    guard gone + dead > 0 else { return picture.note(["rules: " + route, route, pods], .info) }
    let flaw = gone > 0 ? "\(gone) stale" : "\(dead) dead"
    return picture.note(
      ["rules: \(route), \(flaw)", "\(route), \(flaw)", "\(pods), \(flaw)", flaw], .error)
  }

  static func isUsers(_ service: ObjectKey) -> Bool {
    service.namespace != "kube-system" && service.name != "kubernetes"
  }
}
