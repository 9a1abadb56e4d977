import Basics
import KubeAPI
import Story
import TerminalCore
import Widgets

/// The way of a user's request, with the rule that chooses its pod.
///
///     user ──▶ Service web ──▶ rule ┬ 1/3 ──▶ web-…ng6hk  10.244.4.2
///              10.96.0.7:80    on … ├ 1/3 ──  web-…q8tff  10.244.5.2
///                                   └ 1/3 ──  web-…rrk6s  ✗ its machine is off
struct RequestPicture {
  let path: RequestPath
  let hop: SlowMotion.Hop
  let picture: PictureContext

  /// The parts of the way, in order. A hop takes the request through one or two.
  private enum Leg: Int, Comparable {
    case toEntrance, toRule, choice, toPod

    static func < (first: Leg, second: Leg) -> Bool { first.rawValue < second.rawValue }
  }

  private static let mostRows: Int = 8
  private static let widthForLongNames: Int = 100
  private static let widthForEntrance: Int = 70

  /// The rows that it wants.
  static func height(of path: RequestPath) -> Int { min(max(path.endpointCount, 2), mostRows) }

  var box: Box {
    .sized { width, height in
      let stations = self.stations(width: width)
      let longest = path.endpoints.map { name(of: $0).count }.max() ?? 0
      let nameWidth = min(longest, width < Self.widthForLongNames ? 12 : 28) + 2
      let addressWidth = 13
      let fixed = stations.reduce(nameWidth + addressWidth + shareWidth) { $0 + $1.longestWidth }
      let wireLength = min(max((width - fixed) / (stations.count + 1), 3), 22)
      let legs: [Leg] = stations.count == 3 ? [.toEntrance, .toRule] : [.toRule]
      let wires = legs.map { wire($0, isTaken: true).width(.exactly(wireLength)) }
      let head = zip(stations, wires).flatMap { [$0, $1] } + stations.suffix(1)
      return .row(head + [fan(rows: height, wireLength: wireLength, nameWidth: nameWidth)])
    }
  }

  // MARK: Where the request is

  /// The leg that it is on, and how many thousandths of it it has passed.
  private var position: (leg: Leg, progress: Int) {
    let progress = picture.context.stepProgress
    switch hop.stage {
    case .caller where hop.isFailure: return (.toEntrance, progress)
    case .caller where progress < 500: return (.toEntrance, progress * 2)
    case .caller: return (.toRule, progress * 2 - 1000)
    case .pod: return (.toPod, progress)
    default: return (.choice, progress)
    }
  }

  private func wire(_ leg: Leg, isTaken: Bool) -> Box {
    let (current, progress) = position
    let style = isTaken && leg <= current ? picture.colour(.title) : picture.colour(.wire)
    let isAscii = picture.isAscii
    let hasHead = isTaken && (leg != .toPod || current >= .choice)
    let marker = picture.theme[picture.lit]
    return .drawing { buffer, frame in
      buffer.rule(frame, isAscii ? "-" : "─", style: style)
      if hasHead { buffer.put(isAscii ? ">" : "▶", x: frame.right - 1, y: frame.y, style: style) }
      guard isTaken, leg == current else { return }
      let leastTravel = 6
      let label = [" request ", isAscii ? "*" : "●"].fitting(frame.width - leastTravel)
      let x = frame.x + progress * max(frame.width - 1 - label.count, 0) / 1000
      buffer.text(label, x: x, y: frame.y, style: marker, clip: frame)
    }
  }

  // MARK: From the user to the rule

  private func stations(width: Int) -> [Box] {
    let user = station("user", below: "", isLit: hop.stage == .caller && !hop.isFailure)
    let service = path.service?.name ?? ""
    let (name, address) =
      switch path.entrance {
      case .clusterIP(let address): ("Service \(service)", address)
      case .nodePort(let port): ("Service \(service)", "node port \(port)")
      case .loadBalancer(let address, _): ("load balancer", address ?? "no address")
      case .proxy(let route): (route.kind.kind, route.key.name)
      }
    let entrance = station(name, below: address, isLit: hop.stage == .caller && hop.isFailure)
    let isLong = width >= Self.widthForLongNames && picture.context.isUnderstood("kube-proxy")
    var title = isLong ? "kube-proxy's rule" : "rule"
    if case .proxy = path.entrance { title = "proxy" }
    let place = path.node.map { "on " + $0 } ?? ""
    let rule = station(title, below: place, isLit: position.leg == .choice)
    return width < Self.widthForEntrance ? [user, rule] : [user, entrance, rule]
  }

