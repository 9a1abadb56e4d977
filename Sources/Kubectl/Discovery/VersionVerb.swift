import Basics
import KubeAPI
import Manifests

/// `kubectl version`: its own, and that of the API server, which every one of the simulation has.
struct VersionVerb: KubectlVerb {
  static var isReading: Bool { true }

  private static let version = "v1.36.2"
  /// The one built into kubectl 1.36.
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

  /// Any read tells whether there is a server to say so.
  mutating func begin(_ io: inout KubectlIO) {
    if isClientOnly { return print(hasServer: false, &io) }
    io.send(APIRequest(.get, .namespace, name: "kube-system"))
  }

  mutating func receive(
    _ request: KubectlRequest, _ response: APIResponse, now: Timestamp, _ io: inout KubectlIO
  ) {
    guard case .status(let status) = response, status.isTransport else {
      return print(hasServer: true, &io)
    }
    print(hasServer: false, &io)
    io.fail(status)
  }

  private func print(hasServer: Bool, _ io: inout KubectlIO) {
    var parts: [(String, JSONValue)] = [
      ("clientVersion", Self.info([])), ("kustomizeVersion", .string(Self.kustomizeVersion)),
    ]
    if hasServer { parts.append(("serverVersion", Self.serverInfo)) }
    let all = JSONValue.object(JSONObject(parts))
    switch format {
    case "yaml": io.print(all.yaml)
    case "json": io.print(String(decoding: all.encoded(pretty: true, indent: 2), as: UTF8.self))
    default:
      io.print("Client Version: \(Self.version)\nKustomize Version: \(Self.kustomizeVersion)")
      if hasServer { io.print("Server Version: \(Self.version)") }
    }
  }

  static var serverInfo: JSONValue {
    info([
      ("emulationMajor", "1"), ("emulationMinor", "36"), ("minCompatibilityMajor", "1"),
      ("minCompatibilityMinor", "35"),
    ])
  }

  /// A `version.Info`, but for the commit and the date of the build.
  private static func info(_ range: [(String, String)]) -> JSONValue {
    let fields =
      [("major", "1"), ("minor", "36")] + range + [
        ("gitVersion", version), ("goVersion", "go1.26.4"), ("compiler", "gc"),
        ("platform", "linux/amd64"),
      ]
    return .object(JSONObject(fields.map { ($0.0, .string($0.1)) }))
  }
}
