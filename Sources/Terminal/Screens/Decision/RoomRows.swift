import Basics
import KubeAPI
import TerminalCore
import Widgets

/// Room, as a row for each place or, where rows are few, as a column for each.
///
///     worker-1  ████████░░  1.5Gi free  ✗ too little memory
///     worker-2  ████▒▒▒▒░░  4Gi free    ✓ the best of 2
struct RoomRows {
  typealias Place = Basis.Room.Place

  let room: Basis.Room
  let picture: PictureContext

  /// A narrower pane gets shorter bars and gaps.
  static let wideColumns: Int = 56
  private static let barWidth: Int = 10
  private static let longestName: Int = 20
  private static let narrowestColumn: Int = 14
  private static let widestColumn: Int = 26
  private static let leastVerdict: Int = 10
  private static let mostRows: Int = 8

  private var glyphs: Glyphs { picture.theme.glyphs }

  /// From the most rows to the fewest.
  func forms(columns: Int) -> [[Box]] {
    let places = shownPlaces
    guard places.count > 1 else {
      let rows = need + places.flatMap(single)
      return rows.indices.map { Array(rows[$0...]) }
    }
    let tables = tables(of: places, columns: columns)
    return tables.flatMap { [need + $0, $0] }
  }

  /// What is to be placed.
  private var need: [Box] {
    var needs: [String] = []
    if let amount = room.needed, hasBars { needs.append(amount.amount(of: room.resource)) }
    if !room.labels.isEmpty { needs.append(room.labels.text.escapingControls) }
    return needs.isEmpty ? [] : [line("needs", needs.joined(separator: " and "))]
  }

  private func line(_ verb: String, _ words: String) -> Box {
    DecisionLine(verb, words: [words.escapingControls], picture.colour(.text)).box(picture)
  }

  private func tables(of places: [Place], columns: Int) -> [[Box]] {
    func table(of shown: [Place], among places: [Place]) -> [Box] {
      self.table(of: shown, among: places, columns: columns)
    }
    let list = table(of: mostTelling(Self.mostRows, of: places), among: places)
    let abreast = mostTelling(max((columns + 1) / (Self.narrowestColumn + 1), 1), of: places)
    let oneRow = table(of: mostTelling(1, of: places), among: [])
    guard abreast.count == places.count else {
      return [list]
        + (1..<min(Self.mostRows, places.count)).reversed().map {
          table(of: mostTelling($0, of: places), among: places)
        } + [oneRow]
    }
    let width = min((columns + 1) / abreast.count - 1, Self.widestColumn)
    func row(_ cell: (Place) -> Box) -> Box {
      .row(abreast.map { cell($0).width(.exactly(width)) }, gap: 1)
    }
    guard hasBars else { return [list, [row(name), row(verdict)], oneRow] }
    let gauges = row { .row([name(of: $0).width(.fit), bar(of: $0), .blank(columns: 0)], gap: 1) }
    return [list, [gauges, row(free), row(verdict)], [gauges, row(verdict)], oneRow]
  }

  /// A pod without requests takes next to none of a node's places for pods.
  private var hasBars: Bool {
    room.resource != "pods"
      || room.places.contains { $0.verdict == .refused(.tooLittle(resource: "pods")) }
  }

  /// Masters that only their usual taint keeps out are no part of the story.
  private var shownPlaces: [Place] {
    let usual = Basis.Room.Verdict.refused(.taint(key: "node-role.kubernetes.io/control-plane"))
    let others = room.places.filter { $0.verdict != usual }
    return others.isEmpty ? room.places : others
  }

  /// The chosen one, then one of each verdict, and then the rest. They keep their order.
  private func mostTelling(_ count: Int, of places: [Place]) -> [Place] {
    func rank(_ index: Int) -> Int {
      switch places[index].verdict {
      case .chosen?: 0
      case .refused?: places[..<index].contains { $0.verdict == places[index].verdict } ? 3 : 1
      case .fits?, nil: 2
      }
    }
    return places.indices.sorted { (rank($0), $0) < (rank($1), $1) }.prefix(count).sorted().map {
      places[$0]
    }
  }