  private func station(_ name: String, below caption: String, isLit: Bool) -> Box {
    let longest = 22
    let lines = [name, caption].map {
      TextWidth.truncatedMiddle($0, columns: longest, ellipsis: picture.theme.glyphs.ellipsis)
    }
    let label = picture.label([" \(lines[0]) "], picture.theme[isLit ? picture.lit : .boxPlain])
    return Box.column([label, picture.note([lines[1]], .dim)]).width(.fit)
  }

  // MARK: The endpoints

  private var shareWidth: Int { "─┬ 1/\(path.endpointCount) ".count }

  private func name(of endpoint: RequestPath.Endpoint) -> String {
    endpoint.backend.target?.name ?? endpoint.backend.ip
  }

  private func fan(rows: Int, wireLength: Int, nameWidth: Int) -> Box {
    guard let chosen = path.chosen else {
      let obstacle = path.obstacle == .unreachable && path.node != nil ? "no pod here" : nil
      let words = obstacle ?? path.obstacle?.words ?? ""
      let forms = [" \(picture.theme.glyphs.cross) \(words)", " \(picture.theme.glyphs.cross)"]
      return picture.note(position.leg == .choice ? forms : [""], .error, .left)
    }
    let hasRest = path.endpointCount > rows && rows > 1
    var shown = Array(path.endpoints.indices.prefix(max(hasRest ? rows - 1 : rows, 1)))
    if !shown.contains(chosen) { shown[shown.count - 1] = chosen }
    let count = shown.count + (hasRest ? 1 : 0)
    var lines = shown.enumerated().map { row, index in
      let branch = branch(row, of: count, isLit: index <= chosen && position.leg >= .choice)
      let wire = wire(.toPod, isTaken: index == chosen).width(.exactly(wireLength))
      return Box.row([branch, share(of: index), wire] + pod(index, nameWidth: nameWidth))
    }
    if hasRest {
      let rest = picture.note([" and \(path.endpointCount - shown.count) more"], .dim, .left)
      lines.append(.row([branch(count - 1, of: count, isLit: false), rest]))
    }
    return .column(lines)
  }

  private func branch(_ row: Int, of count: Int, isLit: Bool) -> Box {
    var stroke = row == 0 ? "─┬" : " ├"
    if row == count - 1 { stroke = row == 0 ? "──" : " └" }
    if picture.isAscii { stroke = row == 0 ? "-+" : " +" }
    return picture.note([stroke], isLit ? .title : .wire).width(.fit)
  }

  /// With session affinity, this client has no choice.
  private func share(of index: Int) -> Box {
    let isChosen = index == path.chosen
    var words = path.endpointCount == 1 ? "all" : "1/\(path.endpointCount)"
    if path.isSticky { words = isChosen ? "all" : "0" }
    let isLit = isChosen && position.leg == .choice
    let share =
      isLit ? picture.label([words], picture.theme[.boxActor]) : picture.note([words], .dim)
    return share.width(.exactly(shareWidth - 2))
  }

  private func pod(_ index: Int, nameWidth: Int) -> [Box] {
    let endpoint = path.endpoints[index]
    let name = TextWidth.truncatedMiddle(
      name(of: endpoint), columns: nameWidth - 2, ellipsis: picture.theme.glyphs.ellipsis)
    let isReached = index == path.chosen && position.leg == .toPod
    let label = picture.label([name], picture.theme[isReached ? picture.lit : .boxPlain])
    let trouble = picture.context.cluster.trouble(at: endpoint).filter(picture.context.isUnderstood)
    let address = " " + endpoint.backend.ip
    let node = endpoint.backend.nodeName
    let note =
      trouble.isEmpty
      ? picture.note((node.isEmpty ? [] : ["\(address) on \(node)"]) + [address, ""], .dim, .left)
      : picture.note(
        (trouble + [""]).map { " \(picture.theme.glyphs.cross) \($0)" }, .error, .left)
    return [label.width(.exactly(nameWidth)), note]
  }
}
