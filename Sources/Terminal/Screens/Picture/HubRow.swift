import Basics
import Engine
import Inspection
import TerminalCore
import Widgets

/// The row between the masters and the workers: kubectl, the load balancer and the cloud. No label
/// covers the end of a wire. One that has no room beside them stands in the row above.
struct HubRow {
  let plan: MachinePlan
  let wiring: Wiring
  let picture: PictureContext
  let width: Int
  /// The columns in which the masters' wires arrive, and the workers'.
  let tapsAbove: [Int]
  let tapsBelow: [Int]

  /// A label at one end of the row.
  private struct End {
    let box: Box
    let isAbove: Bool
  }

  private var context: ScreenContext { picture.context }
  private var isUserSending: Bool {
    picture.path?.isSent(by: context.cluster.processes.user) == true
  }
  private var isBar: Bool { Self.isBar(plan, picture) }

  /// Whether the load balancer is a filled bar, and not a line.
  static func isBar(_ plan: MachinePlan, _ picture: PictureContext) -> Bool {
    plan.hasUplinks && picture.has(.loadBalancer) && picture.theme.fillsCards
  }

  /// The row in which the masters' wires run down, if the plan has it, and the row itself.
  var boxes: [Box] {
    let client = hasClient ? self.client : nil
    let cloud = picture.has(.cloud) ? self.cloud : nil
    var left = [client].compactMap(\.self)
    if let file = snapshotFile(after: client) { left.append(file) }
    func level(_ ends: [End?], isAbove: Bool) -> [Box] {
      ends.compactMap(\.self).filter { $0.isAbove == isAbove }.map(\.box)
    }
    let start = level(left, isAbove: false)
    let end = level([cloud], isAbove: false).flatMap { [Box.blank(columns: 1), $0] }
    let first = start.reduce(0) { $0 + $1.longestWidth }
    let last = width - end.reduce(0) { $0 + $1.longestWidth }
    let hub = Box.row(start + [balancer(in: first..<max(first, last))] + end)
      .height(.exactly(1)).tagged(picture.tag(.hub))
    guard plan.hasUplinks else { return [hub] }
    let upper = level(left, isAbove: true) + [.spacer] + level([cloud], isAbove: true)
    return [Box.row(upper).height(.exactly(1)), hub]
  }

  private func host(_ role: Host.Role) -> Host? { context.cluster.hosts.first { $0.role == role } }

  private func isActing(_ role: Host.Role) -> Bool {
    host(role)?.processes.contains { picture.isActing(context.cluster.processes[$0]) } ?? false
  }

  private func tagged(_ box: Box, as role: Host.Role) -> Box {
    host(role).map { box.tagged(picture.tag(.item(.host($0.name)))) } ?? box
  }

  // MARK: kubectl

  /// The smallest overview has room for kubectl only if a real client is connected.
  private var hasClient: Bool {
    let isCrowded = context.parts.isOverview && !plan.hasUplinks
    return picture.has(.kubectl)
      && (!isCrowded || context.hasClients || isActing(.laptop) || isUserSending)
  }

  /// On a bar, it is a part of that bar, and so hides nothing.
  private var client: End {
    let signWidth = " ▶ ".count + 1
    let room = isBar ? width : (tapsAbove + tapsBelow).min() ?? width
    let roomAbove = plan.hasUplinks ? tapsAbove.min() ?? width : 0
    let most = min(width / 4, max(room, roomAbove) - signWidth)
    let name = context.clientLabels.fitting(most)
    let isAbove = name.count + signWidth > room && roomAbove > room
    let signs = picture.isAscii ? [">", "v"] : ["▶", "▼"]
    let isLit = isUserSending || isActing(.laptop)
    // A worker's wire that began at the sign would seem to be kubectl's.
    let meetsWire = isBar && name.count + signWidth > tapsBelow.min() ?? width
    let first = plan.workers.first.map { context.observation.nodes[$0].name }
    let isInUse = first.map { picture.path?.touches($0, in: context.cluster) == true } ?? false
    let sign = meetsWire && isInUse && !isLit ? "" : signs[isAbove ? 1 : 0] + " "
    let words = [" \(name) \(sign)", name].fitting(max(room, roomAbove))
    let label = picture.label([words], picture.theme[isLit ? .boxActor : .boxPlain])
    return End(box: tagged(label.width(.fit), as: .laptop), isAbove: isAbove)
  }