  private func table(of shown: [Place], among places: [Place], columns: Int) -> [Box] {
    let isWide = columns >= Self.wideColumns
    let nameWidth = min(shown.map(\.name.count).max() ?? 0, Self.longestName)
    let freeWidth = shown.map { freeWords(of: $0).count }.max() ?? 0
    // The verdict matters more than the figure.
    let gaugeWidth = hasBars ? Self.barWidth / 2 + 1 : 0
    let hasFigure = nameWidth + gaugeWidth + freeWidth + 2 + Self.leastVerdict <= columns
    let rows = shown.map { place in
      let gauge =
        hasBars ? [bar(of: place).width(.exactly(isWide ? Self.barWidth : Self.barWidth / 2))] : []
      let figures = (hasFigure ? [free(place).width(.exactly(freeWidth))] : []) + [verdict(place)]
      return Box.row(
        [name(of: place).width(.exactly(nameWidth))] + gauge + figures, gap: isWide ? 2 : 1)
    }
    let rest = places.count - shown.count
    return rows + (rest > 0 ? [picture.note(["and \(rest) more"], .dim, .left)] : [])
  }

  /// A quota, a volume or the only node.
  private func single(_ place: Place) -> [Box] {
    guard room.resource != "storage" else {
      return [line("finds", "a volume of \(place.capacity.brief)")]
    }
    let owner = place.name == room.resource ? "" : " in " + place.name
    let hold =
      place.held.map { [line("holds", "\($0.amount.amount(of: room.resource)) for \($0.holders)")] }
      ?? []
    let taken = place.used.brief + " taken" + (place.held.map { ", \($0.amount.brief) held" } ?? "")
    let usage = Box.row(
      [
        bar(of: place).width(.exactly(Self.barWidth / 2)),
        picture.note([taken], .text, .left).width(.fit), verdict(place),
      ], gap: 2)
    return [line("allows", place.capacity.amount(of: room.resource) + owner)] + hold + [
      DecisionLine.box("sees", usage, picture)
    ]
  }

  // MARK: One place

  private func name(of place: Place) -> Box {
    let text = TextWidth.truncatedMiddle(
      place.name.escapingControls, columns: Self.longestName, ellipsis: glyphs.ellipsis)
    guard case .chosen? = place.verdict else { return picture.note([text], .text, .left) }
    return .text([text], picture.colour(.title).adding(.bold))
  }

  private func freeWords(of place: Place) -> String {
    guard room.needed != nil else { return "\(place.used.brief) of \(place.capacity.brief)" }
    if let hold = place.held, hasBars {
      return
        "\(place.capacity.less(place.used).less(hold.amount).brief) free, \(hold.amount.brief) held"
    }
    if room.resource == "pods" { return counted(Int(place.used.magnitude), "pod") }
    let left = place.capacity.less(place.used)
    return (room.resource == "cpu" ? left.amount(of: room.resource) : left.brief) + " free"
  }

  private func free(_ place: Place) -> Box { picture.note([freeWords(of: place)], .text, .left) }

  /// What is taken, and after it what is held, or what the newcomer takes.
  private func bar(of place: Place) -> Box {
    var added = place.held?.amount.magnitude ?? 0
    if case .chosen? = place.verdict { added += room.needed?.magnitude ?? 0 }
    let used = place.used.magnitude
    let capacity = place.capacity.magnitude
    let whole = max(capacity, used, 1e-9)
    let signs: [Unicode.Scalar] = picture.isAscii ? ["#", "+", "."] : ["█", "▒", "░"]
    let styles = [
      picture.colour(.info), picture.colour(.title), picture.theme[.barTrack],
      picture.colour(.warn),
    ]
    return .drawing { buffer, frame in
      func cells(_ amount: Double) -> Int { Int((amount / whole * Double(frame.width)).rounded()) }
      let taken = cells(used)
      let filled = added > 0 ? max(cells(used + added), taken + 1) : taken
      for cell in 0..<frame.width {
        let part = [taken, filled].count { cell >= $0 }
        let isExcess = cell >= cells(capacity)
        buffer.put(
          signs[part], x: frame.x + cell, y: frame.y,
          style: styles[isExcess ? styles.count - 1 : part])
      }
    }
  }

