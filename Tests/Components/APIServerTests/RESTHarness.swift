import KubeAPI
import KubeREST

@testable import APIServer

enum ContentType {
  static let json = "application/json"
  static let yaml = "application/yaml"
  static let protobuf = "application/vnd.kubernetes.protobuf"
  static let merge = "application/merge-patch+json"
  static let strategic = "application/strategic-merge-patch+json"
  static let jsonPatch = "application/json-patch+json"
  static let apply = "application/apply-patch+yaml"
}

extension RESTRequest {
  /// `line` is a method and a target, in which `~` stands for `/v1/namespaces/default`.
  init(_ line: String, _ body: String = "", as type: String = ContentType.json, accept: String = "")
  {
    let words = line.replacing("~", with: "/v1/namespaces/default").split(separator: " ")
    self.init(
      method: String(words[0]), target: String(words[1]),
      headers: [
        .init("Content-Type", type), .init("Accept", accept), .init("User-Agent", "tester/1"),
      ],
      body: Array(body.utf8))
  }

  /// What kubectl 1.34 sent for `create deployment`, `service`, `secret` and `quota`.
  static let protobufCreations: [RESTRequest] = [
    (
      "/apis/apps~/deployments",
      """
      azhzAAoVCgdhcHBzL3YxEgpEZXBsb3ltZW50ErgBCh8KA3dlYhIAGgAiACoAMgA4AEIAWgoKA2FwcBIDd2ViEoYBCAAS
      DAoKCgNhcHASA3dlYhpsChwKABIAGgAiACoAMgA4AEIAWgoKA2FwcBIDd2ViEkwSLgoFbmdpbngSBW5naW54KgAyCgoA
      EAAYUCIAKgBCAGoAcgCAAQCIAQCQAQCiAQAaADIAQgBKAFIAWABgAGgAggEAigEAmgEAwgEAIgIKACgAOAAaDAgAEAAY
      ACAAKAA4ABoAIgA=
      """
    ),
    (
      "/api~/services",
      """
      azhzAAoNCgJ2MRIHU2VydmljZRJsCh8KA3dlYhIAGgAiACoAMgA4AEIAWgoKA2FwcBIDd2ViEkUKHgoHODAtaHR0cBID
      VENQGFAiCggBEAAaBGh0dHAoABIKCgNhcHASA3dlYhoAIglDbHVzdGVySVA6AEIAUgBaAGAAaAAaAgoAGgAiAA==
      """
    ),
    (
      "/api~/secrets",
      """
      azhzAAoMCgJ2MRIGU2VjcmV0Eh8KEwoDd2ViEgAaACIAKgAyADgAQgASBgoBYRIBYhoAGgAiAA==
      """
    ),
    (
      "/api~/resourcequotas",
      """
      azhzAAoTCgJ2MRINUmVzb3VyY2VRdW90YRIoChMKA3dlYhIAGgAiACoAMgA4AEIAEg8KDQoDY3B1EgYKBDUwMG0aABoA
      IgA=
      """
    ),
  ].map { (path: String, base64: String) in
    var request = RESTRequest("POST \(path)?fieldValidation=Strict", as: ContentType.protobuf)
    request.body = Base64.decode(base64.filter { !$0.isNewline }) ?? []
    return request
  }
}

extension RESTResponse {
  var text: String { String(decoding: body, as: UTF8.self) }
  var json: JSONValue { (try? JSONParser.parse(body)) ?? .null }
  subscript(path: String) -> JSONValue? { json.objectValue?[path: path] }
}

extension Harness {
  func route(_ request: RESTRequest) -> RESTRoute {
    RESTRouter(registry: servers[0].registry, serverAddress: "test").route(request)
  }

  @discardableResult mutating func http(_ request: RESTRequest) -> RESTResponse {
    switch route(request) {
    case .refusal(let response): return response
    case .document(let document): return document.content()
    case .call(var call):
      call.request.user = "alice"
      guard call.request.verb == .watch else { return call.response(ask(call.request), now: wall) }
      let id = send(call.request)
      run()
      var response = call.streamHead
      response.body = call.chunk(events[id] ?? [], now: wall)
      if case let status?? = closed[id] { response.body += call.chunk(ending: status) }
      return response
    }
  }

  @discardableResult mutating func http(
    _ line: String, _ body: String = "", as type: String = ContentType.json, accept: String = ""
  ) -> RESTResponse {
    http(RESTRequest(line, body, as: type, accept: accept))
  }
}
