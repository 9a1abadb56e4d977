/// Identifies a trace record, so that later steps can refer to it as their cause. IDs increase in
/// the order of recording.
@frozen
public struct TraceID: Hashable, Comparable, Sendable {
  public var rawValue: UInt64
  @inlinable public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  /// No cause. Used for external inputs and for power-on.
  public static let none = TraceID(0)

  @inlinable public static func < (a: TraceID, b: TraceID) -> Bool { a.rawValue < b.rawValue }
}

// MARK: Writes whose record is still to come

extension TraceID {
  /// Refers to the write that created `revision`. That write may have no record yet, because a
  /// watch can deliver it before the writing API server gets its response. The trace resolves the
  /// reference on demand, and falls back to `otherwise` if the write is never recorded.
  ///
  /// Both numbers and a tag bit are packed into one word. If they do not fit, only `otherwise` is
  /// kept.
  @inlinable public init(writeOf revision: Int64, otherwise: TraceID) {
    let known = otherwise.awaited?.otherwise ?? otherwise
    let limit = 0x8000_0000
    let fits = revision > 0 && revision < limit && known.rawValue < limit
    let pair = UInt64(truncatingIfNeeded: revision) << 31 | known.rawValue
    self.init(fits ? pair | 0x4000_0000_0000_0000 : known.rawValue)
  }

  /// The arguments of `init(writeOf:otherwise:)`; nil for an ordinary record ID.
  @inlinable public var awaited: (revision: Int64, otherwise: TraceID)? {
    guard rawValue >> 62 == 1 else { return nil }
    let half: UInt64 = 0x7FFF_FFFF
    return (Int64((rawValue >> 31) & half), TraceID(rawValue & half))
  }
}