  /// Nil until the user has saved one.
  private func snapshotFile(after client: End?) -> End? {
    guard picture.has(.snapshot) else { return nil }
    let (saved, restored) = context.cluster.backupTimes
    guard let saved = saved ?? context.earlierSnapshot else { return nil }
    let isRestored = restored.map { $0 >= saved } ?? false
    let time = clockText(saved).prefix { $0 != "." }
    let state = isRestored ? "restored" : "saved"
    let forms = [
      "snapshot file of \(time), \(state)", "snapshot file, \(state)", "snapshot file", "snapshot",
      "file",
    ]
    let isLit = context.cluster.now - max(saved, restored ?? saved) < .seconds(3)
    let style = picture.theme[isLit ? .boxActor : .boxQuiet]
    for isAbove in plan.hasUplinks ? [true, false] : [false] {
      let taps = isAbove ? tapsAbove : tapsAbove + tapsBelow
      let taken = client?.isAbove == isAbove ? client?.box.longestWidth ?? 0 : 0
      let room = (taps.min() ?? width) - taken
      if let badge = picture.badge(forms, style, columns: room) {
        return End(box: badge, isAbove: isAbove)
      }
    }
    return nil
  }

  // MARK: The load balancer

  /// From the longest form to the shortest. A form has one label, or two.
  private var balancerForms: [[String]] {
    guard wiring.hasBalancer else {
      return [["the load balancer is down"], ["load balancer down"], ["balancer down"]]
    }
    guard context.parts.isMap else {
      return [["load balancer for the API servers"], ["API load balancer"], ["balancer"]]
    }
    let (ready, all) = context.observation.apiServerCounts
    let counts = "\(ready) of \(all) API servers ready"
    return [
      ["load balancer: " + counts], ["load balancer", counts],
      ["load balancer: \(ready)/\(all) ready"], ["load balancer"], ["balancer"],
    ]
  }

  private func balancer(in columns: Range<Int>) -> Box {
    let line = Box.rule(picture.isAscii ? "=" : "━", picture.colour(.wire))
    guard picture.has(.loadBalancer) else { return line }
    var look: Role?
    if isActing(.loadBalancer) { look = picture.lit }
    if !wiring.hasBalancer { look = .boxAlarm }
    guard !isBar else {
      let forms = balancerForms.filter { $0.count == 1 }.map { " \($0[0]) " }
      let bar = Box.text(forms, .plain, .center)
      return tagged(bar.on(.ground(picture.theme[look ?? .boxPlain])), as: .loadBalancer)
    }
    // Without a row above it, the line has room either for its name or for another label.
    let messages = context.hop.flatMap { $0.stage.isInsideEtcd ? nil : $0.messages } ?? []
    let isTravelled = messages.contains { !$0.isLocal(in: context.cluster) }
    let hasCutLink = wiring.faultyLinks.contains { link in
      let roles = [link.ends.first, link.ends.second].map { context.cluster.host(named: $0)?.role }
      return link.trouble == .cut && roles.contains(.worker) && !roles.contains(.loadBalancer)
    }
    let hasOtherLabel = isTravelled || hasCutLink && !context.parts.isMap
    let isNamed = look != nil || plan.hasUplinks || !hasOtherLabel
    let style = look.map { picture.theme[$0] } ?? picture.colour(.text)
    var boxes: [Box] = []
    var x = columns.lowerBound
    for (start, text) in isNamed ? names(in: columns) : [] {
      boxes += [line.width(.exactly(start - x)), Box.text([text], style).width(.fit)]
      x = start + text.count
    }
    return tagged(.row(boxes + [line]), as: .loadBalancer)
  }

