import Basics
import KubeAPI

/// An API client's token bucket, and the requests waiting for a token.
@usableFromInline struct RateLimit: Sendable {
  @usableFromInline struct Waiting: Sendable {
    @usableFromInline var id: RequestID
    @usableFromInline var request: APIRequest
    @usableFromInline var timeout: Span?
    @usableFromInline var cause: TraceID

    @inlinable init(id: RequestID, request: APIRequest, timeout: Span?, cause: TraceID) {
      self.id = id
      self.request = request
      self.timeout = timeout
      self.cause = cause
    }
  }

  @usableFromInline var bucket: TokenBucket
  @usableFromInline var waiting = BoundedQueue<Waiting>(capacity: 1 << 20)
  @usableFromInline var isTimerArmed = false

  init(bucket: TokenBucket) { self.bucket = bucket }

  /// Takes a token for a new request, if one is available and no other request is waiting.
  @inlinable mutating func admitsNow(at now: Tick) -> Bool {
    waiting.isEmpty && bucket.take(at: now)
  }

  /// Dequeues the next request if a token is available.
  @inlinable mutating func next(at now: Tick) -> Waiting? {
    guard !waiting.isEmpty, bucket.take(at: now) else { return nil }
    return waiting.pop()
  }
}
