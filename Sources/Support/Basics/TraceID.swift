/// The number of a record in the trace: what a later step names as its cause. Numbers grow with
/// the order in which the records came.
@frozen
public struct TraceID: Hashable, Comparable, Sendable {
  public var rawValue: UInt64
  @inlinable public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  /// No cause: what an outside input and the world's power-on have.
  public static let none = TraceID(0)

  @inlinable public static func < (a: TraceID, b: TraceID) -> Bool { a.rawValue < b.rawValue }
}

// MARK: Writes whose record is still to come

extension TraceID {
  /// The write that made `revision`, which may have no record yet: etcd's watches can tell of it
  /// before the API server that asked for it has its answer. Whoever keeps the trace finds the
  /// record when it is wanted, and takes `otherwise` where there never is one.
  ///
  /// Both numbers share one word with a mark, so that a cause stays as small and as cheap to hand on
  /// as ever; of numbers too large for that `otherwise` alone is left.
  @inlinable public init(writeOf revision: Int64, otherwise: TraceID) {
    let known = otherwise.awaited?.otherwise ?? otherwise
    let limit = 0x8000_0000
    let fits = revision > 0 && revision < limit && known.rawValue < limit
    let pair = UInt64(truncatingIfNeeded: revision) << 31 | known.rawValue
    self.init(fits ? pair | 0x4000_0000_0000_0000 : known.rawValue)
  }

  /// What `init(writeOf:otherwise:)` was given; nil for a record's own number.
  @inlinable public var awaited: (revision: Int64, otherwise: TraceID)? {
    guard rawValue >> 62 == 1 else { return nil }
    let half: UInt64 = 0x7FFF_FFFF
    return (Int64((rawValue >> 31) & half), TraceID(rawValue & half))
  }
}
