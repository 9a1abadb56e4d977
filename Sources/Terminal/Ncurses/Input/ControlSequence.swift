import TerminalCore

/// A whole sequence that begins with `ESC [` or `ESC O`, as xterm, rxvt, tmux and the Linux console
/// send them.
struct ControlSequence {
  enum Meaning {
    case event(Key)
    case mouse([Int], isRelease: Bool)
    case legacyMouse
    case pasteStart
    /// Something that the terminal says by itself, such as an answer to another program's query.
    case report
    case unknown
  }

  private static let lettered: [Unicode.Scalar: SpecialKey] = [
    "A": .up, "B": .down, "C": .right, "D": .left, "H": .home, "F": .end,
    "P": .function(1), "Q": .function(2), "R": .function(3), "S": .function(4),
  ]

  private static let numbered: [Int: SpecialKey] = [
    1: .home, 2: .insert, 3: .delete, 4: .end, 5: .pageUp, 6: .pageDown, 7: .home, 8: .end,
    11: .function(1), 12: .function(2), 13: .function(3), 14: .function(4), 15: .function(5),
    17: .function(6), 18: .function(7), 19: .function(8), 20: .function(9), 21: .function(10),
    23: .function(11), 24: .function(12),
  ]

  /// In application mode, a key of the keypad sends its character's code plus this.
  private static let keypadOffset: UInt8 = 0x40

  private let introducer: Unicode.Scalar
  private let parameters: String
  private let final: Unicode.Scalar

  /// - Parameter bytes: everything after the Esc.
  init(_ bytes: [UInt8]) {
    precondition(bytes.count >= 2, "a sequence has an introducer and a final byte")
    introducer = Unicode.Scalar(bytes[0])
    parameters = String(decoding: bytes.dropFirst().dropLast(), as: UTF8.self)
    final = Unicode.Scalar(bytes[bytes.count - 1])
  }

  static func isFinal(_ byte: UInt8, after start: [UInt8]) -> Bool {
    switch Unicode.Scalar(byte) {
    // The Linux console's F1 is `ESC [ [ A`.
    case "[": start != [byte]
    // rxvt's Shift-Delete is `ESC [ 3 $`.
    case "$": UInt8(String(decoding: start.dropFirst(), as: UTF8.self)) != nil
    case let scalar: scalar >= "@"
    }
  }

  var meaning: Meaning {
    switch (introducer, parameters, final) {
    case ("[", "200", "~"): .pasteStart
    case ("[", "201", "~"): .report
    case ("[", "", "I"), ("[", "", "O"): .event(.focus(final == "I"))
    case ("[", "", "Z"): .event(.backTab)
    case ("[", "", "M"): .legacyMouse
    case ("[", _, "M"), ("[", _, "m"):
      parameters.first == "<"
        ? .mouse(Self.numbers(in: parameters.dropFirst()), isRelease: final == "m") : .report
    case ("O", _, "j"..."y"), ("O", _, "M"), ("O", _, "I"):
      .event(Key(ascii: UInt8(ascii: final) - Self.keypadOffset, []))
    case ("O", _, "X"): .event(.char("="))
    default: key.map(Meaning.event) ?? (isReport ? .report : .unknown)
    }
  }

  private var isReport: Bool {
    guard let first = parameters.first else { return false }
    return "<=>?".contains(first) || "Rcnty".unicodeScalars.contains(final)
  }

  private var key: Key? {
    let numbers = parameters.isEmpty ? [1] : Self.numbers(in: parameters[...])
    guard let number = numbers.first, numbers.count <= 2 else { return nil }
    // The second number is one more than the bits of Shift, Alt and Ctrl.
    let bits = numbers.count == 2 ? numbers[1] - 1 : 0
    guard (0...7).contains(bits) else { return nil }
    let modifiers = Modifiers(rawValue: UInt8(bits))
    if final == "~" { return Self.numbered[number].map { .special($0, modifiers) } }
    // Without a modifier, F1 to F4 begin with `ESC O`. `ESC [ 1 ; 1 R` is the cursor's position.
    let isOtherFunction = introducer == "[" && final >= "P" && modifiers.isEmpty
    guard number == 1, !isOtherFunction else { return nil }
    return Self.lettered[final].map { .special($0, modifiers) }
  }

  /// Empty unless every field is a number.
  private static func numbers(in text: Substring) -> [Int] {
    let fields = text.split(separator: ";", omittingEmptySubsequences: false)
    let numbers = fields.compactMap { Int16($0).map(Int.init) }
    return numbers.count == fields.count ? numbers : []
  }
}
