import TerminalCore

extension Key {
  private static let sequences: [SpecialKey: String] = [
    .enter: "\r", .tab: "\t", .backspace: "\u{7F}", .up: "\u{1B}[A", .down: "\u{1B}[B",
    .right: "\u{1B}[C", .left: "\u{1B}[D", .home: "\u{1B}[H", .end: "\u{1B}[F",
    .delete: "\u{1B}[3~",
  ]

  /// What a terminal sends for the key; empty if the pod's line editor has no use for it.
  var terminalText: String {
    switch self {
    case .paste(let text): text
    case .special(let key, _): Self.sequences[key] ?? ""
    case .character(let scalar, let modifiers):
      modifiers.contains(.ctrl)
        ? String(Unicode.Scalar(UInt8(scalar.value & 0x1F))) : String(scalar)
    default: ""
    }
  }
}
