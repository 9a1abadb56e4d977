import Basics

/// A rate-limited queue of one zone's nodes that are waiting for a NoExecute taint
/// (`RateLimitedTimedQueue`).
///
/// `--node-eviction-rate` limits the nodes tainted per second, not the pods evicted.
struct ZoneTaintQueue: Sendable {
  private(set) var waiting: [String] = []
  /// The queued and the already processed nodes. A node cannot be added again until it is removed.
  private var known = LookupSet<String>()
  /// The minimum time between two nodes; nil pauses the queue.
  private(set) var interval: Span?
  private var nextAt: Tick

  init(interval: Span?, now: Tick) {
    self.interval = interval
    nextAt = now
  }

  mutating func add(_ node: String) {
    if known.insert(node) { waiting.append(node) }
  }

  mutating func remove(_ node: String) {
    guard known.remove(node) else { return }
    waiting.removeAll { $0 == node }
  }

  /// The next node, if the rate allows one now.
  mutating func take(now: Tick) -> String? {
    guard let first = waiting.first, let interval, now >= nextAt else { return nil }
    nextAt = now + interval
    waiting.removeFirst()
    return first
  }

  /// When `take` can next succeed; nil if the queue is empty or paused.
  func nextDue(now: Tick) -> Tick? {
    waiting.isEmpty || interval == nil ? nil : max(nextAt, now)
  }

  /// Changes the rate. If the old limiter had no token, the new one starts empty (`SwapLimiter`).
  mutating func setInterval(_ new: Span?, now: Tick) {
    guard new != interval else { return }
    let isSpent = interval == nil || now < nextAt
    interval = new
    nextAt = isSpent ? now + (new ?? .zero) : now
  }
}
