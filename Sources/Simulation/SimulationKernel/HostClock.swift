import Basics

/// A host's monotonic and wall clocks. They may run faster or slower than world time, and the wall
/// clock may have an offset.
public struct HostClock: Sendable, Equatable {
  /// How fast the host's clocks run, in millionths of the true rate.
  public private(set) var ratePerMillion: Int64 = 1_000_000
  /// By how much the wall clock is ahead of what the monotonic clock implies.
  public private(set) var offset = Span.zero
  private var anchor = Tick.zero
  private var reading = Tick.zero

  /// The wall time at which the world began.
  private let epoch: Timestamp

  public init(epoch: Timestamp = .powerOn) { self.epoch = epoch }

  /// The clock readings at world time `now`.
  public func read(at now: Tick) -> HostTime {
    let monotonic = reading(at: now)
    let wall = epoch + (monotonic - .zero) + offset
    return HostTime(monotonic: monotonic, wall: wall)
  }

  /// The world time that it takes for `span` to pass on this host. Rounded up, because a timer that
  /// fires a microsecond early would be rearmed with no delay in an endless loop.
  public func worldSpan(_ span: Span) -> Span {
    if ratePerMillion == 1_000_000 { return span }
    let scaled: Int128 = Int128(span.microseconds) * 1_000_000
    let (quotient, rest): (Int128, Int128) = scaled.quotientAndRemainder(
      dividingBy: Int128(ratePerMillion))
    // A long timer on a very slow clock would overflow `Tick`.
    let longest: Int128 = Int128(Int64.max / 2)
    return Span(microseconds: Int64(clamping: min(rest > 0 ? quotient + 1 : quotient, longest)))
  }

  /// Changes the clock's rate and moves the host's armed timers to match.
  ///
  /// This keeps the timer contract: a timer fires when its span has passed on its host's monotonic
  /// clock, never earlier. A component may therefore ignore a timer that fires before its current
  /// deadline, because that timer belongs to a deadline that was replaced.
  public mutating func setRate<Payload>(
    perMillion rate: Int64, at now: Tick, timers wheel: inout TimingWheel<Payload>,
    where isHostTimer: (Payload) -> Bool
  ) {
    guard rate != ratePerMillion else { return }
    var armed: [(tick: Tick, order: Int, remaining: Span, payload: Payload)] = []
    wheel.walk { tick, order, payload in
      if isHostTimer(payload) {
        armed.append((tick, order, reading(at: tick) - reading(at: now), payload))
      }
      return true
    }
    for timer in armed.reversed() { _ = wheel.remove(at: timer.tick, order: timer.order) }
    setRate(perMillion: rate, at: now)
    for timer in armed { wheel.schedule(timer.payload, at: now + worldSpan(timer.remaining)) }
  }

  mutating func setRate(perMillion rate: Int64, at now: Tick) {
    precondition(rate > 0, "a clock must go forward")
    reading = reading(at: now)
    anchor = now
    ratePerMillion = rate
  }

  /// The wall clock jumps; the monotonic one, as on Linux, does not.
  public mutating func setOffset(_ offset: Span) { self.offset = offset }

  private func reading(at now: Tick) -> Tick {
    if ratePerMillion == 1_000_000 { return reading + (now - anchor) }
    let passed = (now - anchor).microseconds.multipliedFullWidth(by: ratePerMillion)
    let (quotient, _) = Int64(1_000_000).dividingFullWidth(passed)
    return reading + Span(microseconds: quotient)
  }
}

extension HostClock: Digestible {
  public func digest(into digest: inout Digest) {
    digest.combine(Int(ratePerMillion))
    digest.combine(Int(offset.microseconds))
    digest.combine(anchor)
    digest.combine(reading)
  }
}
