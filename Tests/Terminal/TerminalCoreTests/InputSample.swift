import TerminalCore

/// What a terminal sends for one action, and the event that it means, if any.
struct InputSample {
  let bytes: [UInt8]
  let event: Key?

  /// - Parameter text: with `⎋` for Esc.
  init(_ text: String, _ event: Key?) {
    bytes = Self.bytes(text)
    self.event = event
  }

  static func bytes(_ text: String) -> [UInt8] { Array(text.replacing("⎋", with: "\u{1B}").utf8) }

  /// The places after its introducer.
  var cuts: Range<Int> { (bytes[0] == 0x1B ? 2 : 1)..<bytes.count }

  private static func mouse(_ action: MouseEvent.Action, _ button: MouseEvent.Button) -> Key {
    .mouse(MouseEvent(action, button, at: Point(x: 11, y: 6)))
  }

  private static let pastes: [Self] = [
    Self("⎋[200~echo one\recho two⎋[201~", .paste("echo one\necho two")),
    Self("⎋[200~a \\\r\n漢\r\r\n\tb⎋[201~", .paste("a \\\n漢\n\n\tb")),
    Self("⎋[200~⎋[31mred⎋[20m\u{3}⎋[<0;1;1M[201~⎋⎋[201~", .paste("red[201~")),
  ]

  private static let mouseReports: [Self] = [
    Self("⎋[<0;12;7M", mouse(.press, .left)), Self("⎋[<32;12;7M", mouse(.drag, .left)),
    Self("⎋[<2;12;7m", mouse(.release, .right)), Self("⎋[<65;12;7M", mouse(.wheelDown, .none)),
    Self("⎋[M\",'", mouse(.press, .right)),
  ]

  private static let keys: [Self] = [
    Self("q", .char("q")), Self("漢", .char("漢")), Self("\r\n", .enter), Self("⎋OB", .down),
    Self("⎋[1;5C", .special(.right, .ctrl)), Self("⎋[24~", .function(12)),
    Self("⎋Oq", .char("1")), Self("⎋Ok", .char("+")), Self("⎋OM", .enter),
  ]

  private static let unknownKeys: [String] = [
    "⎋[27;2;13~", "⎋[13;2u", "⎋[97:65;2u", "⎋[1;9A", "⎋[3$", "⎋[[A", "⎋Oa",
    "⎋[99999999999999999999~",
  ]

  private static let silent: [String] = [
    "⎋[<66;12;7M", "⎋[<67;12;7M", "⎋[<128;12;7M", "⎋[<35;12;7M", "⎋[?62;4c", "⎋[24;80R",
    "⎋[?2026;2$y", "⎋]11;rgb:ff/ff/ff\u{7}", "⎋P>|tmux 3.4⎋\\", "⎋_Gi=1;OK⎋\\", "⎋[201~",
  ]

  static let all: [Self] = [
    pastes, mouseReports, keys, unknownKeys.map { Self($0, .unreadable(.unknownKey)) },
    silent.map { Self($0, nil) },
  ].flatMap { $0 }
}
