import Basics
import Engine
import Inspection
import KubeAPI
import Manifests

/// Parses the predicates of `until` and `expect` steps.
extension ScenarioParser {
  /// The two equivalent keys for a time limit.
  static let timeWords = ["within", "timeout"]

  func predicate(_ tree: YAMLTree) throws(ManifestProblem) -> Predicate {
    if case .string("converged") = tree.json { return .converged }
    guard case .object = tree.json else { throw problem(tree, predicates) }
    let fields = tree.fields.filter { !Self.timeWords.contains($0.key) }
    guard let first = fields.first else { throw problem(tree, predicates) }
    switch first.key {
    case "pods": return .pods(try pods(first.tree))
    case "node": return try node(tree)
    case "deployment":
      try check(tree, ["deployment", "namespace", "available"] + Self.timeWords)
      guard let available = tree["available"] else {
        throw problem(tree, "a deployment's predicate needs available: N")
      }
      return .deployment(
        try key(first.tree, tree), available: try integer(available, 0...1_000_000))
    case "endpoints":
      try check(tree, ["endpoints", "namespace", "ready"] + Self.timeWords)
      guard let ready = tree["ready"] else {
        throw problem(tree, "an endpoints predicate needs ready: N")
      }
      return .endpoints(try key(first.tree, tree), ready: try integer(ready, 0...1_000_000))
    case "leader": return .leader(try leader(first.tree, tree))
    case "etcd": return .etcd(try etcd(first.tree))
    case "apiserver":
      try check(tree, ["apiserver", "ready"] + Self.timeWords)
      let ready = try optional(tree["ready"], bool)
      return .apiServer(host: try text(first.tree), isReady: ready ?? true)
    case "phantoms":
      try check(tree, ["phantoms"] + Self.timeWords)
      return .phantoms(try integer(first.tree, 0...1_000_000))
    case "proxy":
      try check(tree, ["proxy", "service", "namespace", "endpoints"] + Self.timeWords)
      guard let service = tree["service"], let endpoints = tree["endpoints"] else {
        throw problem(tree, "a proxy predicate needs service and endpoints")
      }
      return .proxy(
        node: try text(first.tree), service: try key(service, tree),
        endpoints: try integer(endpoints, 0...1_000_000))
    case "isolated": return .isolation(try isolation(first.tree, tree))
    case "user" where tree["canOnly"] != nil: return .rights(try rights(first.tree, tree))
    case "user": return .access(try access(first.tree, tree))
    case "event":
      try check(tree, ["event"] + Self.timeWords)
      return .event(try event(first.tree))
    case "traffic": return .traffic(try traffic(first.tree, tree))
    case "object", "field": return try field(tree)
    default: throw problem(first.place, "unknown predicate \"\(first.key)\"; " + predicates)
    }
  }

  private var predicates: String {
    "expected converged, pods, node, deployment, endpoints, leader, etcd, apiserver, phantoms, "
      + "proxy, event, traffic, isolated, user, object or field"
  }

  private func key(_ name: YAMLTree, _ tree: YAMLTree) throws(ManifestProblem) -> ObjectKey {
    let namespace = try optional(tree["namespace"], text)
    return ObjectKey(namespace: namespace ?? "default", name: try text(name))
  }

  private func pods(_ tree: YAMLTree) throws(ManifestProblem) -> PodsPredicate {
    try check(
      tree,
      [
        "selector", "namespace", "name", "count", "ready", "terminating", "phase", "node",
        "notOnNode",
      ])
    var pods = PodsPredicate()
    if let tree = tree["selector"] { pods.selector = try selector(tree) }
    if let tree = tree["namespace"] { pods.namespace = try text(tree) }
    if let tree = tree["name"] { pods.name = try text(tree) }
    if let tree = tree["count"] { pods.count = try integer(tree, 0...1_000_000) }
    if let tree = tree["ready"] { pods.ready = try integer(tree, 0...1_000_000) }
    if let tree = tree["terminating"] { pods.terminating = try integer(tree, 0...1_000_000) }
    if let tree = tree["phase"] { pods.phase = try text(tree) }
    if let tree = tree["node"] { pods.node = try text(tree) }
    if let tree = tree["notOnNode"] { pods.notOnNode = try text(tree) }
    return pods
  }

  private func node(_ tree: YAMLTree) throws(ManifestProblem) -> Predicate {
    try check(tree, ["node", "condition", "status", "taint", "effect", "present"] + Self.timeWords)
    guard let nameTree = tree["node"] else { throw problem(tree, "expected a node's name") }
    let name = try text(nameTree)
    if let taint = tree["taint"] {
      return .taint(
        node: name, key: try text(taint), effect: try optional(tree["effect"], text),
        isPresent: try optional(tree["present"], bool) ?? true)
    }
    guard let condition = tree["condition"], let status = tree["status"] else {
      throw problem(tree, "a node's predicate needs condition and status, or taint")
    }
    let wanted: String =
      if case .bool(let isTrue) = status.json { isTrue ? "True" : "False" } else {
        try text(status)
      }
    return .node(name, condition: try text(condition), status: wanted)
  }

