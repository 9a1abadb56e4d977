import TerminalCore

/// Turns a terminal's bytes into events, however they are cut into pieces.
///
/// ncurses matches only the sequences that it knows, and hands out any other as single keys. This
/// follows the grammar of ECMA-48 instead, so it finds the end of every sequence. Times are in
/// milliseconds.
struct InputDecoder {
  private enum State: Equatable {
    case ground
    case escape
    /// Within a character of UTF-8.
    case character(length: Int, Modifiers)
    /// After `ESC [` or `ESC O`, until a final byte.
    case sequence
    /// After `ESC [ M`, which three bytes of any value follow.
    case legacyMouse
    /// After OSC, DCS, SOS, PM or APC, until BEL or `ESC \`.
    case string
    case stringEscape
    case paste
  }

  private static let escape: UInt8 = 0x1B
  private static let pasteStart: [UInt8] = Array("\u{1B}[200~".utf8)
  private static let pasteEnd: [UInt8] = Array("\u{1B}[201~".utf8)
  /// No known sequence is this long. A longer one is read to its end, but not kept.
  private static let sequenceLimit: Int = 64
  /// Nobody types this many bytes between two reads.
  private static let burstLength: Int = 64

  private let timing: InputTiming
  /// The terminal's own sequences, without their Esc.
  private let ownKeys: [[UInt8]: Key]
  private var state: State = .ground
  /// The bytes of the unfinished event, without its Esc.
  private var pending: [UInt8] = []
  /// How many bytes of `pasteEnd` have just been read.
  private var matchedEnd: Int = 0
  /// The state that a silence has ended, until the next bytes come.
  private var expired: State?
  private var followsReturn: Bool = false
  /// PuTTY and rxvt send Alt with an arrow as one more Esc before the arrow's sequence.
  private var hasSecondEscape: Bool = false
  private var mouse: MouseReports = MouseReports()
  private var events: ArraySlice<Key> = []
  private var lastArrival: Int = 0

  init(timing: InputTiming = InputTiming(), ownKeys: [[UInt8]: Key] = [:]) {
    self.timing = timing
    self.ownKeys = ownKeys
  }

  mutating func next() -> Key? { events.popFirst() }

  var isAfterEscape: Bool { state == .escape }

  /// When silence would end the unfinished event; nil if there is none.
  var deadline: Int? {
    switch state {
    case .ground: nil
    case .escape: lastArrival + timing.escape
    case .paste: lastArrival + timing.paste
    default: lastArrival + timing.sequence
    }
  }

  mutating func receive(_ bytes: [UInt8], at now: Int) {
    let isSoon = now - lastArrival < timing.sequence
    lastArrival = now
    if !isSoon { followsReturn = false }
    switch expired.take() {
    case .paste? where Self.continuesPaste(bytes): state = .paste
    case .escape? where isSoon && Self.continuesEscape(bytes): state = .escape
    default: break
    }
    var rest = bytes[...]
    while let byte = rest.popFirst() {
      if state == .ground, byte == Self.escape, Self.beginsSequence(rest) {
        hasSecondEscape = true
      } else {
        step(byte)
      }
    }
  }

  /// Call it only when nothing is there to read: a slow frame is no silence of the terminal's.
  mutating func noteSilence(until now: Int) {
    guard let deadline, now >= deadline else { return }
    expired = state
    abandon()
  }

  private static func beginsSequence(_ bytes: ArraySlice<UInt8>) -> Bool {
    bytes.count > 2 && (bytes.starts(with: "\u{1B}[".utf8) || bytes.starts(with: "\u{1B}O".utf8))
  }

  private static func continuesPaste(_ bytes: [UInt8]) -> Bool {
    let isTextBurst = bytes.count >= burstLength && bytes.first != escape
    return !bytes.contains(pasteStart) && (isTextBurst || bytes.contains(pasteEnd))
  }

  /// Whether it is `[`, parameters and more in one piece, which no hand types.
  private static func continuesEscape(_ bytes: [UInt8]) -> Bool {
    let parameters = bytes.dropFirst().prefix { ("0"..."?").contains(Unicode.Scalar($0)) }
    return bytes.first == UInt8(ascii: "[") && parameters.count >= 2
  }

  // MARK: One byte