  private func verdict(_ place: Place) -> Box {
    switch place.verdict {
    case .chosen(let score)?:
      let fitting = room.places.count { if case .fits? = $0.verdict { true } else { false } } + 1
      let equals = room.places.count { $0.verdict == .fits(score: score) } + 1
      var words = ["the best of \(fitting)", "the best"]
      if equals > 1 { words = ["one of \(equals) equals", "tied"] }
      if fitting == 1 {
        words = room.places.count > 1 ? ["the only one that fits", "only one", "fits"] : ["fits"]
      }
      return picture.note(words.map { "\(glyphs.check) \($0)" }, .ok, .left)
    case .fits(let score, let lostBy)?:
      let isEqual = room.places.contains { $0.verdict == .chosen(score: score) }
      let words = isEqual ? ["just as good", "as good"] : lostBy?.shortcomings ?? []
      return picture.note((words + ["fits"]).map { "  " + $0 }, .dim, .left)
    case .refused(let misfit)?:
      return picture.note(
        forms(of: misfit, at: place).map { "\(glyphs.cross) \($0)" }, .warn, .left)
    case nil: return .blank(rows: 1)
    }
  }

  private func forms(of misfit: Basis.Room.Misfit, at place: Place) -> [String] {
    switch misfit {
    case .tooLittle(let resource):
      guard !resource.hasSuffix("pods") else { return ["too many pods", "no room"] }
      let isAmount = ["cpu", "memory", "storage"].contains(where: resource.hasSuffix)
      let lack = (isAmount ? "too little " : "no room for more ") + resource.resourceNoun
      guard resource == room.resource, let needed = room.needed else { return [lack, "no room"] }
      let need = "needs " + needed.brief
      let hold = place.held.map { ["\(need); held for \($0.holders)"] } ?? []
      return shownPlaces.count > 1
        ? hold + ["\(lack): \(need)", need, "no room"] : [lack, "no room"]
    case .notNamed: return ["the pod names another node", "not its node"]
    case .lacksLabels(let labels):
      return ["no " + labels.text.escapingControls, "lacks a label", "no label"]
    case .taint(let key):
      return ["has the taint " + key.shortTaint, "taint " + key.shortTaint, "tainted"]
    case .cordoned: return ["cordoned"]
    case .nodeAffinity: return ["breaks the node affinity", "node affinity"]
    case .portInUse: return ["the host port is in use", "port in use"]
    case .spread: return ["breaks the spread rule", "spread rule"]
    case .podAffinity: return ["breaks a pod affinity", "pod affinity"]
    case .antiAffinity: return ["breaks an anti-affinity", "anti-affinity", "pod conflict"]
    case .volume: return ["cannot use the volume", "no volume"]
    case .other(let words): return [words, "ruled out"]
    }
  }
}

extension Basis.Room.Hold {
  fileprivate var holders: String {
    pods.count == 1 ? pods[0].name.escapingControls : counted(pods.count, "pod")
  }
}

extension Basis.Room.Preference {
  /// What a node is worse in than the chosen one, from the longest form to the shortest.
  fileprivate var shortcomings: [String] {
    switch self {
    case .freeRoom:
      [
        "fits, but CPU and memory together would be fuller", "fits, but would be fuller overall",
        "fuller overall",
      ]
    case .balance: ["fits, but balances CPU and memory worse", "less even"]
    case .spread: ["fits, but spreads the pods less", "less spread"]
    case .image: ["fits, but lacks an image", "lacks image"]
    case .nodeAffinity: ["fits, but scores less on node affinity", "not preferred"]
    case .podAffinity: ["fits, but scores less on pod affinity", "not preferred"]
    case .taints: ["fits, but has a PreferNoSchedule taint", "tainted"]
    case .volumes: ["fits, but suits the volumes less", "worse volume"]
    }
  }
}

extension Basis.Value {
  var magnitude: Double {
    switch self {
    case .count(let number), .percent(let number): max(Double(number), 0)
    case .quantity(let quantity): max(Double(quantity.milliValue) / 1000, 0)
    default: 0
    }
  }

  /// Never less than nothing.
  fileprivate func less(_ other: Self) -> Self {
    switch (self, other) {
    case (.count(let own), .count(let part)): .count(max(own - part, 0))
    case (.quantity(let own), .quantity(let part)):
      .quantity(part < own ? own - part : Quantity(0, format: own.format))
    default: self
    }
  }
}

extension String {
  var resourceNoun: String {
    let name = String(trimmingPrefix("requests.").trimmingPrefix("limits."))
    return name == "cpu" ? "CPU" : name.escapingControls
  }
}