  /// The labels of the longest form that fits between the wires, from the left.
  private func names(in columns: Range<Int>) -> [(start: Int, text: String)] {
    let forms = context.parts.isMap ? balancerForms : Array(balancerForms.dropFirst())
    for form in forms {
      var names: [(start: Int, text: String)] = []
      for words in form {
        let first = names.last.map { $0.start + $0.text.count } ?? columns.lowerBound
        let rest = first..<columns.upperBound
        guard let name = place(" \(words) ", in: rest) ?? place(words, in: rest) else { break }
        names.append(name)
      }
      if names.count == form.count { return names }
    }
    return []
  }

  private func place(_ text: String, in columns: Range<Int>) -> (start: Int, text: String)? {
    let spare = columns.count - text.count
    guard spare >= 0 else { return nil }
    let taps = tapsAbove + tapsBelow
    let preferred = columns.lowerBound + (hasClient ? spare / 8 : spare * 3 / 10)
    let starts = (0...spare).lazy.flatMap { [preferred + $0, preferred - $0] }
    let start = starts.first { start in
      (0...spare).contains(start - columns.lowerBound)
        && !taps.contains(where: (start..<start + text.count).contains)
    }
    return start.map { ($0, text) }
  }

  // MARK: The cloud

  private var cloud: End {
    let cluster = context.cluster
    let look: Role = isActing(.cloud) ? .boxActor : .boxPlain
    let states = cloudStates
    let forms = states.flatMap { [" cloud: \($0) ", "cloud: \($0)"] } + [" cloud ", "cloud"]
    // A blank parts it from each wire.
    let lastAbove = tapsAbove.max() ?? 0
    var places = [
      (isAbove: false, margin: 0, room: width - ((tapsAbove + tapsBelow).max() ?? 0) - 2)
    ]
    if plan.hasUplinks {
      places.append((true, 0, width - lastAbove - 2))
      if let before = tapsAbove.last(where: { $0 < lastAbove - 1 }) {
        places.append((true, width - lastAbove + 2, lastAbove - before - 4))
      }
    }
    // Its shortest state leaves something out.
    let wanted = "cloud: \(states.dropLast().last ?? states.joined())".count
    let place = places.first { $0.room >= wanted } ?? places[min(places.count - 1, 1)]
    let style = picture.theme[cluster.isCloudDown ? .boxAlarm : look]
    let label = tagged(picture.label([forms.fitting(place.room)], style).width(.fit), as: .cloud)
    return End(
      box: Box.row([label, .blank(columns: place.margin)]).width(.fit), isAbove: place.isAbove)
  }

  private var cloudStates: [String] {
    let cluster = context.cluster
    guard !cluster.isCloudDown else { return ["outage"] }
    guard cluster.hasCloud else { return ["none"] }
    let balancers = cluster.cloudBalancers
    let address = balancers.count == 1 ? " (\(balancers[0].address))" : ""
    let whole = counted(balancers.count, "load balancer")
    let short = "\(balancers.count) LB"
    // Beside the API's load balancer, a count of none would seem to deny it.
    if balancers.isEmpty, context.parts.isOverview, context.parts.stage == nil { return [] }
    guard context.parts.isMap else { return [whole + address, whole, short] }
    let disks = counted(cluster.cloudDiskCount, "disk")
    return ["\(whole)\(address), \(disks)", "\(whole), \(disks)", "\(short), \(disks)", short]
  }
}

extension Observation {
  package var apiServerCounts: (ready: Int, all: Int) {
    let servers = control.filter { $0.role == .apiServer }
    return (servers.count { $0.isReady }, servers.count)
  }
}
