import Basics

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
    get { index(of: key).map { entries[$0].value } }
    set {
      if let at = index(of: key) {
        if let newValue { entries[at].value = newValue } else { entries.remove(at: at) }
      } else if let newValue {
        entries.insert(Entry(key: key, value: newValue), at: lowerBound(key))
      }
    }
  }

  private func index(of key: String) -> Int? {
    // Most maps are small, and there a scan beats a search that compares strings by order.
    guard entries.count > 8 else { return entries.indices.first { entries[$0].key == key } }
    let at = lowerBound(key)
    return at < entries.count && entries[at].key == key ? at : nil
  }

  private func lowerBound(_ key: String) -> Int { entries.partitioningIndex { $0.key >= key } }

  /// True when every pair of `self` is in `other`: how a map selector matches labels.
  public func isSubset(of other: StringMap) -> Bool {
    entries.allSatisfy { other[$0.key] == $0.value }
  }

  public mutating func merge(_ other: StringMap) {
    for entry in other.entries { self[entry.key] = entry.value }
  }
}

extension StringMap {
  /// As `kubectl` writes labels: `app=web,tier=front`.
  package var text: String { entries.map { "\($0.key)=\($0.value)" }.joined(separator: ",") }
}
