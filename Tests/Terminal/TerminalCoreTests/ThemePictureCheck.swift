import TerminalCore

/// Checks that a theme with filled cards can be read from the back of a room.
struct ThemePictureCheck {
  private(set) var problems: [String] = []
  private let theme: Theme
  private let textContrast: Int

  static let boxes: [Role] = Role.filled.filter { $0 != .card && $0 != .cardOff }
  static let workloadCount: Int = 5

  init(_ definition: ThemeDefinition, depth: ColorDepth) {
    theme = definition.resolved(for: depth)
    textContrast = definition.contrast == .high ? 700 : 450
    checkText()
    checkFills()
    checkHues()
    for index in 0..<Self.workloadCount { checkWorkload(index) }
  }

  private var card: Color { theme[.card].background }
  private var ground: Color { theme.base.background }

  private mutating func checkText() {
    for role in Role.filled { expectReadable(role, on: role) }
    for role in [Role.text, .title, .ok, .warn, .error, .info, .leader] {
      expectReadable(role, on: .card)
      expectReadable(role, on: .bg)
    }
    for role in [Role.text, .warn, .error] { expectReadable(role, on: .cardOff) }
    expectContrast(350, theme[.dim].foreground, card, "dim on a card")
    for fill in [card, ground] { expectContrast(250, theme[.wire].foreground, fill, "a wire") }
  }

  private mutating func checkFills() {
    expectContrast(115, card, ground, "a card on the background")
    expectApart(40, .card, .bg)
    for role in Self.boxes where role != .boxOff {
      expectApart(70, role, .card)
      expectContrast(115, theme[role].background, card, "\(role) on a card")
    }
    expectApart(70, .cardOff, .card)
    expectApart(70, .cardOff, .bg)
    expectApart(70, .boxOff, .cardOff)
    expectApart(70, .boxAlarm, .cardOff)
    expectApart(40, .box, .boxQuiet)
    expectApart(40, .boxStaleLeader, .boxUnwell)
    expectApart(90, .boxLeader, .boxWaiting)
    expectApart(90, .boxLeader, .boxStaleLeader)
    let strongest = Self.boxes.map { theme[$0].background.contrast(with: ground) ?? 0 }.max()
    if theme[.boxActor].background.contrast(with: ground) != strongest {
      problems.append("the actor is not the strongest contrast")
    }
  }

  private mutating func checkHues() {
    let hues: [(role: Role, hue: Int, within: Int)] = [
      (.box, 220, 22), (.boxQuiet, 220, 22), (.boxLeader, 50, 12), (.boxWaiting, 28, 13),
      (.boxAlarm, 0, 22), (.cardOff, 0, 22),
    ]
    for (role, hue, within) in hues where theme[role].background.turn(toHue: hue) ?? 180 > within {
      problems.append("\(role) has lost its hue")
    }
  }

  private mutating func checkWorkload(_ index: Int) {
    let name = "workload \(index)"
    let shades = [0, 1].map { theme.workload(index, shade: $0) }
    for (box, text) in shades {
      expectContrast(textContrast, box.foreground, box.background, "text in \(name)")
      for fill in [card, ground] { expectContrast(textContrast, text.foreground, fill, name) }
      expectDifference(70, box.background, card, "\(name) and a card")
      expectDifference(40, box.background, theme[.box].background, "\(name) and a component")
      let isFromTealToMagenta = (165...320).contains(box.background.hue ?? 0)
      if !isFromTealToMagenta { problems.append("\(name) has a hue with another meaning") }
    }
    let first = shades[0].box.background
    expectDifference(90, first, shades[1].box.background, "the shades of \(name)")
    if theme.depth == .trueColor {
      expectContrast(
        textContrast > 450 ? 180 : 200, first, shades[1].box.background, "the shades of \(name)")
    }
    for other in 0..<index {
      let tile = theme.workload(other, shade: 0).box.background
      expectDifference(40, first, tile, "\(name) and workload \(other)")
    }
  }

  private mutating func expectReadable(_ text: Role, on fill: Role) {
    let name = "\(text) on \(fill)"
    expectContrast(textContrast, theme[text].foreground, theme[fill].background, name)
  }

  private mutating func expectApart(_ least: Int, _ a: Role, _ b: Role) {
    expectDifference(least, theme[a].background, theme[b].background, "\(a) and \(b)")
  }

  private mutating func expectContrast(_ least: Int, _ a: Color, _ b: Color, _ name: String) {
    let found = a.contrast(with: b) ?? 0
    if found < least { problems.append("\(name): contrast \(found), needs \(least)") }
  }

  private mutating func expectDifference(_ least: Int, _ a: Color, _ b: Color, _ name: String) {
    let found = a.difference(from: b)
    if found < least { problems.append("\(name): difference \(found), needs \(least)") }
  }
}

extension ThemeDefinition {
  /// A user's theme with any background, and any colours for some of the older roles.
  init(seed: UInt64) {
    self.init(name: "seed \(seed)")
    var state = seed
    func next() -> UInt32 {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return UInt32(state >> 36)
    }
    let anyColor = Color.rgb(next())
    let isDark = next() % 2 == 0
    let ground = anyColor.mixed(with: .rgb(isDark ? 0x000000 : 0xFFFFFF), step: 4, of: 5)
    roles[.bg] = RoleDefinition(background: Self.hasUsualGround(seed: seed) ? ground : anyColor)
    for role in Role.allCases.prefix(while: { $0 != .card }) where role != .bg && next() % 3 > 0 {
      roles[role] = RoleDefinition(foreground: .rgb(next()))
    }
  }

  /// Most seeds give a dark or a light background. The others give any colour at all.
  static func hasUsualGround(seed: UInt64) -> Bool { seed % 4 != 0 }
}
