import Basics
import Engine
import Etcd
import KubeAPI
import Kubectl
import SimulationKernel

/// Where a kubeconfig sends a node's requests, and in whose name.
struct KubectlRoute: Sendable {
  /// The error of the dial, and when it comes.
  var refusal: (message: String, at: Tick)?
  /// Nil for the load balancer.
  private(set) var master: String?
  /// The client certificate's subject; nil if the server will not accept it.
  private(set) var user: String?

  init() {}

  init(_ config: NodeKubeconfig, from host: HostID, in world: World) {
    self.init(server: config.server, certificate: config.certificate, from: host, in: world)
  }

  init(server url: String, certificate: NodeCertificate?, from host: HostID, in world: World) {
    let place = EtcdURL(url)
    let target = world.hosts.first {
      place.isLoopback ? $0.id == host : [$0.name, $0.ip].contains(place.host)
    }
    var error = world.dialError(toAPIServer: url, from: host)
    if error == nil, let target {
      if !target.isPowered || !world.isOpen(host, target.id) {
        error = "dial tcp \(target.ip):6443: i/o timeout"
      } else if let server = world.process(.apiServer, on: target.id) {
        master = target.name
        error =
          server.isAlive
          ? world.certificateError(of: server.id, seenFrom: host)
          : world.dialError(to: place, port: "6443")
      }
    }
    refusal = error.map { ($0, world.now + ($0.hasSuffix("timeout") ? .seconds(30) : .zero)) }
    if let own = certificate, own.issuer == "kubernetes", own.notAfter >= world.wallClock {
      user = own.subject
    }
  }

  func addressed(_ request: APIRequest) -> APIRequest {
    var request = request
    // A connection of its own ends with the first response, so a watch stays with the load balancer.
    if let master, request.verb != .watch {
      request.options.origin = RequestOrigin(client: "kubectl", master: master, isBalanced: false)
    }
    guard user != UserInfo.administrator.name, request.credentials?.bearerToken.isEmpty != false
    else {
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

/// Lends the world to a driver for one step. Holding it by value would copy it.
struct NodeTransport: KubectlTransport {
  let world: UnsafeMutablePointer<World>
  let route: KubectlRoute

  var now: Tick { world.pointee.now }
  var wallClock: Timestamp { world.pointee.wallClock }
  var seed: UInt64 { world.pointee.spec.seed }
  var serverGitVersion: String {
    (route.master.map(world.pointee.serverVersion(on:)) ?? world.pointee.serverVersion).description
  }

  func send(_ request: APIRequest) -> UInt64? {
    route.refusal == nil ? try? world.pointee.carryOut(.request(route.addressed(request))) : 0
  }

  func takeAnswer(_ id: UInt64) -> APIResponse? {
    guard let refusal = route.refusal else { return world.pointee.takeAnswer(id) }
    return now < refusal.at ? nil : .status(.transport(refusal.message))
  }

  func takeWatchEvents(_ id: UInt64) -> WatchEvents? { world.pointee.takeWatchEvents(id) }
}
