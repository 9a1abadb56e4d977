// Deduplicates the storage of replicas. A collection adopts another's storage wherever their
// contents are equal, so that copies of both keep the data only once. The contents do not change.
// Parts that are already shared are recognised by address, so the cost is proportional to the
// writes since the last call.

extension PersistentMap {
  /// Whether both use the same storage, which implies equal entries.
  @inlinable public func isIdentical(to other: PersistentMap) -> Bool { root === other.root }

  /// Adopts the storage of `other` for entries that are equal according to `isSame`.
  @inlinable
  public mutating func share(
    with other: PersistentMap, where isSame: (Value, Value) -> Bool
  ) {
    guard let mine = root, let theirs = other.root else { return }
    root = mine.shared(with: theirs, isSame)
  }
}

extension PersistentMap {
  /// Adopts, leaf by leaf, the value storage of a map that has another key type but the same values
  /// in the same order. For example, a client's cache holds the same objects as the server's.
  ///
  /// Leaf boundaries match only if both maps were built the same way. If they differ, this map is
  /// rebuilt to match, which takes O(n).
  @inlinable
  public mutating func shareValues<OtherKey: Comparable & Sendable>(
    with other: PersistentMap<OtherKey, Value>, where isSame: (Value, Value) -> Bool
  ) {
    guard let mine = root, let theirs = other.root, mine.total == theirs.total else { return }
    var leaves: [ContiguousArray<Value>] = []
    theirs.forEachLeaf { leaves.append($0.values) }
    var place = 0
    var isAlike = true
    mine.forEachLeaf { leaf in
      if place >= leaves.count || leaf.values.count != leaves[place].count { isAlike = false }
      place += 1
    }
    let start = isAlike ? mine : MapNode(mine, leaves: leaves.map(\.count))
    place = 0
    root = start.sharingValues(of: leaves, from: &place, isSame)
  }
}

extension MapNode {
  @inlinable func forEachLeaf(_ body: (MapNode) -> Void) {
    if isLeaf { return body(self) }
    for child in children { child.forEachLeaf(body) }
  }

  /// Returns an equivalent node that uses the value arrays in `leaves`, starting at `place`,
  /// wherever they are equal to its own.
  @inlinable
  func sharingValues(
    of leaves: [ContiguousArray<Value>], from place: inout Int, _ isSame: (Value, Value) -> Bool
  ) -> MapNode {
    if isLeaf {
      let other = leaves[place]
      place += 1
      if values.hasStorage(of: other) || !values.hasSame(as: other, isSame) { return self }
      return MapNode(keys: keys, values: other, children: [], total: total)
    }
    var merged: ContiguousArray<MapNode>?
    for i in children.indices {
      let child = children[i].sharingValues(of: leaves, from: &place, isSame)
      guard child !== children[i] else { continue }
      if merged == nil { merged = children }
      merged?[i] = child
    }
    return merged.map { MapNode(keys: keys, values: [], children: $0, total: total) } ?? self
  }

  /// Copies the entries of `other` into leaves of the given sizes, which must add up to its total.
  @inlinable
  convenience init(_ other: MapNode, leaves sizes: [Int]) {
    var keys = ContiguousArray<Key>()
    var values = ContiguousArray<Value>()
    other.forEachLeaf { leaf in
      keys.append(contentsOf: leaf.keys)
      values.append(contentsOf: leaf.values)
    }
    var nodes: [(first: Key, node: MapNode)] = []
    var at = 0
    for size in sizes {
      let range = at..<(at + size)
      let leaf = MapNode(
        keys: ContiguousArray(keys[range]), values: ContiguousArray(values[range]), children: [],
        total: size)
      nodes.append((keys[at], leaf))
      at += size
    }
    while nodes.count > mapNodeCapacity {
      let groups = (nodes.count + mapNodeCapacity - 1) / mapNodeCapacity
      nodes = (0..<groups).map { group in
        let range = (group * nodes.count / groups)..<((group + 1) * nodes.count / groups)
        return (nodes[range.lowerBound].first, MapNode(over: nodes[range]))
      }
    }
    self.init(over: nodes[...])
  }

