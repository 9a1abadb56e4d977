import Inspection
import TerminalCore
import Widgets

/// The control plane with stacked etcd on the left, and with external etcd on the right.
struct TopologyPair {
  let facts: CloseUpFacts
  let picture: PictureContext

  static let leastRows: Int = 8

  var box: Box {
    let layouts = [picture.context.cluster, facts.counterpart].compactMap(\.self)
      .map(ControlPlaneLayout.init)
    let stacked = layouts.first(where: \.isStacked).map(side) ?? .spacer
    let external = layouts.first { !$0.isStacked }.map(side) ?? .spacer
    return Box.row([stacked, external], gap: 4).height(.rest)
  }

  private func side(_ layout: ControlPlaneLayout) -> Box {
    let title = picture.note([layout.isStacked ? "stacked etcd" : "external etcd"], .title)
    let masters = Box.row(layout.masters.map { card(of: $0, hasServer: true) }, gap: 1)
    var tiers = [masters.height(.rest)]
    if !layout.isStacked {
      let members = Box.row(layout.etcdMachines.map { card(of: $0, hasServer: false) }, gap: 1)
      let wires = Box.row(layout.masters.map { wire(isUp: $0.isPowered) }, gap: 1)
      tiers = [members.height(.rest), wires, masters.height(.rest)]
    }
    return Box.column([title] + tiers + [verdict(layout)]).height(.rest)
  }

  private func card(of machine: ControlPlaneLayout.Machine, hasServer: Bool) -> Box {
    let name = Box.text([machine.name.escapingControls], Style(attributes: .bold), .center)
    func program(_ forms: [String], _ role: Role) -> Box {
      guard machine.isPowered else { return picture.tile([["OFF"]], picture.theme[.boxAlarm]) }
      return picture.tile([forms], picture.theme[role])
    }
    var parts = [name]
    if machine.hasMember { parts.append(program(["etcd"], .boxLeader)) }
    if machine.hasMember, hasServer { parts.append(wire(isUp: machine.isPowered)) }
    if hasServer { parts.append(program(["API server", "API"], .box)) }
    return picture.card(.column(parts), isOff: !machine.isPowered, isCramped: true).height(.rest)
  }

  private func wire(isUp: Bool) -> Box {
    let stroke = picture.isAscii ? "|" : "│"
    return picture.note([isUp ? stroke : ""], .text)
  }

  private func verdict(_ layout: ControlPlaneLayout) -> Box {
    let members = "\(layout.healthyMembers) of \(layout.voters) members"
    let (words, role): (String, Role) =
      switch layout.writes {
      case .whole: ("kubectl works", .ok)
      case .unreliable: ("kubectl is unreliable", .warn)
      case .down: ("kubectl is down", .error)
      }
    return picture.note(["\(members), \(words)", words], role)
  }
}
