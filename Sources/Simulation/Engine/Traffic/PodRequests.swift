import Basics
import ContainerModel
import KubeAPI
import KubeProxy
import Kubelet
import SimulationKernel

// Answers the connections of programs in containers. Nothing leaves the simulation.
extension World {
  mutating func answer(
    _ request: NetworkRequest, from source: TrafficSource, ip client: String, cause: TraceID
  ) -> NetworkResponse {
    if request.isSecure, source.pod == nil,
      let text = Downloads.text(at: "https://" + request.host + (request.path ?? ""))
    {
      return NetworkResponse(
        .connected(Page(body: text)), name: request.host, addresses: ["192.0.2.1"])
    }
    if request.host == Socket.loopbackAddress, let pod = source.pod, let port = request.port {
      var own = Backend(ip: client, port: port, nodeName: hosts[source.host].name, target: pod)
      own.isUDP = request.isUDP
      return NetworkResponse(
        acceptsLocally(own, on: source.host)
          ? .connected(page(for: request, at: own, from: request.host, cause: cause)) : .refused,
        name: request.host, addresses: [request.host])
    }
    let transport = request.isUDP ? "UDP" : "TCP"
    if request.isToNodeLoopback,
      var backend = hostPort(
        Frontend(ip: Socket.loopbackAddress, port: request.port ?? 0, protocolName: transport),
        on: hosts[source.host].name)
    {
      backend.isUDP = request.isUDP
      return NetworkResponse(
        outcome(from: source.host, to: backend) == nil
          ? .connected(page(for: request, at: backend, from: client, cause: cause)) : .refused,
        name: request.host, addresses: [request.host])
    }
    var response = lookUp(request.host, request.recordType, with: request.resolver, from: source)
    logQueries(response.queryLog, from: source, ip: client, cause: cause)
    guard let port = request.port, let ip = response.addresses.first else { return response }
    guard port != 0 else {
      response.outcome = answersPing(ip, from: source) ? .resolved : .timedOut
      return response
    }
    if ip == hosts[0].ip, port == Self.apiServerPort {
      response.outcome = outcome(ofBalanced: request, from: source, cause: cause)
      return response
    }
    if !request.isUDP,
      let outcome = outcome(ofLocal: request, at: ip, from: source, cause: cause)
        ?? outcome(ofGateway: request, at: ip, from: source, client: client, cause: cause)
    {
      response.outcome = outcome
      return response
    }
    let isIngress =
      ip == Ingress.proxyAddress && request.path != nil
      && isAllowed(from: source, to: Backend(ip: ip, port: port), "TCP", by: networkPolicies)
    let path = request.path ?? ""
    let url = (request.headers["host"] ?? ip) + path
    let route =
      isIngress
      ? requestThroughIngress(url)
      : connect(
        from: source, to: Frontend(ip: ip, port: port, protocolName: transport),
        attempt: request.attempt)
    switch route {
    case .failure(let failure) where isIngress:
      response.outcome = .connected(
        Page(
          status: failure == .noRoute
            ? 404 : [.refused, .unreachable].contains(failure) ? 502 : 503))
    case .failure(.outside):
      var page = Page()
      page.isOutside = ip == Self.outsideAddress
      response.outcome = .connected(page)
    case .failure(let failure): response.outcome = failure.isSilent ? .timedOut : .refused
    case .success(let backend):
      var passed = request
      if isIngress {
        passed.isSecure = false
        passed.path = ingresses.route(for: url)?.forwardedPath(for: path)
      }
      response.outcome = .connected(page(for: passed, at: backend, from: client, cause: cause))
    }
    return response
  }

  private mutating func logQueries(
    _ lines: [String], from source: TrafficSource, ip client: String, cause: TraceID
  ) {
    let dns = Frontend(ip: ClusterDNS.address, port: 53, protocolName: "UDP")
    guard !lines.isEmpty, case .success(let server) = connect(from: source, to: dns) else { return }
    var request = NetworkRequest(host: server.ip)
    request.logLine = lines.map { "[INFO] \(client) - " + $0 }.joined(separator: "\n")
    _ = page(for: request, at: server, from: client, cause: cause)
  }