  /// Creates a parent of `nodes`, or a copy of the node if there is only one.
  @inlinable
  convenience init(over nodes: ArraySlice<(first: Key, node: MapNode)>) {
    if nodes.count == 1, let only = nodes.first?.node {
      self.init(keys: only.keys, values: only.values, children: only.children, total: only.total)
    } else {
      self.init(
        keys: ContiguousArray(nodes.dropFirst().map(\.first)), values: [],
        children: ContiguousArray(nodes.map(\.node)),
        total: nodes.reduce(0) { $0 + $1.node.total })
    }
  }
}

extension MapNode {
  /// Returns a node with the same entries that shares as much storage as possible with `other`.
  @inlinable
  func shared(with other: MapNode, _ isSame: (Value, Value) -> Bool) -> MapNode {
    if self === other { return self }
    guard isLeaf == other.isLeaf, size == other.size else { return self }
    if isLeaf {
      let hasOtherKeys = keys.hasStorage(of: other.keys)
      guard hasOtherKeys || keys == other.keys else { return self }
      if values.hasSame(as: other.values, isSame) { return other }
      return hasOtherKeys
        ? self : MapNode(keys: other.keys, values: values, children: [], total: total)
    }
    var merged: ContiguousArray<MapNode>?
    var isOther = true
    for i in children.indices {
      let child = children[i].shared(with: other.children[i], isSame)
      if child !== other.children[i] { isOther = false }
      guard child !== children[i] else { continue }
      if merged == nil { merged = children }
      merged?[i] = child
    }
    if isOther { return other }
    return merged.map { MapNode(keys: keys, values: [], children: $0, total: total) } ?? self
  }
}

extension PersistentLog {
  /// Adopts the storage of `other` for elements that are equal according to `isSame`. Does nothing
  /// unless both logs began at the same index.
  @inlinable
  public mutating func share(with other: PersistentLog, where isSame: (Element, Element) -> Bool) {
    guard origin == other.origin else { return }
    var number = Swift.min(firstPage + pages.count, other.firstPage + other.pages.count) - 1
    while number >= Swift.max(firstPage, other.firstPage) {
      let mine = pages[number - firstPage]
      let theirs = other.pages[number - other.firstPage]
      if mine.hasStorage(of: theirs) { return }
      pages[number - firstPage] = mine.shared(with: theirs, isSame)
      // If this leaf was already shared, earlier pages have nothing new to share.
      if let first = mine.first, let other = theirs.first, first.hasStorage(of: other) { return }
      number -= 1
    }
  }
}

extension Array {
  /// These leaves, each replaced by the corresponding leaf of `other` if their contents are equal.
  @inlinable func shared<Item>(
    with other: [[Item]], _ isSame: (Item, Item) -> Bool
  ) -> [[Item]] where Element == [Item] {
    var merged = self
    var isOther = count == other.count
    for i in 0..<Swift.min(count, other.count) where !self[i].hasStorage(of: other[i]) {
      if self[i].hasSame(as: other[i], isSame) { merged[i] = other[i] } else { isOther = false }
    }
    return isOther ? other : merged
  }
}

extension RandomAccessCollection where Index == Int {
  /// Whether both use the same buffer, which implies equal contents.
  @inlinable func hasStorage(of other: Self) -> Bool {
    count == other.count
      && withContiguousStorageIfAvailable { $0.baseAddress }
        == other.withContiguousStorageIfAvailable { $0.baseAddress }
  }

  @inlinable func hasSame(as other: Self, _ isSame: (Element, Element) -> Bool) -> Bool {
    guard count == other.count else { return false }
    for i in 0..<count where !isSame(self[startIndex + i], other[other.startIndex + i]) {
      return false
    }
    return true
  }
}
