import TerminalCore

/// Reads xterm's mouse reports, which consist of a code, a column and a row.
struct MouseReports {
  static let legacyLength: Int = 3
  /// The old format adds this to each number, to make it a printable byte.
  private static let legacyOffset: Int = 32

  private static let modifierBits: Int = 0b1_1100
  private static let motionBit: Int = 32
  private static let buttons: [MouseEvent.Button] = [.left, .middle, .right]
  private static let noButton: Int = 3
  private static let wheel: [Int: MouseEvent.Action] = [64: .wheelUp, 65: .wheelDown]

  /// The old format does not say which button was released.
  private var held: MouseEvent.Button?

  mutating func event(legacy bytes: [UInt8]) -> Key? {
    let numbers = bytes.map { Int($0) - Self.legacyOffset }
    // It cannot express a column beyond 223.
    return numbers.allSatisfy { $0 >= 0 } ? event(numbers, isRelease: false) : nil
  }

  /// Nil for a sideways scroll, a further button, and a motion without a button.
  mutating func event(_ numbers: [Int], isRelease: Bool) -> Key? {
    guard numbers.count == 3 else { return nil }
    let code = numbers[0] & ~(Self.modifierBits | Self.motionBit)
    let isMotion = numbers[0] & Self.motionBit != 0
    let modifiers = Modifiers(rawValue: UInt8((numbers[0] & Self.modifierBits) >> 2))
    let cell = Point(x: max(numbers[1] - 1, 0), y: max(numbers[2] - 1, 0))
    func key(_ action: MouseEvent.Action, _ button: MouseEvent.Button) -> Key {
      .mouse(MouseEvent(action, button, at: cell, modifiers: modifiers))
    }
    if let turn = Self.wheel[code] { return isRelease ? nil : key(turn, .none) }
    if code == Self.noButton, !isMotion { return held.take().map { key(.release, $0) } }
    guard Self.buttons.indices.contains(code) else { return nil }
    let button = Self.buttons[code]
    held = isRelease ? nil : button
    if isRelease { return key(.release, button) }
    return key(isMotion ? .drag : .press, button)
  }
}
