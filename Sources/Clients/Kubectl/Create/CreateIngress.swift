import KubeAPI

extension CreateVerb {
  /// `kubectl create ingress NAME --rule=HOST/PATH=SERVICE:PORT[,tls[=SECRET]]`.
  static func ingress(_ arguments: KubectlArguments) throws(KubectlProblem) -> APIObject {
    var metadata: ObjectMeta = ObjectMeta(name: try name(arguments, "ingress"))
    for annotation in arguments.all("annotation") {
      guard let (key, value) = annotation.halves(at: "=") else {
        throw KubectlProblem(
          message: "error: annotation \(annotation) is invalid and should be in format key=[value]")
      }
      metadata.annotations[key] = value
    }
    let fallback: JSONValue? = arguments.nonEmpty("default-backend").flatMap(RuleFlag.backend)
    guard fallback != nil || arguments.nonEmpty("default-backend") == nil else {
      throw KubectlProblem(
        message: "error: default-backend should be in format servicename:serviceport")
    }
    let flags: [RuleFlag] = try arguments.all("rule").map(RuleFlag.init)
    guard fallback != nil || !flags.isEmpty else {
      throw KubectlProblem(
        message: "error: not enough information provided: every ingress has to either specify a "
          + "default-backend (which catches all traffic) or a list of rules (which catch specific "
          + "paths)")
    }
    let rules: [JSONValue] = flags.map(\.host).withoutRepeats.map { host in
      let paths: [JSONValue] = flags.filter { $0.host == host }.map(\.path)
      return .fields(["host": host, "http": JSONValue.fields(["paths": paths])])
    }
    let tls: [JSONValue] = flags.compactMap(\.secret).withoutRepeats.map { secret in
      let hosts: [String] = flags.filter { $0.secret == secret && !$0.host.isEmpty }.map(\.host)
      return .fields(["hosts": hosts.withoutRepeats, "secretName": secret])
    }
    let spec: JSONValue = .fields([
      "defaultBackend": fallback, "ingressClassName": arguments.nonEmpty("class"), "rules": rules,
      "tls": tls,
    ])
    return .make(.ingress, metadata, JSONObject([("spec", spec)]))
  }
}

private struct RuleFlag {
  let host: String
  let path: JSONValue
  /// Nil without TLS; empty for the controller's default certificate.
  let secret: String?

  init(_ text: String) throws(KubectlProblem) {
    let (route, option): (String, String) = text.halves(at: ",") ?? (text, "")
    guard let (url, target) = route.halves(at: "="), let (host, rest) = url.halves(at: "/"),
      let backend: JSONValue = Self.backend(target), option.isEmpty || option.hasPrefix("tls")
    else {
      throw KubectlProblem(
        message: "error: rule \(text) is invalid and should be in format "
          + "host/path=svcname:svcport[,tls[=secret]]")
    }
    let isPrefix: Bool = rest.hasSuffix("*")
    self.host = host
    path = .fields([
      "backend": backend, "path": "/\(rest.dropLast(isPrefix ? 1 : 0))",
      "pathType": isPrefix ? "Prefix" : "Exact",
    ])
    secret = option.isEmpty ? nil : option.halves(at: "=")?.1 ?? ""
  }

  static func backend(_ text: String) -> JSONValue? {
    guard let (name, port) = text.halves(at: ":"), !name.isEmpty, !port.isEmpty else { return nil }
    let entry: JSONValue = Int32(port).map { .fields(["number": $0]) } ?? .fields(["name": port])
    return .fields(["service": JSONValue.fields(["name": name, "port": entry])])
  }
}

extension String {
  fileprivate func halves(at separator: Character) -> (String, String)? {
    firstIndex(of: separator).map { (String(self[..<$0]), String(self[$0...].dropFirst())) }
  }
}

extension [String] {
  fileprivate var withoutRepeats: [String] { reduce([]) { $0.contains($1) ? $0 : $0 + [$1] } }
}
