import Basics
import KubeAPI
import KubeRegistry
import Manifests
import TestSupport
import Testing

/// Whatever defaulting makes of a document can be stored, read again and exported.
struct StoredObjectTests {
  /// A value with a random choice of the fields that the schema allows.
  private func sample(_ shape: Schema.Shape, depth: Int = 0, _ random: inout PRNG) -> JSONValue {
    switch shape {
    case .pointer(let inner): return sample(inner, depth: depth, &random)
    case .list(let inner): return .array([sample(inner, depth: depth, &random)])
    case .map(let inner, _): return .fields(["a": sample(inner, depth: depth, &random)])
    case .named(let name):
      var object = JSONObject()
      for field in Schema.named(name).fields
      where field.name != "resourceVersion"
        && random.chance(Ratio(4, UInt64(max(4, 2 + 2 * depth))))
      {
        // Schemas and pod templates would otherwise grow very large.
        if depth < 7 { object[field.name] = sample(field.shape, depth: depth + 1, &random) }
      }
      return .object(object)
    case .scalar(let scalar, _):
      switch scalar {
      case .string: return .string(["", "a", "yes", "010", "a: b\n"][random.index(below: 5)])
      case .int32, .int64, .float64, .intOrString: return .integer(Int64(random.index(below: 3)))
      case .bool: return .bool(random.chance(Ratio(1, 2)))
      case .quantity: return .string("1500m")
      case .time: return .string("2026-01-02T03:04:05Z")
      case .microTime: return .string("2026-01-02T03:04:05.000006Z")
      case .bytes: return .string("QUJD")
      case .any: return .fields(["f:a": "b"])
      }
    }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: ResourceRegistry().storedKinds)
  func aDefaultedObjectSurvives(kind: ResourceKind) throws {
    var random = PRNG(seed: 29, stream: kind.seed)
    for _ in 0..<12 {
      var document = try #require(sample(.named(kind.definition.schema), &random).objectValue)
      document["apiVersion"] = .string(kind.apiVersion)
      document["kind"] = .string(kind.kind)
      let object = try APIObject(json: .object(document)).defaulted()
      let read = try APIObject.stored(object.encoded(), underKey: kind.registryPrefix + "a")
      #expect(read.storedJSON() == object.storedJSON())
      // Manifests are decoded strictly, so this also finds defaults that the schema lacks.
      let exported = try ManifestReader.read(text: object.json().yaml, file: "a.yaml")
      #expect(exported.map { $0.object.defaulted().json() } == [object.json()])
    }
  }

  @Test func everyEmbeddedKindListsItsTypeFields() {
    let kinds = Set(
      ResourceRegistry().versions.compactMap { Schema.Shape.named($0.definition.schema).leafType })
    let embedded = (Schema.essentialTypes.sortedKeys + Schema.otherTypes.sortedKeys)
      .flatMap { Schema.named($0).fields.compactMap(\.shape.leafType) }.filter(kinds.contains)
    #expect(embedded.contains("PersistentVolumeClaim"))
    for name in embedded {
      #expect(Schema.named(name).fields.count { ["apiVersion", "kind"].contains($0.name) } == 2)
    }
    #expect(
      ResourceKind.persistentVolumeClaim.outline.map(\.name)
        == ["apiVersion", "kind", "metadata", "spec", "status"])
  }

  @Test func anUnknownFieldIsDroppedAsByARealServer() throws {
    let text = #"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"newer":1}"#
    let object = try APIObject.stored(Array(text.utf8), underKey: "/registry/configmaps/default/a")
    #expect(object.key.name == "a" && object.json()["newer"] == nil)
  }

  @Test(arguments: [
    "", "garbage", "[]", "k8s\0\n", #"{"apiVersion":"v1","kind":"Secret"}"#,
    #"{"apiVersion":"v1","kind":"ConfigMap","data":1}"#,
  ])
  func anUnreadableValueIsReportedByKey(text: String) {
    let key = "/registry/configmaps/default/a"
    let status = #expect(throws: APIStatus.self) {
      try APIObject.stored(Array(text.utf8), underKey: key)
    }
    #expect(status?.code == 500 && status?.message.contains(key) == true)
  }
}
