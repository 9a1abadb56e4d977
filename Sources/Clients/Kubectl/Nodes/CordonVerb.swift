import KubeAPI

/// `kubectl cordon` and `kubectl uncordon`.
struct CordonVerb: KubectlVerb {
  private var cordoning: Cordoning

  init(_ arguments: KubectlArguments, isCordon: Bool) throws(KubectlProblem) {
    cordoning = try Cordoning(arguments, isCordon: isCordon)
  }

  mutating func begin(_ io: inout KubectlIO) { cordoning.lookUp(&io) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    _ = cordoning.receive(request.request, response, &io)
  }
}

/// Cordons or uncordons nodes. It fetches all of them first, then patches them in the order given
/// (`DrainCmdOptions.RunCordonOrUncordon`).
struct Cordoning {
  private(set) var nodes: [APIObject] = []
  private let targets: [(ResourceKind, String)]
  private let namespace: String
  private let isCordon: Bool
  private let dryRun: DryRun
  private var done = 0

  private var verb: String { isCordon ? "cordon" : "uncordon" }

  init(_ arguments: KubectlArguments, isCordon: Bool) throws(KubectlProblem) {
    let command = arguments.command
    guard !arguments.words.isEmpty else {
      throw .usage(command, "USAGE: \(command) NODE [flags]")
    }
    var targets: [(ResourceKind, String)] = []
    for word in arguments.words {
      // Accept both `worker-1` and `node/worker-1`.
      targets += try arguments.resources(word.contains("/") ? [word] : ["node", word]).named
    }
    self.targets = targets
    self.isCordon = isCordon
    namespace = arguments.namespace
    dryRun = try DryRun(arguments)
  }

  /// Fetches the next named node.
  func lookUp(_ io: inout KubectlIO) {
    let (kind, name) = targets[nodes.count]
    io.send(APIRequest(.get, kind, namespace: kind.isNamespaced ? namespace : "", name: name))
  }

  /// Handles a response. Returns true once all nodes are processed.
  mutating func receive(
    _ request: APIRequest, _ response: APIResponse, _ io: inout KubectlIO
  ) -> Bool {
    switch (request.verb, response) {
    case (.get, .object(let object)):
      guard object.kind == .node else {
        io.fail("error: expected resource of type node, got \"\(object.kind.resourceText)\"")
        return false
      }
      nodes.append(object)
      guard nodes.count == targets.count else {
        lookUp(&io)
        return false
      }
    case (.get, .status(let status)):
      io.fail(status)
      return false
    case (_, .status(let status)):
      // A failure does not stop the other nodes.
      io.warn("error: unable to \(verb) node \"\(request.name)\": \(status.message)")
    default: io.print("node/\(request.name) \(verb)ed\(dryRun.suffix)")
    }
    return goOn(&io)
  }

  private mutating func goOn(_ io: inout KubectlIO) -> Bool {
    while done < nodes.count {
      let node = nodes[done]
      done += 1
      let name = node.metadata.name
      if node.node?.spec.unschedulable == isCordon {
        io.print("node/\(name) already \(verb)ed\(dryRun.suffix)")
      } else if dryRun == .client {
        io.print("node/\(name) \(verb)ed\(dryRun.suffix)")
      } else {
        var patch = APIRequest(.patch, .node, name: name)
        let value: JSONValue = isCordon ? .bool(true) : .null
        let spec = JSONValue.object(JSONObject([("unschedulable", value)]))
        patch.body = .patch(Patch(.strategicMerge, .object(JSONObject([("spec", spec)]))))
        patch.options.dryRun = dryRun == .server
        io.send(patch)
        return false
      }
    }
    return true
  }
}
