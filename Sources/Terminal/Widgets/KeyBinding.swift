import TerminalCore

/// A command and its keys, as listed in the help.
public struct KeyBinding: Hashable, Sendable {
  /// What it does, in two or three words.
  public var title: String
  /// The heading under which help lists it.
  public var group: String
  public var keys: [Key]
  /// Shown instead of keys in help entries that explain a symbol or an abbreviation.
  public var sign: String?
  /// Why it cannot be used now; nil when it can.
  public var disabledReason: String?

  public init(
    _ title: String, group: String, keys: [Key], disabledReason: String? = nil, sign: String? = nil
  ) {
    self.title = title
    self.group = group
    self.keys = keys
    self.disabledReason = disabledReason
    self.sign = sign
  }

  /// Its keys, as `j/↓`.
  public func keyLabel(_ glyphs: Glyphs) -> String {
    sign ?? keys.map { $0.label(glyphs) }.joined(separator: "/")
  }
}
