/// The hues that have a meaning in the picture. Each is one of the theme's own colours if a related
/// role has that hue, and a standard colour otherwise: a violet `leader` still gets a gold box.
struct Hues {
  let blue: Color
  let gold: Color
  let amber: Color
  let red: Color
  let workloads: [Color]

  /// Teal, purple, sky, magenta and periwinkle. Pink would be too near the red of a failure.
  private static let standardWorkloads: [Color] = [
    .rgb(0x4FC3C7), .rgb(0xC49AF0), .rgb(0x5CC2F5), .rgb(0xE070E8), .rgb(0x8C96FF),
  ]
  /// Below this a colour is a tinted grey.
  private static let leastSaturation: Int = 25

  init(_ definition: ThemeDefinition) {
    func own(_ roles: [Role], near standard: Color, within degrees: Int) -> Color {
      let colors = roles.compactMap { definition.roles[$0]?.foreground }
      let match = colors.first { color in
        guard let turn = color.turn(toHue: standard.hue ?? 0) else { return false }
        return turn <= degrees && color.saturation >= Self.leastSaturation
      }
      return match ?? standard
    }
    blue = own([.accent1, .info, .borderFocused], near: .rgb(0x7AA2F7), within: 8)
    gold = own([.leader], near: .rgb(0xF5CB42), within: 6)
    amber = own([.warn, .pending, .candidate], near: .rgb(0xFF9F5A), within: 6)
    red = own([.error], near: .rgb(0xFF6B76), within: 12)
    let accents: [Role] = [.accent1, .accent2, .accent3, .accent4, .accent5, .accent6]
    let unnamed = Self.standardWorkloads.dropFirst(definition.workloads.count)
    workloads = definition.workloads + unnamed.map { own(accents, near: $0, within: 4) }
  }
}
