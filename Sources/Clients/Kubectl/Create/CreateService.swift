import KubeAPI

extension CreateVerb {
  /// `kubectl create service clusterip|nodeport|loadbalancer|externalname NAME --tcp=80:8080`
  /// (cmd/create/create_service.go).
  static func service(_ arguments: KubectlArguments) throws(KubectlProblem) -> APIObject {
    let types = [
      "clusterip": "ClusterIP", "nodeport": "NodePort", "loadbalancer": "LoadBalancer",
      "externalname": "ExternalName",
    ]
    let word = arguments.words.dropFirst().first ?? ""
    guard let type = types[word] else {
      let words = arguments.words.dropFirst()
      guard words.isEmpty else { throw .unknown(words, below: "create service") }
      throw KubectlProblem(
        message: "error: create service takes one of clusterip, nodeport, loadbalancer and "
          + "externalname, and a NAME")
    }
    let name = try name(arguments, "service \(word)")
    let pairs = arguments.all("tcp").flatMap { $0.split(separator: ",").map(String.init) }
    let clusterIP = arguments.nonEmpty("clusterip") ?? ""
    let externalName = arguments.nonEmpty("external-name") ?? ""
    if clusterIP != "None", pairs.isEmpty, type != "ExternalName" {
      throw KubectlProblem(message: "error: at least one tcp port specifier must be provided")
    }
    if type == "ExternalName", externalName.isEmpty {
      throw KubectlProblem(message: "error: required flag(s) \"external-name\" not set")
    }
    var service = Service(name: name)
    service.metadata.labels["app"] = name
    service.spec.type = type
    service.spec.selector["app"] = name
    service.spec.clusterIP = clusterIP
    service.spec.externalName = externalName
    let nodePort = Int32(clamping: try arguments.integer("node-port") ?? 0)
    for pair in pairs { service.spec.ports.append(try port(pair, nodePort)) }
    return service.boxed
  }

  /// Parses `80`, `80:8080` or `80:http`.
  private static func port(
    _ text: String, _ nodePort: Int32
  ) throws(KubectlProblem) -> ServicePort {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    guard let number = Int32(parts[0]), (0...65535).contains(number) else {
      throw KubectlProblem(
        message: "error: strconv.ParseUint: parsing \"\(parts[0])\": invalid syntax")
    }
    var port = ServicePort()
    port.name = text.replacing(":", with: "-")
    port.protocolName = "TCP"
    port.port = number
    port.targetPort = .integer(number)
    port.nodePort = nodePort
    guard parts.count > 1 else { return port }
    if let target = Int32(parts[1]) {
      guard (1...65535).contains(target) else {
        throw KubectlProblem(message: "error: must be between 1 and 65535, inclusive")
      }
      port.targetPort = .integer(target)
    } else {
      port.targetPort = .string(parts[1])
    }
    return port
  }
}
