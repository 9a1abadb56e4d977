import Basics
import SessionInterface

/// `:goto`, with a time since power-on or a distance from now.
struct GoToCommand: ContextReader {
  let context: LayerContext

  func run(_ text: String) -> LayerAction {
    guard !status.opening.isBooting else { return .sayBooting }
    let sign = text.first.flatMap { "+-".contains($0) ? $0 : nil }
    guard let tick = Self.tick(String(text.dropFirst(sign == nil ? 0 : 1))) else {
      return .say("goto 90s or goto 0:01:30, counted from power-on; +5s or -5s from now", .warn)
    }
    let span = tick - Tick.zero
    let now = timeline.now
    switch sign {
    case "+": return .send(.jump(now + span))
    case "-": return .send(.jump(now - min(span, now - .zero)))
    default: return .send(.jump(tick))
    }
  }

  /// Parses a time such as `90s`, `1h2m` or `0:01:30`.
  private static func tick(_ text: String) -> Tick? {
    if let span = TimeSpan(goDuration: text), span >= .zero { return .zero + span }
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard (2...3).contains(parts.count) else { return nil }
    var seconds = 0
    for part in parts.dropLast() {
      guard let value = Int(part), (0..<100_000).contains(value) else { return nil }
      seconds = (seconds + value) * 60
    }
    guard let last = TimeSpan(goDuration: String(parts[parts.count - 1]) + "s"), last >= .zero
    else { return nil }
    return .zero + .seconds(seconds) + last
  }
}
