import KubeAPI

/// `kubectl cluster-info`, `api-resources` and `api-versions`.
///
/// Discovery data is the same on every simulated API server, so these commands send one request only
/// to check that a server is reachable.
struct DiscoveryVerb: KubectlVerb {
  static var isReading: Bool { true }

  enum Topic { case clusterInfo, resources, versions }

  private let topic: Topic
  private let arguments: KubectlArguments
  private let isWide: Bool
  private let isNames: Bool

  init(_ arguments: KubectlArguments, _ topic: Topic) throws(KubectlProblem) {
    self.topic = topic
    self.arguments = arguments
    let words = arguments.words
    switch topic {
    case .clusterInfo:
      guard words.isEmpty else {
        throw .unsimulated("kubectl cluster-info " + words[0], "use get and logs")
      }
    case .resources, .versions:
      guard words.isEmpty else {
        throw KubectlProblem(
          message: "error: unexpected arguments: [\(words.joined(separator: " "))]")
      }
    }
    isWide = arguments["output"] == "wide"
    isNames = arguments["output"] == "name"
    if topic == .resources, let format = arguments.nonEmpty("output"), !isWide, !isNames {
      throw .unsimulated("kubectl api-resources -o " + format, "name and wide are")
    }
  }

  mutating func begin(_ io: inout KubectlIO) {
    io.send(
      topic == .clusterInfo
        ? APIRequest(.list, .service, namespace: "kube-system")
        : APIRequest(nonResourceURL: "/apis"))
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if case .status(let status) = response, status.isTransport { return io.fail(status) }
    if topic != .clusterInfo, let status: APIStatus = response.refusal { return io.fail(status) }
    switch topic {
    case .clusterInfo:
      io.print("Kubernetes control plane is running at \(ControlPlaneEndpoint.url)")
      if case .list(let items, _, _) = response {
        for service in items.compactMap(\.service)
        where service.metadata.labels["kubernetes.io/cluster-service"] == "true" {
          let name = service.key.name
          let port = service.spec.ports.first.flatMap { $0.name.isEmpty ? nil : ":" + $0.name }
          io.print(
            "\(service.metadata.labels["kubernetes.io/name"] ?? name) is running at "
              + "\(ControlPlaneEndpoint.url)/api/v1/namespaces/kube-system/services/"
              + "\(name)\(port ?? "")/proxy")
        }
      }
      io.print(
        "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.")
    case .resources: printResources(&io)
    case .versions:
      for version in Set((arguments.context.registry.versions + [.nodeMetrics]).map(\.apiVersion))
        .sorted()
      {
        io.print(version)
      }
    }
  }

  private static func verbs(of kind: ResourceKind) -> [String] {
    kind.isMetrics ? ["get", "list"] : kind.definition.verbs
  }

  private func printResources(_ io: inout KubectlIO) {
    var kinds = (arguments.context.registry.kinds + [.nodeMetrics, .podMetrics]).sorted {
      ($0.group, $0.plural) < ($1.group, $1.plural)
    }
    if let group = arguments["api-group"] { kinds.removeAll { $0.group != group } }
    if let isNamespaced = arguments["namespaced"] {
      kinds.removeAll { $0.isNamespaced != (isNamespaced != "false") }
    }
    for word in arguments.all("verbs").flatMap({ $0.split(separator: ",") }) {
      kinds.removeAll { !Self.verbs(of: $0).contains(String(word)) }
    }
    for word in arguments.all("categories").flatMap({ $0.split(separator: ",") }) {
      kinds.removeAll { !$0.definition.categories.contains(String(word)) }
    }
    if arguments["sort-by"] == "name" { kinds.sort { $0.plural < $1.plural } }
    if arguments["sort-by"] == "kind" { kinds.sort { $0.kind < $1.kind } }
    if isNames {
      for kind in kinds { io.print(kind.groupResource) }
      return
    }
    var rows: [[String]] = []
    if !arguments.isSet("no-headers") {
      rows.append(
        ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"]
          + (isWide ? ["VERBS", "CATEGORIES"] : []))
    }
    for kind in kinds {
      var row = [
        kind.plural, kind.shortNames.joined(separator: ","), kind.apiVersion,
        String(kind.isNamespaced), kind.kind,
      ]
      if isWide {
        row += [
          Self.verbs(of: kind).joined(separator: ","),
          kind.definition.categories.joined(separator: ","),
        ]
      }
      rows.append(row)
    }
    io.write(TabText.table(rows))
  }
}
