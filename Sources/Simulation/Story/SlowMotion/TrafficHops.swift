import Basics
import Engine
import Inspection
import KubeAPI
import KubeProxy

/// Tells a user's request in three hops: the call, the choice of a pod, and that pod.
struct TrafficHops {
  private var hops: [SlowMotion.Hop] = []
  @Shared private var world: World
  private let path: RequestPath
  private let target: ObjectReference

  var motion: SlowMotion? { SlowMotion("Request to \(target.key.name)", hops, path: path) }

  private var service: String { path.service?.name ?? "" }
  private var subjects: [ObjectReference] {
    path.service.map { [ObjectReference(.service, $0)] } ?? []
  }

  /// Nil if there is no such object, or it has no address of its own.
  init?(to target: ObjectReference, in world: World) {
    guard let path = RequestPath(to: target, in: world) else { return nil }
    _world = Shared(wrappedValue: world)
    self.path = path
    self.target = target
    addCall()
    guard hops.last?.isFailure == false else { return }
    guard let chosen = path.chosen else {
      addObstacle()
      return
    }
    addChoice(of: path.endpoints[chosen].backend)
    addArrival(at: path.endpoints[chosen])
  }

  private mutating func add(
    _ stage: SlowMotion.Stage, _ summary: String, _ sentences: String..., on host: String,
    fails: Bool = false, by actor: ProcessID? = nil, about subjects: [ObjectReference]
  ) {
    var hop = SlowMotion.Hop(stage, summary, sentences, by: actor, in: world)
    hop.host = host
    hop.subjects = subjects
    hops.append(hop.failing(fails))
  }

  private mutating func addCall() {
    let cloud = world.process(.cloud, on: world.ingressProxy.host)?.id
    let node = path.node ?? ""
    let places = subjects + [Claim.node(node)]
    switch path.entrance {
    case _ where path.obstacle == .noAddress:
      let lack = target.kind == .service ? "load balancer" : "address"
      let missing = world.object(target.kind, target.key)?.service.flatMap {
        MissingBalancer($0, in: world)
      }
      let reason = missing?.reason ?? "\(target.key.name) has no \(lack) yet"
      add(
        .caller, "finds no address", "It cannot start: \(reason).", on: "", fails: true,
        about: [target])
    case .proxy(let route):
      let destination = service.isEmpty ? "" : ", whose rule names the Service \(service)"
      add(
        .caller, "calls \(route.key.name)",
        "A user calls the \(route.kind.kind) \(route.key.name)\(destination).", on: "cloud",
        by: cloud, about: [route])
    case _ where path.node == nil:
      add(
        .caller, "finds no node", "No node is there to take the request.", on: "", fails: true,
        about: [])
    case .loadBalancer(let address, let avoidsNodesWithoutPods):
      let opening = "A user calls the cloud's load balancer at \(address ?? "")"
      let choice =
        avoidsNodesWithoutPods && path.chosen != nil
        ? ". It avoids nodes without a pod of \(service), and picks \(node)."
        : ", which passes the request to \(node)."
      add(
        .caller, "calls \(address ?? "")", opening + choice, on: "cloud", by: cloud, about: places)
    case .nodePort(let port):
      add(
        .caller, "calls port \(port)",
        "A user calls port \(port) of \(node), which is the node port of \(service).", on: node,
        about: places)
    case .clusterIP(let address):
      add(
        .caller, "calls \(address)",
        "A user's program on \(node) calls \(address), the address of the Service \(service).",
        on: node, about: places)
    }
  }

  private var kubeProxy: ProcessID? {
    path.node.flatMap(world.host(named:)).flatMap { world.process(.kubeProxy, on: $0.id)?.id }
  }

  private mutating func addObstacle() {
    let obstacle = path.obstacle ?? .noEndpoint
    guard let node = path.node else {
      let reason =
        switch obstacle {
        case .noRoute: "no listener of a Gateway serves this route"
        case .noBackend: "the Service or port that its rule names does not exist"
        default: "\(service) has no endpoint"
        }
      return add(
        .proxy, obstacle.words, "It stops at the proxy: \(reason).", on: "cloud", fails: true,
        about: subjects)
    }
    let (summary, reason) =
      switch obstacle {
      case .noRules: ("has no rule for it", "kube-proxy has written no rule for \(service)")
      case .noEndpoint: ("has no endpoint", "kube-proxy's rule has no endpoint, so it is refused")
      default: ("drops it", "the traffic policy is Local and no pod runs there, so it is dropped")
      }
    add(
      .rule, summary, "It stops at \(node): \(reason).", on: node, fails: true, by: kubeProxy,
      about: subjects)
  }

  private mutating func addChoice(of backend: Backend) {
    let pods = "one of \(path.endpointCount) pods"
    var choice = pods + " by chance"
    if path.isSticky { choice = "the same \(pods) as ever for this client, by session affinity" }
    if path.endpointCount == 1 { choice = "its only pod" }
    guard let node = path.node else {
      return add(
        .proxy, "picks \(backend.ip)",
        "The proxy reads the endpoints itself, and picks \(choice): \(backend.ip).", on: "cloud",
        about: subjects)
    }
    add(
      .rule, "picks \(backend.ip)",
      "On \(node), the rule that kube-proxy has written picks \(choice): \(backend.ip).",
      "On \(node), a network rule picks \(choice): \(backend.ip).", on: node, by: kubeProxy,
      about: subjects)
  }

  private mutating func addArrival(at endpoint: RequestPath.Endpoint) {
    let backend = endpoint.backend
    let pod = backend.target.map { [ObjectReference(.pod, $0)] } ?? []
    let name = backend.target?.name ?? backend.ip
    let host = world.host(named: backend.nodeName) ?? world.hosts.first { $0.ip == backend.ip }
    let place = host.map { "\(name) on \($0.name)" } ?? name
    guard let failure = endpoint.failure else {
      let entry = path.node.flatMap(world.host(named:))
      var remark = " The request has passed no master."
      if host?.role == .master || entry?.role == .master {
        remark = pod.isEmpty ? "" : " The request has not passed the API server."
      }
      return add(.pod, "answers", "\(place) answers.\(remark)", on: host?.name ?? "", about: pod)
    }
    let isRuleOutdated = ![.denied, .outside].contains(failure) && !failure.isErrorPage
    let reason = world.reason(for: failure, at: backend)[0]
    add(
      .pod, failure.words,
      "It stops at \(place): \(reason)\(isRuleOutdated ? ", but the rule still has it" : "").",
      on: host?.name ?? "", fails: true, about: pod)
  }
}

extension World {
  fileprivate func reason(for failure: ConnectionFailure, at backend: Backend) -> [String] {
    switch failure {
    case .denied: ["a NetworkPolicy drops it", "a policy drops it", "dropped"]
    case .forbidden, .serverError: ["it answers with " + failure.words, failure.words]
    case .refused: ["nothing listens there", "refused"]
    case .outside: ["that is outside the cluster, and not simulated", "not simulated", "outside"]
    case _ where host(named: backend.nodeName)?.isPowered == false:
      ["its machine is off", "node off", "off"]
    default: ["its machine is out of reach", "out of reach", "no way"]
    }
  }
}

extension ClusterView {
  /// Why a request to an endpoint fails, from the longest form to the shortest; empty if it does not.
  package func trouble(at endpoint: RequestPath.Endpoint) -> [String] {
    endpoint.failure.map { world.reason(for: $0, at: endpoint.backend) } ?? []
  }
}
