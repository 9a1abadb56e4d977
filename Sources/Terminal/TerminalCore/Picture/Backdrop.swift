/// The screen's background, where it is known, and how to choose colours that show on it.
struct Backdrop {
  let ground: Color
  let depth: ColorDepth
  /// The least contrast of text, in hundredths.
  let textContrast: Int
  let isDark: Bool

  /// What plain text in a box gets where the box allows it, to leave a margin for a projector.
  private static let welcomeContrast: Int = 600

  /// Nil with fewer than 256 colours, or if the terminal decides what the background looks like.
  init?(_ definition: ThemeDefinition, depth: ColorDepth) {
    guard depth >= .indexed256, let given = definition.roles[.bg]?.background, given.rgbValue != nil
    else { return nil }
    ground = given.reduced(to: depth)
    self.depth = depth
    textContrast = definition.contrast.ofText
    isDark = ground.contrast(with: .white) ?? 0 >= ground.contrast(with: .black) ?? 0
  }

  /// White or black, whichever is further from the background.
  var opposite: Color { isDark ? .white : .black }

  /// `color` in the tone that has `contrast` with `base`, on the side of `opposite`.
  func lift(_ color: Color, _ contrast: Int, above base: Color) -> Color {
    let light = (base.luminance ?? 0) + Color.flare
    let lifted = isDark ? light * contrast / 100 : light * 100 / contrast
    return color.lit(lifted - Color.flare)
  }

  /// The colour nearest to `wish` that meets `needs`, which are in the order of their importance.
  func fit(_ wish: Color, _ needs: [ColorNeed], hue: HueRule = .strict) -> Color {
    wish.fitted(to: needs, depth: depth, hue: hue)
  }

  /// What text needs to be read on each of `fills`.
  func readable(on fills: Color...) -> [ColorNeed] {
    fills.map { .contrast(textContrast, with: $0) }
  }

  /// A text colour for a box: the background's colour, or `text` if that is easier to read.
  func ink(on fill: Color, text: Color) -> Color {
    let prefersGround = ground.contrast(with: fill) ?? 0 > text.contrast(with: fill) ?? 0
    let needs = readable(on: fill) + [.contrast(Self.welcomeContrast, with: fill)]
    return fit(prefersGround ? ground : text, needs, hue: .neutral)
  }
}

/// How different two colours must look, as `Color.difference` measures it.
enum Apart {
  /// Large areas that touch, or boxes that their words also tell apart.
  static let slightly: Int = 40
  /// A box and what it lies on.
  static let clearly: Int = 70
  /// Colours that are compared across the screen, from the back of a room.
  static let widely: Int = 90
}
