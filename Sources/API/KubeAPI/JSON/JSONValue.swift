/// An untyped JSON value.
public indirect enum JSONValue: Sendable, Equatable {
  case null
  case bool(Bool)
  case integer(Int64)
  /// A number that is not a 64-bit integer, as its original text.
  case number(String)
  case string(String)
  case array([JSONValue])
  case object(JSONObject)
}

extension JSONValue {
  /// The field `key`; nil if it is missing or this is not an object.
  public subscript(key: String) -> JSONValue? {
    guard case .object(let object) = self else { return nil }
    return object[key]
  }

  public var stringValue: String? {
    guard case .string(let text) = self else { return nil }
    return text
  }

  public var integerValue: Int64? {
    guard case .integer(let number) = self else { return nil }
    return number
  }

  public var boolValue: Bool? {
    guard case .bool(let flag) = self else { return nil }
    return flag
  }

  public var arrayValue: [JSONValue]? {
    guard case .array(let items) = self else { return nil }
    return items
  }

  public var objectValue: JSONObject? {
    guard case .object(let object) = self else { return nil }
    return object
  }
}

/// A JSON object that preserves field order.
public struct JSONObject: Sendable, Equatable {
  public var fields: [Field] = []

  public struct Field: Sendable, Equatable {
    public var key: String
    public var value: JSONValue
    public init(key: String, value: JSONValue) {
      self.key = key
      self.value = value
    }
  }

  public init() {}
  public init(_ fields: [(String, JSONValue)]) {
    self.fields = fields.map { Field(key: $0.0, value: $0.1) }
  }

  public var isEmpty: Bool { fields.isEmpty }

  public subscript(key: String) -> JSONValue? {
    get { fields.first { $0.key == key }?.value }
    set {
      let at = fields.firstIndex { $0.key == key }
      switch (at, newValue) {
      case (let at?, let value?): fields[at].value = value
      case (let at?, nil): fields.remove(at: at)
      case (nil, let value?): fields.append(Field(key: key, value: value))
      case (nil, nil): break
      }
    }
  }

  /// Equality ignores field order.
  public static func == (a: JSONObject, b: JSONObject) -> Bool {
    guard a.fields.count == b.fields.count else { return false }
    for (index, field) in a.fields.enumerated() {
      guard field.key == b.fields[index].key else {
        // The sort is stable, so duplicate keys keep their order.
        return a.fields[index...].sorted { $0.key < $1.key }
          == b.fields[index...].sorted { $0.key < $1.key }
      }
      guard field.value == b.fields[index].value else { return false }
    }
    return true
  }
}

/// The fields of an API struct that have no Swift property, kept as sorted JSON. It is the size of
/// one pointer.
public struct Carried: Sendable, Equatable {
  final class Box: Sendable {
    let object: JSONObject
    init(_ object: JSONObject) { self.object = object }
  }
  var box: Box?

  public init() {}
  public init(_ object: JSONObject) { self.object = object }

  public var isEmpty: Bool { box == nil }

  public var object: JSONObject {
    get { box?.object ?? JSONObject() }
    set {
      // Sorted, so that equality does not depend on input order.
      var sorted = newValue
      sorted.sortFields()
      box = sorted.isEmpty ? nil : Box(sorted)
    }
  }

  public subscript(key: String) -> JSONValue? {
    get { box?.object[key] }
    set {
      var copy = object
      copy[key] = newValue
      object = copy
    }
  }

  public static func == (a: Carried, b: Carried) -> Bool {
    a.box === b.box || a.object == b.object
  }
}
