/// An optional tick in eight bytes. A `Tick?` takes sixteen, and copies of the world hold hundreds
/// of thousands of them.
@propertyWrapper @frozen
public struct PackedTick: Sendable, Equatable {
  /// `UInt64.max` means nil; no simulation runs that long.
  @usableFromInline var microseconds = UInt64.max

  @inlinable public init() {}

  @inlinable public init(wrappedValue: Tick?) {
    microseconds = wrappedValue?.microseconds ?? .max
  }

  @inlinable public var wrappedValue: Tick? {
    get { microseconds == .max ? nil : Tick(microseconds: microseconds) }
    set { microseconds = newValue?.microseconds ?? .max }
  }
}
