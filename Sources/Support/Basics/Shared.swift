/// A copy-on-write box.
///
/// It lets revisions of an object share their unchanged parts: after a status update, the object
/// still shares its metadata and spec with the previous revision. It also makes a type with a large
/// member cheap to copy, and to compile.
@propertyWrapper
public struct Shared<Value: Sendable>: @unchecked Sendable {
  @usableFromInline final class Box {
    // Modified only while the box is uniquely referenced.
    @exclusivity(unchecked) @usableFromInline var value: Value
    @usableFromInline init(_ value: Value) { self.value = value }
  }

  @usableFromInline var box: Box

  @inlinable public init(wrappedValue: Value) { box = Box(wrappedValue) }

  @inlinable public var wrappedValue: Value {
    _read { yield box.value }
    _modify {
      if !isKnownUniquelyReferenced(&box) { box = Box(box.value) }
      yield &box.value
    }
  }

  /// Reads the value in place. Calling a method on `wrappedValue` may copy it, which is expensive
  /// for a value that holds many references.
  @inlinable public func withPointer<Result>(_ body: (UnsafePointer<Value>) -> Result) -> Result {
    withUnsafePointer(to: &box.value, body)
  }

  /// For the `unsafeAddress` accessor of a very large property. Reading a field through it copies
  /// only that field, even in unoptimised code, whereas a wrapped property's getter copies the whole
  /// value. The box stores the value inline, so the address is valid as long as the box lives.
  @inlinable public var address: UnsafePointer<Value> { withPointer { $0 } }

  /// For the `unsafeMutableAddress` accessor that goes with `address`.
  @inlinable public mutating func mutableAddress() -> UnsafeMutablePointer<Value> {
    if !isKnownUniquelyReferenced(&box) { box = Box(box.value) }
    return withUnsafeMutablePointer(to: &box.value) { $0 }
  }

  /// The wrapper itself, for checking whether two values share storage or for making them share it.
  @inlinable public var projectedValue: Shared<Value> {
    get { self }
    set { self = newValue }
  }

  /// Whether both use the same box, which implies that they are equal.
  @inlinable public func isIdentical(to other: Shared<Value>) -> Bool { box === other.box }
}

extension Shared: Equatable where Value: Equatable {
  @inlinable public static func == (a: Shared, b: Shared) -> Bool {
    a.box === b.box || a.box.value == b.box.value
  }
}
