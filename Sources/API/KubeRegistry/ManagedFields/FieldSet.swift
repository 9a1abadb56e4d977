import KubeAPI

/// A set of paths into an object, in the tree form of `fieldsV1`. A key is `f:` and a field name,
/// `k:` and the key values of a list item, or `v:` and the value of a set item.
struct FieldSet: Sendable, Equatable {
  struct Child: Sendable, Equatable {
    let key: String
    let fields: FieldSet
  }

  /// Whether the path that ends here is in the set.
  var isMember: Bool = false
  /// Sorted by key. No child is empty.
  private(set) var children: [Child] = []

  static let leaf: FieldSet = FieldSet(isMember: true)
  private static let leafJSON: JSONValue = .object(JSONObject())

  var isEmpty: Bool { !isMember && children.isEmpty }

  /// Keys must be added in order.
  mutating func append(_ key: String, _ fields: FieldSet) {
    if !fields.isEmpty, children.last?.key != key {
      children.append(Child(key: key, fields: fields))
    }
  }

  subscript(key: String) -> FieldSet {
    var range: Range<Int> = children.indices
    while !range.isEmpty {
      let middle: Int = range.lowerBound + range.count / 2
      if children[middle].key == key { return children[middle].fields }
      range = children[middle].key < key ? middle + 1..<range.upperBound : range.lowerBound..<middle
    }
    return FieldSet()
  }

  func subtracting(_ other: FieldSet) -> FieldSet {
    if other.isEmpty { return self }
    var result: FieldSet = FieldSet(isMember: isMember && !other.isMember)
    for child in children { result.append(child.key, child.fields.subtracting(other[child.key])) }
    return result
  }

  func intersection(_ other: FieldSet) -> FieldSet { subtracting(subtracting(other)) }

  func union(_ other: FieldSet) -> FieldSet {
    if isEmpty || other.isEmpty { return isEmpty ? other : self }
    var result: FieldSet = FieldSet(isMember: isMember || other.isMember)
    for key in (children + other.children).map(\.key).sorted()
    where result.children.last?.key != key {
      result.append(key, self[key].union(other[key]))
    }
    return result
  }

  /// The paths as errors print them: `.spec.containers[name="app"].image`.
  var paths: [String] {
    let members: [String] = children.filter(\.fields.isMember).map { ListType.place(ofKey: $0.key) }
    return members
      + children.flatMap { child in child.fields.paths.map { ListType.place(ofKey: child.key) + $0 }
      }
  }

  var json: JSONValue {
    if children.isEmpty { return Self.leafJSON }
    var object: JSONObject = JSONObject()
    object.fields.reserveCapacity(children.count + (isMember ? 1 : 0))
    if isMember { object.fields.append(JSONObject.Field(key: ".", value: Self.leafJSON)) }
    for child in children {
      object.fields.append(JSONObject.Field(key: child.key, value: child.fields.json))
    }
    return .object(object)
  }
}

extension FieldSet {
  init(json: JSONValue) {
    self.init()
    var object: JSONObject = json.objectValue ?? JSONObject()
    object.sortFields()
    for field in object.fields {
      if field.key == "." {
        isMember = true
      } else {
        append(field.key, field.value == Self.leafJSON ? .leaf : FieldSet(json: field.value))
      }
    }
  }
}
