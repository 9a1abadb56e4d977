import Synchronization

/// Makes a value once for each key, and gives every test its own copy. Booting a cluster takes far
/// longer than copying it.
package final class Memo<Key: Equatable & Sendable, Value: Sendable>: Sendable {
  /// Has a lock of its own, so that only those wait who want the value that is being made.
  private final class Entry: Sendable {
    let key: Key
    let value: Mutex<Value?> = Mutex(nil)

    init(_ key: Key) { self.key = key }
  }

  private let entries: Mutex<[Entry]> = Mutex([])

  package init() {}

  /// - Parameter make: must depend on nothing but the key.
  package func value(for key: Key, make: () throws -> Value) rethrows -> Value {
    try entry(for: key).value.withLock { kept in
      let value = try kept ?? make()
      kept = value
      return value
    }
  }

  private func entry(for key: Key) -> Entry {
    entries.withLock { entries in
      if let known = entries.first(where: { $0.key == key }) { return known }
      let added = Entry(key)
      entries.append(added)
      return added
    }
  }
}
