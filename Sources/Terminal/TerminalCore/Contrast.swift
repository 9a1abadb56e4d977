extension Color {
  /// The WCAG relative luminance, in 0...10000. Nil for the terminal's default colours, which are
  /// unknown.
  public var luminance: Int? {
    guard let rgb = shownRGB else { return nil }
    func linear(_ shift: UInt32) -> Int { Self.linear[Int(rgb >> shift & 255)] }
    return (2126 * linear(16) + 7152 * linear(8) + 722 * linear(0)) / 1_000_000
  }

  /// The stray light that WCAG adds to both luminances of a contrast.
  static let flare: Int = 500

  /// The linear intensity of each sRGB channel value, in millionths.
  static let linear: [Int] = (0...255).map { step in
    let value = Double(step) / 255
    let light = value <= 0.03928 ? value / 12.92 : power12Fifths((value + 0.055) / 1.055)
    return Int((light * 1_000_000).rounded())
  }

  /// `x` to the power of 2.4 (sRGB's gamma), using Newton's method for the fifth root.
  private static func power12Fifths(_ x: Double) -> Double {
    var root = 1.0
    for _ in 0..<30 { root = (4 * root + x / (root * root * root * root)) / 5 }
    return x * x * root * root
  }

  /// Contrast of two colours as WCAG defines it, times 100 (2100 for black on white); nil when
  /// one of them is not known.
  public func contrast(with other: Color) -> Int? {
    guard let a = luminance, let b = other.luminance else { return nil }
    return (max(a, b) + Self.flare) * 100 / (min(a, b) + Self.flare)
  }
}

extension Theme {
  /// Adapts `style` for a selected row. It keeps its foreground if that is readable on the
  /// selection's background, and otherwise uses the selection's foreground.
  public func selected(_ style: Style, active: Bool) -> Style {
    let selection = self[active ? .selection : .selectionInactive]
    guard depth >= .indexed256, selection.background != .inherit,
      let contrast = style.foreground.contrast(with: selection.background), contrast >= 300
    else { return selection.over(style) }
    return Style(
      foreground: style.foreground, background: selection.background,
      attributes: style.attributes.union(selection.attributes))
  }
}
