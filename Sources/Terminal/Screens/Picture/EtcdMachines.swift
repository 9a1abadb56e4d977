import Engine
import Inspection
import TerminalCore
import Widgets

/// The machines of an external etcd cluster, which stand above the masters.
struct EtcdMachines {
  let plan: MachinePlan
  let rows: MachineRows
  let picture: PictureContext

  private static let widestCard: Int = 35
  private var cluster: ClusterView { picture.context.cluster }

  func box(width: Int) -> Box {
    let members = picture.context.drawnMembers
    let hosts = members.map { cluster.hosts[cluster.processes[$0.process].host] }
    let slot = MachinePlan.cardWidth(members.count, in: width, MachinePlan.widestMaster)
    let gap = MachinePlan.gap(between: members.count, in: width)
    guard plan.etcdRows > 1 else {
      let chips = hosts.map { Box.row([.spacer, chip($0, columns: slot), .spacer]) }
      return Box.centered(chips, width: slot, gap: gap).height(.exactly(1)).tagged(
        picture.tag(.raftRow))
    }
    let cards = hosts.map { Box.centered([card($0)], width: min(slot, Self.widestCard), gap: 0) }
    return Box.centered(cards, width: slot, gap: gap).height(.exactly(plan.etcdRows))
  }

  /// What is really wrong with the machine; empty if nothing is.
  private func trouble(of host: Host) -> [String] {
    guard host.isPowered else { return ["OFF"] }
    return cluster.isCutOff(host.id) ? ["CUT OFF", "CUT"] : []
  }

  private func card(_ host: Host) -> Box {
    let content = Box.sized { width, height in
      let title = CardTitle(name: host.name, picture: picture, isOff: !host.isPowered, isLit: false)
        .withPort(width: width) {
          picture.badge(trouble(of: host), picture.theme[.boxAlarm], columns: $0)
        }
      guard host.isPowered else {
        let hasLed =
          picture.has(.raft) && cluster.process(.etcd, on: host.id)?.endedAsLeader == true
        let past =
          hasLed
          ? ["was the etcd leader", "was leader", "OFF"]
          : (picture.has(.raft) ? ["its etcd member is down", "etcd is down"] : []) + [""]
        return .column([title, .spacer, picture.note(past, .text), .spacer])
      }
      let member = ComponentBox(.etcd, on: host.id, rows.wiring, picture)
      let keys = picture.has(.etcdKeys) ? [KeyList(host: host.id, picture: picture).box] : []
      let memberRows = max(height - 1 - keys.count * KeyList.rows, 1)
      return .column([title, member?.box(rows: memberRows) ?? .spacer] + keys)
    }
    return picture.card(content, isOff: !host.isPowered).tagged(
      picture.tag(.item(.host(host.name))))
  }

  /// The machine and its member in one box.
  private func chip(_ host: Host, columns: Int) -> Box {
    let member = ComponentBox(.etcd, on: host.id, rows.wiring, picture)
    let trouble = trouble(of: host)
    let states = trouble.isEmpty ? member?.stateWords ?? [] : trouble
    let forms = states.map { "\(host.name) \($0)" } + [host.name]
    let style = trouble.isEmpty ? member?.style : picture.theme[.boxAlarm]
    let chip =
      picture.badge(forms, style ?? picture.theme[.boxPlain], columns: columns - 2)
      ?? picture.label([host.name], picture.theme[.boxPlain]).width(.exactly(columns))
    let machine = picture.tag(.item(.host(host.name)))
    guard picture.context.parts.isMap else { return chip.tagged(machine) }
    // The Map has no other place at which to select the member.
    let both = Box.row([chip.tagged(picture.tag(.item(.member(host.name))))])
    return both.width(.exactly(min(chip.longestWidth, columns))).tagged(machine)
  }
}

extension ScreenContext {
  var hasExternalEtcd: Bool { observation.members.contains { !masters.contains($0.name) } }

  var drawnMembers: [Observation.Member] {
    observation.members.filter { !$0.isRemoved || $0.state == .running }
  }
}
