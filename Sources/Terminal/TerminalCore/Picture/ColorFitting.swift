/// A condition on a colour.
enum ColorNeed {
  /// At least this contrast with another colour, in hundredths.
  case contrast(Int, with: Color)
  /// At least this `difference` from each of some colours.
  case difference(Int, from: [Color])
  /// Black or white text on it can reach this contrast.
  case carriesText(Int)

  func isMet(by color: Color) -> Bool {
    switch self {
    case .contrast(let least, let other):
      color.contrast(with: other) ?? 0 >= least
    case .difference(let least, let others):
      others.allSatisfy { color.difference(from: $0) >= least }
    case .carriesText(let least):
      [Color.black, .white].contains { color.contrast(with: $0) ?? 0 >= least }
    }
  }
}

/// How far a colour may stray from its hue when it becomes one of 256.
enum HueRule {
  /// It is a tinted grey, so a plain grey will do.
  case neutral
  /// Its hue has a meaning. A grey is better than the hue of another meaning.
  case strict
  /// It is text, which has few slots with enough contrast. A neighbouring hue is better than none.
  case loose

  /// In degrees.
  var tolerance: Int { self == .loose ? 28 : 20 }
  var costOfGrey: Int { self == .neutral ? 0 : 180 }
}

extension Color {
  /// The most similar colour that a terminal of `depth` has, and that meets `needs`. If there is
  /// none, needs are given up from the last to the first.
  func fitted(to needs: [ColorNeed], depth: ColorDepth, hue rule: HueRule) -> Color {
    let isShownAsItIs = reduced(to: depth) == self
    if isShownAsItIs, needs.allSatisfy({ $0.isMet(by: self) }) { return self }
    let candidates = depth == .trueColor ? nearestTones : nearestSlots(rule)
    for count in (0...needs.count).reversed() {
      let kept = needs.prefix(count)
      let found = candidates.first { color in kept.allSatisfy { $0.isMet(by: color) } }
      if let found { return found }
    }
    return self
  }

  /// This colour, and then ever lighter and darker ones of its hue.
  private var nearestTones: [Color] {
    let own = step(ofLuminance: luminance ?? 0)
    let steps = stride(from: 0, through: Self.tones.upperBound, by: 5)
    return [self] + steps.sorted { abs($0 - own) < abs($1 - own) }.map(tone)
  }

  /// The greys and the slots of about this hue, the most similar first. The nearest slot alone
  /// would not do: the palette has few dark colours, so a dark red would become a grey.
  private func nearestSlots(_ rule: HueRule) -> [Color] {
    let own = Oklab(self)
    let ranked = Self.palette.compactMap { slot, place -> (slot: Color, cost: Int)? in
      let difference = own.difference(from: place)
      guard let slotHue = slot.hue else { return (slot, difference + rule.costOfGrey) }
      guard let turn = turn(toHue: slotHue), turn <= rule.tolerance else { return nil }
      return (slot, difference + turn * Self.costOfDegree)
    }
    return ranked.sorted { $0.cost < $1.cost }.map(\.slot)
  }

  private static let costOfDegree: Int = 2

  /// The slots that are the same in every terminal.
  private static let palette: [(slot: Color, place: Oklab)] = (16...255).map { index in
    (.slot(index), Oklab(.slot(index)))
  }
}