  private mutating func step(_ byte: UInt8) {
    let scalar = Unicode.Scalar(byte)
    let isSecondOfLineBreak = followsReturn && scalar == "\n"
    followsReturn = scalar == "\r"
    switch (state, scalar) {
    case (.paste, _): continuePaste(byte)
    case (.ground, _) where isSecondOfLineBreak: break
    case (.ground, "\u{1B}"): state = .escape
    case (.ground, "\u{9B}"): begin(.sequence, with: UInt8(ascii: "["))
    case (.ground, _): beginCharacter(byte, [])
    case (.escape, _) where ownKeys[[byte]] != nil: finish(ownKeys[[byte]])
    case (.escape, "["), (.escape, "O"): begin(.sequence, with: byte)
    case (.escape, _) where "]PX^_".utf8.contains(byte): begin(.string, with: byte)
    case (.escape, _) where byte != Self.escape: beginCharacter(byte, .alt)
    case (.character(let length, let modifiers), _) where UTF8.isContinuation(byte):
      pending.append(byte)
      guard pending.count == length else { return }
      let whole = String(validating: pending, as: UTF8.self)?.unicodeScalars.first
      finish(whole.map { .character($0, modifiers) } ?? .unknown)
    case (.sequence, " "..."~"): continueSequence(byte)
    case (.legacyMouse, _) where byte != Self.escape:
      pending.append(byte)
      if pending.count == MouseReports.legacyLength { finish(mouse.event(legacy: pending)) }
    case (.string, "\u{7}"), (.stringEscape, "\\"): finish(nil)
    case (.string, "\u{1B}"): state = .stringEscape
    case (.string, " "...): keep(byte)
    case (.stringEscape, _):
      abandon()
      state = .escape
      step(byte)
    default:
      // The byte cannot belong to what has begun.
      abandon()
      step(byte)
    }
  }

  private mutating func beginCharacter(_ byte: UInt8, _ modifiers: Modifiers) {
    switch (~byte).leadingZeroBitCount {
    case 0: finish(Key(ascii: byte, modifiers))
    case let length where (2...4).contains(length):
      begin(.character(length: length, modifiers), with: byte)
    default: finish(.unknown)
    }
  }

  private mutating func continueSequence(_ byte: UInt8) {
    let isFinal = ControlSequence.isFinal(byte, after: pending)
    keep(byte)
    guard isFinal else { return }
    guard pending.count < Self.sequenceLimit else { return finish(.unknown) }
    switch ControlSequence(pending).meaning {
    case .event(let key): finish(key)
    case .mouse(let numbers, let isRelease): finish(mouse.event(numbers, isRelease: isRelease))
    case .legacyMouse: finish(nil, then: .legacyMouse)
    case .pasteStart: finish(nil, then: .paste)
    case .report: finish(ownKeys[pending])
    case .unknown: finish(ownKeys[pending] ?? .unknown)
    }
  }

  private mutating func continuePaste(_ byte: UInt8) {
    if pending.count <= Key.pasteLimit + Self.pasteEnd.count { pending.append(byte) }
    if byte != Self.pasteEnd[matchedEnd] { matchedEnd = 0 }
    if byte == Self.pasteEnd[matchedEnd] { matchedEnd += 1 }
    if matchedEnd == Self.pasteEnd.count { finish(.pasted(pending.dropLast(matchedEnd))) }
  }

  // MARK: Changes of state

  private mutating func begin(_ next: State, with byte: UInt8) {
    assert(pending.isEmpty, "\(state) has left bytes behind")
    state = next
    pending = [byte]
  }

  private mutating func keep(_ byte: UInt8) {
    if pending.count < Self.sequenceLimit { pending.append(byte) }
  }

  private mutating func finish(_ event: Key?, then next: State = .ground) {
    switch event {
    case .special(let key, let modifiers)? where hasSecondEscape:
      events.append(.special(key, modifiers.union(.alt)))
    case .unknown? where hasSecondEscape: events.append(.unknown)
    default: events += (hasSecondEscape ? [.escape] : []) + [event].compactMap(\.self)
    }
    hasSecondEscape = false
    state = next
    pending = []
    matchedEnd = 0
  }

  /// Ends an event whose rest will not come.
  private mutating func abandon() {
    switch state {
    case .ground: preconditionFailure("nothing has begun")
    case .escape: finish(.escape)
    case .paste: finish(.pasted(pending))
    case .character, .legacyMouse: finish(.unknown)
    case .sequence, .string, .stringEscape:
      // An introducer alone is also what Alt and that key send.
      finish(pending.count == 1 ? Key(ascii: pending[0], .alt) : .unknown)
    }
  }
}

extension Key {
  fileprivate static let unknown: Key = .unreadable(.unknownKey)

  init(ascii byte: UInt8, _ modifiers: Modifiers) {
    let control = modifiers.union(.ctrl)
    self =
      switch Unicode.Scalar(byte) {
      case "\t": .special(.tab, modifiers)
      case "\n", "\r": .special(.enter, modifiers)
      case "\u{8}", "\u{7F}": .special(.backspace, modifiers)
      case "\0": .character(" ", control)
      case ..<"\u{1B}": .character(Unicode.Scalar(byte - 1 + UInt8(ascii: "a")), control)
      case ..<" ": .character(Unicode.Scalar(byte + UInt8(ascii: "@")), control)
      case let scalar: .character(scalar, modifiers)
      }
  }
}
