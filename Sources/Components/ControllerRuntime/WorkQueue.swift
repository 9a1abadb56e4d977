import Basics

/// client-go's work queue. A key is queued at most once and is never handled by two workers at a
/// time. A key that is added while being handled is handled again afterwards.
///
/// Retries use `ExponentialBackoff` (5 ms to 1000 s per key) and an overall limit of 10 per second
/// with a burst of 100, like `DefaultTypedControllerRateLimiter`. The owner arms a timer for
/// `nextDue` and calls `promote` when it fires.
public struct WorkQueue<Key: Hashable & Comparable & Sendable>: Sendable {
  private struct Delayed: Sendable {
    var due: Tick
    var sequence: UInt64
    var key: Key
    var cause: TraceID
  }

  private var ready: [Key] = []
  private var head = 0
  private var dirty = LookupTable<Key, TraceID>()
  /// Additional causes for keys that were already queued.
  private var later = LookupTable<Key, [TraceID]>()
  private var processing = LookupSet<Key>()
  /// Ordered by time. An entry that no longer matches `delayedUntil` is ignored.
  private var delayed: [Delayed] = []
  /// When the first delayed key is due. Cached, because it is read on every event.
  public private(set) var nextDue: Tick?
  private var delayedUntil = LookupTable<Key, (due: Tick, sequence: UInt64)>()
  private var sequence: UInt64 = 0
  private var backoff: ExponentialBackoff<Key>
  private var overall = TokenBucket(qps: 10, burst: 100)

  public init(base: Span = .milliseconds(5), ceiling: Span = .seconds(1000)) {
    backoff = ExponentialBackoff(base: base, ceiling: ceiling)
  }

  /// Keys ready to be handled.
  public var count: Int { ready.count - head }
  /// Whether a key is ready or delayed.
  var hasWork: Bool { nextDue == nil ? count > 0 : true }
  public var inProgress: Int { processing.count }
  public var waiting: Int { delayedUntil.count }
  /// The keys at the front of the queue, for display.
  public func peek(_ limit: Int) -> [Key] { Array(ready[head...].prefix(limit)) }

  /// The delayed keys, earliest first.
  public var delayedKeys: [(key: Key, due: Tick, cause: TraceID)] {
    delayed.filter(isCurrent).map { ($0.key, $0.due, $0.cause) }
  }

  private func isCurrent(_ item: Delayed) -> Bool {
    delayedUntil[item.key]?.sequence == item.sequence
  }

  /// Adds `key` unless it already waits; `cause` is remembered for the worker.
  public mutating func add(_ key: Key, cause: TraceID) {
    if let first = dirty[key] {
      if cause != first, cause != .none { remember(cause, for: key) }
      return
    }
    dirty[key] = cause
    if !processing.contains(key) { ready.append(key) }
  }

  /// Records an additional cause for a key. The trace needs only the first few.
  private mutating func remember(_ cause: TraceID, for key: Key) {
    if let known = later[key] {
      guard known.count < 4, !known.contains(cause) else { return }
      later[key]?.append(cause)
    } else {
      later[key] = [cause]
    }
  }

  /// Removes and returns the additional causes of a key that was just dequeued.
  public mutating func takeCoalesced(_ key: Key) -> [TraceID] {
    later.isEmpty ? [] : later.removeValue(forKey: key) ?? []
  }

  /// Adds `key` at `due`.
  public mutating func add(_ key: Key, at due: Tick, now: Tick, cause: TraceID) {
    if due <= now { return add(key, cause: cause) }
    // A key that is already delayed keeps the earlier time, as in client-go's `delayingType`.
    if let until = delayedUntil[key], until.due <= due { return }
    sequence += 1
    delayedUntil[key] = (due, sequence)
    let item = Delayed(due: due, sequence: sequence, key: key, cause: cause)
    let at = delayed.partitioningIndex { ($0.due, $0.sequence) > (item.due, item.sequence) }
    delayed.insert(item, at: at)
    nextDue = delayed[0].due
  }

  /// Cancels a delayed add.
  public mutating func withdraw(_ key: Key) { delayedUntil.removeValue(forKey: key) }

  /// Adds `key` after its back-off.
  public mutating func addRateLimited(_ key: Key, now: Tick, cause: TraceID) {
    let wait = max(backoff.next(key), overall.reserve(at: now))
    add(key, at: now + wait, now: now, cause: cause)
  }

  public func retries(_ key: Key) -> Int { backoff.retries(key) }
  public mutating func forget(_ key: Key) { backoff.forget(key) }

  /// Moves the delayed keys that are due into the queue.
  public mutating func promote(at now: Tick) {
    var count = 0
    while count < delayed.count, delayed[count].due <= now {
      let item = delayed[count]
      count += 1
      guard isCurrent(item) else { continue }
      delayedUntil.removeValue(forKey: item.key)
      add(item.key, cause: item.cause)
    }
    guard count > 0 else { return }
    delayed.removeFirst(count)
    nextDue = delayed.first?.due
  }

  /// Dequeues the next key and marks it as in progress.
  public mutating func get() -> (key: Key, cause: TraceID)? {
    guard head < ready.count else { return nil }
    let key = ready[head]
    head += 1
    if head == ready.count {
      ready.removeAll(keepingCapacity: ready.capacity <= 64)
      head = 0
    } else if head > 1024, head * 2 > ready.count {
      ready.removeFirst(head)
      head = 0
    }
    processing.insert(key)
    let cause = dirty.removeValue(forKey: key) ?? .none
    return (key, cause)
  }

  /// Marks `key` as no longer in progress.
  public mutating func done(_ key: Key) {
    processing.remove(key)
    if dirty.contains(key) { ready.append(key) }
  }
}
