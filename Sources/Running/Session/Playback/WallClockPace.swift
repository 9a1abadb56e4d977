import Basics

/// Counts how far a served cluster is behind the wall clock, with which real clients compare its
/// timestamps. Real times are microseconds of the clock that `ClusterSession.advance` is given.
public struct WallClockPace: Sendable {
  /// The most that is caught up, so that a machine that is too slow does not owe ever more.
  static let longestLag: Basics.Span = .minutes(10)
  /// Beyond this lag, new requests wait for the cluster to catch up.
  private static let toleratedLag: Basics.Span = .milliseconds(250)
  /// The real time for which they wait at most.
  private static let longestHold: UInt64 = 250_000

  /// A reading of both clocks, until the cluster has been compared with it.
  private var reading: (wall: Timestamp, real: UInt64)?
  /// Nil unless the last turn kept the wall clock's time.
  private var lastTurn: UInt64?
  /// When the lag grew beyond `toleratedLag`.
  private var lateSince: UInt64?
  private(set) var lag: Basics.Span = .zero

  /// For a cluster that is on time whatever its clock shows.
  public init() {}

  /// For a cluster that has to show `wall` at the real time `real`.
  public init(showing wall: Timestamp, at real: UInt64) { reading = (wall, real) }

  /// Whether a request that entered now would get a timestamp from before it was sent.
  var holdsRequests: Bool {
    guard let lateSince, let lastTurn else { return false }
    return lastTurn < lateSince + Self.longestHold
  }

  mutating func beginTurn(at real: UInt64, clusterTime: Timestamp) {
    var owed = lag + Self.span(from: lastTurn ?? real, to: real)
    if let reading {
      let due = reading.wall + Self.span(from: reading.real, to: real)
      owed = due - clusterTime
    }
    lag = min(max(owed, .zero), Self.longestLag)
    reading = nil
    lastTurn = real
  }

  mutating func catchUp(by span: Basics.Span) {
    lag = max(lag - span, .zero)
    lateSince = lag > Self.toleratedLag ? lateSince ?? lastTurn : nil
  }

  /// Accepts the cluster's clock as it is, since the user has taken control of it.
  mutating func forgetLag() { self = WallClockPace() }

  private static func span(from start: UInt64, to end: UInt64) -> Basics.Span {
    Basics.Span(microseconds: Int64(clamping: end - min(start, end)))
  }
}
