import Basics

/// A value for each kind. Looking up a built-in kind is an array access.
public struct KindTable<Value: Sendable>: Sendable {
  @usableFromInline var builtIn: [Value] = []
  @usableFromInline var custom: LookupTable<String, Value> = LookupTable()
  @usableFromInline let initial: Value

  @inlinable public init(repeating initial: Value) { self.initial = initial }

  @inlinable public subscript(kind: ResourceKind) -> Value {
    get {
      switch kind.storage {
      case .builtIn(let index): Int(index) < builtIn.count ? builtIn[Int(index)] : initial
      case .custom(let definition): custom[definition.groupResource] ?? initial
      }
    }
    _modify {
      switch kind.storage {
      case .builtIn(let index):
        while builtIn.count <= Int(index) { builtIn.append(initial) }
        yield &builtIn[Int(index)]
      case .custom(let definition):
        let initial: Value = initial
        yield &custom[definition.groupResource, default: initial]
      }
    }
  }
}
