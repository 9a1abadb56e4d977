import Engine
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The machines as cards, with a box for each component that has a copy of the object.
struct BeliefCards {
  let beliefs: Beliefs

  /// A card's name, and a box for each of a master's components that can have a copy.
  static let rows: Int = 7
  private static let narrowest: Int = 19
  private static let widest: Int = 36

  /// Blue if the copy agrees with etcd, and amber if not.
  static func look(of belief: Belief) -> Role {
    guard belief.isCurrent else { return .boxUnwell }
    return belief.holder == .watchCache ? .boxQuiet : .box
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let cluster = canvas.context.cluster
    func host(of belief: Belief) -> Int { cluster.processes[belief.process].host }
    // A master that is off keeps its card. Of the other machines, those that differ come first.
    let masters = canvas.context.masters.compactMap { cluster.host(named: $0)?.id }
    let most = max((rect.width + 1) / (Self.narrowest + 1), 1)
    let others = (beliefs.differing.prefix(most) + beliefs.rows.prefix(most * Self.rows)).map(host)
    let hosts = (masters + others).unique.prefix(most).sorted()
    let width = min((rect.width + 1) / max(hosts.count, 1) - 1, Self.widest)
    canvas.draw(in: rect) { picture in
      let cards = hosts.map { id in
        card(of: cluster.hosts[id], beliefs.rows.filter { host(of: $0) == id }, picture, width)
      }
      return .row(cards.map { $0.width(.exactly(width)) }, gap: 1)
    }
  }

  private func card(of host: Host, _ copies: [Belief], _ picture: PictureContext, _ width: Int)
    -> Box
  {
    let isOff = !host.isPowered
    let badge = isOff ? picture.badge(["OFF"], picture.theme[.boxAlarm], columns: width) : nil
    let title = CardTitle(name: host.name, picture: picture, isOff: isOff, isLit: false)
      .followed(by: badge, width: width - 2)
    let boxes = copies.map { belief in
      let names = picture.context.cluster.processes[belief.process].role.boxNames
      let held =
        belief.object == nil ? ["no copy"] : ["revision \(belief.revision)", "\(belief.revision)"]
      let forms = held.flatMap { copy in names.prefix(2).map { "\($0): \(copy)" } } + names
      return picture.label(forms, picture.theme[Self.look(of: belief)])
    }
    return picture.card(.column([title] + boxes), isOff: isOff)
  }
}