  private func leader(
    _ tree: YAMLTree, _ step: YAMLTree
  ) throws(ManifestProblem) -> LeaderPredicate {
    try check(step, ["leader", "is", "isNot", "exists"] + Self.timeWords)
    let known = ["etcd", "kube-scheduler", "kube-controller-manager", "cloud-controller-manager"]
    let name = try text(tree)
    guard known.contains(name) else {
      throw problem(tree, "expected one of \(known.joined(separator: ", "))")
    }
    var leader = LeaderPredicate(of: name)
    if let host = step["is"] { leader.host = try text(host) }
    if let host = step["isNot"] { leader.notHost = try text(host) }
    if let exists = step["exists"] { leader.exists = try bool(exists) }
    return leader
  }

  private func etcd(_ tree: YAMLTree) throws(ManifestProblem) -> EtcdPredicate {
    try check(tree, ["quorum", "healthy", "revisionAtLeast"])
    var etcd = EtcdPredicate()
    if let tree = tree["quorum"] { etcd.quorum = try bool(tree) }
    if let tree = tree["healthy"] { etcd.healthy = try integer(tree, 0...7) }
    if let tree = tree["revisionAtLeast"] {
      etcd.revisionAtLeast = Int64(try integer(tree, 0...Int.max))
    }
    return etcd
  }

  private func kind(_ tree: YAMLTree) throws(ManifestProblem) -> ResourceKind {
    let name = try text(tree)
    let gatewayKind = GatewayRules.kinds.first {
      [$0.singular, $0.plural].contains(name.lowercased())
    }
    guard let kind = tables.registry.kind(commandLineName: name) ?? gatewayKind else {
      throw problem(tree, "unknown kind \"\(name)\"")
    }
    return kind
  }

  private func event(_ tree: YAMLTree) throws(ManifestProblem) -> EventPredicate {
    try check(
      tree,
      [
        "reason", "type", "kind", "name", "namespace", "message", "since", "atLeast", "present",
      ])
    var event = EventPredicate()
    event.reason = try optional(tree["reason"], text)
    event.type = try optional(tree["type"], text)
    if let type = event.type, !["Normal", "Warning"].contains(type) {
      throw problem(tree["type"] ?? tree, "expected Normal or Warning")
    }
    event.kind = try optional(tree["kind"], kind)
    event.name = try optional(tree["name"], text)
    event.message = try optional(tree["message"], text)
    event.since = try optional(tree["since"], span)
    if let tree = tree["namespace"] { event.namespace = try text(tree) }
    if let tree = tree["atLeast"] { event.atLeast = try integer(tree, 1...1_000_000) }
    if let tree = tree["present"] { event.isPresent = try bool(tree) }
    return event
  }

  private func traffic(
    _ service: YAMLTree, _ tree: YAMLTree
  ) throws(ManifestProblem) -> TrafficPredicate {
    var target: ObjectKey = try key(service, tree)
    let kind = [ResourceKind.ingress, .httpRoute].first { target.name.hasPrefix($0.singular + "/") }
    if let kind { target.name.trimPrefix(kind.singular + "/") }
    try check(
      tree,
      ["traffic", "namespace", "atLeast", "atMost", kind == nil ? "from" : "url"] + Self.timeWords)
    var probe: TrafficProbe = TrafficProbe(ObjectReference(kind ?? .service, target))
    probe.url = try optional(tree["url"], text)
    if let pod: String = try optional(tree["from"], text) {
      let parts: [String] = pod.split(separator: "/", maxSplits: 1).map(String.init)
      probe.client = ObjectKey(
        namespace: parts.count == 2 ? parts[0] : target.namespace, name: parts.last ?? "")
    }
    guard tree["atLeast"] != nil || tree["atMost"] != nil else {
      throw problem(tree, "a traffic predicate needs atLeast or atMost: N of 100 requests succeed")
    }
    let all = TrafficPredicate.requests
    var lowest = 0
    var highest = all
    if let tree = tree["atLeast"] { lowest = try integer(tree, 0...all) }
    if let tree = tree["atMost"] { highest = try integer(tree, lowest...all) }
    return TrafficPredicate(probe: probe, succeeding: lowest...highest)
  }

  /// `field: {kind, name, namespace, path, equals | exists | atLeast}` or `object: {kind, name}`.
  private func field(_ step: YAMLTree) throws(ManifestProblem) -> Predicate {
    try check(step, ["field", "object"] + Self.timeWords)
    guard let tree = step["field"] ?? step["object"] else { throw problem(step, predicates) }
    try check(
      tree, ["kind", "name", "namespace", "path", "equals", "exists", "atLeast", "present"])
    guard let kindTree = tree["kind"], let nameTree = tree["name"] else {
      throw problem(tree, "expected kind and name")
    }
    let kind = try self.kind(kindTree)
    var key = try self.key(nameTree, tree)
    if !kind.isNamespaced { key.namespace = "" }
    guard let pathTree = tree["path"] else {
      let isPresent = try optional(tree["present"] ?? tree["exists"], bool)
      return .object(kind, key, isPresent: isPresent ?? true)
    }
    let path = try text(pathTree)
    do throws(JSONPathProblem) { _ = try JSONPath(path) } catch {
      throw problem(pathTree, "\"\(path)\" is no path such as status.conditions[0].status")
    }
    if let value = tree["equals"] { return .field(kind, key, path: path, .equals(value.json)) }
    if let value = tree["atLeast"] {
      return .field(kind, key, path: path, .atLeast(Int64(try integer(value, Int.min...Int.max))))
    }
    let exists = try optional(tree["exists"], bool)
    return .field(kind, key, path: path, .exists(exists ?? true))
  }
}
