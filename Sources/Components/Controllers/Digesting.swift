import Basics
import KubeAPI
import PersistentCollections

/// A key of the tables that controllers keep.
protocol DigestibleKey: Hashable, Comparable, Sendable {
  func add(to digest: inout Digest)
}

extension String: DigestibleKey {
  func add(to digest: inout Digest) { digest.combine(self) }
}

extension ObjectKey: DigestibleKey {
  func add(to digest: inout Digest) {
    digest.combine(namespace)
    digest.combine(name)
  }
}

extension ObjectReference: DigestibleKey {
  func add(to digest: inout Digest) {
    digest.combine(kind.plural)
    key.add(to: &digest)
  }
}

extension UID: DigestibleKey {
  func add(to digest: inout Digest) {
    digest.combine(high)
    digest.combine(low)
  }
}

extension Digest {
  mutating func combine(keys: [some DigestibleKey]) {
    combine(keys.count)
    for key in keys { key.add(to: &self) }
  }

  /// Adds the keys in order, and whatever `add` takes from each value.
  mutating func combine<Key: DigestibleKey, Value>(
    table: LookupTable<Key, Value>, _ add: (inout Digest, Value) -> Void = { _, _ in }
  ) {
    combine(table.count)
    for key in table.sortedKeys {
      key.add(to: &self)
      if let value = table[key] { add(&self, value) }
    }
  }

  mutating func combine<Key: DigestibleKey, Value>(
    map: PersistentMap<Key, Value>, _ add: (inout Digest, Value) -> Void = { _, _ in }
  ) {
    combine(map.count)
    for (key, value) in map {
      key.add(to: &self)
      add(&self, value)
    }
  }
}
