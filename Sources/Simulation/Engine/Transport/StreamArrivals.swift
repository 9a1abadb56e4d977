import Basics

/// When the last message of each stream arrives, of those that have one under way: what is sent next
/// comes no earlier.
///
/// Of a connection at rest nothing is kept, as what has arrived holds nothing up.
struct StreamArrivals: Sendable {
  /// By connection and direction. Never walked to decide anything, but to drop what is over.
  private var ahead: [UInt64: Tick] = [:]
  private var limit = StreamArrivals.usualLimit
  private static let usualLimit = 64

  private static func stream(_ id: ConnectionID, _ toServer: Bool) -> UInt64 {
    id << 1 | (toServer ? 1 : 0)
  }

  /// When the last message arrives; zero, or a tick in the past, where none is under way.
  func last(_ id: ConnectionID, toServer: Bool) -> Tick {
    ahead[Self.stream(id, toServer)] ?? .zero
  }

  /// A message arrives at `tick`.
  mutating func set(_ id: ConnectionID, toServer: Bool, _ tick: Tick, now: Tick) {
    if ahead.count >= limit {
      forget(before: now)
      limit = max(Self.usualLimit, 2 * ahead.count)
    }
    ahead[Self.stream(id, toServer)] = tick
  }

  /// Drops what has arrived, and its room.
  mutating func forget(before now: Tick) {
    var left: [UInt64: Tick] = [:]
    for (stream, tick) in ahead where tick > now { left[stream] = tick }
    ahead = left
  }
}
