/// Hue, saturation and lightness. A palette slot counts as the colour that xterm draws for it.
extension Color {
  static let black: Color = .rgb(0x000000)
  static let white: Color = .rgb(0xFFFFFF)

  /// `0xRRGGBB`; nil for the terminal's default colours, which are unknown.
  public var shownRGB: UInt32? { rgbValue ?? slotIndex.map(Color.rgbOfSlot) }

  var channels: (red: Int, green: Int, blue: Int) {
    let rgb = shownRGB ?? 0
    return (Int(rgb >> 16 & 255), Int(rgb >> 8 & 255), Int(rgb & 255))
  }

  private var strongest: Int { max(channels.red, channels.green, channels.blue) }
  private var weakest: Int { min(channels.red, channels.green, channels.blue) }

  /// In percent: 0 for a grey, and 100 for a colour with no white in it.
  public var saturation: Int { strongest == 0 ? 0 : 100 * (strongest - weakest) / strongest }

  /// In degrees: 0 is red, 120 green and 240 blue. A grey has none.
  public var hue: Int? {
    let (red, green, blue) = channels
    let spread = strongest - weakest
    guard spread > 0 else { return nil }
    if strongest == red { return (360 + 60 * (green - blue) / spread) % 360 }
    if strongest == green { return 120 + 60 * (blue - red) / spread }
    return 240 + 60 * (red - green) / spread
  }

  /// The degrees from this hue to `other`, by the shorter way around the circle.
  public func turn(toHue other: Int) -> Int? {
    hue.map { min(abs($0 - other), 360 - abs($0 - other)) }
  }

  /// The same hue with another saturation.
  func saturated(_ percent: Int) -> Color {
    guard saturation > 0 else { return self }
    let (top, spread) = (strongest, strongest - weakest)
    return mapChannels { top - (top - $0) * top * percent / (100 * spread) }
  }

  /// A colour's tones run from black at 0, through its brightest form, to white at the last.
  static let tones: ClosedRange<Int> = 0...510

  func tone(_ step: Int) -> Color {
    let top = strongest
    let brightest = top == 0 ? Color.white : mapChannels { $0 * 255 / top }
    if step <= 255 { return brightest.mapChannels { $0 * step / 255 } }
    return brightest.mixed(with: .white, step: step - 255, of: 255)
  }

  /// The first of the `tones` that is as light as `luminance`.
  func step(ofLuminance luminance: Int) -> Int {
    var (low, high) = (Self.tones.lowerBound, Self.tones.upperBound)
    while low < high {
      let middle = (low + high) / 2
      if tone(middle).luminance ?? 0 < luminance { low = middle + 1 } else { high = middle }
    }
    return low
  }

  /// The same hue with another luminance, in 0...10000.
  func lit(_ luminance: Int) -> Color { tone(step(ofLuminance: luminance)) }

  private func mapChannels(_ change: (Int) -> Int) -> Color {
    let (red, green, blue) = channels
    return .rgb(UInt32(change(red) << 16 | change(green) << 8 | change(blue)))
  }
}
