import KubeAPI
import Manifests

extension CreateVerb {
  /// `kubectl create configmap NAME --from-literal=KEY=VALUE --from-file=[KEY=]FILE`.
  static func configMap(_ arguments: KubectlArguments) throws(KubectlProblem) -> APIObject {
    var map = ConfigMap(name: try name(arguments, "configmap"))
    let sources = try DataSources(arguments)
    func add(_ entry: DataSources.Entry) throws(KubectlProblem) {
      let problems = LabelText.problems(ofDataKey: entry.key)
      guard problems.isEmpty else {
        throw KubectlProblem(
          message: "error: \"\(entry.key)\" is not a valid key name for a ConfigMap: "
            + problems.joined(separator: ","))
      }
      for (field, taken) in [("Data", map.data), ("BinaryData", map.binaryData)]
      where taken[entry.key] != nil {
        throw KubectlProblem(
          message:
            "error: cannot add key \"\(entry.key)\", another key by that name already exists "
            + "in \(field) for ConfigMap \"\(map.metadata.name)\"")
      }
      if let text = entry.text {
        map.data[entry.key] = text
      } else {
        map.binaryData[entry.key] = Base64.encode(entry.bytes)
      }
    }
    for entry in try sources.files() + sources.literals() + sources.variables("config") {
      try add(entry)
    }
    return map.boxed
  }

  /// `kubectl create secret generic|docker-registry|tls NAME`.
  static func secret(_ arguments: KubectlArguments) throws(KubectlProblem) -> APIObject {
    let words = arguments.words.dropFirst()
    switch words.first {
    case "generic": return try genericSecret(arguments)
    case "docker-registry": return try registrySecret(arguments)
    case "tls": return try certificateSecret(arguments)
    case nil:
      throw KubectlProblem(
        message: "error: Create a secret using a specified subcommand: kubectl create secret "
          + "generic NAME")
    default: throw .unknown(words, below: "create secret")
    }
  }

  /// An image pull secret, from the `--docker-*` flags or `--from-file=config.json`.
  private static func registrySecret(
    _ arguments: KubectlArguments
  ) throws(KubectlProblem) -> APIObject {
    var secret = Secret(name: try name(arguments, "secret docker-registry"))
    secret.type = "kubernetes.io/dockerconfigjson"
    let key = ".dockerconfigjson"
    let files = arguments.all("from-file")
    guard files.isEmpty else {
      let isNamed = files.contains { $0.contains("=") }
      for entry in try DataSources(arguments).files() {
        secret.data[isNamed ? entry.key : key] = Base64.encode(entry.bytes)
      }
      return secret.boxed
    }
    let server = arguments["docker-server"] ?? "https://index.docker.io/v1/"
    guard let user = arguments.nonEmpty("docker-username"),
      let password = arguments.nonEmpty("docker-password"), !server.isEmpty
    else {
      throw KubectlProblem(
        message: "error: either --from-file or the combination of --docker-username, "
          + "--docker-password and --docker-server is required")
    }
    var login = JSONObject([("username", .string(user)), ("password", .string(password))])
    if let email = arguments.nonEmpty("docker-email") { login["email"] = .string(email) }
    login["auth"] = .string(Base64.encode(Array("\(user):\(password)".utf8)))
    let servers = JSONObject([(server, .object(login))])
    let config = JSONValue.object(JSONObject([("auths", .object(servers))]))
    secret.data[key] = Base64.encode(Array(config.text().utf8))
    return secret.boxed
  }

  /// A TLS secret from `--cert=FILE --key=FILE`. It does not check that the key matches the
  /// certificate.
  private static func certificateSecret(
    _ arguments: KubectlArguments
  ) throws(KubectlProblem) -> APIObject {
    var secret = Secret(name: try name(arguments, "secret tls"))
    secret.type = "kubernetes.io/tls"
    guard let certificate = arguments.nonEmpty("cert"), let key = arguments.nonEmpty("key") else {
      throw KubectlProblem(message: "error: key and cert must be specified")
    }
    let parts = [
      ("tls.crt", certificate, "CERTIFICATE-----", "certificate"),
      ("tls.key", key, "PRIVATE KEY-----", "key"),
    ]
    for (name, path, mark, what) in parts {
      let bytes: [UInt8]
      do throws(ManifestProblem) { bytes = try arguments.context.files.bytes(at: path) } catch {
        let why = error.kind == .missingFile ? "no such file or directory" : error.message
        throw KubectlProblem(message: "error: Cannot read file \(path), open \(path): \(why)")
      }
      guard String(decoding: bytes, as: UTF8.self).contains(mark) else {
        throw KubectlProblem(message: "error: tls: failed to find any PEM data in \(what) input")
      }
      secret.data[name] = Base64.encode(bytes)
    }
    return secret.boxed
  }

  /// A generic secret, which takes the same sources as a ConfigMap.
  private static func genericSecret(
    _ arguments: KubectlArguments
  ) throws(KubectlProblem) -> APIObject {
    var secret = Secret(name: try name(arguments, "secret generic"))
    secret.type = arguments["type"] ?? ""
    let sources = try DataSources(arguments)
    // Secrets read literals before files; ConfigMaps use the opposite order.
    for entry in try sources.literals() + sources.files() + sources.variables("secret") {
      let problems = LabelText.problems(ofDataKey: entry.key)
      guard problems.isEmpty else {
        throw KubectlProblem(
          message: "error: \"\(entry.key)\" is not valid key name for a Secret "
            + problems.joined(separator: ";"))
      }
      guard secret.data[entry.key] == nil else {
        throw KubectlProblem(
          message: "error: cannot add key \(entry.key), another key by that name already exists")
      }
      secret.data[entry.key] = Base64.encode(entry.bytes)
    }
    return secret.boxed
  }
}
