import Basics

/// client-go's client-side rate limit: `qps` tokens per second, up to `burst`
/// (`flowcontrol.NewTokenBucketRateLimiter`). The balance is in millionths of a token, and is
/// negative while future tokens are reserved.
public struct TokenBucket: Sendable {
  private let qps: Int64
  private let burst: Int64
  private var micros: Int64
  private var filledAt = Tick.zero

  public init(qps: Int, burst: Int) {
    precondition(qps > 0 && burst > 0, "a bucket that never has a token")
    self.qps = Int64(qps)
    self.burst = Int64(burst) * 1_000_000
    micros = self.burst
  }

  /// Takes a token if there is one.
  public mutating func take(at now: Tick) -> Bool {
    refill(at: now)
    guard micros >= 1_000_000 else { return false }
    micros -= 1_000_000
    return true
  }

  /// Reserves a token and returns the wait until it is available. Later callers wait behind this
  /// one (`Reserve`).
  public mutating func reserve(at now: Tick) -> Span {
    refill(at: now)
    micros -= 1_000_000
    return time(for: -micros)
  }

  /// How long until `take` succeeds, if no other caller takes a token first.
  public func wait() -> Span { time(for: 1_000_000 - micros) }

  private func time(for missing: Int64) -> Span {
    missing <= 0 ? .zero : Span(microseconds: (missing + qps - 1) / qps)
  }

  private mutating func refill(at now: Tick) {
    let passed = max(0, (now - filledAt).microseconds)
    // After a long gap the bucket is full, even with reservations. Testing first avoids an
    // overflow.
    micros = passed > burst - micros ? burst : min(burst, micros + passed * qps)
    filledAt = now
  }
}
