/// A theme resolved for a terminal's colour depth, which widgets draw with. Lookups are array
/// reads.
public struct Theme: Sendable {
  public let name: String
  public let depth: ColorDepth
  public let glyphs: Glyphs
  /// Styles from cold to hot; never empty.
  public let heat: [Style]
  /// The default style: plain text on the theme's background.
  public let base: Style
  /// Whether cards have a background. That takes 256 colours and a known background.
  public let fillsCards: Bool
  public let restingFill: ThemeDefinition.Resting
  private let styles: [Style]
  /// For each workload's hue, its shades.
  private let workloads: [[WorkloadStyle]]

  /// Fits `definition` to `depth`; with `ascii` nothing outside ASCII is drawn.
  public init(_ definition: ThemeDefinition, depth: ColorDepth, ascii: Bool = false) {
    name = definition.name
    self.depth = depth
    restingFill = definition.resting ?? (definition.roles[.box] == nil ? .grey : .box)
    var glyphs = Glyphs.named(ascii ? .ascii : definition.alphabet)
    if !ascii {
      for entry in definition.glyphs { _ = glyphs.set(entry.name, to: entry.text) }
    }
    if depth == .mono && !ascii { glyphs.boxFocused = .heavy }
    self.glyphs = glyphs
    let resolver = RoleResolver(definition: definition, depth: depth)
    let picture: [Role: Style]
    if let backdrop = Backdrop(definition, depth: depth) {
      let filled = FilledPicture(definition, on: backdrop)
      (fillsCards, picture, workloads) = (true, filled.styles, filled.workloads)
    } else {
      let framed = FramedPicture(resolver)
      (fillsCards, picture, workloads) = (false, framed.styles, framed.workloads)
    }
    styles = Role.allCases.map { picture[$0] ?? resolver.style($0) }
    base = styles[Role.text.index].over(Style(foreground: .terminal, background: resolver.ground))
    heat = resolver.heat(definition.heat)
  }

  /// The style of a role; its background is `.inherit` unless the theme gives it one.
  public subscript(role: Role) -> Style { styles[role.index] }

  /// A workload's colour as a filled tile and as text. Each new pod template takes the next
  /// `shade`. Both numbers may be any that are not negative: hues and shades repeat.
  public func workload(_ index: Int, shade: Int) -> (box: Style, text: Style) {
    let shades = workloads[index % workloads.count]
    return shades[shade % shades.count]
  }

  /// The style for `value` on a scale of `total`.
  public func heat(_ value: Int, of total: Int) -> Style {
    guard total > 0, value > 0 else { return heat[0] }
    if value >= total { return heat[heat.count - 1] }
    let scaled = value.multipliedReportingOverflow(by: heat.count)
    return heat[scaled.overflow ? value / max(total / heat.count, 1) : scaled.partialValue / total]
  }

  /// The theme used where none is chosen: the terminal's own sixteen colours.
  public static let plain = Theme(.terminalColors, depth: .ansi16)
}

extension ThemeDefinition {
  /// A theme that uses only the terminal's palette, so it works on light and dark backgrounds.
  public static let terminalColors: ThemeDefinition = {
    var theme = ThemeDefinition(name: "terminal")
    func textColor(_ slot: UInt8, _ more: Attributes = []) -> RoleDefinition {
      RoleDefinition(foreground: .slot(slot), ansiForeground: .slot(slot), attributes: more)
    }
    theme.roles = [
      .dim: textColor(8), .title: RoleDefinition(attributes: .bold), .border: textColor(8),
      .borderFocused: textColor(4), .header: RoleDefinition(attributes: .bold),
      .hintKey: textColor(6, .bold),
      .selection: RoleDefinition(attributes: .reverse),
      .selectionInactive: RoleDefinition(attributes: .underline),
      .ok: textColor(2), .warn: textColor(3), .error: textColor(1, .bold), .info: textColor(4),
      .leader: textColor(11, .bold),
    ]
    theme.heat = RampDefinition(
      stops: [.slot(4), .slot(6), .slot(3), .slot(1)], steps: 4,
      ansi: [.slot(4), .slot(6), .slot(3), .slot(1)])
    return theme
  }()
}

