import TerminalCore

/// Checks a theme for readability problems.
enum ThemeCheck {
  /// One readability problem.
  struct Finding: Hashable, Sendable, CustomStringConvertible {
    var role: Role
    var message: String
    var description: String { "\(role.name): \(message)" }
  }

  /// Roles that may have lower contrast, because they mark inactive or redundant text.
  static let faint: Set<Role> = [.dim, .ghost, .tab]

  /// All contrast, low-colour and colour vision problems in the theme.
  static func findings(_ definition: ThemeDefinition) -> [Finding] {
    contrast(definition) + fewColors(definition) + vision(definition)
  }

  /// Text needs a contrast of 4.5:1 against the screen and popup backgrounds (WCAG 2, level AA).
  /// Faint roles need 3:1, borders 2:1, and bar tracks 1.3:1. `ThemePictureTests` checks wires.
  private static func contrast(_ definition: ThemeDefinition) -> [Finding] {
    let theme = definition.resolved(for: .trueColor)
    let popup = theme[.popup].over(theme.base)
    return Role.allCases.compactMap { role in
      guard role != .bg, role != .wire else { return nil }
      // The terminal's own palette decides how light this grey is.
      if role == .boxPlain, !theme.fillsCards { return nil }
      let isDrawn = role == .barTrack || role == .border
      let found = (isDrawn ? [theme.base] : [theme.base, popup]).compactMap { ground in
        let style = theme[role].over(ground)
        return style.foreground.contrast(with: style.background)
      }
      guard let contrast = found.min() else { return nil }
      let least =
        role == .barTrack ? 130 : role == .border ? 200 : faint.contains(role) ? 300 : 450
      if contrast >= least { return nil }
      return Finding(
        role: role, message: "contrast \(decimal(contrast)):1, needs \(decimal(least)):1")
    }
  }

  private static func decimal(_ hundredths: Int) -> String {
    "\(hundredths / 100).\(hundredths / 10 % 10)"
  }

  /// With 16 or 8 colours, no role's foreground may equal its background.
  private static func fewColors(_ definition: ThemeDefinition) -> [Finding] {
    var findings: [Finding] = []
    for depth in [ColorDepth.ansi16, .ansi8] {
      let theme = definition.resolved(for: depth)
      for role in Role.allCases where role != .bg {
        let style = theme[role]
        if style.foreground.slotIndex != nil, style.foreground == style.background {
          findings.append(Finding(role: role, message: "invisible with few colours"))
        }
      }
    }
    return findings
  }

  /// Checks that `ok`, `warn` and `error` are distinguishable with every kind of colour vision.
  private static func vision(_ definition: ThemeDefinition) -> [Finding] {
    let theme = definition.resolved(for: .trueColor)
    let pairs: [(Role, Role)] = [(.error, .ok), (.warn, .ok), (.error, .warn)]
    var findings: [Finding] = []
    for vision in ColorVision.allCases {
      for (a, b) in pairs {
        guard let x = theme[a].foreground.rgbValue, let y = theme[b].foreground.rgbValue else {
          continue
        }
        // Different attributes, such as bold, are enough to distinguish them.
        if theme[a].attributes != theme[b].attributes { continue }
        let distance = vision.distance(x, y)
        if distance < 60 {
          findings.append(
            Finding(role: a, message: "too close to \(b.name) for \(vision): \(distance)"))
        }
      }
    }
    return findings
  }
}

extension ThemeDefinition {
  func resolved(for depth: ColorDepth, ascii: Bool = false) -> Theme {
    Theme(self, depth: depth, ascii: ascii)
  }
}
