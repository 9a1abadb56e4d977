/// A small string-to-string map for labels, annotations, selectors and data.
///
/// It is an array sorted by key, so iteration is deterministic and copies share storage.
public struct StringMap: Sendable, Hashable, ExpressibleByDictionaryLiteral {
  public struct Entry: Sendable, Hashable {
    public var key: String
    public var value: String
  }
  public private(set) var entries: [Entry] = []

  public init() {}
  public init(dictionaryLiteral elements: (String, String)...) {
    for (key, value) in elements { self[key] = value }
  }

  /// The pairs may be in any order, but their keys must be distinct.
  init(sorting pairs: [(String, String)]) {
    entries = pairs.map { Entry(key: $0.0, value: $0.1) }
    entries.sort { $0.key < $1.key }
  }

  public var isEmpty: Bool { entries.isEmpty }
  public var count: Int { entries.count }

  public subscript(key: String) -> String? {
    get {
      // Maps are small: a linear scan beats a search that compares strings by order.
      for entry in entries where entry.key == key { return entry.value }
      return nil
    }
    set {
      if let at = entries.firstIndex(where: { $0.key == key }) {
        if let newValue { entries[at].value = newValue } else { entries.remove(at: at) }
      } else if let newValue {
        let at = entries.firstIndex { $0.key > key } ?? entries.count
        entries.insert(Entry(key: key, value: newValue), at: at)
      }
    }
  }

  /// True when every pair of `self` is in `other`: how a map selector matches labels.
  public func isSubset(of other: StringMap) -> Bool {
    entries.allSatisfy { other[$0.key] == $0.value }
  }

  public mutating func merge(_ other: StringMap) {
    for entry in other.entries { self[entry.key] = entry.value }
  }
}
