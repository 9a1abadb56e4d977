import CNcurses
import TerminalCore

/// Waits for the open terminal's bytes, and gives them and the silences to the decoder.
struct InputReader {
  /// A wait is extended by up to this many milliseconds to settle a lone Esc. If a slow frame came
  /// first, the next key would look like Alt and that key.
  private static let escapeGrace: Int = 50

  private static let capabilities: [String: Key] = [
    "kcuu1": .up, "kcud1": .down, "kcub1": .left, "kcuf1": .right, "khome": .home, "kend": .end,
    "kich1": .insert, "kdch1": .delete, "kpp": .pageUp, "knp": .pageDown, "kent": .enter,
    "kcbt": .backTab, "kri": .special(.up, .shift), "kind": .special(.down, .shift),
    "kLFT": .special(.left, .shift), "kRIT": .special(.right, .shift),
  ]

  private var decoder: InputDecoder

  init(timing: InputTiming) { decoder = InputDecoder(timing: timing, ownKeys: Self.ownKeys()) }

  /// The sequences in the terminfo entry, without their Esc.
  private static func ownKeys() -> [[UInt8]: Key] {
    let functions = (1...24).map { (key: "kf\($0)", value: Key.function($0)) }
    var keys: [[UInt8]: Key] = [:]
    for (name, key) in functions + capabilities.sorted(by: { $0.key < $1.key }) {
      let text = String(cString: orrery_term_capability(name))
      if text.first == "\u{1B}" { keys[Array(text.utf8.dropFirst())] = key }
    }
    return keys
  }

  private var now: Int { Int(orrery_milliseconds()) }

  /// Nil after a wake or `timeout` milliseconds; -1 waits forever.
  mutating func next(timeout: Int) -> Key? {
    if let key = decoder.next() { return key }
    let end = timeout < 0 ? nil : now + timeout
    var isWoken = false
    repeat {
      let start = now
      let limit = isEscapeDue ? decoder.deadline : [end, decoder.deadline].compactMap { $0 }.min()
      var event = orrery_event()
      orrery_term_next_event(Int32(clamping: limit.map { max($0 - start, 0) } ?? -1), &event)
      switch event.kind {
      case ORRERY_EVENT_RESIZE: return .resize(width: Int(event.columns), height: Int(event.rows))
      case ORRERY_EVENT_HANGUP: return .hangup
      case ORRERY_EVENT_BYTES:
        decoder.receive(Array(UnsafeBufferPointer(start: event.bytes, count: event.count)), at: now)
      case ORRERY_EVENT_TIMEOUT: decoder.noteSilence(until: max(start, limit ?? start))
      default:
        decoder.noteSilence(until: start)
        isWoken = true
      }
      if let key = decoder.next() { return key }
    } while isEscapeDue || !isWoken && now < end ?? .max
    return nil
  }

  private var isEscapeDue: Bool {
    guard decoder.isAfterEscape, let deadline = decoder.deadline else { return false }
    return deadline <= now + Self.escapeGrace
  }
}
