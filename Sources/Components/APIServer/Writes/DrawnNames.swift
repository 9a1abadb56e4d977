import Basics
import PersistentCollections

/// A counter for each `generateName` prefix, from which the next random suffix is derived.
///
/// When there are too many prefixes, the table is cleared and all counters restart from a value
/// that none has reached, so no counter value is reused.
struct DrawnNames: Sendable, Digestible {
  /// Not an upstream value. It exceeds the number of owners that create pods at once in a large
  /// cluster, and keeps the table within 100 kB.
  static let limit = 4096

  private var numbers = PersistentMap<UInt64, UInt64>()
  /// The initial counter value for a new prefix.
  private var first: UInt64 = 0
  /// The total number of names generated.
  private(set) var total: UInt64 = 0

  var prefixes: Int { numbers.count }

  /// Returns and increments a counter. `prefix` is a digest of kind, namespace and prefix.
  mutating func next(_ prefix: UInt64) -> UInt64 {
    let known = numbers[prefix]
    if known == nil, numbers.count >= Self.limit {
      numbers.removeAll()
      first = total
    }
    let number = known ?? first
    numbers.updateValue(number + 1, forKey: prefix)
    total += 1
    assert(number < total, "a number no draw can have reached")
    return number
  }

  func digest(into digest: inout Digest) {
    digest.combine(numbers.count)
    digest.combine(first)
    digest.combine(total)
  }
}
