import TerminalCore

/// The terminal's capabilities, read from the environment. The terminal is never queried, so there
/// is no reply to wait for.
public struct Capabilities: Hashable, Sendable {
  /// `TERM`.
  public var type: String
  public var depth: ColorDepth
  /// Draw nothing outside ASCII.
  public var ascii: Bool
  /// Whether the terminal is xterm-compatible, so that the embedded terminfo entry can be used.
  public var isXtermFamily: Bool

  /// Detects capabilities from `TERM`, `COLORTERM`, `NO_COLOR` and the locale variables.
  ///
  /// - Parameter variable: looks up an environment variable.
  /// - Parameter depth: overrides the detected colour depth.
  /// - Parameter ascii: forces ASCII output.
  public init(variable: (String) -> String?, depth: ColorDepth? = nil, ascii: Bool = false) {
    func value(_ name: String) -> String { variable(name) ?? "" }
    let type = value("TERM")
    self.type = type
    // Assume that any `256color` terminal is xterm-compatible.
    let isXtermFamily =
      type.contains("256color") || Self.family.contains { type.hasPrefix($0) }
    self.isXtermFamily = isXtermFamily
    if let depth {
      self.depth = depth
    } else if !value("NO_COLOR").isEmpty {
      self.depth = .mono
    } else {
      self.depth = Self.depth(
        type: type, colorTerm: value("COLORTERM"), isXtermFamily: isXtermFamily)
    }
    let locale = ["LC_ALL", "LC_CTYPE", "LANG"].map(value).first { !$0.isEmpty }
    self.ascii = ascii || Self.drawsOnlyAscii(type: type, locale: locale)
  }

  private static let family = [
    "xterm", "tmux", "screen", "alacritty", "foot", "kitty", "wezterm", "ghostty", "konsole",
    "vte", "gnome", "contour", "mintty", "orrery",
  ]

  /// Terminals that have always had 24-bit colour, for sessions that lost `COLORTERM` (ssh).
  private static let direct = ["kitty", "alacritty", "foot", "wezterm", "ghostty", "-direct"]

  /// A name such as `vt100`. Those that begin with `vte` belong to GNOME's terminal emulator.
  private static func isDECTerminal(_ type: String) -> Bool {
    type.hasPrefix("vt") && type.dropFirst(2).first?.isNumber == true
  }

  private static func depth(type: String, colorTerm: String, isXtermFamily: Bool) -> ColorDepth {
    if type.hasSuffix("-mono") || type.hasPrefix("vt1") || type.hasPrefix("vt2") { return .mono }
    if type == "linux" { return .ansi8 }
    if isXtermFamily {
      if colorTerm == "truecolor" || colorTerm == "24bit" { return .trueColor }
      if direct.contains(where: { type.contains($0) }) { return .trueColor }
    }
    return type.contains("256color") ? .indexed256 : .ansi8
  }

  /// True for the Linux console, whose fonts lack most glyphs, for DEC and `ansi` terminals, and
  /// for non-UTF-8 locales. If no locale is set, as is common in containers and over ssh, UTF-8 is
  /// assumed.
  private static func drawsOnlyAscii(type: String, locale: String?) -> Bool {
    if type == "linux" || isDECTerminal(type) || type == "ansi" { return true }
    guard let locale else { return false }
    let lower = locale.lowercased()
    return !(lower.hasSuffix("utf-8") || lower.hasSuffix("utf8") || lower.contains("utf-8@"))
      && (lower == "c" || lower == "posix" || lower.contains("."))
  }
}
