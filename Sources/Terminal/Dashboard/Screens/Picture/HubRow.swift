import Basics
import Inspection
import TerminalCore
import Widgets

/// The row between the masters and the workers: kubectl, the load balancer and the cloud.
struct HubRow {
  let plan: MachinePlan
  let wiring: Wiring
  let picture: PictureContext
  let isUserSending: Bool

  private var context: ScreenContext { picture.context }

  /// Whether the load balancer is a filled bar, and not a line.
  static func isBar(_ plan: MachinePlan, _ picture: PictureContext) -> Bool {
    plan.hasUplinks && picture.has(.loadBalancer) && picture.theme.fillsCards
  }

  var box: Box {
    Box.sized { width, _ in
      let client = hasClient ? [self.client(columns: width / 4)] : []
      let room =
        width - (client.first?.longestWidth ?? 0)
        - balancerForms[(balancerForms.count - 1) / 2].count
      let cloud = picture.has(.cloud) ? [Box.blank(columns: 1), self.cloud(columns: room - 4)] : []
      return .row(client + [balancer] + cloud)
    }.height(.exactly(1)).tagged(picture.tag(.hub))
  }

  /// The smallest overview has room for kubectl only if a real client is connected.
  private var hasClient: Bool {
    let isCrowded = context.parts.isOverview && !plan.hasUplinks
    return picture.has(.kubectl) && (!isCrowded || context.hasClients || isActing(.laptop))
  }

  private func host(_ role: Host.Role) -> Host? { context.cluster.hosts.first { $0.role == role } }

  private func isActing(_ role: Host.Role) -> Bool {
    host(role)?.processes.contains { picture.isActing(context.cluster.processes[$0]) } ?? false
  }

  private func tagged(_ box: Box, as role: Host.Role) -> Box {
    host(role).map { box.tagged(picture.tag(.item(.host($0.name)))) } ?? box
  }

  private func client(columns: Int) -> Box {
    let name = context.clientLabels.fitting(columns)
    let isLit = isUserSending || isActing(.laptop)
    let words = " \(name) \(picture.isAscii ? ">" : "▶") "
    return tagged(
      picture.label([words], picture.theme[isLit ? .boxActor : .boxPlain]).width(.fit), as: .laptop)
  }

  // MARK: The load balancer

  private var balancerForms: [String] {
    guard picture.has(.loadBalancer) else { return [""] }
    guard wiring.hasBalancer else {
      return ["the load balancer is down", "load balancer down", "balancer down"]
    }
    guard context.parts.isMap else {
      return ["load balancer for the API servers", "API load balancer", "balancer"]
    }
    let (ready, all) = context.observation.apiServerCounts
    let counts = "\(ready) of \(all) API servers ready"
    return [
      "load balancer: " + counts, "load balancer: \(ready)/\(all) ready", "load balancer",
      "balancer",
    ]
  }

  private var balancer: Box {
    let line = Box.rule(picture.isAscii ? "=" : "━", picture.colour(.wire))
    guard picture.has(.loadBalancer) else { return line }
    var look: Role?
    if isActing(.loadBalancer) { look = picture.lit }
    if !wiring.hasBalancer { look = .boxAlarm }
    guard !Self.isBar(plan, picture) else {
      let bar = Box.text(balancerForms.map { " \($0) " }, .plain, .center)
      return tagged(bar.on(.ground(picture.theme[look ?? .boxPlain])), as: .loadBalancer)
    }
    let style = look.map { picture.theme[$0] } ?? picture.colour(.text)
    let forms = context.parts.isMap ? balancerForms : Array(balancerForms.dropFirst())
    let row = Box.sized { width, _ in
      let words = Box.text([forms.map { " \($0) " }.fitting(width)], style).width(.fit)
      // Off the middle, where a master's wire arrives.
      return .row([line.width(.share(hasClient ? 1 : 3)), words, line.width(.share(7))])
    }
    return tagged(row, as: .loadBalancer)
  }

  // MARK: The cloud

  private func cloud(columns: Int) -> Box {
    let cluster = context.cluster
    var look = isActing(.cloud) ? Role.boxActor : .boxPlain
    var forms = ["none"]
    if cluster.isCloudDown {
      look = .boxAlarm
      forms = ["outage"]
    } else if cluster.hasCloud {
      let balancers = cluster.cloudBalancers
      let address = balancers.count == 1 ? " (\(balancers[0].address))" : ""
      let whole = counted(balancers.count, "load balancer")
      let short = "\(balancers.count) LB"
      let disks = counted(cluster.cloudDiskCount, "disk")
      let onMap = [
        "\(whole)\(address), \(disks)", "\(whole), \(disks)", "\(short), \(disks)", short,
      ]
      forms = context.parts.isMap ? onMap : [whole + address, whole, short]
    }
    let words = forms.map { " cloud: \($0) " }.fitting(columns - (context.parts.isMap ? 14 : 0))
    return tagged(picture.label([words], picture.theme[look]).width(.fit), as: .cloud)
  }
}

extension Observation {
  var apiServerCounts: (ready: Int, all: Int) {
    let servers = control.filter { $0.role == .apiServer }
    return (servers.count { $0.isReady }, servers.count)
  }
}
