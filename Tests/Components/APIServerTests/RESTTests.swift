import KubeAPI
import KubeREST
import TestSupport
import Testing

struct RESTTests {
  private var server = Harness.ready()
  private let table = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"

  @Test mutating func protobufBodiesAreDecoded() {
    let created = RESTRequest.protobufCreations.map { server.http($0) }
    #expect(created.map(\.status) == [201, 201, 201, 201])
    #expect(created[0]["spec.replicas"] == .integer(0))
    #expect(created[1].text.contains(#""port":80,"protocol":"TCP","targetPort":"http""#))
    #expect(created[2]["data.a"] == .string("Yg=="))
    #expect(created[3]["spec.hard.cpu"] == .string("500m"))
  }

  @Test(.enabled(if: Repository.playsLongTests))
  mutating func badRequestsGetAStatusAndStoreNothing() {
    server.create(pod("web"))
    var truncated = RESTRequest.protobufCreations[0]
    truncated.body.removeLast(40)
    let doubling = (0..<60).map { #"{"op":"copy","from":"/spec","path":"/spec/\#($0)"}"# }
    let wide = "[" + String(repeating: "0,", count: 10_000) + "0]"
    let cases: [(RESTRequest, Int, String)] = [
      (truncated, 400, "unexpected EOF"),
      (.init("POST /api~/pods", String(repeating: " ", count: 3 << 20 + 1)), 413, "3145728"),
      (.init("POST /api~/pods", String(repeating: "[", count: 9_000)), 400, "max depth"),
      (.init("POST /api~/pods", "{}", as: "text/plain"), 415, "unknown format"),
      (.init("POST /api~/pods?dryRun=Some", "{}"), 422, "supported values"),
      (.init("POST /api~/pods?fieldValidation=Strict", #"{"x":1}"#), 400, "unknown field"),
      (.init("POST /api/v1/pods", "{}"), 405, "does not allow"),
      (.init("DELETE /api/v1/namespaces"), 405, "does not allow"),
      (.init("DELETE /api~/pods/web", #"{"preconditions":{"uid":"x"}}"#), 409, "precondition"),
      (
        .init(
          "PATCH /api~/pods/web", "[\(doubling.joined(separator: ","))]", as: ContentType.jsonPatch),
        422, "rejected"
      ),
      (.init("PATCH /api~/pods/web", wide, as: ContentType.jsonPatch), 413, "10000"),
      (.init("GET /api~/pods", accept: "text/html"), 406, "media types"),
      (.init("GET /api~/pods/%zz"), 400, "escape"),
    ]
    let revision = server.store.revision
    for (request, code, message) in cases {
      let response = server.http(request)
      #expect(
        response.status == code && response.json.string("message").contains(message),
        "\(response.text)")
    }
    #expect(server.store.revision == revision)
  }

  @Test mutating func unknownFieldsWarnUnlessIgnored() {
    for (mode, warnings) in [("Warn", [#"299 - "unknown field \"x\"""#]), ("Ignore", [])] {
      let response = server.http(
        "POST /api~/secrets?dryRun=All&fieldValidation=" + mode, "metadata: {name: a}\nx: 1",
        as: ContentType.yaml)
      #expect(response.status == 201)
      #expect(response.headers.filter { $0.name == "Warning" }.map(\.value) == warnings)
    }
  }

  @Test mutating func listsArePagedInEveryRepresentation() throws {
    for name in ["a", "b", "c"] { server.create(pod(name)) }
    let first = server.http("GET /api~/pods?limit=2", accept: table)
    #expect(first.json.items("rows").map { $0.strings("cells")[0] } == ["a", "b"])
    #expect(server.http("DELETE /api~/pods").json.items("items").count == 3)
    let token = try #require(first["metadata.continue"]?.stringValue)
    let rest = server.http(
      "GET /api~/pods?continue=" + token,
      accept: table.replacing("Table", with: "PartialObjectMetadataList"))
    #expect(rest.json.items("items").map { $0["metadata"]?.string("name") } == ["c"])
    #expect(!rest.text.contains("containers"))
    let revision = try #require(first["metadata.resourceVersion"]?.stringValue)
    let exact = server.http("GET /api~/pods?resourceVersionMatch=Exact&resourceVersion=" + revision)
    #expect(exact.json.items("items").count == 3)
    #expect(server.http("GET /api~/pods")["items"] == .array([]))
  }

  @Test mutating func aBookmarkEndsTheInitialEvents() {
    server.create(pod("a"))
    let watch =
      "GET /api~/pods?watch&allowWatchBookmarks&resourceVersionMatch=NotOlderThan&sendInitialEvents="
    let lines = server.http(watch + "true&resourceVersion=1").text.split(separator: "\n")
    #expect(lines.map { $0.split(separator: "\"")[3] } == ["ADDED", "BOOKMARK"])
    #expect(lines.last?.contains(#""k8s.io/initial-events-end":"true""#) == true)
    #expect(server.http(watch + "false").body.isEmpty)
    #expect(server.http(watch + "true&resourceVersion=99999")["object.code"] == .integer(410))
  }

  @Test mutating func everyOpenAPIReferenceResolves() throws {
    let documents = try #require(server.http("GET /openapi/v3")["paths"]?.members)
    #expect(documents.count > 10)
    func references(_ value: JSONValue) -> [String] {
      value["$ref"]?.stringValue.map { [$0] } ?? value.members.flatMap(references)
    }
    for document in documents {
      let json = server.http("GET " + document.string("serverRelativeURL")).json
      let defined = try #require(json["components"]?["schemas"]?.objectValue).fields.map {
        "#/components/schemas/" + $0.key
      }
      #expect(!defined.isEmpty && Set(references(json)).isSubset(of: defined))
    }
  }
}
