import Basics
import KubeAPI
import SessionInterface

/// Whether virtual time passes, how fast, and where it is headed. It moves no timeline itself.
package struct SessionClock: Sendable {
  private(set) var isRunning: Bool
  private(set) var speed: Speed
  private(set) var meter: SpeedMeter = SpeedMeter()
  private(set) var seek: Seek?
  /// Whether the last frame simulated less virtual time than the speed required.
  private(set) var fellShort: Bool = false
  /// Real microseconds at the start of the last turn.
  private(set) var realNow: UInt64 = 0
  private(set) var wallClockPace: WallClockPace = WallClockPace()
  /// The virtual time that is carried to the next frame, in thousandths of a microsecond.
  private var remainder: UInt64 = 0

  /// The most real time counted between two frames, in microseconds. A longer gap means that the
  /// process was suspended, and only a served cluster makes up for it.
  package static let longestGap: UInt64 = 250_000
  /// What one turn may simulate at unlimited speed.
  private static let longestTurn: TimeSpan = .seconds(60)
  private static let thousand: UInt64 = 1_000

  init(speed: Speed, isRunning: Bool) {
    self.speed = speed
    self.isRunning = isRunning
  }

  /// Whether time passes, by itself or toward a goal.
  var isAdvancing: Bool { isRunning || seek != nil }

  // MARK: Running and pausing

  /// Unlike `pause`, this leaves a seek and the measured speed alone.
  mutating func setRunning(_ isRunning: Bool) { self.isRunning = isRunning }

  mutating func pause() {
    isRunning = false
    seek = nil
    forgetLag()
    meter.restart()
  }

  /// Stops a seek, if there is one.
  mutating func toggle() {
    let startsToRun = !isRunning && seek == nil
    pause()
    isRunning = startsToRun
  }

  mutating func setSpeed(_ new: Speed) {
    speed = new
    meter.restart()
  }

  // MARK: Seeking

  mutating func begin(_ goal: Seek) {
    pause()
    seek = goal
  }

  /// Notes how far the seek has come, or what it has found out about its goal.
  mutating func continueSeek(as goal: Seek) {
    assert(seek != nil, "a seek that has ended cannot go on")
    seek = goal
  }

  mutating func endSeek() { seek = nil }

  /// Whether a search is in progress. Restarting one midway could skip a match.
  var isSearching: Bool {
    switch seek {
    case .write?, .step?, .reconcile?: true
    case .output?, .time?, .ending?, .comparison?, .topology?, nil: false
    }
  }

  /// Whether the clock is on its way to a comparison, or that is being made.
  var isComparing: Bool {
    switch seek {
    case .topology?, .comparison?, .time(_, then: .compareBranches?)?: true
    default: false
    }
  }

  // MARK: Turns

  /// Returns the real microseconds that count as having passed since the last turn.
  mutating func beginTurn(at now: UInt64) -> UInt64 {
    defer { realNow = max(now, 1) }
    guard realNow > 0, now > realNow else { return 0 }
    return min(now - realNow, Self.longestGap)
  }

  /// The virtual time that is due for so many real microseconds.
  mutating func takeAllowance(after elapsed: UInt64) -> TimeSpan {
    assert(elapsed <= Self.longestGap, "a turn has counted a suspension")
    guard let perMille = speed.perMille else { return Self.longestTurn }
    let owed = elapsed * UInt64(perMille) + remainder
    remainder = owed % Self.thousand
    return TimeSpan(microseconds: Int64(owed / Self.thousand))
  }

  /// At most one turn's time is carried over, so that a slow machine does not fall ever further behind.
  mutating func carryOver(_ span: TimeSpan) {
    assert(span > .zero, "nothing is owed")
    guard let perMille = speed.perMille else { return }
    let owed = UInt64(span.microseconds) * Self.thousand
    remainder += min(owed, Self.longestGap * UInt64(perMille))
  }

  mutating func noteShortfall(_ fellShort: Bool) { self.fellShort = fellShort }

  /// Ends a turn in which the clock ran at its own pace.
  mutating func count(_ passed: TimeSpan, in elapsed: UInt64) {
    wallClockPace.catchUp(by: passed)
    meter.add(real: elapsed, virtual: UInt64(max(passed.microseconds, 0)))
  }

  // MARK: The wall clock of real clients

  mutating func keep(_ pace: WallClockPace) { wallClockPace = pace }

  mutating func compareWithWallClock(_ clusterTime: Timestamp, at now: UInt64) {
    wallClockPace.beginTurn(at: now, clusterTime: clusterTime)
  }

  mutating func forgetLag() { wallClockPace.forgetLag() }
}
