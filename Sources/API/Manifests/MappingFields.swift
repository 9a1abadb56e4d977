/// Collects the fields of one mapping, keeping each key once.
struct MappingFields {
  private var entries: [(field: YAMLTree.Field, isMerged: Bool)] = []
  private var places: [String: Int] = [:]

  /// The mapping's own fields, then those that only a merge key supplied.
  var all: [YAMLTree.Field] {
    let own: [YAMLTree.Field] = entries.compactMap { $0.isMerged ? nil : $0.field }
    guard own.count < entries.count else { return own }
    return own
      + entries.indices.filter { entries[$0].isMerged && places[entries[$0].field.key] == $0 }
      .map { entries[$0].field }
  }

  /// Adds one of the mapping's own fields. Returns false for a duplicate key if duplicates are
  /// rejected.
  mutating func take(_ field: YAMLTree.Field, _ repeated: YAMLTree.RepeatedKeys) -> Bool {
    guard let place: Int = places[field.key], !entries[place].isMerged else {
      add(field, isMerged: false)
      return true
    }
    guard repeated == .lastWins else { return false }
    entries[place] = (field, false)
    return true
  }

  /// Adds a field from a merge key. It replaces an earlier merged field, and also one of the
  /// mapping's own if `overrides` is set.
  mutating func merge(_ field: YAMLTree.Field, overrides: Bool) {
    guard let place: Int = places[field.key] else { return add(field, isMerged: true) }
    if overrides || entries[place].isMerged { entries[place].field = field }
  }

  private mutating func add(_ field: YAMLTree.Field, isMerged: Bool) {
    places[field.key] = entries.count
    entries.append((field, isMerged))
  }
}