/// Resolves roles to styles for one colour depth by following their fallbacks.
struct RoleResolver {
  let definition: ThemeDefinition
  let depth: ColorDepth

  /// The background: the theme's `bg`, or the terminal's default with 16 colours or fewer.
  var ground: Color {
    guard depth >= .indexed256 else { return .terminal }
    return (definition.roles[.bg]?.background ?? .terminal).reduced(to: depth)
  }

  func style(_ role: Role) -> Style {
    if role == .bg { return Style(foreground: .inherit, background: ground) }
    if depth == .mono {
      return Style(attributes: first(role) { $0.mono } ?? monoDefault(role))
    }
    return depth >= .indexed256 ? rich(role) : poor(role)
  }

  /// The first non-nil value along the role's fallback chain.
  private func first<T>(_ role: Role, _ ask: (RoleDefinition) -> T?) -> T? {
    var current: Role? = role
    while let r = current {
      if let definition = definition.roles[r], let answer = ask(definition) { return answer }
      current = r.fallback
    }
    return nil
  }

  private func monoDefault(_ role: Role) -> Attributes {
    var current: Role? = role
    while let r = current {
      if !r.monoDefault.isEmpty { return r.monoDefault }
      current = r.fallback
    }
    return []
  }

  private func rich(_ role: Role) -> Style {
    Style(
      foreground: (first(role) { $0.foreground } ?? .inherit).reduced(to: depth),
      background: (own(role) { $0.background } ?? .inherit).reduced(to: depth),
      attributes: attributes(role))
  }

  /// The attributes of the first role in the fallback chain that the theme defines, even if it sets
  /// none.
  private func attributes(_ role: Role) -> Attributes { first(role) { $0.attributes ?? [] } ?? [] }

  private func poor(_ role: Role) -> Style {
    var attributes = attributes(role)
    var textColor = first(role) { $0.ansiForeground } ?? .inherit
    var ground = own(role) { $0.ansiBackground } ?? .inherit
    if depth == .ansi8 {
      if let slot = textColor.slotIndex, slot >= 8 {
        // Bright black would become black on black, so use dim. Other bright colours become bold.
        textColor = slot == 8 ? .inherit : .slot(slot - 8)
        attributes.insert(slot == 8 ? .dim : .bold)
      }
      if let slot = ground.slotIndex, slot >= 8 { ground = .slot(slot - 8) }
    }
    if ground != .inherit, ground == textColor { textColor = .terminal }
    // Keep the selection visible even if the theme gives it no background.
    if ground == .inherit, role == .selection || role == .inputCursor {
      attributes.insert(.reverse)
    }
    if ground == .inherit, role == .selectionInactive { attributes.insert(.underline) }
    return Style(foreground: textColor, background: ground, attributes: attributes)
  }

  /// Looks up a background without fallbacks, except that `inputCursor` inherits from `selection`.
  private func own(_ role: Role, _ ask: (RoleDefinition) -> Color?) -> Color? {
    if let definition = definition.roles[role], let answer = ask(definition) { return answer }
    return role == .inputCursor ? own(.selection, ask) : nil
  }

  func heat(_ ramp: RampDefinition) -> [Style] {
    if depth == .mono {
      return [.dim, [], .bold, [.bold, .reverse]].map { Style(attributes: $0) }
    }
    guard depth >= .indexed256, ramp.stops.count > 1 else {
      let slots = ramp.ansi.isEmpty ? RampDefinition.standard.ansi : ramp.ansi
      return slots.map { Style(foreground: $0.reduced(to: depth)) }
    }
    if ramp.stops.contains(where: { $0.rgbValue == nil }) {
      return ramp.stops.map { Style(foreground: $0.reduced(to: depth)) }
    }
    var styles: [Style] = []
    let last = ramp.steps - 1
    for step in 0...last {
      let scaled = step * (ramp.stops.count - 1)
      let segment = min(scaled / last, ramp.stops.count - 2)
      let color = ramp.stops[segment].mixed(
        with: ramp.stops[segment + 1], step: scaled - segment * last, of: last)
      styles.append(Style(foreground: color.reduced(to: depth)))
    }
    return styles
  }
}
