import Basics

/// An optional time in eight bytes. A `Timestamp?` takes sixteen, and a cluster holds hundreds of
/// thousands of them.
@propertyWrapper @frozen
public struct PackedTime: Sendable, Equatable {
  /// `Int64.min` represents nil. No valid time is that early.
  @usableFromInline var microseconds = Int64.min

  @inlinable public init() {}

  @inlinable public init(wrappedValue: Timestamp?) {
    microseconds = wrappedValue?.microseconds ?? .min
  }

  @inlinable public var wrappedValue: Timestamp? {
    get { microseconds == .min ? nil : Timestamp(microseconds: microseconds) }
    set { microseconds = newValue?.microseconds ?? .min }
  }
}
