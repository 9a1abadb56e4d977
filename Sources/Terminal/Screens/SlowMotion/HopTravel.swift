/// How far the shown hop's messages have come. They travel in real time, whoever has chosen the hop.
package enum HopTravel: Sendable, Equatable {
  /// They leave with the next frame.
  case leaving
  /// In real microseconds.
  case underway(since: UInt64)
  /// They stand at so many thousandths of their way.
  case resting(at: Int)

  package static let arrived: HopTravel = .resting(at: 1000)
  /// In real microseconds.
  package static let duration: UInt64 = 1_600_000
  /// The positions at which an export draws them, the last of which is their end.
  package static let exportedPositions: [Int] = (0...12).map { $0 * 1000 / 12 }

  package var isMoving: Bool { if case .resting = self { false } else { true } }

  /// In thousandths.
  package func progress(at now: UInt64) -> Int {
    switch self {
    case .leaving: 0
    case .underway(let since): Int(min((now - min(since, now)) * 1000 / Self.duration, 1000))
    case .resting(let position): position
    }
  }

  mutating func advance(to now: UInt64) {
    if self == .leaving { self = .underway(since: now) }
    if isMoving, progress(at: now) == 1000 { self = .arrived }
  }
}
