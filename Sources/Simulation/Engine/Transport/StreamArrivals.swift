import Basics

/// The arrival time of the last message in flight on each stream. Later messages must not arrive
/// before it.
///
/// Idle connections need no entry, because a delivered message cannot delay another.
struct StreamArrivals: Sendable {
  /// Keyed by connection and direction. It is iterated only to drop old entries, so its order
  /// cannot affect the simulation.
  private var ahead: [UInt64: Tick] = [:]
  private var limit = StreamArrivals.usualLimit
  private static let usualLimit = 64

  private static func stream(_ id: ConnectionID, _ toServer: Bool) -> UInt64 {
    id << 1 | (toServer ? 1 : 0)
  }

  /// When the last message arrives; zero or a past tick if none is in flight.
  func last(_ id: ConnectionID, toServer: Bool) -> Tick {
    ahead[Self.stream(id, toServer)] ?? .zero
  }

  /// Records that a message will arrive at `tick`.
  mutating func set(_ id: ConnectionID, toServer: Bool, _ tick: Tick, now: Tick) {
    if ahead.count >= limit {
      forget(before: now)
      limit = max(Self.usualLimit, 2 * ahead.count)
    }
    ahead[Self.stream(id, toServer)] = tick
  }

  /// Drops the entries of delivered messages and frees their space.
  mutating func forget(before now: Tick) {
    var left: [UInt64: Tick] = [:]
    for (stream, tick) in ahead where tick > now { left[stream] = tick }
    ahead = left
  }
}