  /// The ports on which a machine's own programs listen; nil for any other.
  private mutating func outcome(
    ofLocal request: NetworkRequest, at ip: String, from source: TrafficSource, cause: TraceID
  ) -> NetworkResponse.Outcome? {
    let host = ip == hosts[source.host].ip ? hosts[source.host] : hosts.first { $0.ip == ip }
    guard let host, host.isPowered, isOpen(source.host, host.id), let port = request.port else {
      return nil
    }
    if host.id == source.host, let (key, inner) = nodes[host.id]?.forwards[port] {
      guard let pod = object(.pod, key)?.pod else { return .refused }
      let backend = Backend(
        ip: pod.status.podIP, port: inner, nodeName: pod.spec.nodeName, target: key)
      guard let node = self.host(named: pod.spec.nodeName),
        acceptsLocally(backend, on: node.id)
      else { return .refused }
      return .connected(page(for: request, at: backend, from: Socket.loopbackAddress, cause: cause))
    }
    if port == Self.apiServerPort, let server = process(.apiServer, on: host.id), server.exists {
      if server.container?.isTerminating == true { return .refused }
      if !server.isRunning { return .timedOut }
    }
    let owners: [Int32: Process.Role] = [
      2379: .etcd, 2380: .etcd, 2381: .etcd, 10_248: .kubelet, 10_250: .kubelet, 10_249: .kubeProxy,
      10_256: .kubeProxy, 10_257: .controllerManager, 10_258: .cloudControllerManager,
      10_259: .scheduler,
    ]
    let isLoopbackOnly = ![2379, 2380, 10_250, 10_256].contains(port)
    guard port == 22 || owners[port].flatMap({ process($0, on: host.id) })?.isAlive == true,
      port == 22 || !isLoopbackOnly || host.id == source.host
    else { return nil }
    if let role = owners[port], role != .kubeProxy, port != 2380, port != 10_250,
      let owner = process(role, on: host.id), let page = healthPage(of: owner.id, at: request.path)
    {
      return .connected(page)
    }
    let isHealth = owners[port] == .kubeProxy && request.path == "/healthz"
    return .connected(Page(body: isHealth ? "ok" : request.path == "/proxyMode" ? "iptables" : nil))
  }

  /// A connection to the load balancer in front of the API servers.
  private mutating func outcome(
    ofBalanced request: NetworkRequest, from source: TrafficSource, cause: TraceID
  )
    -> NetworkResponse.Outcome
  {
    let address = Frontend(ip: hosts[0].ip, port: Self.apiServerPort)
    if case .failure(.denied) = connect(from: source, to: address) { return .timedOut }
    guard hosts[0].isPowered, isOpen(source.host, 0) else { return .timedOut }
    guard processes[processes.balancer].isRunning,
      let backend = loadBalancer.backends.first(where: {
        $0.isUp && processes[$0.server].isRunning && processes[$0.server].isListening
      }
      )
    else { return .refused }
    return .connected(
      apiPage(for: request, on: hosts[processes[backend.server].host].name, cause: cause))
  }

  /// The response of a backend that has accepted the connection.
  mutating func page(
    for request: NetworkRequest, at backend: Backend, from client: String, cause: TraceID
  ) -> Page {
    if backend.port == Self.apiServerPort,
      let master = masterHosts.first(where: { hosts[$0].ip == backend.ip })
    {
      return apiPage(for: request, on: hosts[master].name, cause: cause)
    }
    var request = request
    (request.host, request.port) = (backend.ip, backend.port)
    guard let node = host(named: backend.nodeName),
      let runtime = process(.containerRuntime, on: node.id), runtime.isRunning
    else { return Page() }
    let scope: Socket.Scope =
      client == Socket.loopbackAddress ? .loopback : client == backend.ip ? .any : .external
    let socket = Socket(port: backend.port, scope: scope, isUDP: backend.isUDP)
    while true {
      let inbound = InboundRequest(request, at: socket, for: backend.target, from: client)
      let page = stepRuntime(runtime.id, .inbound(inbound), cause: cause) ?? Page()
      // A server makes a limited number of requests for each of its own.
      guard let upstream = page.upstream else { return page }
      let source = TrafficSource(host: node.id, pod: backend.target)
      let response = answer(upstream, from: source, ip: backend.ip, cause: cause)
      if let pod = backend.target { noteResponse(response, to: upstream, from: pod) }
      request.upstreamResponses.append(response)
    }
  }

  /// A Service's address never answers, because kube-proxy has rules only for its ports.
  private func answersPing(_ ip: String, from source: TrafficSource) -> Bool {
    guard
      case .failure(let failure) = connect(
        from: source, to: Frontend(ip: ip, port: 0, protocolName: "ICMP"))
    else { return true }
    return !failure.isSilent
  }
}
