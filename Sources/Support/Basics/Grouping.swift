extension Array where Element: Equatable {
  public mutating func appendNew(_ element: Element) { if !contains(element) { append(element) } }

  /// The first of each value, in order. It takes quadratic time.
  public var unique: [Element] { reduce(into: []) { $0.appendNew($1) } }
}

extension Array {
  /// Nil unless there is exactly one element.
  public var only: Element? { count == 1 ? first : nil }

  /// The elements that share a key, in the order in which the keys first appear.
  public func grouped<Key: Hashable & Sendable>(by key: (Element) -> Key) -> [(
    key: Key, members: [Element]
  )] {
    var groups: [(key: Key, members: [Element])] = []
    var places = LookupTable<Key, Int>()
    for element in self {
      let own = key(element)
      let place = places[own] ?? groups.count
      if place == groups.count {
        places[own] = place
        groups.append((own, []))
      }
      groups[place].members.append(element)
    }
    return groups
  }
}
