/// A table that can be asked but not walked: it is no `Sequence`, so that hash order, which differs
/// between processes, cannot reach a decision or an output.
///
/// Up to eight entries lie side by side and are compared one by one; more are hashed. Most tables of
/// a cluster's thousand components hold one entry or two, and each copy of a world that is written
/// to copies them: of an hour's keyframes at 1,000 nodes hash tables were 9 % (live bytes by call
/// stack, `orrery bench timeline`).
@frozen
public struct LookupTable<Key: Hashable & Sendable, Value: Sendable>: Sendable {
  @usableFromInline typealias Few = ContiguousArray<(key: Key, value: Value)>

  /// A dictionary in a box: beside a plain one the enum would take a second word for its case.
  @usableFromInline typealias Many = Shared<[Key: Value]>

  @usableFromInline enum Storage: Sendable {
    case few(Few)
    case many(Many)
  }

  @usableFromInline var storage = Storage.few([])

  @inlinable public init() {}

  /// The most entries that lie side by side.
  @inlinable static var fewLimit: Int { 8 }
  /// With so few left a hash table is given up again.
  @inlinable static var manyLimit: Int { 4 }

  @inlinable public var count: Int {
    switch storage {
    case .few(let entries): entries.count
    case .many(let table): table.wrappedValue.count
    }
  }
  @inlinable public var isEmpty: Bool { count == 0 }

  /// Gives back the room of a table that holds nothing: copies of the world would keep it.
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
        // Taken out while it is changed, so that nothing else refers to it.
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

  /// Changes the value of `key` in place; false, and `body` not called, where there is none. Unlike
  /// `table[key]?.field = …` it allocates nothing.
  @inlinable @discardableResult
  public mutating func modify(_ key: Key, _ body: (inout Value) -> Void) -> Bool {
    // Taken out first, or looking would refer to it a second time; what is not there is not written.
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

  /// Where the entry of `key` lies. Entries are looked at in place: handed out one by one, each would
  /// be copied with its value.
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

  /// Takes the storage out, so that what is written to it is not shared with `self`.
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
  /// The keys in ascending order: the one way to walk the table. Costs a sort.
  public var sortedKeys: [Key] {
    switch storage {
    case .few(let entries): entries.map { $0.key }.sorted()
    case .many(let table): table.wrappedValue.keys.sorted()
    }
  }
}

/// A set that can be asked but not walked, for the same reason.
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
