/// The picture's styles where cards are filled. Each colour starts as a wish, which is the theme's
/// own or is derived from its other roles, and is then moved until it is readable and distinct.
struct FilledPicture {
  /// The picture's roles, and the roles of the text that is written on cards.
  private(set) var styles: [Role: Style] = [:]
  private let resolver: RoleResolver
  private let backdrop: Backdrop
  private let hues: Hues
  /// The fills of the boxes so far, which each further box must differ from.
  private var boxFills: [Color] = []

  /// White or black must have this contrast with a card, or coloured text could not be read on it.
  private static let roomForColors: Int = 800
  /// A projector washes hues out, so a fill also differs in lightness from what it lies on.
  private static let leastFillContrast: Int = 115
  private static let wireContrast: Int = 300
  /// Dim text may have this much less contrast than other text.
  private static let dimAllowance: Int = 100

  init(_ definition: ThemeDefinition, on backdrop: Backdrop) {
    resolver = RoleResolver(definition: definition, depth: .trueColor)
    self.backdrop = backdrop
    hues = Hues(definition)
    addCards()
    addText()
    addSolidBoxes()
    addDullBoxes()
    addWire()
  }

  var workloads: [[WorkloadStyle]] {
    var palette = WorkloadPalette(backdrop: backdrop, card: card, text: text, taken: boxFills)
    return palette.styles(for: hues.workloads)
  }

  private var card: Color { fill(of: .card) }
  private var text: Color { styles[.text]?.foreground ?? backdrop.opposite }
  private func fill(of role: Role) -> Color { styles[role]?.background ?? backdrop.ground }

  /// A role's foreground in the theme, unless it is the terminal's default.
  private func themeColor(_ role: Role) -> Color? {
    let color = resolver.style(role).foreground
    return color.shownRGB == nil ? nil : color
  }

  /// The background, with a little of the text's colour in it.
  private var neutral: Color {
    let ground = resolver.ground
    return ground.mixed(with: themeColor(.text) ?? backdrop.opposite, step: 1, of: 30)
  }

  private mutating func addCards() {
    let ground = backdrop.ground
    let room = ColorNeed.contrast(Self.roomForColors, with: backdrop.opposite)
    let lifted = backdrop.lift(neutral, backdrop.isDark ? 124 : 118, above: ground)
    let standsOut: [ColorNeed] = [
      .contrast(Self.leastFillContrast, with: ground), .difference(Apart.slightly, from: [ground]),
    ]
    setFill(.card, lifted, [room] + standsOut, hue: .neutral)
    let red = backdrop.lift(hues.red.saturated(62), backdrop.isDark ? 104 : 112, above: card)
    setFill(.cardOff, red, [room, .difference(Apart.clearly, from: [ground, card])])
  }

  private mutating func addText() {
    let onCard = backdrop.readable(on: card, backdrop.ground)
    let onBothCards = backdrop.readable(on: card, fill(of: .cardOff), backdrop.ground)
    correct(.text, onBothCards, hue: .neutral)
    for role in [Role.title, .header, .hint] { correct(role, onCard, hue: .neutral) }
    let dimContrast = backdrop.textContrast - Self.dimAllowance
    correct(.dim, [.contrast(dimContrast, with: card)], hue: .neutral)
    for role in [Role.ok, .info, .follower, .leader] { correct(role, onCard) }
    correct(.error, onBothCards)
    for role in [Role.warn, .pending, .candidate, .terminating] {
      correct(role, onBothCards + keptApart(role))
    }
    setInk(.card, text)
    setInk(.cardOff, hues.red)
  }

  /// With few colours to choose from, amber must not become the slot of gold or red.
  private func keptApart(_ role: Role) -> [ColorNeed] {
    let others = [Role.leader, .error].filter { themeColor($0) != themeColor(role) }
    return [.difference(1, from: others.compactMap { styles[$0]?.foreground })]
  }

