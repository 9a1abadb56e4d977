import Basics
import Engine
import KubeAPI
import KubeProxy
import Kubectl
import SimulationKernel

/// Where a kubeconfig sends a node's requests, and in whose name.
struct KubectlRoute: Sendable {
  /// The error of the dial, and when it comes.
  var refusal: (message: String, at: Tick)?
  /// Without a kubeconfig, kubectl tries this default.
  private(set) var url: String = "http://localhost:8080"
  /// Nil for the load balancer.
  private(set) var master: String?
  /// The client certificate's subject; nil if the server will not accept it.
  private(set) var user: String?
  private var token: String = ""

  init() {}

  /// - Parameter server: replaces the kubeconfig's.
  init(_ config: NodeKubeconfig, server: String?, from host: HostID, in world: World) {
    self.init(
      server: server ?? config.server, certificate: config.certificate, trust: config.trust,
      from: host, in: world)
    if config.certificate == nil { token = config.token }
  }

  /// A pod reaches the `kubernetes` Service, if its node's rules and the policies let it.
  init(from pod: ObjectKey, on host: HostID, token: String, in world: World) {
    self.token = token
    url = "https://10.96.0.1:443"
    let source = TrafficSource(host: host, pod: pod)
    switch world.connect(from: source, to: Frontend(ip: "10.96.0.1", port: 443)) {
    case .success(let backend): master = world.hosts.first { $0.ip == backend.ip }?.name
    case .failure(let failure) where failure.isSilent:
      refusal = ("dial tcp 10.96.0.1:443: i/o timeout", world.now + .seconds(30))
    case .failure: refusal = ("dial tcp 10.96.0.1:443: connect: connection refused", world.now)
    }
  }

  init(
    server url: String, certificate: NodeCertificate?, trust: Trust, from host: HostID,
    in world: World
  ) {
    self.url = url
    let authorities = world.machineChanges.authorities
    func handshakeError(with server: ProcessID) -> String? {
      world.certificateError(of: server, seenFrom: host) ?? trust.problem(with: authorities)
    }
    let target = world.endpoint(at: url, from: host).map { world.hosts[$0] }
    var error = world.dialError(toAPIServer: url, from: host)
    if error == nil, let target {
      if !target.isPowered || !world.isOpen(host, target.id) {
        error = "dial tcp \(target.ip):6443: i/o timeout"
      } else if let server = world.process(.apiServer, on: target.id) {
        master = target.name
        if server.isAlive { error = handshakeError(with: server.id) }
      } else {
        // The load balancer passes TLS through, so one good server is enough.
        let errors = world.processes.apiServers.filter { world.processes[$0].isAlive }.map {
          handshakeError(with: $0)
        }
        if !errors.contains(nil) { error = errors.first ?? nil }
      }
    }
    refusal = error.map { ($0, world.now + ($0.hasSuffix("timeout") ? .seconds(30) : .zero)) }
    if let own = certificate, authorities.authority(Authorities.cluster, hasSigned: own),
      own.notAfter >= world.wallClock,
      master.flatMap(world.apiServerProcess).map({ world.trustsClients($0.id) }) != false
    {
      user = own.subject
    }
  }

  func addressed(_ request: APIRequest, seed: UInt64) -> APIRequest {
    var request = request
    request.options.server = master.map { "https://\($0):6443" } ?? ""
    guard user != UserInfo.administrator.name, request.credentials?.bearerToken.isEmpty != false
    else {
      return request
    }
    if !token.isEmpty, request.credentials?.bearerToken.isEmpty != false {
      request.credentials = Credentials(
        bearerToken: token, impersonated: request.credentials?.impersonated)
      request.user = TokenClaims(token: token, key: seed)?.user.name ?? ""
      return request
    }
    // The API server answers a token that it cannot verify as it does such a certificate.
    let isNode = user?.hasPrefix("system:node:") == true
    request.user = user ?? ""
    request.credentials = Credentials(
      groups: isNode
        ? ["system:nodes"] : user == "kubernetes-super-admin" ? ["system:masters"] : [],
      bearerToken: user == nil ? "invalid" : "", impersonated: request.credentials?.impersonated)
    return request
  }
}

/// Has the world for one step of a driver. It is moved in and out again, so nothing is copied.
struct NodeTransport: KubectlTransport {
  var world: World
  let route: KubectlRoute
  /// The last one that it has handed over.
  var lastAnswer: APIResponse?

  var now: Tick { world.now }
  var wallClock: Timestamp { world.wallClock }
  var seed: UInt64 { world.spec.seed }
  var serverGitVersion: String {
    (route.master.map(world.serverVersion(on:)) ?? world.serverVersion).description
  }

  var unusedCommandNumber: UInt64 { world.unusedCommandNumber }

  mutating func hangUp(command: UInt64) {
    if route.refusal == nil { world.disconnect(command: command) }
  }

  mutating func send(_ request: APIRequest) -> UInt64? {
    route.refusal == nil
      ? try? world.carryOut(.request(route.addressed(request, seed: seed))) : 0
  }

  mutating func takeAnswer(_ id: UInt64) -> APIResponse? {
    let answer: APIResponse?
    if let refusal = route.refusal {
      answer = now < refusal.at ? nil : .status(.transport(refusal.message))
    } else {
      answer = world.takeAnswer(id)
    }
    lastAnswer = answer ?? lastAnswer
    return answer
  }

  mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents? { world.takeWatchEvents(id) }
}
