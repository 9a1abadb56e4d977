/// A dictionary that cannot be iterated. Hash order differs between processes, so it must not
/// affect a decision or an output.
///
/// Up to eight entries are stored in an array and searched linearly; larger tables are hashed. Most
/// tables hold one or two entries, and are copied when a copy of the world is modified. Hash tables
/// took 9 % of the memory of an hour of keyframes at 1,000 nodes (`orrery bench timeline`).
@frozen
public struct LookupTable<Key: Hashable & Sendable, Value: Sendable>: Sendable {
  @usableFromInline typealias Few = ContiguousArray<(key: Key, value: Value)>

  /// Boxed, because with a plain dictionary the enum would need a second word for its tag.
  @usableFromInline typealias Many = Shared<[Key: Value]>

  @usableFromInline enum Storage: Sendable {
    case few(Few)
    case many(Many)
  }

  @usableFromInline var storage = Storage.few([])

  @inlinable public init() {}

  /// The maximum number of entries in the array representation.
  @inlinable static var fewLimit: Int { 8 }
  /// A hash table that shrinks to this size becomes an array again.
  @inlinable static var manyLimit: Int { 4 }

  @inlinable public var count: Int {
    switch storage {
    case .few(let entries): entries.count
    case .many(let table): table.wrappedValue.count
    }
  }
  @inlinable public var isEmpty: Bool { count == 0 }

  /// Frees the capacity of an empty table, so that copies of the world do not retain it.
  @inlinable public mutating func releaseCapacity() {
    if isEmpty { storage = .few([]) }
  }

  @inlinable public subscript(key: Key) -> Value? {
    get {
      switch storage {
      case .few(let entries): return Self.place(of: key, in: entries).map { entries[$0].value }
      case .many(let table): return table.wrappedValue[key]
      }
    }
    _modify {
      switch take() {
      case .few(var entries):
        // Move the value out while it is modified, so that it is uniquely referenced.
        var value: Value?
        if let place = Self.place(of: key, in: entries) {
          entries.swapAt(place, entries.count - 1)
          value = entries.removeLast().value
        }
        defer {
          if !entries.isEmpty { storage = .few(entries) }
          if let value {
            entries = []
            insert(key, value)
          }
        }
        yield &value
      case .many(var table):
        defer { storage = .many(table) }
        yield &table.wrappedValue[key]
      }
    }
    set {
      if let newValue {
        if !modify(key, { $0 = newValue }) { insert(key, newValue) }
      } else {
        removeValue(forKey: key)
      }
    }
  }

  @inlinable
  public subscript(
    key: Key, default fallback: @autoclosure () -> Value
  ) -> Value {
    get { self[key] ?? fallback() }
    _modify {
      switch take() {
      case .few(var entries):
        if let place = Self.place(of: key, in: entries) {
          defer { storage = .few(entries) }
          yield &entries[place].value
        } else {
          var value = fallback()
          defer {
            storage = .few(entries)
            insert(key, value)
          }
          yield &value
        }
      case .many(var table):
        defer { storage = .many(table) }
        yield &table.wrappedValue[key, default: fallback()]
      }
    }
  }

  @inlinable public func contains(_ key: Key) -> Bool {
    switch storage {
    case .few(let entries): Self.place(of: key, in: entries) != nil
    case .many(let table): table.wrappedValue[key] != nil
    }
  }

  /// Modifies the value of `key` in place. Returns false without calling `body` if the key is
  /// absent. Unlike `table[key]?.field = …`, it does not allocate.
  @inlinable @discardableResult
  public mutating func modify(_ key: Key, _ body: (inout Value) -> Void) -> Bool {
    // Move the storage out first, so that it is uniquely referenced. A missing key causes no write.
    switch take() {
    case .few(var entries):
      defer { storage = .few(entries) }
      guard let place = Self.place(of: key, in: entries) else { return false }
      body(&entries[place].value)
    case .many(var table):
      defer { storage = .many(table) }
      guard let index = table.wrappedValue.index(forKey: key) else { return false }
      body(&table.wrappedValue.values[index])
    }
    return true
  }

  @inlinable @discardableResult
  public mutating func removeValue(forKey key: Key) -> Value? {
    switch take() {
    case .few(var entries):
      guard let place = Self.place(of: key, in: entries) else {
        storage = .few(entries)
        return nil
      }
      entries.swapAt(place, entries.count - 1)
      let entry = entries.removeLast()
      if !entries.isEmpty { storage = .few(entries) }
      return entry.value
    case .many(var table):
      guard let index = table.wrappedValue.index(forKey: key) else {
        storage = .many(table)
        return nil
      }
      let value = table.wrappedValue.remove(at: index).value
      storage =
        table.wrappedValue.count > Self.manyLimit
        ? .many(table)
        : .few(Few(table.wrappedValue.lazy.map { (key: $0.key, value: $0.value) }))
      return value
    }
  }

  @inlinable public mutating func removeAll() { storage = .few([]) }

  /// The index of the entry for `key`. Uses a buffer pointer, because iterating would copy each
  /// entry and its value.
  @inlinable static func place(of key: Key, in entries: Few) -> Int? {
    entries.withUnsafeBufferPointer { entries in
      var place = 0
      while place < entries.count {
        if entries[place].key == key { return place }
        place += 1
      }
      return nil
    }
  }

  /// Moves the storage out of `self`, so that it can be modified without a copy.
  @inlinable mutating func take() -> Storage {
    var taken = Storage.few([])
    swap(&taken, &storage)
    return taken
  }

  /// Adds an entry whose key is not in the table.
  @inlinable mutating func insert(_ key: Key, _ value: Value) {
    switch take() {
    case .few(var entries):
      if entries.count < Self.fewLimit {
        entries.append((key: key, value: value))
        storage = .few(entries)
      } else {
        var table: [Key: Value] = [key: value]
        table.reserveCapacity(2 * Self.fewLimit)
        for entry in entries { table[entry.key] = entry.value }
        storage = .many(Many(wrappedValue: table))
      }
    case .many(var table):
      table.wrappedValue[key] = value
      storage = .many(table)
    }
  }
}

extension LookupTable where Key: Comparable {
  /// The keys in ascending order. This is the only way to iterate, and it sorts on each call.
  public var sortedKeys: [Key] {
    switch storage {
    case .few(let entries): entries.map { $0.key }.sorted()
    case .many(let table): table.wrappedValue.keys.sorted()
    }
  }
}

/// A set that cannot be iterated, so that hash order cannot affect the simulation.
@frozen
public struct LookupSet<Element: Hashable & Sendable>: Sendable {
  @usableFromInline var table = LookupTable<Element, Void>()

  @inlinable public init() {}

  @inlinable public var count: Int { table.count }
  @inlinable public var isEmpty: Bool { table.isEmpty }
  @inlinable public func contains(_ element: Element) -> Bool { table.contains(element) }
  @inlinable @discardableResult
  public mutating func insert(_ element: Element) -> Bool {
    guard !table.contains(element) else { return false }
    table.insert(element, ())
    return true
  }
  @inlinable @discardableResult
  public mutating func remove(_ element: Element) -> Bool {
    table.removeValue(forKey: element) != nil
  }
  @inlinable public mutating func removeAll() { table.removeAll() }
}

extension LookupSet where Element: Comparable {
  /// The elements in ascending order. Costs a sort.
  public var sorted: [Element] { table.sortedKeys }
}
