import Basics

/// A dense vector of large elements, each boxed separately. The first write after a copy duplicates
/// one element, whereas a `PagedVector` duplicates a leaf of sixteen.
@frozen
public struct BoxedVector<Element: Sendable>: Sendable {
  @usableFromInline var boxes = PagedVector<Shared<Element>>()

  @inlinable public init() {}

  @inlinable public mutating func append(_ element: Element) {
    boxes.append(Shared(wrappedValue: element))
  }
}

extension BoxedVector: RandomAccessCollection, MutableCollection {
  @inlinable public var startIndex: Int { 0 }
  @inlinable public var endIndex: Int { boxes.count }
  @inlinable public var count: Int { boxes.count }
  @inlinable public func index(after i: Int) -> Int { i + 1 }
  @inlinable public func index(before i: Int) -> Int { i - 1 }

  @inlinable public subscript(i: Int) -> Element {
    @inline(__always) _read { yield boxes[i].wrappedValue }
    @inline(__always) _modify { yield &boxes[i].wrappedValue }
  }
}
