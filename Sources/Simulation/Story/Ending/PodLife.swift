import Basics
import KubeAPI

/// What has become of one of the user's pods in a story. It is up if it is marked ready, and really runs.
struct PodLife: Sendable {
  enum Arrival: Sendable, Equatable {
    /// It was up or starting before the story.
    case original
    /// Its workload lacked it before the story.
    case expected
    case asked(at: Tick)
    /// It may replace another. The time is that of the last change to its workload.
    case unasked(since: Tick)
  }

  enum Departure: Sendable, Equatable {
    /// Each has the time of the deed that is to blame.
    case lost(since: Tick)
    case scaledAway(since: Tick)
    /// It has ended, or has gone for a reason that is older than the story.
    case retired
  }

  let key: ObjectKey
  let workload: ObjectReference
  let arrival: Arrival
  let seenAt: Tick
  var isUp: Bool = false
  /// When it first had all that it needs to start: a node, its volumes and its sandbox.
  var startableAt: Tick?
  var firstUpAt: Tick?
  /// The deed that has brought it down, for as long as it is down.
  var downSince: Tick?
  /// From the deed that has brought it down until it was up again, for the longest such time.
  var recovery: ClosedRange<Tick>?
  var unreadyAt: Tick?
  var departure: (kind: Departure, at: Tick)?
  var isTerminating: Bool = false
  var remover: Ending.Waits.Remover?

  var isFromBefore: Bool { arrival == .original || arrival == .expected }

  mutating func rise(at now: Tick) {
    isUp = true
    firstUpAt = firstUpAt ?? now
    unreadyAt = nil
    guard let since = downSince.take() else { return }
    if recovery.map({ $0.upperBound - $0.lowerBound < now - since }) ?? true {
      recovery = since...now
    }
  }
}
