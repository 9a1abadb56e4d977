import KubeAPI
import KubeREST
import Manifests

/// `kubectl version`: prints the client and server versions.
struct VersionVerb: KubectlVerb {
  static var isReading: Bool { true }

  /// The version built into kubectl 1.36.
  private static let kustomizeVersion = "v5.8.1"

  private let format: String?
  private let isClientOnly: Bool

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    isClientOnly = arguments.isSet("client")
    format = arguments.nonEmpty("output")
    guard arguments.words.isEmpty else {
      throw KubectlProblem(
        message: "error: extra arguments: [\(arguments.words.joined(separator: " "))]")
    }
    guard format == nil || format == "yaml" || format == "json" else {
      throw KubectlProblem(message: "error: --output must be 'yaml' or 'json'")
    }
  }

  mutating func begin(_ io: inout KubectlIO) {
    if isClientOnly { return print(hasServer: false, &io) }
    io.send(APIRequest(nonResourceURL: "/version"))
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    guard let status: APIStatus = response.refusal else {
      return print(hasServer: true, &io)
    }
    print(hasServer: false, &io)
    io.fail(status)
  }

  private func print(hasServer: Bool, _ io: inout KubectlIO) {
    var parts: [(String, JSONValue)] = [
      ("clientVersion", ServerVersion.client(io.versions.client)),
      ("kustomizeVersion", .string(Self.kustomizeVersion)),
    ]
    if hasServer { parts.append(("serverVersion", ServerVersion.server(io.versions.server))) }
    let all = JSONValue.object(JSONObject(parts))
    switch format {
    case "yaml": io.print(all.yaml)
    case "json": io.print(String(decoding: all.encoded(pretty: true, indent: 2), as: UTF8.self))
    default:
      io.print("Client Version: \(io.versions.client)\nKustomize Version: \(Self.kustomizeVersion)")
      if hasServer { io.print("Server Version: \(io.versions.server)") }
    }
  }
}
