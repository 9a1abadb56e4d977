import TerminalCore

extension Theme {
  /// A box that acts, or is acted on. It keeps its hue, and moves toward the theme's `box-actor`.
  func lit(_ box: Style) -> Style {
    let actor = self[.boxActor]
    guard fillsCards, let own = box.background.asRGB, let bright = actor.background.asRGB else {
      return actor
    }
    return actor.on(own.mixed(with: bright, step: 11, of: 20).reduced(to: depth))
  }
}

extension Color {
  fileprivate var asRGB: Color? { (rgbValue ?? slotIndex.map(Color.rgbOfSlot)).map(Color.rgb) }
}
