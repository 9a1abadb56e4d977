/// A theme's settings for one role. Nil fields use the role's fallback.
public struct RoleDefinition: Hashable, Sendable {
  /// The foreground with 24-bit or 256 colours.
  public var foreground: Color?
  /// The background with 24-bit or 256 colours.
  public var background: Color?
  /// The foreground with 16 or 8 colours: a palette slot that the theme names.
  public var ansiForeground: Color?
  /// The background with 16 or 8 colours.
  public var ansiBackground: Color?
  /// The attributes on colour terminals.
  public var attributes: Attributes?
  /// The attributes on monochrome terminals.
  public var mono: Attributes?

  public init(
    foreground: Color? = nil, background: Color? = nil, ansiForeground: Color? = nil,
    ansiBackground: Color? = nil, attributes: Attributes? = nil, mono: Attributes? = nil
  ) {
    self.foreground = foreground
    self.background = background
    self.ansiForeground = ansiForeground
    self.ansiBackground = ansiBackground
    self.attributes = attributes
    self.mono = mono
  }
}

/// A scale of colours from cold to hot.
public struct RampDefinition: Hashable, Sendable {
  /// Two or more 24-bit colours to mix between.
  public var stops: [Color]
  /// The number of colours to generate. It is kept small because each uses a terminal colour pair.
  public var steps: Int
  /// The scale with 16 or 8 colours.
  public var ansi: [Color]

  public init(stops: [Color], steps: Int = 16, ansi: [Color]) {
    self.stops = stops
    self.steps = min(max(steps, 2), 32)
    self.ansi = ansi
  }

  public static let standard = RampDefinition(
    stops: [.rgb(0x3B4252), .rgb(0x5E81AC), .rgb(0xEBCB8B), .rgb(0xBF616A)],
    ansi: [.slot(4), .slot(6), .slot(3), .slot(1)])
}

/// A theme as defined in its file, before it is resolved for a terminal.
public struct ThemeDefinition: Sendable {
  /// The backgrounds it was made for.
  public enum Appearance: String, Sendable { case dark, light, any }

  /// How much contrast the picture's text has.
  public enum Contrast: String, Sendable {
    case normal, high

    /// In hundredths: WCAG's levels AA and AAA.
    var ofText: Int { self == .high ? 700 : 450 }
  }

  /// The fill of a component that runs, and has no part in the step.
  public enum Resting: String, Sendable { case grey, box }

  public var name: String
  public var appearance: Appearance
  public var contrast: Contrast
  /// Without it, a theme that gives `box` a style has that at rest too.
  public var resting: Resting?
  public var roles: [Role: RoleDefinition]
  public var heat: RampDefinition
  /// The hues of the first workloads. The others have standard hues.
  public var workloads: [Color]
  public var alphabet: Glyphs.Alphabet
  /// Glyphs that differ from the alphabet's, by name.
  public var glyphs: [(name: String, text: String)]

  public init(name: String, appearance: Appearance = .any) {
    self.name = name
    self.appearance = appearance
    contrast = .normal
    roles = [:]
    heat = .standard
    workloads = []
    alphabet = .unicode
    glyphs = []
  }

  /// Whether any role has a colour other than the terminal's default.
  var hasColors: Bool {
    roles.values.contains { role in
      let colors = [role.foreground, role.background, role.ansiForeground, role.ansiBackground]
      return colors.contains { $0?.shownRGB != nil }
    }
  }
}
