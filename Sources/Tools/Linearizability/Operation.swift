import Basics

/// One entry of a history: a client's request on one key, and its outcome.
///
/// No two operations in a history write the same value. A value therefore identifies its write, and
/// comparing revisions is equivalent to comparing values.
public struct Operation: Sendable, Equatable {
  public enum Action: Sendable, Equatable {
    case put(String)
    case get
    case delete
    /// Writes `value` if the key holds `expected` (nil: if it does not exist).
    case compareAndSwap(expected: String?, value: String)
  }

  public enum Outcome: Sendable, Equatable {
    /// There was no response, or an ambiguous one. The operation may take effect at any time, or
    /// never.
    case unknown
    /// The operation definitely failed and will never take effect.
    case failed
    case put
    /// The value read; nil if the key did not exist.
    case got(String?)
    /// Whether there was anything to delete.
    case deleted(Bool)
    case swapped
    /// The comparison failed, because the key had this value.
    case notSwapped(found: String?)
  }

  /// A client has one operation in flight at a time.
  public var client: Int
  public var key: String
  public var action: Action
  public var outcome: Outcome
  /// When the request was sent.
  public var call: Tick
  /// When the response arrived; meaningless if the outcome is unknown.
  public var end: Tick
  /// The store revision in the response; 0 if it has none.
  public var revision: Int64

  public init(
    client: Int, key: String, _ action: Action, _ outcome: Outcome, call: Tick, end: Tick,
    revision: Int64 = 0
  ) {
    self.client = client
    self.key = key
    self.action = action
    self.outcome = outcome
    self.call = call
    self.end = end
    self.revision = revision
  }

  /// Whether the operation completed with a definite result.
  public var isAnswered: Bool { outcome != .unknown && outcome != .failed }

  /// Whether it is known to have changed the key.
  public var isEffectiveWrite: Bool {
    switch outcome {
    case .put, .swapped, .deleted(true): true
    case .unknown, .failed, .got, .deleted(false), .notSwapped: false
    }
  }
}

extension Operation: CustomStringConvertible {
  /// One line for display: `client 3: get k2 = "v17" [12.034117 s, 12.035201 s] revision 40`.
  public var description: String {
    func quoted(_ value: String?) -> String { value.map { "\"\($0)\"" } ?? "nothing" }
    var words =
      switch action {
      case .put(let value): "put \(key) = \(quoted(value))"
      case .get: "get \(key)"
      case .delete: "delete \(key)"
      case .compareAndSwap(let expected, let value):
        "swap \(key) from \(quoted(expected)) to \(quoted(value))"
      }
    var end = "\(self.end.seconds) s"
    switch outcome {
    case .unknown: end = "unknown"
    case .failed: end = "failed"
    case .put, .swapped: break
    case .got(let value): words += " = \(quoted(value))"
    case .deleted(let any): words += any ? " (was there)" : " (was not there)"
    case .notSwapped(let found): words += ", found \(quoted(found))"
    }
    return "client \(client): \(words) [\(call.seconds) s, \(end)]"
      + (revision == 0 ? "" : " revision \(revision)")
  }
}