  private mutating func addSolidBoxes() {
    let isDark = backdrop.isDark
    addBox(.boxActor, isDark ? .white : text.lit(60), hue: .neutral)
    addBox(.boxLeader, hues.gold.saturated(isDark ? 73 : 85).lit(6300))
    addBox(.boxAlarm, isDark ? hues.red.saturated(58).lit(3300) : hues.red.saturated(85).lit(1400))
    let amber = hues.amber.saturated(65).lit(4700)
    addBox(.boxWaiting, amber, unlike: [.boxLeader, .boxAlarm])
    let blue = hues.blue.saturated(62)
    addBox(.box, backdrop.lift(blue, isDark ? 215 : 185, above: card))
    addBox(.boxQuiet, backdrop.lift(blue, isDark ? 145 : 130, above: card))
    let grey = neutral.saturated(min(neutral.saturation, 25))
    addBox(.boxPlain, backdrop.lift(grey, 138, above: card), hue: .neutral)
  }

  /// Boxes with a tint of a colour, and text in that colour.
  private mutating func addDullBoxes() {
    let contrast = backdrop.isDark ? 145 : 120
    func tint(_ color: Color, above base: Color) -> Color {
      backdrop.lift(color.saturated(backdrop.isDark ? 56 : 40), contrast, above: base)
    }
    addBox(.boxStaleLeader, tint(hues.gold, above: card), ink: hues.gold, unlike: [.boxLeader])
    addBox(.boxUnwell, tint(hues.amber, above: card), ink: hues.amber, unlike: [.boxWaiting])
    let redCard = fill(of: .cardOff)
    let onRedCard = ColorNeed.difference(Apart.clearly, from: [redCard])
    setFill(.boxOff, tint(hues.red, above: redCard), [carriesText, onRedCard])
    setInk(.boxOff, hues.red)
  }

  private mutating func addWire() {
    let wish = themeColor(.wire) ?? text
    let needs = [card, backdrop.ground].map { ColorNeed.contrast(Self.wireContrast, with: $0) }
    let given = resolver.definition.roles[.wire]
    let color = choose(given?.foreground, or: wish, needs, hue: .neutral)
    styles[.wire] = Style(foreground: color, attributes: given?.attributes ?? [])
  }

  private var carriesText: ColorNeed { .carriesText(backdrop.textContrast) }

  private mutating func addBox(
    _ role: Role, _ wish: Color, ink: Color? = nil, unlike rivals: [Role] = [],
    hue: HueRule = .strict
  ) {
    let needs: [ColorNeed] = [
      carriesText,
      .difference(Apart.clearly, from: [card, backdrop.ground]),
      .difference(Apart.widely, from: rivals.map(fill)),
      .difference(Apart.slightly, from: boxFills + [fill(of: .cardOff)]),
      .contrast(Self.leastFillContrast, with: card),
    ]
    setFill(role, wish, needs, hue: hue)
    setInk(role, ink ?? backdrop.ink(on: fill(of: role), text: text))
    boxFills.append(fill(of: role))
  }

  private mutating func setFill(
    _ role: Role, _ wish: Color, _ needs: [ColorNeed], hue: HueRule = .strict
  ) {
    let given = resolver.definition.roles[role]
    let color = choose(given?.background, or: wish, needs, hue: hue)
    styles[role] = Style(background: color, attributes: given?.attributes ?? [])
  }

  private mutating func setInk(_ role: Role, _ wish: Color) {
    let given = resolver.definition.roles[role]?.foreground
    let color = choose(given, or: wish, backdrop.readable(on: fill(of: role)), hue: .loose)
    styles[role]?.foreground = color
  }

  /// A colour that the theme gives is used as it is, wherever the terminal can show it.
  private func choose(
    _ given: Color?, or wish: Color, _ needs: [ColorNeed], hue: HueRule
  ) -> Color {
    guard let given, given.shownRGB != nil else {
      return backdrop.fit(wish, needs, hue: hue)
    }
    return backdrop.depth == .trueColor ? given : backdrop.fit(given, needs, hue: hue)
  }

  /// Makes a role of ordinary text readable on cards, unless it brings its own background.
  private mutating func correct(_ role: Role, _ needs: [ColorNeed], hue: HueRule = .loose) {
    var style = resolver.style(role)
    guard style.background == .inherit else { return }
    style.foreground = backdrop.fit(themeColor(role) ?? text, needs, hue: hue)
    styles[role] = style
  }
}
