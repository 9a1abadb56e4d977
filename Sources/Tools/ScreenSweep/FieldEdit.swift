import Basics
import KubeAPI

/// Changes one field of an object. The schema says which fields there are, and what they take.
struct FieldEdit {
  var random: PRNG
  /// The path of the field that was changed last.
  private(set) var path: [String] = []

  /// How that path has to begin.
  private var start: [String] = []

  private static let deepest: Int = 8
  private static let numbers: [Int64] = [0, 1, 3, 5, 30]
  /// A StatefulSet repeats the same seven steps for each further pod.
  private static let replicas: [Int64] = [0, 1, 3]
  private static let words: [String] = ["other", "shop", "cart", "nginx:1.28", "worker-1"]
  private static let quantities: [String] = ["1", "50m", "64Mi", "2Gi", "64"]
  private static let keys: [String] = ["app", "cpu", "memory", "pods", "storage", "tier"]

  init(_ random: PRNG) { self.random = random }

  /// A merge patch that changes the labels or one field of the object's own.
  /// - Parameter start: the path of that field, or of one that contains it.
  mutating func patch(for object: APIObject, under start: [String]) -> JSONValue {
    self.start = start
    path = []
    let fixed = ["apiVersion", "kind", "metadata", "status"]
    let own = object.kind.root.fields.filter { !fixed.contains($0.name) }
    let changesLabels = own.isEmpty || start.isEmpty && isOne(in: 30)
    guard !changesLabels else {
      path = ["metadata", "labels"]
      return Self.object(
        "metadata", Self.object("labels", changed(nil, object.kind.root["metadata"]["labels"])))
    }
    let field = choose(from: own, preferring: object.json())
    return Self.object(field.name, changed(object.json()[field.name], field))
  }

  private mutating func changed(_ value: JSONValue?, _ field: FieldOutline) -> JSONValue {
    if field.type.hasPrefix("[]") {
      let items = value?.arrayValue ?? []
      return .array([changed(items.first, field.item)] + items.dropFirst())
    }
    var members = value?.objectValue ?? JSONObject()
    if field.type.hasPrefix("map[") {
      let key = pick(members.fields.map(\.key) + [pick(Self.keys)])
      path.append(key)
      members[key] = changed(members[key], field.item)
      return .object(members)
    }
    guard !field.fields.isEmpty, path.count < Self.deepest else {
      return scalar(unlike: value, field)
    }
    let inner = choose(from: field.fields, preferring: value)
    members[inner.name] = changed(members[inner.name], inner)
    return .object(members)
  }

  /// Mostly one that is set, or that needs no other to be.
  private mutating func choose(from fields: [FieldOutline], preferring value: JSONValue?)
    -> FieldOutline
  {
    let present = fields.filter { value?[$0.name] != nil }
    let given = fields.first { $0.name == start.dropFirst(path.count).first }
    let field = given ?? pick(present.isEmpty || isOne(in: 3) ? fields : present)
    path.append(field.name)
    return field
  }

  private mutating func scalar(unlike value: JSONValue?, _ field: FieldOutline) -> JSONValue {
    guard field.values.isEmpty else { return .string(pick(field.values)) }
    return switch field.type {
    case "boolean": .bool(value != .bool(true))
    case "integer", "IntOrString":
      .integer(pick(field.name == "replicas" ? Self.replicas : Self.numbers))
    case "Quantity": .string(pick(Self.quantities))
    default: .string(pick(Self.words))
    }
  }

  mutating func pick<Item>(_ items: [Item]) -> Item {
    items[Int(random.next() % UInt64(items.count))]
  }

  mutating func isOne(in count: UInt64) -> Bool { random.next() % count == 0 }

  private static func object(_ key: String, _ value: JSONValue) -> JSONValue {
    var object = JSONObject()
    object[key] = value
    return .object(object)
  }
}
