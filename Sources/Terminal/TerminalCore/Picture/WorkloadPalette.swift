/// One shade of a workload's hue, as a filled tile and as text.
public typealias WorkloadStyle = (box: Style, text: Style)

/// Makes two shades of each workload's hue. The second is further from the background.
struct WorkloadPalette {
  let backdrop: Backdrop
  let card: Color
  let text: Color
  /// The fills that already mean something.
  var taken: [Color]

  /// The luminances of a shade's tile and text.
  private typealias Shade = (tile: Int, text: Int)
  private static let onDark: [Shade] = [(2500, 3400), (7000, 7800)]
  /// Among 256 colours, a darker tile would come too near the components' blue.
  private static let onDarkIndexed: [Shade] = [(2900, 3400), (7000, 7800)]
  private static let onLight: [Shade] = [(3300, 1150), (700, 300)]

  /// For each hue, its shades.
  mutating func styles(for hues: [Color]) -> [[WorkloadStyle]] {
    var styles: [[WorkloadStyle]] = hues.map { _ in [] }
    let onDark = backdrop.depth == .trueColor ? Self.onDark : Self.onDarkIndexed
    // Every first shade is chosen before any second one, because it is seen the most.
    for shade in backdrop.isDark ? onDark : Self.onLight {
      for (index, hue) in hues.enumerated() {
        let tile = tile(hue, shade, after: styles[index])
        let textNeeds =
          backdrop.readable(on: card, backdrop.ground)
          + [.difference(Apart.widely, from: styles[index].map(\.text.foreground))]
          + [.difference(Apart.slightly, from: styles.joined().map(\.text.foreground))]
        let box = Style(foreground: backdrop.ink(on: tile, text: text), background: tile)
        let written = backdrop.fit(vivid(hue).lit(shade.text), textNeeds)
        styles[index].append((box, Style(foreground: written)))
        taken.append(tile)
      }
    }
    return styles
  }

  private func tile(_ hue: Color, _ shade: Shade, after earlier: [WorkloadStyle]) -> Color {
    let needs: [ColorNeed] = [
      .carriesText(backdrop.textContrast),
      .difference(Apart.clearly, from: [card, backdrop.ground]),
      .difference(Apart.widely, from: earlier.map(\.box.background)),
      .difference(Apart.slightly, from: taken),
    ]
    return backdrop.fit(vivid(hue).lit(shade.tile), needs)
  }

  /// A dark tone needs more saturation than a light one to show its hue.
  private func vivid(_ hue: Color) -> Color {
    hue.saturated(max(hue.saturation, backdrop.isDark ? 36 : 70))
  }
}
