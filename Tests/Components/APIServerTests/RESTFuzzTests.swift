import Basics
import Foundation
import KubeAPI
import KubeREST
import TestSupport
import Testing

/// Sends mutated requests through the parsers and on into an API server.
/// `ORRERY_FUZZ_REQUESTS` sets how many are made of each sample.
struct RESTFuzzTests {
  private static let web = "PATCH /apis/apps~/deployments/web"
  private static let manifest = """
    {"metadata":{"name":"a","labels":{"a":"\\u0062"}},"spec":{"terminationGracePeriodSeconds":5,\
    "containers":[{"name":"a","image":"b","resources":{"limits":{"cpu":1.5e0,"memory":"1Gi"}}}]}}
    """
  private static let samples: [RESTRequest] =
    RESTRequest.protobufCreations + [
      .init("POST /api~/pods", manifest), .init("POST /api~/pods", manifest, as: ContentType.yaml),
      .init("GET /api~/pods?labelSelector=a+in+(b,c),!d,e!=f,g>1&limit=1"),
      .init("GET /api~/pods?fieldSelector=spec.nodeName!=a%5C,b,metadata.name==c&continue=2:a"),
      .init("DELETE /api~/pods/web", #"{"gracePeriodSeconds":3,"propagationPolicy":"Orphan"}"#),
      .init(web + "/scale", #"{"spec":{"replicas":3}}"#, as: ContentType.merge),
      .init(
        web,
        """
        {"metadata":{"labels":{"app":null},"managedFields":[{"manager":"a","operation":"Apply",\
        "time":"2026-01-01T00:00:00Z","fieldsV1":{"f:spec":{".":{},"f:paused":{}}}}]}}
        """, as: ContentType.merge),
      .init(
        web,
        """
        [{"op":"copy","from":"/spec/template/spec/containers/0/ports/0/protocol",\
        "path":"/metadata/labels/a~1b"},{"op":"replace","path":"/spec/replicas","value":2}]
        """, as: ContentType.jsonPatch),
      .init(
        web,
        """
        {"spec":{"strategy":{"$retainKeys":["type"],"type":"Recreate"},"template":{"spec":{\
        "$setElementOrder/containers":[{"name":"b"}],\
        "containers":[{"name":"b","image":"c"},{"name":"nginx","$patch":"delete"}]}}}}
        """, as: ContentType.strategic),
      .init(
        web + "?fieldManager=a&force=true",
        """
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"finalizers":["a/b"]},"spec":{\
        "template":{"spec":{"containers":[{"name":"nginx","ports":[{"containerPort":81}]}]}}}}
        """, as: ContentType.apply),
    ]
  private static let values = [
    "null", "[]", "{}", "[null]", "[{}]", "-1", "0", "9223372036854775807", "-9223372036854775808",
    "2147483647", "1e999", #""""#, #""\ud800""#, #""\u0301""#, "true",
  ]

  private var random = PRNG(seed: 23)

  private mutating func below(_ bound: Int) -> Int { Int(random.below(UInt64(bound))) }

  private mutating func mutated(_ original: [UInt8]) -> [UInt8] {
    if below(2) == 0, let json = try? JSONParser.parse(original) { return mutated(json).encoded() }
    var bytes = original
    let start = below(bytes.count)
    let range = start..<min(bytes.count, start + 1 + below(8))
    switch below(8) {
    case 0: bytes.removeSubrange(start...)
    case 1: bytes.removeSubrange(range)
    case 2: bytes.insert(contentsOf: original[range], at: below(bytes.count))
    case 3: bytes.replaceSubrange(start...start, with: Self.values[below(Self.values.count)].utf8)
    case 4: bytes.replaceSubrange(range, with: range.map { _ in 0xFF })
    case 5: bytes[start] = UInt8(below(256))
    default: bytes[start] ^= 1 << below(8)
    }
    return bytes
  }

  /// Replaces one value, keeping the document valid JSON.
  private mutating func mutated(_ json: JSONValue) -> JSONValue {
    guard !json.members.isEmpty, below(7) > 0 else {
      return .number(Self.values[below(Self.values.count)])
    }
    var members = json.members
    let index = below(members.count)
    members[index] = mutated(members[index])
    guard let keys = json.objectValue?.fields.map(\.key) else { return .array(members) }
    return .object(JSONObject(Array(zip(keys, members))))
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: samples.indices)
  mutating func everyRequestGetsAnObjectOrAStatus(_ index: Int)
    throws
  {
    let sample = Self.samples[index]
    var ready = Harness.ready()
    ready.create(pod("web"))
    _ = ready.bind("web", to: "worker")
    if sample.method == "PATCH" { ready.http(RESTRequest.protobufCreations[0]) }
    let count =
      ProcessInfo.processInfo.environment["ORRERY_FUZZ_REQUESTS"].flatMap { Int($0) } ?? 200
    var accepted = 0
    for _ in 0..<count {
      var request = sample
      if request.body.isEmpty {
        request.target = String(decoding: mutated(Array(request.target.utf8)), as: UTF8.self)
      } else {
        request.body = mutated(request.body)
      }
      var server = ready
      let response = server.http(request)
      let json = response.json
      let input: Comment = "\(request.target) \(Base64.encode(request.body)): \(response.text)"
      if response.status >= 400 {
        try #require(
          response.status == 404 || json["code"] == .integer(Int64(response.status)), input)
        try #require(server.store.revision == ready.store.revision, input)
        continue
      }
      accepted += 1
      let isObject = request.method != "GET" && json.string("kind") != "Scale"
      try #require(isObject ? (try? APIObject(json: json)) != nil : json != .null, input)
    }
    #expect((1..<count).contains(accepted))
  }
}
