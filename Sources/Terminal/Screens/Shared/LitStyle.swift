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

  /// A component that runs, and has no part in the step. Where the terminal has the colours for it,
  /// its grey has some of the blue of a component at work.
  func resting(isTinted: Bool) -> Style {
    guard restingFill == .grey else { return self[isTinted ? .boxQuiet : .box] }
    var style = self[.boxPlain]
    guard fillsCards, depth == .trueColor, let grey = style.background.asRGB,
      let blue = self[.boxQuiet].background.asRGB
    else { return style }
    style.background = grey.mixed(with: blue, step: isTinted ? 3 : 1, of: 8)
    let inks = [style.foreground, self[.text].foreground, self[.boxQuiet].foreground]
    let fill = style.background
    style.foreground =
      inks.max { $0.contrast(with: fill) ?? 0 < $1.contrast(with: fill) ?? 0 } ?? style.foreground
    return style
  }
}

extension Color {
  var asRGB: Color? { (rgbValue ?? slotIndex.map(Color.rgbOfSlot)).map(Color.rgb) }
}
