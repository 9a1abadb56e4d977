/// The picture's styles where cards have frames: the terminal's own palette, or only attributes.
struct FramedPicture {
  private let resolver: RoleResolver
  /// What the picture may use: `.mono`, `.ansi8` or `.ansi16`.
  private let depth: ColorDepth

  init(_ resolver: RoleResolver) {
    self.resolver = resolver
    depth = resolver.definition.hasColors ? min(resolver.depth, .ansi16) : .mono
  }

  var styles: [Role: Style] {
    var styles = depth == .mono ? Self.withoutColors : Self.withSixteenColors
    if depth == .ansi8 { styles.merge(Self.withEightColors) { $1 } }
    styles[.card] = Style(foreground: resolver.style(.text).foreground)
    for (role, style) in styles {
      guard let given = resolver.definition.roles[role] else { continue }
      styles[role] = adjusted(style, by: given, isCard: role == .card || role == .cardOff)
    }
    return styles
  }

  private func adjusted(_ style: Style, by given: RoleDefinition, isCard: Bool) -> Style {
    guard depth > .mono else { return Style(attributes: given.mono ?? style.attributes) }
    let fill = isCard ? nil : given.ansiBackground
    let ownAttributes = fill == nil ? style.attributes : []
    return Style(
      foreground: given.ansiForeground?.reduced(to: depth) ?? style.foreground,
      background: fill?.reduced(to: depth) ?? style.background,
      attributes: ownAttributes.union(given.attributes ?? []))
  }

  /// The palette has only two hues without a meaning, so attributes mark the further workloads.
  var workloads: [[WorkloadStyle]] {
    [[], Attributes.italic, .underline].flatMap { mark in
      [Slot.cyan, .magenta].map { hue in
        shades(of: hue).map { ($0.box.adding(mark), $0.text.adding(mark)) }
      }
    }
  }

  private func shades(of hue: Slot) -> [WorkloadStyle] {
    guard depth > .mono else {
      return [
        (Style(attributes: .reverse), .plain), (Style(attributes: .bold), Style(attributes: .bold)),
      ]
    }
    let first = (Self.box(.black, on: hue), Style(foreground: hue.color))
    guard depth > .ansi8 else {
      return [first, (Self.box(hue, on: .black, .bold), first.1.adding(.bold))]
    }
    let bright: Slot = hue == .cyan ? .brightCyan : .brightMagenta
    return [first, (Self.box(.black, on: bright), Style(foreground: bright.color))]
  }

  private enum Slot: UInt8 {
    case black, red, green, yellow, blue, magenta, cyan, white
    case grey, brightRed, brightGreen, brightYellow, brightBlue, brightMagenta, brightCyan
    case brightWhite

    var color: Color { .slot(rawValue) }
  }

  private static func box(_ ink: Slot, on fill: Slot, _ attributes: Attributes = []) -> Style {
    Style(foreground: ink.color, background: fill.color, attributes: attributes)
  }

  /// Black text is never bold, because many terminals would draw it grey.
  private static let withSixteenColors: [Role: Style] = [
    .cardOff: Style(foreground: Slot.brightRed.color),
    .box: box(.brightWhite, on: .blue),
    .boxQuiet: box(.brightWhite, on: .brightBlue),
    .boxLeader: box(.black, on: .brightYellow),
    .boxStaleLeader: box(.brightYellow, on: .black, .underline),
    // Whether the terminal is dark or light, this is its strongest contrast.
    .boxActor: Style(foreground: .terminal, background: .terminal, attributes: [.reverse, .bold]),
    .boxWaiting: box(.black, on: .yellow),
    .boxUnwell: box(.yellow, on: .black),
    .boxAlarm: box(.brightWhite, on: .red, .bold),
    .boxOff: box(.brightRed, on: .black),
    .boxPlain: box(.brightWhite, on: .grey),
  ]

  /// What replaces the bright colours. The only yellow fill goes to the leader.
  private static let withEightColors: [Role: Style] = [
    .cardOff: Style(foreground: Slot.red.color),
    .box: box(.white, on: .blue),
    .boxQuiet: box(.white, on: .blue, .underline),
    .boxLeader: box(.black, on: .yellow),
    .boxStaleLeader: box(.yellow, on: .black, .underline),
    .boxWaiting: box(.yellow, on: .black, .bold),
    .boxAlarm: box(.white, on: .red, .bold),
    .boxOff: box(.white, on: .red),
    .boxPlain: box(.white, on: .black, .underline),
  ]

  private static let withoutColors: [Role: Style] = [
    .cardOff: Style(attributes: .bold),
    .box: Style(attributes: .reverse),
    .boxQuiet: Style(attributes: [.reverse, .dim]),
    .boxLeader: Style(attributes: [.reverse, .bold]),
    .boxStaleLeader: Style(attributes: [.bold, .underline]),
    .boxActor: Style(attributes: [.reverse, .bold, .underline]),
    .boxWaiting: Style(attributes: [.reverse, .italic]),
    .boxUnwell: Style(attributes: [.bold, .italic]),
    .boxAlarm: Style(attributes: [.reverse, .bold, .italic]),
    .boxOff: Style(attributes: .dim),
    .boxPlain: Style(attributes: .underline),
  ]
}
