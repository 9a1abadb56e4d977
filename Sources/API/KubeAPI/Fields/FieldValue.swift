import Basics

/// The type of an API field. It defines decoding, encoding, `omitempty` and digesting.
///
/// Decoding cannot fail, because `SchemaCheck` has already rejected invalid input.
package protocol FieldValue: Sendable {
  /// The value of an absent field.
  static var zero: Self { get }
  init(json: JSONValue)
  var json: JSONValue { get }
  /// True where `omitempty` leaves the field out.
  var isOmitted: Bool { get }
  func digest(into digest: inout Digest)
}

extension String: FieldValue {
  package static var zero: String { "" }
  package init(json: JSONValue) {
    if case .string(let text) = json { self = text } else { self = "" }
  }
  package var json: JSONValue { .string(self) }
  package var isOmitted: Bool { isEmpty }
  package func digest(into digest: inout Digest) { digest.combine(self) }
}

extension Bool: FieldValue {
  package static var zero: Bool { false }
  package init(json: JSONValue) { self = json == .bool(true) }
  package var json: JSONValue { .bool(self) }
  package var isOmitted: Bool { !self }
  package func digest(into digest: inout Digest) { digest.combine(self) }
}

extension Int32: FieldValue {
  package init(json: JSONValue) {
    if case .integer(let number) = json { self.init(clamping: number) } else { self = 0 }
  }
  package var json: JSONValue { .integer(Int64(self)) }
  package var isOmitted: Bool { self == 0 }
  package func digest(into digest: inout Digest) { digest.combine(Int(self)) }
}

extension Int64: FieldValue {
  package init(json: JSONValue) {
    if case .integer(let number) = json { self = number } else { self = 0 }
  }
  package var json: JSONValue { .integer(self) }
  package var isOmitted: Bool { self == 0 }
  package func digest(into digest: inout Digest) { digest.combine(UInt64(bitPattern: self)) }
}

extension UID: FieldValue {
  package static var zero: UID { .none }
  package init(json: JSONValue) {
    if case .string(let text) = json { self = UID(anyText: text) } else { self = .none }
  }
  package var json: JSONValue { .string(text) }
  package var isOmitted: Bool { isNone }
  package func digest(into digest: inout Digest) {
    digest.combine(high)
    digest.combine(low)
  }

  /// Parses a UUID. The API accepts any string, so other text is mapped to a UID derived from its
  /// bytes.
  init(anyText text: String) {
    if let uid = UID(text: text) {
      self = uid
      return
    }
    var digest = Digest()
    digest.combine(text)
    let high = digest.value
    digest.combine(text.utf8.count)
    self.init(high: high, low: digest.value)
  }
}

extension IntOrString: FieldValue {
  package static var zero: IntOrString { .integer(0) }
  package init(json: JSONValue) {
    switch json {
    case .string(let text): self = .string(text)
    case .integer(let number): self = .integer(Int32(clamping: number))
    default: self = .integer(0)
    }
  }
  package var json: JSONValue {
    switch self {
    case .integer(let number): .integer(Int64(number))
    case .string(let text): .string(text)
    }
  }
  package var isOmitted: Bool { self == .integer(0) }
  package func digest(into digest: inout Digest) {
    switch self {
    case .integer(let number): digest.combine(Int(number))
    case .string(let text): digest.combine(text)
    }
  }
}

/// `metav1.Time`, with second precision. `metav1.MicroTime` fields use `Field.micro`.
extension Timestamp: FieldValue {
  package static var zero: Timestamp { Timestamp(microseconds: 0) }
  package init(json: JSONValue) {
    if case .string(let text) = json, let time = Timestamp(rfc3339: text) {
      self = time
    } else {
      self = .zero
    }
  }
  package var json: JSONValue { .string(rfc3339) }
  package var isOmitted: Bool { false }
  package func digest(into digest: inout Digest) {
    digest.combine(UInt64(bitPattern: microseconds))
  }
}

extension Quantity: FieldValue {
  package static var zero: Quantity { Quantity(0) }
  package init(json: JSONValue) {
    switch json {
    case .string(let text), .number(let text): self = Quantity(text) ?? .zero
    case .integer(let number): self.init(number)
    default: self = .zero
    }
  }
  package var json: JSONValue { .string(text) }
  package var isOmitted: Bool { false }
  package func digest(into digest: inout Digest) {
    digest.combine(UInt64(bitPattern: mantissa))
    digest.combine(Int(scale) << 8 | Int(format.rawValue))
  }
}

extension StringMap: FieldValue {
  package static var zero: StringMap { StringMap() }
  package init(json: JSONValue) {
    guard case .object(let object) = json else {
      self.init()
      return
    }
    self.init(sorting: object.fields.map { ($0.key, String(json: $0.value)) })
  }
  package var json: JSONValue { .object(JSONObject(entries.map { ($0.key, .string($0.value)) })) }
  package var isOmitted: Bool { isEmpty }
  package func digest(into digest: inout Digest) {
    digest.combine(count)
    for entry in entries {
      digest.combine(entry.key)
      digest.combine(entry.value)
    }
  }
}

extension ResourceList: FieldValue {
  package static var zero: ResourceList { ResourceList() }
  package init(json: JSONValue) {
    self.init()
    guard case .object(let object) = json else { return }
    for field in object.fields { self[field.key] = Quantity(json: field.value) }
  }
  package var json: JSONValue { .object(JSONObject(entries.map { ($0.name, $0.quantity.json) })) }
  package var isOmitted: Bool { isEmpty }
  package func digest(into digest: inout Digest) {
    digest.combine(entries.count)
    for entry in entries {
      digest.combine(entry.name)
      entry.quantity.digest(into: &digest)
    }
  }
}

extension Array: FieldValue where Element: FieldValue {
  package static var zero: [Element] { [] }
  package init(json: JSONValue) {
    guard case .array(let items) = json else {
      self = []
      return
    }
    self = items.map(Element.init(json:))
  }
  /// An empty list is written as null, like a nil slice in Go.
  package var json: JSONValue { isEmpty ? .null : .array(map { $0.json }) }
  package var isOmitted: Bool { isEmpty }
  package func digest(into digest: inout Digest) {
    digest.combine(count)
    for item in self { item.digest(into: &digest) }
  }
}

extension Optional: FieldValue where Wrapped: FieldValue {
  package static var zero: Wrapped? { nil }
  package init(json: JSONValue) {
    if case .null = json { self = nil } else { self = Wrapped(json: json) }
  }
  package var json: JSONValue { self?.json ?? .null }
  package var isOmitted: Bool { self == nil }
  package func digest(into digest: inout Digest) {
    digest.combine(self != nil)
    self?.digest(into: &digest)
  }
}

extension JSONValue {
  /// Adds this value to the digest. Objects are digested in field order.
  package func digest(into digest: inout Digest) {
    switch self {
    case .null: digest.combine(0)
    case .bool(let flag): digest.combine(flag ? 2 : 1)
    case .integer(let number): digest.combine(UInt64(bitPattern: number))
    case .number(let text), .string(let text): digest.combine(text)
    case .array(let items):
      digest.combine(items.count)
      for item in items { item.digest(into: &digest) }
    case .object(let object): object.digest(into: &digest)
    }
  }
}

extension JSONObject {
  func digest(into digest: inout Digest) {
    digest.combine(fields.count)
    for field in fields {
      digest.combine(field.key)
      field.value.digest(into: &digest)
    }
  }
}
